import type { Store } from "../internal/hub.js";
import { type WatchKeys } from "./watch.js";
type Key = readonly string[];
interface AtomicOperation {
    check(check: {
        key: Key;
        versionstamp: string | null;
    }): unknown;
    set(key: Key, value: unknown): unknown;
    delete(key: Key): unknown;
    commit(): Promise<{
        ok: boolean;
    }>;
}
/** The methods of `Deno.Kv` that the service uses. */
export interface Kv {
    list(selector: {
        start: Key;
        end: Key;
    }, options: {
        limit: number;
        batchSize: number;
    }): AsyncIterable<{
        key: readonly unknown[];
        value: unknown;
        versionstamp: string;
    }>;
    atomic(): AtomicOperation;
    /** Without it, the service polls. */
    watch?(keys: Key[]): ReturnType<WatchKeys>;
}
/**
 * Returns a store in Deno KV. The hub keeps its values and commits within Deno's limits. Commits that arrive while one is
 * written are written together, because each takes a write to the disk.
 *
 * @param pollInterval the milliseconds between looks for changes; by default the database reports them
 */
export declare function kvStore(kv: Kv, pollInterval?: number): Store;
export {};
