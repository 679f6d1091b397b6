// A copy of the characters of a text. The text itself no longer has the words that an event reports as deleted.

import { MARKER } from "../internal/blocks.js";
import type { Edit } from "../thalweg-local.js";

/* A keystroke copies one chunk. */
const CHUNK = 4096;

/** The positions of a text from `from` to before `to`. */
export interface TextRange {
    readonly from: number;
    readonly to: number;
}

/** A range of the previous text, with what has replaced it and where that begins in the new text. */
export interface Replacement extends TextRange {
    readonly inserted: string;
    readonly at: number;
}

/** Returns the replacements of some edits in ascending order. No two are adjacent. The start of a block becomes a line feed, unless it is a picture. */
export function replacementsOf(edits: readonly Edit[]): Replacement[] {
    const all: { from: number; to: number; inserted: string; at: number }[] = [];
    let passed = 0;
    let position = 0;
    for (const edit of edits) {
        if ("retain" in edit) {
            passed += edit.retain;
            position += edit.retain;
            continue;
        }
        if (all.at(-1)?.to !== passed) {
            all.push({ from: passed, to: passed, inserted: "", at: position });
        }
        const last = all.at(-1)!;
        if ("insert" in edit) {
            const block = edit.attributes?.$block;
            last.inserted +=
                block === undefined || block === "image" ? edit.insert : edit.insert.replaceAll(MARKER, "\n");
            position += edit.insert.length;
        } else {
            last.to = passed += edit.delete;
        }
    }
    return all;
}

export class Characters {
    length = 0;
    #chunks = [""];
    /* The chunk where the last search has ended, and its position. The next one is usually near it. */
    #index = 0;
    #start = 0;
    #whole: string | undefined;

    constructor(contents: readonly Edit[]) {
        this.apply(replacementsOf(contents));
    }

    #seek(position: number): void {
        while (position < this.#start) {
            this.#start -= this.#chunks[--this.#index]!.length;
        }
        while (this.#index < this.#chunks.length - 1 && position >= this.#start + this.#chunks[this.#index]!.length) {
            this.#start += this.#chunks[this.#index++]!.length;
        }
    }

    /** Returns the characters of a range, as far as the text has them. */
    slice(from: number, to: number): string {
        this.#seek(Math.max(0, from));
        let result = "";
        for (
            let index = this.#index, start = this.#start;
            index < this.#chunks.length && start < to;
            start += this.#chunks[index++]!.length
        ) {
            result += this.#chunks[index]!.slice(Math.max(0, from - start), to - start);
        }
        return result;
    }

    apply(replacements: readonly Replacement[]): void {
        for (const { from, to, inserted, at } of replacements) {
            this.#seek(at + to - from);
            const end = this.#index + 1;
            const rest = this.#chunks[this.#index]!.slice(at + to - from - this.#start);
            this.#seek(at);
            const joined = this.#chunks[this.#index]!.slice(0, at - this.#start) + inserted + rest;
            const count = Math.max(1, Math.floor(joined.length / CHUNK));
            const chunks = Array.from({ length: count }, (_, i) =>
                joined.slice(i * CHUNK, i === count - 1 ? undefined : (i + 1) * CHUNK),
            );
            this.#chunks.splice(this.#index, end - this.#index, ...chunks);
            this.length += inserted.length - (to - from);
            this.#whole = undefined;
        }
    }

    /** Returns a range without the ends of blocks at both of its ends. */
    trim({ from, to }: TextRange): TextRange {
        while (from < to && this.slice(from, from + 1) === "\n") {
            from++;
        }
        while (from < to && this.slice(to - 1, to) === "\n") {
            to--;
        }
        return { from, to };
    }

    /** Returns all ranges that have some characters. */
    occurrences(characters: string): TextRange[] {
        this.#whole ??= this.#chunks.join("");
        const all = [];
        for (
            let from = this.#whole.indexOf(characters);
            from >= 0 && characters !== "";
            from = this.#whole.indexOf(characters, from + 1)
        ) {
            all.push({ from, to: from + characters.length });
        }
        return all;
    }

    /** Returns the position of some characters if they occur exactly once. */
    findOnce(characters: string): number | undefined {
        this.#whole ??= this.#chunks.join("");
        const first = this.#whole.indexOf(characters);
        return first >= 0 && !this.#whole.includes(characters, first + 1) ? first : undefined;
    }
}
