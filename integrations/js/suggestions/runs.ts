// Where the suggestions of a text are. An edit moves the runs behind it, and only those that it touches are read again.

import type { TextRange } from "../comments/characters.js";
import { BLOCK_END, type Span } from "../internal/blocks.js";
import { growthOf } from "../internal/edits.js";
import { firstIndex } from "../internal/search.js";
import { hasSuggestionKeys } from "../internal/suggested.js";
import { changesOf } from "../prosemirror/spans.js";
import { same } from "../stores/store.js";
import type { CollaborativeText, Edit } from "../thalweg-local.js";
import { endAfter } from "./direct.js";
import { blockTextOf, MAX_BLOCK_TEXT, suggestionOf, type Listed, type Suggestion } from "./listing.js";
import { marksOf } from "./tags.js";

/* Each change moves all runs behind it. */
const MAX_SEPARATE_CHANGES = 20;
/* Engines limit the arguments of a call. */
const MAX_ARGUMENTS = 1000;
const GAP: Span = { insert: BLOCK_END };

/** Characters with the same attributes, among them those of a suggestion. */
export interface Run extends Listed {
    from: number;
    to: number;
    /** Undefined for a range that has changed, and has not been read since. */
    readonly span: Span | undefined;
    /** The entries of the marks, by id. */
    readonly entries: readonly Entry[];
}

interface Entry {
    readonly id: string;
    readonly runs: Set<Run>;
    snapshot?: Suggestion;
    /** Its place in the last list, if that has it. */
    index: number;
}

function startOf({ runs }: Entry): number {
    let start = Infinity;
    runs.forEach(({ from }) => (start = Math.min(start, from)));
    return start;
}

export class Runs {
    /* Ascending. */
    #runs: Run[] = [];
    readonly #unread = new Set<Run>();
    readonly #entries = new Map<string, Entry>();
    /* The entries that have lost a run. They keep their snapshots until the unread ranges have been read. */
    readonly #emptied: Entry[] = [];
    readonly #listeners = new Set<() => void>();
    /* The length of the text after the events so far. */
    #length: number;
    #version = 0;
    /* The entries of the last list, and those that have changed since. */
    #listed: Entry[] = [];
    readonly #changed = new Set<Entry>();
    /* The entries whose snapshots depend on the ends of blocks between their runs. */
    readonly #scattered = new Set<Entry>();
    #list: readonly Suggestion[] = [];

