// Keeps the anchors of internal threads in the internal document, as positions at points of the shared one.
// docs/specifications/comments.md has the stored form.

import type { Container, JsonValue, SharedMap, ThalwegClient } from "../thalweg.js";
import type { Anchors } from "./anchors.js";
import { replacementsOf, type Replacement, type TextRange } from "./characters.js";
import { replay, type Place } from "./replay.js";

/* After a replay of more edits, the places are stored again, so that the next page has fewer. */
const MAX_EDITS = 200;
/* The delays for a shared document that is behind a place, and for a request that has failed. */
const MIN_DELAY_MILLIS = 50;
const MAX_DELAY_MILLIS = 30_000;

/* Other programs can store anything. */
function asPlace(value: JsonValue | undefined): Place | undefined {
    const { point, from, to } = Object(value) as Place;
    return [point, from, to - from].every((each) => Number.isInteger(each) && each >= 0) && typeof to === "number"
        ? { point, from, to }
        : undefined;
}

/* Moves a range as an interval moves. */
function slide({ from, to }: TextRange, replacements: readonly Replacement[]): TextRange {
    for (const each of replacements) {
        const { at, inserted } = each;
        const end = each.at + each.to - each.from;
        const growth = at + inserted.length - end;
        to = to <= at ? to : to > end ? to + growth : at;
        from = Math.min(to, from >= end ? from + growth : from >= at ? at + inserted.length : from);
    }
    return { from, to };
}

/** The places of the internal threads on one text. While the page is open, the anchors follow its edits by themselves. */
export class Places {
    /** Resolves when the stored places have been applied, or when that is not possible at present. */
    readonly loaded: Promise<void>;
    /* The threads whose stored places have not been applied. They must not be overwritten. */
    readonly #unread: Set<string>;
    readonly #unsaved = new Set<string>();
    /* A point since which the text is unchanged; undefined after an edit until none is pending. */
    #unchangedSince: number | undefined;
    /* The changes since the running replay has begun. */
    #late: Replacement[][] | undefined;
    #timer: ReturnType<typeof setTimeout> | undefined;
    #delay = MIN_DELAY_MILLIS;

    constructor(
        private readonly client: ThalwegClient,
        private readonly shared: Container,
        private readonly anchors: Anchors,
        private readonly map: SharedMap,
    ) {
        this.#unread = new Set(map.keys());
        anchors.all().forEach(({ id }) => map.has(id) || this.#unsaved.add(id));
        anchors.text.collaborative().on("changed", ({ edits }) => {
            this.#unchangedSince = undefined;
            this.#late?.push(replacementsOf(edits));
        });
        anchors.listen((ids) => {
            ids.forEach((id) => (anchors.get(id)?.gone === false ? this.#unsaved.add(id) : this.#dropIfDeleted(id)));
            void this.#settle();
        });
        map.on("valueChanged", ({ key, local }) => {
            if (!local) {
                this.#unread.add(key);
                this.#delay = MIN_DELAY_MILLIS;
                queueMicrotask(() => void this.#settle());
            }
        });
        shared.on("saved", () => void this.#settle());
        shared.on("connected", () => void this.#settle());
        this.loaded = this.#settle();
    }

    /** Stores the places of the latest threads, before the internal document is closed. */
    finish(): void {
        clearTimeout(this.#timer);
        this.anchors.all().forEach(({ id }) => this.map.has(id) || this.#unsaved.add(id));
        this.#save();
    }

    get #writable(): boolean {
        const { container } = this.anchors;
        return !container.disposed && container.canEdit("places");
    }

    /* A request would only delay the threads. */
    get #isOffline(): boolean {
        const state = this.shared.connectionState;
        return state === "disconnected" || (state !== "connected" && globalThis.navigator?.onLine === false);
    }

    #dropIfDeleted(id: string): void {
        if (!this.anchors.get(id) && this.#writable && this.map.has(id)) {
            this.map.delete(id);
        }
    }

    /* Returns the point whose text this page has. There is none while edits are pending. */
    #point(): number | undefined {
        if (this.anchors.text.pendingCount > 0) {
            return undefined;
        }
        this.#unchangedSince ??= this.shared.sequenceNumber;
        return this.shared.sequenceNumber;
    }

    #save(): void {
        const point = this.#unsaved.size > 0 && this.#writable ? this.#point() : undefined;
        for (const id of point === undefined ? [] : this.#unsaved) {
            const anchor = this.anchors.get(id);
            const stored = asPlace(this.map.get(id));
            if (!this.#unread.has(id)) {
                this.#unsaved.delete(id);
                const isStored =
                    stored &&
                    stored.point >= this.#unchangedSince! &&
                    stored.from === anchor?.from &&
                    stored.to === anchor.to;
                // The author of a thread whose words are not found may be about to store its place.
                if (anchor && !isStored && (stored || !anchor.gone)) {
                    this.map.set(id, { point: point!, from: anchor.from, to: anchor.to });
                }
            }
        }
    }

    async #settle(): Promise<void> {
        if (this.shared.disposed || this.anchors.container.disposed) {
            return;
        }
        this.#save();
        const now = this.#unread.size > 0 && !this.#late ? this.#point() : undefined;
        if (now === undefined) {
            return;
        }
        const places = new Map<string, Place>();
        for (const id of this.#unread) {
            const place = this.anchors.get(id) && asPlace(this.map.get(id));
            if (!place) {
                this.#unread.delete(id);
            } else if (place.point <= now) {
                places.set(id, place);
            }
        }
        const late = (this.#late = []);
        try {
            await this.#apply(places, now, late);
        } catch {
            // Until the service can be reached, the threads are where their quotations are.
        } finally {
            this.#late = undefined;
        }
        this.#save();
        clearTimeout(this.#timer);
        if (this.#unread.size > 0 && !this.anchors.container.disposed) {
            this.#timer = setTimeout(() => void this.#settle(), this.#delay);
            this.#delay = Math.min(2 * this.#delay, MAX_DELAY_MILLIS);
        }
    }

    async #apply(places: ReadonlyMap<string, Place>, now: number, late: readonly Replacement[][]): Promise<void> {
        const {
            anchors,
            client,
            shared: { id: documentId },
        } = this;
        const { characters, store, url } = anchors;
        const present = characters.slice(0, characters.length);
        const unchangedSince = this.#unchangedSince!;
        const needsHistory = [...places.values()].some(({ point }) => point < unchangedSince);
        if (needsHistory && this.#isOffline) {
            return;
        }
        const oldest = needsHistory ? (await client.history(documentId!, { limit: 1 })).oldest : 0;
        const kept = new Map([...places].filter(([, { point }]) => point >= Math.min(oldest, unchangedSince)));
        const first = [...kept.values()].reduce((least, { point }) => Math.min(least, point), now);
        const edits = first < unchangedSince ? await client.changes(documentId!, first, now) : [];
        const ranges = await replay(store, url, kept, edits, present);
        for (const [id, place] of places) {
            // Another page may have stored a later place meanwhile.
            if (JSON.stringify(asPlace(this.map.get(id))) === JSON.stringify(place)) {
                const range = ranges.get(id);
                const isFound = range !== undefined && anchors.place(id, late.reduce(slide, range));
                this.#unread.delete(id);
                this.#unsaved[
                    edits.length > MAX_EDITS || (!isFound && (!range || !anchors.get(id)?.gone)) ? "add" : "delete"
                ](id);
            }
        }
    }
}
