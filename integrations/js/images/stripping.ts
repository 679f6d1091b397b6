// Copies an image file with only its pixels, animation, colour profile and orientation. Each format has a list of what stays,
// because cameras also write locations into segments of their own.

import { endOfOnlyScan } from "./scans.js";

const ORIENTATION_TAG = 0x112;
/* The start of a big-endian TIFF structure whose one entry is the orientation. */
const ORIENTATION_START = [0x4d, 0x4d, 0, 42, 0, 0, 0, 8, 0, 1, 1, 0x12, 0, 3, 0, 0, 0, 1, 0];
const EXIF = "Exif\0\0";
/* A copy can exceed its file by a padding byte, a missing end, or the shortest valid EXIF. */
const SPARE_BYTES = 32;

const textAt = (bytes: Uint8Array, at: number, length: number) =>
    String.fromCharCode(...bytes.subarray(at, at + length));
const bytesOf = (text: string) => Array.from(text, (each) => each.charCodeAt(0));

function numberAt(bytes: Uint8Array, at: number, length: number, littleEndian = false): number {
    let value = 0;
    for (let i = 0; i < length; i++) {
        value = value * 256 + (bytes[at + (littleEndian ? length - 1 - i : i)] ?? 0);
    }
    return value;
}

/** A file that does not have the structure of its format. */
export class DamagedImage extends TypeError {}

/** A file, and the copy that is being made of it. */
class Copy {
    readonly bytes: Uint8Array<ArrayBuffer>;
    length = 0;
    /** Whether it has an image, and is more than an orientation or a profile. */
    hasPixels = false;
    #hasExif = false;

    constructor(
        readonly file: Uint8Array,
        private readonly format: string,
    ) {
        this.bytes = new Uint8Array(file.length + SPARE_BYTES);
    }

    add(bytes: ArrayLike<number>): void {
        this.bytes.set(bytes, this.length);
        this.length += bytes.length;
    }

    keep(from: number, to: number): void {
        this.add(this.file.subarray(from, to));
    }

    /** Writes a number over four bytes of the copy. */
    setNumber(at: number, value: number, littleEndian: boolean): void {
        new DataView(this.bytes.buffer).setUint32(at, value, littleEndian);
    }

    /** Returns an offset, or throws if the file ends before it. */
    reach(end: number): number {
        if (end > this.file.length) {
            throw new DamagedImage(`the ${this.format} file is incomplete: it ends after ${this.file.length} bytes`);
        }
        return end;
    }

    require(holds: boolean, at: number): void {
        if (!holds) {
            throw new DamagedImage(`the ${this.format} file is damaged at byte ${at}`);
        }
    }

    /** Returns EXIF data with only the orientation that a range has, unless that is upright. Only the first range counts. */
    orientationIn(from: number, to: number): number[] | undefined {
        const tiff = this.file.subarray(textAt(this.file, from, EXIF.length) === EXIF ? from + EXIF.length : from, to);
        const read = (at: number, length: number) => numberAt(tiff, at, length, tiff[0] === 0x49);
        const first = read(4, 4) + 2;
        const end = this.#hasExif || read(2, 2) !== 42 ? 0 : Math.min(tiff.length, first + 12 * read(first - 2, 2));
        this.#hasExif = true;
        for (let at = first; at + 12 <= end; at += 12) {
            // Browsers obey only a single short number.
            const value =
                read(at, 2) === ORIENTATION_TAG && read(at + 2, 2) === 3 && read(at + 4, 4) === 1 ? read(at + 8, 2) : 0;
            if (value >= 2 && value <= 8) {
                return [...ORIENTATION_START, value, 0, 0, 0, 0, 0, 0];
            }
        }
        return undefined;
    }
}

const START_OF_IMAGE = 0xd8;
const END_OF_IMAGE = 0xd9;
const START_OF_SCAN = 0xda;
const APP0 = 0xe0;
const APP1 = 0xe1;
const APP2 = 0xe2;
const APP14 = 0xee;
/* Of the segments that browsers need for colours, without thumbnails and whatever else follows. */
const JFIF_LENGTH = 12;
const ADOBE_LENGTH = 12;

const isFrame = (marker: number) => marker < 0xd0 && ![0xc4, 0xc8, 0xcc].includes(marker);
const isRestart = (marker: number) => marker >= 0xd0 && marker < START_OF_IMAGE;

/* Returns the offset of the next 0xff that is followed by the code of a segment, or the length of the file. */
function nextMarker(file: Uint8Array, from: number): number {
    for (let at = file.indexOf(0xff, from); at >= 0 && at + 1 < file.length; at = file.indexOf(0xff, at + 1)) {
        const marker = file[at + 1]!;
        if (marker !== 0 && marker !== 0xff && !isRestart(marker)) {
            return at;
        }
    }
    return file.length;
}