    constructor(readonly text: CollaborativeText) {
        this.#length = text.length;
        this.#replace(0, 0, this.#read(0, text.length));
        text.on("changed", ({ edits }) => this.#follow(edits));
    }

    /** Adds a listener that is called during each edit that may change a suggestion. */
    listen(listener: () => void): () => void {
        this.#listeners.add(listener);
        return () => void this.#listeners.delete(listener);
    }

    get isEmpty(): boolean {
        return this.#runs.length === 0;
    }

    /** Returns the runs that overlap a range. */
    within(from: number, to: number): Run[] {
        this.#refresh();
        return this.#runs.slice(
            firstIndex(this.#runs, (run) => run.to > from),
            firstIndex(this.#runs, (run) => run.from >= to),
        );
    }

    /**
     * Returns the runs within a distance of the edits that the text has just reported, or undefined if they may be any, because the
     * edits are in several places, or belong to a transaction whose runs have not been read yet.
     */
    near(edits: readonly Edit[], reach: number): Run[] | undefined {
        const [change, ...further] = changesOf(edits, Infinity);
        const grown =
            change?.edits.reduce((sum, edit) => sum + ("insert" in edit ? edit.insert.length : 0), change.length) ?? 0;
        const near = change ? this.within(change.at - reach, change.at + grown + reach) : [];
        return further.length > 0 || near.some(({ span }) => !span) ? undefined : near;
    }

    range(id: string): TextRange | undefined {
        this.#refresh();
        const runs = [...(this.#entries.get(id)?.runs ?? [])].sort((one, other) => one.from - other.from);
        return runs[0] && { from: runs[0].from, to: runs.at(-1)!.to };
    }

    /** Returns how many characters have a tag of a suggestion. */
    sizeOf(id: string): number {
        this.#refresh();
        return [...(this.#entries.get(id)?.runs ?? [])].reduce((sum, { from, to }) => sum + to - from, 0);
    }

    /** Returns the spans of a suggestion, and the suggested ones that adjoin them in their blocks. An end of a block stands for each gap. */
    around(id: string): Span[] {
        this.#refresh();
        const runs = this.#runs;
        const joinsNext = (i: number) =>
            runs[i]?.span?.insert.endsWith(BLOCK_END) === false && runs[i]!.to === runs[i + 1]?.from;
        const spans: Span[] = [];
        let end = 0;
        for (const { from } of [...(this.#entries.get(id)?.runs ?? [])].sort((one, other) => one.from - other.from)) {
            let first = firstIndex(this.#runs, (run) => run.to > from);
            if (first >= end) {
                while (joinsNext(first - 1)) {
                    first--;
                }
                for (end = first; end === first || joinsNext(end - 1); end++) {
                    spans.push(runs[end]!.span ?? GAP);
                }
                spans.push(GAP);
            }
        }
        return spans;
    }

    authorOf(id: string): string | undefined {
        this.#refresh();
        const [run] = this.#entries.get(id)?.runs ?? [];
        return run?.marks.find(({ tag }) => tag.id === id)?.tag.author;
    }

    list(): readonly Suggestion[] {
        this.#refresh();
        if (this.#changed.size === 0) {
            return this.#list;
        }
        const changed = [...this.#changed];
        this.#changed.clear();
        changed.forEach((entry) => this.#scattered.delete(entry));
        for (const entry of changed.filter(({ runs }) => runs.size > 0)) {
            const snapshot = suggestionOf(
                entry.id,
                [...entry.runs].sort((one, other) => one.from - other.from),
                (from, to) => {
                    // While the text is ahead of its events, the answer holds only until the next call.
                    (this.#length === this.text.length ? this.#scattered : this.#changed).add(entry);
                    return (endAfter(this.text, from)?.position ?? to) < to;
                },
            );
            entry.snapshot = same(snapshot, entry.snapshot) ? entry.snapshot! : snapshot;
        }
        if (!changed.every((entry) => this.#isInPlace(entry))) {
            this.#listed = [...new Set(this.#runs.flatMap(({ entries }) => entries))];
            const list = this.#listed.map((entry, index) => Object.assign(entry, { index }).snapshot!);
            this.#list =
                list.length === this.#list.length && list.every((each, i) => each === this.#list[i])
                    ? this.#list
                    : list;
        } else if (changed.some(({ index, snapshot }) => snapshot !== this.#list[index])) {
            const list = this.#list.slice();
            changed.forEach(({ index, snapshot }) => (list[index] = snapshot!));
            this.#list = list;
        }
        return this.#list;
    }

    /* Typing in a suggestion leaves the order as it is. */
    #isInPlace(entry: Entry): boolean {
        const previous = this.#listed[entry.index - 1];
        const next = this.#listed[entry.index + 1];
        const start = startOf(entry);
        return (
            this.#listed[entry.index] === entry &&
            start < (next ? startOf(next) : Infinity) &&
            (!previous || startOf(previous) < start)
        );
    }

    #follow(all: readonly Edit[]): void {
        const version = this.#version;
        for (const { at, length, edits } of changesOf(all, MAX_SEPARATE_CHANGES).reverse()) {
            const runs = this.#runs;
            const growth = growthOf(edits);
            if (edits.some((edit) => "delete" in edit || ("insert" in edit && edit.insert.includes(BLOCK_END)))) {
                this.#changeAround(at);
            }
            // Ordinary typing changes only the runs that it divides. Other edits also change those at their ends.
            const reach = length === 0 && this.#unread.size === 0 && !hasSuggestionKeys(edits) ? 0 : 1;
            const end = firstIndex(this.#runs, (run) => run.from >= at + length + reach);
            let first = firstIndex(this.#runs, (run) => run.to + reach > at);
            // The format of a block is listed with the words that follow it.
            for (let i = first - 1; i >= 0 && runs[i]!.to + MAX_BLOCK_TEXT > at; i--) {
                first = runs[i]!.blockText === undefined ? first : i;
            }
            for (let i = end; i < runs.length; i++) {
                runs[i]!.from += growth;
                runs[i]!.to += growth;
            }
            if (first < end || hasSuggestionKeys(edits)) {
                const [from, to] =
                    first < end
                        ? [Math.min(at, runs[first]!.from), Math.max(at + length, runs[end - 1]!.to)]
                        : [at, at + length];
                const unread = { from, to: to + growth, span: undefined, marks: [], entries: [] };
                this.#replace(first, end, [unread]);
                this.#unread.add(unread);
            }
            this.#length += growth;
        }
        if (version !== this.#version) {
            this.#listeners.forEach((listener) => listener());
        }
    }

    #changeAround(position: number): void {
        for (const entry of this.#scattered) {
            if (startOf(entry) < position && [...entry.runs].some(({ to }) => to > position)) {
                this.#changed.add(entry);
                this.#version++;
            }
        }
    }

    #refresh(): void {
        // In a transaction, and for earlier listeners, the text is ahead of its events.
        if (this.#length === this.text.length) {
            for (const unread of this.#unread) {
                const index = this.#runs.indexOf(
                    unread,
                    firstIndex(this.#runs, (run) => run.to >= unread.to),
                );
                this.#replace(index, index + 1, this.#read(unread.from, unread.to));
            }
            for (const entry of this.#emptied.splice(0).filter(({ runs }) => runs.size === 0)) {
                this.#entries.delete(entry.id);
                // Otherwise the set would grow in a page that never asks for the list.
                if (this.#listed[entry.index] !== entry) {
                    this.#changed.delete(entry);
                }
            }
        }
    }

    #read(from: number, to: number): Run[] {
        let position = from;
        return (this.text.contents(from, to) as Span[]).flatMap((span) => {
            position += span.insert.length;
            // A format that is no longer pending has a run, too, because a change of its attribute can make it pending again.
            const all = marksOf(span.attributes);
            const marks = all.filter(({ pending }) => pending);
            const entries = [...new Set(marks.map(({ tag }) => tag.id))].sort().map((id) => {
                const entry = this.#entries.get(id) ?? { id, runs: new Set<Run>(), index: -1 };
                this.#entries.set(id, entry);
                return entry;
            });
            const blockText = blockTextOf(this.text, position, span, marks);
            return all.length > 0
                ? [{ from: position - span.insert.length, to: position, span, marks, entries, blockText }]
                : [];
        });
    }

    #replace(first: number, end: number, added: readonly Run[]): void {
        for (const run of this.#runs.slice(first, end)) {
            this.#unread.delete(run);
            for (const entry of run.entries) {
                entry.runs.delete(run);
                this.#changed.add(entry);
                this.#emptied.push(entry);
            }
        }
        for (const run of added) {
            for (const entry of run.entries) {
                entry.runs.add(run);
                this.#changed.add(entry);
            }
        }
        if (added.length <= MAX_ARGUMENTS) {
            this.#runs.splice(first, end - first, ...added);
        } else {
            this.#runs = this.#runs.slice(0, first).concat(added, this.#runs.slice(end));
        }
        this.#version++;
    }
}
