import type { Watch } from "../internal/hub.js";
type Key = readonly string[];
/** The method of `Deno.Kv` that reports changes. */
export type WatchKeys = (keys: Key[]) => ReadableStream<readonly {
    versionstamp: string | null;
}[]>;
/** Returns a watch that reports a possible change at an interval in milliseconds. */
export declare function polling(interval?: number): Watch;
/**
 * Watches keys in Deno KV. A database in a local file does not report the changes of other processes, and cannot be told
 * from a remote one. So this falls back to polling when a read finds a change that was not reported.
 */
export declare class KeyWatcher {
    #private;
    constructor(open: (keys: string[]) => ReturnType<WatchKeys>);
    readonly watch: Watch;
    /** Compares an entry that was read with what the database has reported. */
    found(key: string, stamp: string): void;
}
export {};