function copyJpegSegment(copy: Copy, at: number, end: number): void {
    const { file } = copy;
    const marker = file[at + 1]!;
    const data = at + 4;
    const begins = (code: number, name: string, length = name.length) =>
        marker === code && data + length <= end && textAt(file, data, name.length) === name;
    const write = (content: number[]) => copy.add([0xff, marker, 0, content.length + 2, ...content]);
    // The codes below APP0 are those of frames, tables and scans.
    if (marker < APP0 || begins(APP2, "ICC_PROFILE\0")) {
        copy.keep(at, end);
    } else if (begins(APP0, "JFIF\0", JFIF_LENGTH + 2)) {
        write([...file.subarray(data, data + JFIF_LENGTH), 0, 0]);
    } else if (begins(APP14, "Adobe", ADOBE_LENGTH)) {
        write([...file.subarray(data, data + ADOBE_LENGTH)]);
    } else if (begins(APP1, "Exif\0", EXIF.length) && !copy.hasPixels) {
        const exif = copy.orientationIn(data + EXIF.length, end);
        if (exif) {
            write([...bytesOf(EXIF), ...exif]);
        }
    }
}

/* Copies the segment at an offset, and for a scan also its pixels. Returns the offset of the next one. */
function copyJpegPart(copy: Copy, at: number): number {
    const { file } = copy;
    const marker = file[at + 1]!;
    const end = copy.reach(copy.reach(at + 4) - 2 + numberAt(file, at + 2, 2));
    copy.require(marker >= 0xc0 && marker !== START_OF_IMAGE && end >= at + 4, at);
    copyJpegSegment(copy, at, end);
    const next = nextMarker(file, end);
    if (marker === START_OF_SCAN) {
        copy.hasPixels = true;
        copy.keep(end, next);
    } else {
        // Some cameras leave stray bytes in the header. Later, they mean that this is no longer the image.
        copy.require(!copy.hasPixels || file.subarray(end, next).every((byte) => byte === 0xff), end);
    }
    return next;
}

function copyJpeg(copy: Copy): void {
    const { file } = copy;
    const continues = (at: number) => file[copy.reach(at + 2) - 1] !== END_OF_IMAGE;
    const header: number[] = [];
    let at = nextMarker(file, 2);
    copy.keep(0, 2);
    for (; !copy.hasPixels && continues(at); at = copyJpegPart(copy, at)) {
        header.push(at);
    }
    copy.require(!copy.hasPixels || header.some((each) => isFrame(file[each + 1]!)), header.at(-1)!);
    // Unless the end marker follows, the first scan may have run into appended data. That of Samsung can begin with anything.
    const end =
        file[at + 1] !== END_OF_IMAGE || textAt(file, file.length - 4, 4) === "SEFT"
            ? endOfOnlyScan(file, header)
            : undefined;
    if (end) {
        copy.length -= at - end;
    }
    while (!end && continues(at)) {
        at = copyJpegPart(copy, at);
    }
    copy.add([0xff, END_OF_IMAGE]);
}

const PNG_CHUNKS = new Set(
    "IHDR PLTE IDAT IEND tRNS cHRM gAMA iCCP sBIT sRGB cICP mDCV cLLI acTL fcTL fdAT".split(" "),
);

function crc32(bytes: readonly number[]): number {
    let crc = ~0;
    for (const byte of bytes) {
        crc ^= byte;
        for (let bit = 0; bit < 8; bit++) {
            crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
        }
    }
    return ~crc >>> 0;
}

function copyPng(copy: Copy): void {
    const { file } = copy;
    copy.keep(0, 8);
    for (let at = 8, name = ""; name !== "IEND";) {
        const end = copy.reach(at + 12 + numberAt(file, at, 4));
        name = textAt(file, at + 4, 4);
        // A reader may skip only the chunks that begin with a small letter.
        copy.require(
            (at === 8) === (name === "IHDR") &&
                (PNG_CHUNKS.has(name) || /^[a-z][a-zA-Z]{3}$/.test(name)) &&
                (name !== "IEND" || end === at + 12),
            at,
        );
        copy.hasPixels ||= name === "IDAT";
        const exif = name === "eXIf" && copy.orientationIn(at + 8, end - 4);
        if (exif) {
            const chunk = [...bytesOf(name), ...exif];
            copy.add([0, 0, 0, exif.length, ...chunk, 0, 0, 0, 0]);
            copy.setNumber(copy.length - 4, crc32(chunk), false);
        } else if (PNG_CHUNKS.has(name)) {
            copy.keep(at, end);
        }
        at = end;
    }
}

const FRAME_CHUNKS = new Set(["ALPH", "VP8 ", "VP8L"]);
const WEBP_CHUNKS = new Set([...FRAME_CHUNKS, "VP8X", "ICCP", "ANIM", "ANMF", "EXIF"]);
const FRAME_HEADER_LENGTH = 16;
/* The offset of the flags of VP8X, and those for EXIF and XMP. */
const FLAGS = 20;
const HAS_EXIF = 8;
const HAS_XMP = 4;

