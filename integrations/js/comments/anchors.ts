// The anchors of the threads of one text. They are stored as intervals, and followed here too, because an interval does not
// tell when it loses its words.

import type { Edit } from "../thalweg-local.js";
import type { IntervalCollection, SharedString } from "../thalweg-string.js";
import type { Container } from "../thalweg.js";
import type { Characters, TextRange } from "./characters.js";
import { Follower } from "./follower.js";
import { Anchor } from "./following.js";
import { firstOf, type Quotation, type Store } from "./store.js";

/** What comments need of a service document. */
export interface CommentedContainer {
    readonly initialObjects: object;
    readonly disposed: boolean;
    readonly user?: { readonly [name: string]: unknown };
    canEdit(part: string): boolean;
    edit(edits: () => void): void;
    onReadOnlyChanged(listener: () => void): () => void;
    on(event: "connected" | "saved" | "closed", listener: () => void): () => void;
}

export class Anchors {
    /** Counts the changes of the threads, of their order, and of whether their words exist. */
    version = 0;
    readonly url: string;
    readonly #intervals: IntervalCollection;
    /* Whether the text is in another document than the threads. Its readers must not learn of them, so it gets no intervals. */
    readonly #isElsewhere: boolean;
    readonly #byId = new Map<string, Anchor>();
    /* The same as an array, which is faster to pass for each keystroke. */
    #all: Anchor[] | undefined;
    /* Texts without threads cost nothing. */
    #follower: Follower | undefined;
    /* The threads that have changed in the store. */
    readonly #stale = new Set<string>();
    /* The intervals that were changed elsewhere, and whether by another client. */
    readonly #received = new Map<string, boolean>();
    /* The anchors whose ends were deleted. Where these slide depends on the order of the edits in the service. */
    readonly #sliding = new Set<Anchor>();
    /* The anchors whose intervals are elsewhere, and whether that is due to an edit of this client. */
    readonly #moved = new Map<Anchor, boolean>();
    readonly #listeners = new Set<(threadIds: ReadonlySet<string>) => void>();
    #unreported = new Set<string>();
    #reportedRight: string;
    #scheduled = false;
    #writing = false;

