import { messageOf } from "../internal/http.js";
import type { Store } from "../internal/hub.js";
import { KeyWatcher, polling, type WatchKeys } from "./watch.js";

type Key = readonly string[];

interface AtomicOperation {
    check(check: { key: Key; versionstamp: string | null }): unknown;
    set(key: Key, value: unknown): unknown;
    delete(key: Key): unknown;
    commit(): Promise<{ ok: boolean }>;
}

/** The methods of `Deno.Kv` that the service uses. */
export interface Kv {
    list(
        selector: { start: Key; end: Key },
        options: { limit: number; batchSize: number },
    ): AsyncIterable<{ key: readonly unknown[]; value: unknown; versionstamp: string }>;
    atomic(): AtomicOperation;
    /** Without it, the service polls. */
    watch?(keys: Key[]): ReturnType<WatchKeys>;
}

/** The first part of all keys. */
const PREFIX = "thalweg";
const LOCKED_MILLIS = 20_000;
/** The limits for a group of commits. Deno permits 1,000 changes, 80 KiB of keys and 800 KiB; its server denokv 10 checks. */
const GROUP_CHECKS = 10;
const GROUP_CHANGES = 100;
const GROUP_BYTES = 512 * 1024;

interface Commit {
    key: string;
    stamp: string;
    values: [string, Uint8Array][];
    deletions: string[];
    settle(result: Promise<boolean>): void;
}

/**
 * Returns a store in Deno KV. The hub keeps its values and commits within Deno's limits. Commits that arrive while one is
 * written are written together, because each takes a write to the disk.
 *
 * @param pollInterval the milliseconds between looks for changes; by default the database reports them
 */
export function kvStore(kv: Kv, pollInterval?: number): Store {
    const watch = pollInterval === undefined ? kv.watch?.bind(kv) : undefined;
    const watcher = watch && new KeyWatcher((keys) => watch(keys.map((key) => [PREFIX, key])));
    const waiting: Commit[] = [];
    let writing = false;
    const writeWaiting = async (): Promise<void> => {
        writing = true;
        while (waiting.length > 0) {
            const group = waiting.splice(0, groupSize(waiting));
            const result = write(kv, group);
            // If a condition was not met, nothing was written, and only single commits show which one it was.
            const separately = await result.then(
                (done) => !done && group.length > 1,
                () => false,
            );
            group.forEach((commit) => commit.settle(separately ? write(kv, [commit]) : result));
        }
        writing = false;
    };
    return {
        list: (from, to, limit) =>
            whenUnlocked(async () => {
                const entries = [];
                for await (const entry of kv.list(
                    { start: [PREFIX, from], end: [PREFIX, to] },
                    { limit, batchSize: limit },
                )) {
                    entries.push({
                        key: entry.key[1] as string,
                        value: entry.value as Uint8Array,
                        stamp: entry.versionstamp,
                    });
                    watcher?.found(entry.key[1] as string, entry.versionstamp);
                }
                return entries;
            }),
        watch: watcher?.watch ?? polling(pollInterval),
        commit: (key, stamp, values, deletions) =>
            new Promise((settle) => {
                waiting.push({ key, stamp, values, deletions, settle });
                if (!writing) {
                    void writeWaiting();
                }
            }),
    };
}

/** Returns how many of the first commits can be written together, at least 1. */
function groupSize(commits: Commit[]): number {
    const checked = new Set<string>();
    let changes = 0;
    let bytes = 0;
    const end = commits.findIndex(({ key, values, deletions }) => {
        changes += values.length + deletions.length;
        bytes += values.reduce((sum, [, value]) => sum + value.length, 0);
        // Of two commits with a condition on the same key, only one may succeed.
        const conflicts = key !== "" && checked.has(key);
        checked.add(key);
        return (
            conflicts ||
            checked.size - (checked.has("") ? 1 : 0) > GROUP_CHECKS ||
            changes > GROUP_CHANGES ||
            bytes > GROUP_BYTES
        );
    });
    return end < 0 ? commits.length : Math.max(1, end);
}

function write(kv: Kv, commits: Commit[]): Promise<boolean> {
    return whenUnlocked(async () => {
        const operation = kv.atomic();
        for (const { key, stamp, values, deletions } of commits) {
            if (key !== "") {
                operation.check({ key: [PREFIX, key], versionstamp: stamp === "" ? null : stamp });
            }
            values.forEach(([name, value]) => operation.set([PREFIX, name], value));
            deletions.forEach((name) => operation.delete([PREFIX, name]));
        }
        return (await operation.commit()).ok;
    });
}

/** Repeats a call while another process locks the file of a local database. */
async function whenUnlocked<T>(call: () => Promise<T>): Promise<T> {
    const end = Date.now() + LOCKED_MILLIS;
    for (let longestPause = 2; ; longestPause = Math.min(2 * longestPause, 50)) {
        try {
            return await call();
        } catch (thrown) {
            if (!messageOf(thrown).includes("database is locked") || Date.now() > end) {
                throw thrown;
            }
        }
        await new Promise((resolve) => setTimeout(resolve, Math.random() * longestPause));
    }
}
