// Loads the history of one node. The service's periods are those of the whole document, so it forms its own.

import type { StoredEdit } from "../../thalweg.js";
import { Timeline, type Entry } from "./timeline.js";

/* The service replays so many operations for one request. */
const SEARCHED_OPERATIONS = 10_000;
/* After these, the user decides whether the search continues. */
const MAX_SEARCHES = 10;
const PAUSE_MILLIS = 120_000;

export class Activity extends Timeline {
    #isLoaded = false;
    #oldest = 0;
    /* The points between which the edits are known. */
    #from = 0;
    #to = 0;
    /* The edits of each period. The oldest come first. */
    #periods: StoredEdit[][] = [];

    override get loaded(): boolean {
        return this.#isLoaded;
    }

    override get hasEarlier(): boolean {
        return this.#isLoaded && this.#from > this.#oldest;
    }

    override get current(): number {
        return this.#to;
    }

    override entries(): Entry[] {
        return this.#periods
            .map((edits) => {
                const from = edits[0]!.sequenceNumber - 1;
                const users = new Map(edits.map(({ user }) => [user.id, user] as const).reverse());
                return { ...edits.at(-1)!, key: `after ${from}`, from, users: [...users.values()], names: [] };
            })
            .reverse();
    }

    override editsOf({ from }: Entry): readonly StoredEdit[] | undefined {
        return this.#periods.find(([first]) => first!.sequenceNumber > from);
    }

    override async refresh(): Promise<void> {
        const {
            periods: [latest],
            oldest,
        } = await this.client.history(this.id, { limit: 1 });
        const to = latest?.sequenceNumber ?? oldest;
        if (!this.#isLoaded || oldest !== this.#oldest) {
            // Erased changes must not stay on the screen.
            this.#isLoaded = false;
            this.#oldest = oldest;
            this.#from = to;
            this.#to = to;
            this.#periods = [];
            await this.loadEarlier();
            this.#isLoaded = true;
        } else if (to > this.#to) {
            await this.#load(this.#to, to);
            this.#to = to;
        }
    }

    override async loadEarlier(): Promise<void> {
        const known = this.#periods;
        for (let i = 0; i < MAX_SEARCHES && this.#periods === known && this.#from > this.#oldest; i++) {
            const from = Math.max(this.#oldest, this.#from - SEARCHED_OPERATIONS);
            await this.#load(from, this.#from);
            this.#from = from;
        }
    }

    /* Each entry has come with its edits. */
    override async loadEdits(): Promise<void> {}

    async #load(from: number, to: number): Promise<void> {
        // The anchors of comments have no description, so their rows would be empty.
        const found = (await this.client.changes(this.id, from, to, { node: this.node })).filter(({ changes }) =>
            changes.some(({ kind }) => kind !== "interval"),
        );
        if (found.length > 0) {
            const edits = [...this.#periods.flat(), ...found].sort(
                (one, other) => one.sequenceNumber - other.sequenceNumber,
            );
            this.#periods = [];
            edits.forEach((edit, i) =>
                i > 0 && +edit.time - +edits[i - 1]!.time < PAUSE_MILLIS
                    ? this.#periods.at(-1)!.push(edit)
                    : this.#periods.push([edit]),
            );
        }
    }
}
