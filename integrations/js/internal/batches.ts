// Decides which remote changes an editor shows together, and joins the keys among them.

import type { Edit } from "../thalweg-local.js";
import { BLOCK_END, MARKER } from "./blocks.js";
import { consumed } from "./edits.js";
import { sameJson } from "./json.js";

/* So many remote changes that arrive at once are shown one by one. Further ones are shown in batches. */
const MAX_UNBATCHED = 50;
/* Some plugins of ProseMirror need quadratic time in the steps of a transaction. */
const MAX_BATCH = 100;

/** Counts the remote changes since microtasks last ran, or since the document began to catch up. */
export class Batches {
    #arrived = 0;
    #scheduled = false;
    /* The number of changes in the latest batch, before any were joined. */
    #size = 0;

    /** @param show is called in a microtask after changes have arrived */
    constructor(private readonly container: { readonly connectionState?: string } | undefined, private readonly show: () => void) {}

    /** Counts a remote change, and returns whether it may wait for further ones. */
    arrive(): boolean {
        if (!this.#scheduled) {
            this.#scheduled = true;
            queueMicrotask(() => {
                this.#scheduled = false;
                // With pending edits, a document catches up in short tasks, which would each end before a batch begins.
                if (this.container?.connectionState !== "catchingUp") {
                    this.reset();
                }
                this.show();
            });
        }
        return ++this.#arrived > MAX_UNBATCHED;
    }

    /** Lets the next changes be shown one by one. */
    reset(): void {
        this.#arrived = 0;
    }

    /** Adds a change to a batch, and returns whether that has room for more. */
    add(batch: (readonly Edit[])[], edits: readonly Edit[]): boolean {
        const last = batch.at(-1);
        const joined = last && joinTyping(last, edits);
        batch[batch.length - (joined ? 1 : 0)] = joined ?? edits;
        this.#size = last ? this.#size + 1 : 1;
        return this.#size < MAX_BATCH;
    }
}

/* Returns the position and the edit of a change that has only one. */
function onlyEdit(edits: readonly Edit[]): [number, Edit?] {
    const [first, second] = edits;
    return edits.length === 2 && "retain" in first! && !first.attributes ? [first.retain, second!] : edits.length === 1 ? [0, first!] : [0];
}

/* Returns one change for an insertion within a line, and for a change that continues it or deletes a part of its end. */
function joinTyping(earlier: readonly Edit[], later: readonly Edit[]): Edit[] | undefined {
    const [[start, typed], [position, next]] = [onlyEdit(earlier), onlyEdit(later)];
    if (!typed || !next || !("insert" in typed) || "retain" in next) {
        return undefined;
    }
    const added = "insert" in next ? next.insert : "";
    const continues = position > start && position + consumed(next) === start + typed.insert.length
        && (!("insert" in next) || sameJson(typed.attributes, next.attributes))
        && ![typed.insert, added].some((text) => text.includes(BLOCK_END) || text.includes(MARKER));
    return continues ? [...earlier.slice(0, -1), { ...typed, insert: typed.insert.slice(0, position - start) + added }] : undefined;
}
