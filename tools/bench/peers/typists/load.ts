// Typists, and the documents in which they type.
import { setTimeout as sleep } from "node:timers/promises";
import type { Client, Editor } from "./clients.ts";
import { TYPISTS_PER_DOCUMENT } from "./settings.ts";

const LETTERS = Array.from({ length: TYPISTS_PER_DOCUMENT }, (_, index) => String.fromCharCode(65 + index));
const PARAGRAPH = "minutes of the meeting, with a list of what remains to be done. ".repeat(10);
const PATIENCE_MILLIS = 60_000;
/** A load is given up when a keystroke is this late. */
const OVERLOAD_MILLIS = 1000;

interface Keystroke {
    readonly due: number;
    readonly typed: number;
}

export interface Document {
    readonly name: string;
    /** The keystrokes of each typist so far. */
    readonly keystrokes: Keystroke[][];
}

export interface Typist {
    readonly document: Document;
    readonly seat: number;
    readonly editor: Editor;
    /** The number of each typist's letters that this editor has. */
    readonly letters: number[];
}

/** Milliseconds from keystrokes to their arrivals in the editors of the other typists. */
export interface Latencies {
    readonly keystrokes: number;
    readonly p50: number;
    readonly p99: number;
    /** Counted from the time at which a keystroke was due, so that it includes delays of the load program. */
    readonly p99SinceDue: number;
}

export const percentile = (values: number[], share: number): number =>
    Float64Array.from(values).sort()[Math.floor(share * values.length)];

const upToDate = ({ document, letters }: Typist) =>
    document.keystrokes.every(({ length }, seat) => letters[seat] === length);

export async function waitFor(what: string, condition: () => boolean): Promise<void> {
    const deadline = performance.now() + PATIENCE_MILLIS;
    while (!condition()) {
        if (performance.now() > deadline) throw new Error(`${what} did not arrive within ${PATIENCE_MILLIS} ms`);
        await sleep(1);
    }
}

export class Load {
    readonly #client: Client;
    #documents = 0;
    #sinceTyped: number[] = [];
    #sinceDue: number[] = [];

    constructor(client: Client) {
        this.#client = client;
    }

    /** Opens a document, and waits until the editor has all keystrokes so far. */
    async join(port: number, document: Document, seat: number): Promise<Typist> {
        const letters = LETTERS.map(() => 0);
        const receive = (text: string) => {
            const now = performance.now();
            for (const letter of text) {
                const author = LETTERS.indexOf(letter);
                if (author < 0) continue;
                const { due, typed } = document.keystrokes[author][letters[author]++];
                this.#sinceTyped.push(now - typed);
                this.#sinceDue.push(now - due);
            }
        };
        const editor = await this.#client({ port, document: document.name, letter: LETTERS[seat], receive });
        const typist = { document, seat, editor, letters };
        await waitFor(`the text of ${document.name}`, () => upToDate(typist));
        return typist;
    }

    /** Creates documents, ten at a time, and returns their typists. */
    async create(port: number, documents: number): Promise<Typist[]> {
        const typists: Typist[] = [];
        const end = this.#documents + documents;
        await Promise.all(
            Array.from({ length: 10 }, async () => {
                while (this.#documents < end) {
                    const document = { name: `minutes-${this.#documents++}`, keystrokes: LETTERS.map(() => []) };
                    const first = await this.join(port, document, 0);
                    await first.editor.initialize(`${PARAGRAPH}\n`.repeat(LETTERS.length));
                    const others = await Promise.all(
                        LETTERS.slice(1).map((_, index) => this.join(port, document, index + 1)),
                    );
                    typists.push(first, ...others);
                }
            }),
        );
        return typists;
    }

    /**
     * Types at intervals of 50 to 150 % of the mean, the same for all products, and waits until all keystrokes have arrived.
     * At the adaptive pace, typists slow down if the service or this program falls behind.
     */
    async type(
        typists: Typist[],
        perSecond: number,
        seconds: number,
        pace: "fixed" | "adaptive" = "fixed",
    ): Promise<Latencies> {
        this.#sinceTyped = [];
        this.#sinceDue = [];
        const start = performance.now();
        const interval = 1000 / perSecond;
        let keystrokes = 0;
        let overloaded = false;
        await Promise.all(
            typists.map(
                (typist, index) =>
                    new Promise<void>((finished) => {
                        const { document, seat, editor, letters } = typist;
                        let state = Math.imul(index + 1, 0x9e3779b1);
                        const random = () => (state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32;
                        let due = start + random() * interval;
                        const schedule = () => {
                            if (overloaded || due >= start + seconds * 1000) finished();
                            // Node.js keeps a list of timers for each distinct delay.
                            else setTimeout(press, Math.max(1, Math.ceil(due - performance.now())));
                        };
                        const press = () => {
                            const typed = performance.now();
                            if (pace === "adaptive") due = typed;
                            overloaded ||= typed - due > OVERLOAD_MILLIS;
                            if (pace === "fixed" || upToDate(typist)) {
                                let position = seat + (seat + 1) * PARAGRAPH.length;
                                for (let before = 0; before <= seat; before++) position += letters[before];
                                letters[seat] = document.keystrokes[seat].push({ due, typed });
                                keystrokes++;
                                editor.type(position);
                            }
                            due += (0.5 + random()) * interval;
                            schedule();
                        };
                        schedule();
                    }),
            ),
        );
        await waitFor("a keystroke", () => typists.every(upToDate));
        return {
            keystrokes,
            p50: percentile(this.#sinceTyped, 0.5),
            p99: percentile(this.#sinceTyped, 0.99),
            p99SinceDue: overloaded ? Infinity : percentile(this.#sinceDue, 0.99),
        };
    }
}

/** Throws unless each editor has the text that was typed. */
export function verify(typists: Typist[]): void {
    for (const { document, editor } of typists) {
        const expected = LETTERS.map(
            (letter, seat) => `${PARAGRAPH}${letter.repeat(document.keystrokes[seat].length)}\n`,
        ).join("");
        if (editor.text() !== expected) throw new Error(`an editor of ${document.name} has a wrong text`);
    }
}
