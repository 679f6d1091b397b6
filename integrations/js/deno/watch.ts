import type { Watch } from "../internal/hub.js";

type Key = readonly string[];

/** The method of `Deno.Kv` that reports changes. */
export type WatchKeys = (keys: Key[]) => ReadableStream<readonly { versionstamp: string | null }[]>;

/** Times in milliseconds. A change that the database has not reported for so long will never be reported. */
const REPORTED_WITHIN = 3_000;
const REOPEN_AFTER = 1_000;
const POLL_INTERVAL = 100;

/** Returns a watch that reports a possible change at an interval in milliseconds. */
export function polling(interval = POLL_INTERVAL): Watch {
    return (_keys, changed) => {
        const timer = setInterval(changed, interval);
        return () => clearInterval(timer);
    };
}

/** Keys that are watched together. */
interface Watched {
    keys: string[];
    /** The latest that the database has reported for each key. They grow. */
    stamps: string[];
    changed(): void;
    stopPolling?: () => void;
}

/**
 * Watches keys in Deno KV. A database in a local file does not report the changes of other processes, and cannot be told
 * from a remote one. So this falls back to polling when a read finds a change that was not reported.
 */
export class KeyWatcher {
    readonly #open: (keys: string[]) => ReturnType<WatchKeys>;
    readonly #watched = new Map<string, Watched>();
    #polls = false;

    constructor(open: (keys: string[]) => ReturnType<WatchKeys>) {
        this.#open = open;
    }

    readonly watch: Watch = (keys, changed) => {
        const watched: Watched = {
            keys,
            stamps: [],
            changed,
            stopPolling: this.#polls ? polling()(keys, changed) : undefined,
        };
        keys.forEach((key) => this.#watched.set(key, watched));
        let reader: ReadableStreamDefaultReader<readonly { versionstamp: string | null }[]> | undefined;
        let reopening: ReturnType<typeof setTimeout> | undefined;
        const read = async (): Promise<void> => {
            try {
                reader = this.#open(keys).getReader();
                for (let next = await reader.read(); !next.done; next = await reader.read()) {
                    // A deleted key keeps its last stamp.
                    watched.stamps = next.value.map(({ versionstamp }, i) => versionstamp ?? watched.stamps[i] ?? "");
                    changed();
                }
            } catch (thrown) {
                console.warn("Thalweg cannot watch its store:", thrown);
            }
            // The first result of a new stream makes the hub catch up. Until then, nothing counts as unreported.
            watched.stamps = [];
            if (this.#isActive(watched)) {
                reopening = setTimeout(() => void read(), REOPEN_AFTER);
            }
        };
        void read();
        return () => {
            keys.forEach((key) => this.#watched.delete(key));
            // So a remote database that was slow once is not polled forever.
            this.#polls &&= this.#watched.size > 0;
            watched.stopPolling?.();
            clearTimeout(reopening);
            reader?.cancel().catch(() => {});
        };
    };

    /** Compares an entry that was read with what the database has reported. */
    found(key: string, stamp: string): void {
        const watched = this.#polls ? undefined : this.#watched.get(key);
        const isUnreported = (): boolean =>
            watched !== undefined && (watched.stamps[watched.keys.indexOf(key)] ?? stamp) < stamp;
        if (watched !== undefined && isUnreported()) {
            setTimeout(() => this.#isActive(watched) && isUnreported() && this.#poll(), REPORTED_WITHIN);
        }
    }

    #isActive(watched: Watched): boolean {
        return watched.keys.every((key) => this.#watched.get(key) === watched);
    }

    #poll(): void {
        if (!this.#polls) {
            this.#polls = true;
            console.warn(
                "The database does not report the changes of other processes, so Thalweg polls it. Set pollInterval to do that from the start.",
            );
            this.#watched.forEach((watched) => (watched.stopPolling ??= polling()(watched.keys, watched.changed)));
        }
    }
}
