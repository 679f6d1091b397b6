import { messageOf } from "../internal/http.js";
import type { Store } from "../internal/hub.js";

type Key = readonly string[];

interface AtomicOperation {
    check(check: { key: Key; versionstamp: string | null }): unknown;
    set(key: Key, value: unknown): unknown;
    delete(key: Key): unknown;
    commit(): Promise<{ ok: boolean }>;
}

/** The methods of `Deno.Kv` that the service uses. */
export interface Kv {
    list(selector: { start: Key; end: Key }, options: { limit: number; batchSize: number }):
        AsyncIterable<{ key: readonly unknown[]; value: unknown; versionstamp: string }>;
    atomic(): AtomicOperation;
}

/** The first part of all keys. */
const PREFIX = "thalweg";
const LOCKED_MILLIS = 20_000;

/** Returns a store in Deno KV. The hub keeps its values and commits within Deno's limits. */
export function kvStore(kv: Kv): Store {
    return {
        list: (from, to, limit) => whenUnlocked(async () => {
            const entries = [];
            for await (const entry of kv.list({ start: [PREFIX, from], end: [PREFIX, to] }, { limit, batchSize: limit })) {
                entries.push({ key: entry.key[1] as string, value: entry.value as Uint8Array, stamp: entry.versionstamp });
            }
            return entries;
        }),
        commit: (key, stamp, values, deletions) => whenUnlocked(async () => {
            const operation = kv.atomic();
            if (key !== "") {
                operation.check({ key: [PREFIX, key], versionstamp: stamp === "" ? null : stamp });
            }
            values.forEach(([name, value]) => operation.set([PREFIX, name], value));
            deletions.forEach((name) => operation.delete([PREFIX, name]));
            return (await operation.commit()).ok;
        }),
    };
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