/* Returns whether it has written EXIF. */
function copyWebpChunks(copy: Copy, from: number, to: number, kept: ReadonlySet<string>): boolean {
    const { file } = copy;
    let hasExif = false;
    for (let at = from; at < to;) {
        const name = textAt(file, at, 4);
        const size = numberAt(file, at + 4, 4, true);
        const start = copy.length;
        const data = at + 8;
        const end = at + 8 + size;
        copy.require(
            end <= to &&
                (name !== "ANMF" || size >= FRAME_HEADER_LENGTH) &&
                (name !== "VP8X" || (at === 12 && size === 10)),
            at,
        );
        const exif = kept.has(name) && name === "EXIF" && copy.orientationIn(data, end);
        if (exif || (kept.has(name) && name !== "EXIF")) {
            copy.keep(at, exif ? data : name === "ANMF" ? data + FRAME_HEADER_LENGTH : end);
            if (exif) {
                copy.add(exif);
                hasExif = true;
            } else if (name === "ANMF") {
                copyWebpChunks(copy, data + FRAME_HEADER_LENGTH, end, FRAME_CHUNKS);
            }
            copy.setNumber(start + 4, copy.length - start - 8, true);
            copy.length += copy.length % 2;
            copy.hasPixels ||= name === "VP8 " || name === "VP8L";
        }
        at = end + (size % 2);
    }
    return hasExif;
}

function copyWebp(copy: Copy): void {
    copy.keep(0, 12);
    const hasExif = copyWebpChunks(copy, 12, copy.reach(8 + numberAt(copy.file, 4, 4, true)), WEBP_CHUNKS);
    copy.setNumber(4, copy.length - 8, true);
    if (textAt(copy.bytes, 12, 4) === "VP8X") {
        copy.bytes[FLAGS] = (copy.bytes[FLAGS]! & ~(HAS_EXIF | HAS_XMP)) | (hasExif ? HAS_EXIF : 0);
    }
}

const GIF_IMAGE = 0x2c;
const GIF_EXTENSION = 0x21;
const GIF_END = 0x3b;
/* The control of a frame, the number of repetitions, and a colour profile. */
const GIF_EXTENSIONS = ["\xf9", "\xff\vNETSCAPE2.0", "\xff\vANIMEXTS1.0", "\xff\vICCRGBG1012"];

function copyGif(copy: Copy): void {
    const { file } = copy;
    const afterPalette = (flags: number, at: number) => copy.reach(at + (flags & 0x80 ? 6 << (flags & 7) : 0));
    const afterBlocks = (from: number) => {
        let at = from;
        while (file[at]) {
            at += file[at]! + 1;
        }
        return copy.reach(at + 1);
    };
    let at = afterPalette(file[10] ?? 0, 13);
    copy.keep(0, at);
    // Some programs leave out the end, or write a zero between blocks.
    while (at < file.length && file[at] !== GIF_END) {
        const start = at;
        const kind = file[at];
        copy.require(kind === GIF_IMAGE || kind === GIF_EXTENSION || kind === 0, at);
        at =
            kind === 0
                ? at + 1
                : afterBlocks(kind === GIF_IMAGE ? afterPalette(file[at + 9] ?? 0, at + 10) + 1 : at + 2);
        if (
            kind === GIF_IMAGE ||
            (kind === GIF_EXTENSION && GIF_EXTENSIONS.some((name) => textAt(file, start + 1, name.length) === name))
        ) {
            copy.keep(start, at);
        }
        copy.hasPixels ||= kind === GIF_IMAGE;
    }
    copy.add([GIF_END]);
}

const FORMATS: Record<string, readonly [string, (copy: Copy) => void]> = {
    "image/jpeg": ["JPEG", copyJpeg],
    "image/png": ["PNG", copyPng],
    "image/webp": ["WebP", copyWebp],
    "image/gif": ["GIF", copyGif],
};

export const canStrip = (type: string | undefined): type is string => type !== undefined && type in FORMATS;

/**
 * Returns a file without its metadata, or the same array if it has none.
 *
 * @throws DamagedImage
 */
export function stripped(file: Uint8Array<ArrayBuffer>, type: string): Uint8Array<ArrayBuffer> {
    const [format, copyAll] = FORMATS[type]!;
    const copy = new Copy(file, format);
    copyAll(copy);
    if (!copy.hasPixels) {
        throw new DamagedImage(`the ${format} file has no image`);
    }
    const { bytes, length } = copy;
    let same = 0;
    while (length === file.length && same < length && bytes[same] === file[same]) {
        same++;
    }
    return same === length ? file : bytes.subarray(0, length);
}

/** Returns whether a stripped file is a GIF or an animation. */
export function mayMove(file: Uint8Array, type: string): boolean {
    for (let at = 8; type === "image/png" && at < file.length; at += 12 + numberAt(file, at, 4)) {
        if (textAt(file, at + 4, 4) === "acTL") {
            return true;
        }
    }
    return (
        type === "image/gif" || (type === "image/webp" && textAt(file, 12, 4) === "VP8X" && (file[FLAGS]! & 2) !== 0)
    );
}