    constructor(
        readonly container: CommentedContainer,
        readonly part: string,
        readonly store: Store,
        readonly text: SharedString,
    ) {
        const label = `part:${part}`;
        this.url = text.handle.url;
        this.#intervals = text.getIntervalCollection(label);
        this.#isElsewhere =
            "resolve" in container &&
            ((container as Container).resolve(text.handle) as { object?: unknown } | undefined)?.object !== text;
        this.#reportedRight = this.#right;
        for (const id of store.threadIds(this.url)) {
            this.#stale.add(id);
        }
        store.listen(this.url, (id) => {
            this.#stale.add(id);
            this.#report(id);
        });
        text.on("intervalChanged", (event) => {
            if (event.label === label && !this.#writing) {
                const { id } = (event.interval ?? event.previous)!;
                this.#received.set(id, !event.local && this.#received.get(id) !== false);
                this.#schedule();
            }
        });
        container.on("saved", () => this.#sliding.size > 0 && this.#schedule());
        container.on("connected", () => this.#schedule());
        container.on("closed", () => this.#schedule());
        container.onReadOnlyChanged(() => this.#schedule());
        this.#readThreads();
    }

    get writable(): boolean {
        return !this.container.disposed && this.container.canEdit(this.part);
    }

    /* What `canComment` depends on. The user of a document from a store may be unknown until it connects. */
    get #right(): string {
        return `${this.writable} ${this.container.user?.id !== undefined}`;
    }

    get characters(): Characters {
        if (!this.#follower) {
            const text = this.text.collaborative();
            this.#follower = new Follower(text.contents());
            text.on("changed", ({ edits, local }) => this.#follow(edits, local));
        }
        return this.#follower.characters;
    }

    /** Returns the anchor of a thread of this text. */
    get(id: string): Anchor | undefined {
        this.#readThreads();
        return this.#byId.get(id);
    }

    all(): readonly Anchor[] {
        this.#readThreads();
        return (this.#all ??= [...this.#byId.values()]);
    }

    /** Adds a listener, which is called in a microtask with the threads that have changed or whose anchors have jumped. */
    listen(listener: (threadIds: ReadonlySet<string>) => void): () => void {
        const own = (ids: ReadonlySet<string>) => listener(ids);
        this.#listeners.add(own);
        return () => void this.#listeners.delete(own);
    }

    /** Stores the anchor of a new thread. */
    add(id: string, quotation: Quotation, range: TextRange): void {
        const anchor = Object.assign(new Anchor(id, quotation), range, { gone: false });
        this.#write(anchor);
        this.#byId.set(id, anchor);
        this.#all = undefined;
        // Its comment may be refused.
        this.#stale.add(id);
    }

    remove(id: string): void {
        if (!this.#isElsewhere) {
            this.#intervals.removeIntervalById(id);
        }
    }

    /** Gives a thread a range that is not stored as an interval, unless it would lose its words. Returns whether the range has words. */
    place(id: string, range: TextRange): boolean {
        const anchor = this.get(id);
        const exists = anchor?.words(this.characters, range) !== undefined;
        if (exists) {
            this.#take(anchor!, range, true);
        } else if (anchor?.gone) {
            Object.assign(anchor, range);
        }
        return exists;
    }

    #write({ id, from, to }: Anchor): void {
        if (this.#isElsewhere) {
            return;
        }
        // With these sides, an end whose character is deleted slides towards the other end.
        const ends = { start: from, end: { pos: to - 1, side: "after" } } as const;
        this.text.enable("intervalStickiness");
        this.#writing = true;
        try {
            if (!this.#intervals.change(id, ends)) {
                this.#intervals.add({ ...ends, props: { intervalId: id } });
            }
        } finally {
            this.#writing = false;
        }
    }

    #stored(id: string): TextRange {
        const followed = this.#isElsewhere && this.#byId.get(id);
        if (followed) {
            return { from: followed.from, to: followed.to };
        }
        const { start = -1, end = -1 } = this.#intervals.getIntervalById(id) ?? {};
        const { length } = this.characters;
        const from = start < 0 ? length : Math.min(start, length);
        return { from, to: Math.max(from, Math.min(end + 1, length)) };
    }

    #readThreads(): void {
        for (const id of this.#stale) {
            this.#stale.delete(id);
            const thread = this.store.thread(this.url, id);
            const known = this.#byId.get(id);
            if (thread && !known) {
                this.#byId.set(id, this.#load(new Anchor(id, firstOf(thread))));
                this.#all = undefined;
            } else if (known && !thread) {
                this.#byId.delete(id);
                this.#moved.delete(known);
                this.#sliding.delete(known);
                this.#all = undefined;
            }
        }
    }

    #load(anchor: Anchor): Anchor {
        anchor.adopt(this.#stored(anchor.id));
        if (!anchor.words(this.characters) && anchor.search(this.characters)) {
            this.#moved.set(anchor, false);
        }
        anchor.gone = !anchor.words(this.characters);
        // Edits may be pending, or their events may not have been delivered.
        this.#sliding.add(anchor);
        this.#schedule();
        return anchor;
    }

    #follow(edits: readonly Edit[], local: boolean): void {
        this.#follower!.follow((this.#all ??= [...this.#byId.values()]), edits, (anchor, effect) => {
            if (effect === "slid") {
                this.#sliding.add(anchor);
            } else if (effect === "moved") {
                this.#move(anchor, local);
            } else {
                this.#report(anchor.id);
            }
        });
        if (!local && this.#sliding.size > 0) {
            this.#schedule();
        }
    }

    #move(anchor: Anchor, local: boolean): void {
        this.#moved.set(anchor, local || this.#moved.get(anchor) === true);
        this.#report(anchor.id);
    }

    #report(id: string): void {
        this.version++;
        this.#unreported.add(id);
        this.#schedule();
    }

    /* In a microtask, all events have been delivered, no transaction is open, and the batch of the edit has not been sent. */
    #schedule(): void {
        if (!this.#scheduled) {
            this.#scheduled = true;
            queueMicrotask(() => this.#settle());
        }
    }

    #settle(): void {
        try {
            this.#readThreads();
            this.#readIntervals();
            this.#writeIntervals();
        } finally {
            this.#scheduled = false;
        }
        const ids = this.#unreported;
        const right = this.#right;
        if (ids.size > 0 || right !== this.#reportedRight) {
            this.#unreported = new Set();
            this.#reportedRight = right;
            this.#listeners.forEach((listener) => listener(ids));
        }
    }

    #readIntervals(): void {
        for (const [id, remote] of this.#received) {
            const anchor = this.#byId.get(id);
            if (anchor) {
                const stored = this.#stored(id);
                if (remote && !anchor.gone && !anchor.words(this.characters, stored)) {
                    // The other client did not know of the latest move of the words.
                    this.#move(anchor, false);
                } else {
                    this.#moved.delete(anchor);
                    this.#sliding.add(anchor);
                    this.#take(anchor, stored, true);
                }
            }
        }
        this.#received.clear();
        if (this.#sliding.size > 0 && this.text.pendingCount === 0) {
            this.#sliding.forEach(
                (anchor) => this.#moved.has(anchor) || this.#take(anchor, this.#stored(anchor.id), false),
            );
            this.#sliding.clear();
        }
    }

    #take(anchor: Anchor, stored: TextRange, chosen: boolean): void {
        const exists = anchor.words(this.characters, stored) !== undefined;
        // Without words, the place that was followed here is the more exact one.
        if ((exists || !anchor.gone) && (anchor.from !== stored.from || anchor.to !== stored.to)) {
            if (chosen && exists) {
                anchor.adopt(stored);
            } else {
                Object.assign(anchor, stored);
            }
            anchor.gone = !exists;
            this.#report(anchor.id);
        }
    }

    #writeIntervals(): void {
        if (this.#moved.size === 0 || this.text.collaborative().readOnly) {
            return;
        }
        const { writable } = this;
        for (const [anchor, local] of this.#moved) {
            // Editors of the text may move anchors without the right to comment. Viewers keep the place for themselves.
            if (local || writable) {
                this.#moved.delete(anchor);
                this.#sliding.add(anchor);
                if (!anchor.gone && (local || this.#restores(anchor))) {
                    this.#write(anchor);
                } else {
                    this.#take(anchor, this.#stored(anchor.id), false);
                }
            }
        }
    }

    /* Returns whether the rule for comments accepts a move that comes without an edit of the text, and it is one. */
    #restores(anchor: Anchor): boolean {
        const stored = anchor.words(this.characters, this.#stored(anchor.id));
        const { from, to } = anchor.words(this.characters)!;
        return (
            !stored ||
            ((from !== stored.from || to !== stored.to) &&
                ((from <= stored.from && stored.to <= to) ||
                    this.characters.slice(from, to) === anchor.quotation.quote))
        );
    }
}
