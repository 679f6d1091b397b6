// Loads the history of one document, with three requests for a page however many rows that has.

import type { Author, EditingPeriod, HistoryPage, NamedVersion, StoredEdit } from "../../thalweg.js";
import type { HistoryProperties } from "./types.js";

const PAGE_PERIODS = 20;
const REFRESHED_PERIODS = 3;
/* The changes of further periods are loaded when the user opens them. */
const PRELOADED_OPERATIONS = 3000;
/* The service replays them for each request, and most users never scroll to the history. */
const PRELOADED_OUT_OF_SIGHT = 100;

/** A period, a named version outside the loaded periods, or the earliest point that is kept. */
export interface Entry {
    /** It stays the same while a period grows. */
    readonly key: string;
    readonly from: number;
    readonly sequenceNumber: number;
    readonly time?: Date;
    readonly users: readonly Author[];
    readonly names: readonly string[];
    readonly restore?: boolean;
}

type Span = Pick<Entry, "from" | "sequenceNumber" | "restore">;

/** Whether a row lists the edits of a period. Those of a restore would repeat much of the document. */
export const hasEdits = ({ from, sequenceNumber, restore }: Span): boolean => from < sequenceNumber && !restore;

export class Timeline {
    #page: HistoryPage | undefined;
    #versions: readonly NamedVersion[] = [];
    /* The edits of each period, by the point before it. */
    readonly #edits = new Map<number, { readonly to: number; readonly edits: readonly StoredEdit[] }>();
    /** Whether the user can see the history, or is about to. */
    inSight = false;

    /** @param node the identifier of the node to which an `Activity` is limited */
    constructor(
        readonly client: NonNullable<HistoryProperties["client"]>,
        readonly id: string,
        private readonly changed: () => void,
        readonly node?: string,
    ) {}

    get loaded(): boolean {
        return this.#page !== undefined;
    }

    get hasEarlier(): boolean {
        return this.#page?.next !== undefined;
    }

    /** The point before which only named versions are kept. */
    get oldest(): number {
        return this.#page?.oldest ?? 0;
    }

    /** The point after the latest edit. */
    get current(): number {
        return (
            this.#page?.periods.find(({ from, sequenceNumber }) => from < sequenceNumber)?.sequenceNumber ?? this.oldest
        );
    }

    /** Returns the entries, the latest one first. */
    entries(onlyNamed: boolean): Entry[] {
        const { periods = [], oldest = 0 } = this.#page ?? {};
        const points = new Map<number, Omit<Entry, "key" | "names">>();
        if ((oldest > 0 || this.current > 0) && !this.hasEarlier) {
            points.set(oldest, { from: oldest, sequenceNumber: oldest, users: [] });
        }
        const first = onlyNamed || !this.hasEarlier ? 0 : (periods.at(-1)?.sequenceNumber ?? 0);
        for (const { sequenceNumber, time, user } of this.#versions.filter(
            (version) => version.sequenceNumber >= first,
        )) {
            points.set(sequenceNumber, { from: sequenceNumber, sequenceNumber, time, users: [user] });
        }
        periods.filter(({ users }) => users.length > 0).forEach((period) => points.set(period.sequenceNumber, period));
        return [...points.values()]
            .map((point) => ({
                ...point,
                key: `${point.from < point.sequenceNumber ? "after" : "at"} ${point.from}`,
                names: this.#versions
                    .filter(({ sequenceNumber }) => sequenceNumber === point.sequenceNumber)
                    .map(({ name }) => name),
            }))
            .filter(({ names }) => !onlyNamed || names.length > 0)
            .sort((one, other) => other.sequenceNumber - one.sequenceNumber);
    }

    /** Returns the loaded edits of a period. It is the same array until further ones are loaded. */
    editsOf(period: Span): readonly StoredEdit[] | undefined {
        return hasEdits(period) ? this.#edits.get(period.from)?.edits : undefined;
    }

    /** Loads the first page, or what has happened since the last call. */
    async refresh(): Promise<void> {
        const { client, id } = this;
        const known = this.#page;
        const [page, versions] = await Promise.all([
            client.history(id, { limit: known ? REFRESHED_PERIODS : PAGE_PERIODS }),
            client.namedVersions(id),
        ]);
        const last = page.periods.at(-1);
        const overlap =
            known?.periods.findIndex(
                ({ from, start }) => from === last?.from && start.getTime() === last.start.getTime(),
            ) ?? -1;
        if (known && page.oldest !== known.oldest) {
            // Erased changes must not stay on the screen.
            this.#edits.clear();
        }
        if (!known || page.next === undefined) {
            this.#page = page;
        } else if (overlap >= 0 && page.oldest === known.oldest) {
            this.#page = { ...known, periods: [...page.periods, ...known.periods.slice(overlap + 1)] };
        } else {
            this.#page = await client.history(id, { limit: PAGE_PERIODS });
        }
        this.#versions = versions;
        await this.preloadLatest();
    }

    /** Loads the edits that the latest rows lack. */
    async preloadLatest(): Promise<void> {
        await this.#preload(this.#page?.periods.slice(0, PAGE_PERIODS) ?? []);
    }

    async loadEarlier(): Promise<void> {
        const known = this.#page;
        if (known?.next !== undefined) {
            const page = await this.client.history(this.id, { before: known.next, limit: PAGE_PERIODS });
            this.#page = { ...page, periods: [...known.periods, ...page.periods] };
            await this.#preload(page.periods);
        }
    }

    async #preload(periods: readonly EditingPeriod[]): Promise<void> {
        this.changed();
        // The end of a long session has no summary before it, so the service would replay up to thousands of operations.
        const isShort = periods.every(({ from, sequenceNumber }) => sequenceNumber - from <= PRELOADED_OUT_OF_SIGHT);
        const limit = this.inSight ? PRELOADED_OPERATIONS : isShort ? PRELOADED_OUT_OF_SIGHT : 0;
        // The list is useful without them, and a row reports the failure when the user opens it.
        await this.loadEdits(periods.filter(({ from }) => periods[0]!.sequenceNumber - from <= limit)).catch(
            (error: unknown) => console.warn("Thalweg:", error),
        );
    }

    /** Loads with one request what is missing of the edits of consecutive periods, of which the latest comes first. */
    async loadEdits(periods: readonly Span[]): Promise<void> {
        const missing = periods
            .filter(hasEdits)
            .map(({ from, sequenceNumber: to }) => {
                const known = this.#edits.get(from);
                // A new named version can shorten a period.
                return { from, to, known: known && known.to <= to ? known : { to: from, edits: [] } };
            })
            .filter(({ to, known }) => known.to < to);
        if (missing.length > 0) {
            const edits = await this.client.changes(this.id, missing.at(-1)!.known.to, missing[0]!.to);
            for (const { from, to, known } of missing) {
                this.#edits.set(from, {
                    to,
                    edits: [
                        ...known.edits,
                        ...edits.filter(({ sequenceNumber }) => known.to < sequenceNumber && sequenceNumber <= to),
                    ],
                });
            }
        }
    }
}
