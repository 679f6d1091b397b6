// Finds the end of the pixels in a JPEG file that has no marker there. Samsung's phones save panoramas so, and append a video and
// other data directly. Only counting the Huffman codes tells that from a truncated file.

const BASELINE = 0xc0;
const EXTENDED = 0xc1;
const HUFFMAN_TABLES = 0xc4;
const START_OF_SCAN = 0xda;
const RESTART_INTERVAL = 0xdd;
const MAX_CODE_LENGTH = 16;

/** Reads the codes of a scan. */
class Codes {
    /** Whether it has met a marker, the end of the file, or an unknown code. */
    failed = false;
    #byte = 0;
    #left = 0;

    constructor(
        private readonly file: Uint8Array,
        public at: number,
    ) {}

    #bit(): number {
        if (this.#left === 0) {
            this.#byte = this.file[this.at++] ?? 0xff;
            this.failed ||= this.#byte === 0xff && this.file[this.at++] !== 0;
            this.#left = 8;
        }
        return (this.#byte >> --this.#left) & 1;
    }

    /* Returns the symbol of the next code, and skips the number that follows it. A table has its counts by length, then its symbols. */
    #symbol(table: number): number {
        for (let length = 0, code = 0, index = table + MAX_CODE_LENGTH; length < MAX_CODE_LENGTH; length++) {
            const count = this.file[table + length]!;
            code = 2 * code + this.#bit();
            if (code < count) {
                const symbol = this.file[index + code]!;
                for (let bits = symbol & 15; bits > 0; bits--) {
                    this.#bit();
                }
                return symbol;
            }
            code -= count;
            index += count;
        }
        this.failed = true;
        return 0;
    }

    /** Skips a block of 64 coefficients. A symbol has the number of zeros before the next one, or ends the block. */
    skipBlock(firstTable: number, table: number): void {
        this.#symbol(firstTable);
        for (let index = 1; index < 64; index++) {
            const symbol = this.#symbol(table);
            index += symbol === 0 ? 64 : symbol >> 4;
        }
    }

    skipRestart(): void {
        this.failed ||= this.file[this.at] !== 0xff || this.file[this.at + 1]! >> 3 !== 0xd0 >> 3;
        this.at += 2;
        this.#left = 0;
    }
}

/**
 * Returns the offset behind the first scan, unless that lacks some of the image.
 *
 * @param header the offsets of the segments up to that scan
 */
export function endOfOnlyScan(file: Uint8Array, header: readonly number[]): number | undefined {
    const word = (at: number) => (file[at]! << 8) | file[at + 1]!;
    const endOf = (segment: number) => segment + 2 + word(segment + 2);
    const [frame, scan, restart] = [[BASELINE, EXTENDED], [START_OF_SCAN], [RESTART_INTERVAL]].map((codes) =>
        header.findLast((at) => codes.includes(file[at + 1]!)),
    );
    if (!frame || !scan || file[frame + 9] !== file[scan + 4]) {
        return undefined;
    }
    const tables = new Map<number, number>();
    for (const segment of header.filter((at) => file[at + 1] === HUFFMAN_TABLES)) {
        for (
            let at = segment + 5;
            at < endOf(segment);
            at += file.subarray(at, at + MAX_CODE_LENGTH).reduce((sum, count) => sum + count, MAX_CODE_LENGTH + 1)
        ) {
            tables.set(file[at - 1]!, at);
        }
    }
    const components = Array.from({ length: file[scan + 4]! }, (_, i) => {
        // A single component has no units of several blocks.
        const sampling = file[scan + 4] === 1 ? 0x11 : file[frame + 11 + 3 * i]!;
        const ids = file[scan + 6 + 2 * i]!;
        return {
            across: sampling >> 4,
            down: sampling & 15,
            firstTable: tables.get(ids >> 4),
            table: tables.get(16 + (ids & 15)),
        };
    });
    const count = (pixels: number, side: "across" | "down") =>
        Math.ceil(pixels / 8 / Math.max(...components.map((each) => each[side])));
    const units = count(word(frame + 7), "across") * count(word(frame + 5), "down");
    if (
        !(units > 0) ||
        components.some(({ across, down, firstTable, table }) => !(across && down && firstTable && table))
    ) {
        return undefined;
    }
    const codes = new Codes(file, endOf(scan));
    const interval = restart ? word(restart + 4) : 0;
    for (let unit = 0; unit < units && !codes.failed; unit++) {
        if (unit > 0 && interval > 0 && unit % interval === 0) {
            codes.skipRestart();
        }
        for (const { across, down, firstTable, table } of components) {
            for (let block = across * down; block > 0; block--) {
                codes.skipBlock(firstTable!, table!);
            }
        }
    }
    return codes.failed ? undefined : codes.at;
}
