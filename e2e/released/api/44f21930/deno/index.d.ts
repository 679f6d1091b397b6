import type { HubOptions } from "../internal/options.js";
import { type Kv } from "./store.js";
export type { Kv };
export interface ServiceOptions extends HubOptions {
    /** The result of `Deno.openKv`. Several processes can share a database. All keys begin with `"thalweg"`. */
    kv: Kv;
    /**
     * The interval in milliseconds at which a document with connected clients looks for events and presence of other
     * processes. Set it if processes share a local file, whose changes Deno does not report. By default, the service
     * watches the database.
     */
    pollInterval?: number;
}
/** The sync API. Its functions can be passed on without the object. */
export interface Service {
    /** Answers `/api/state`, `/api/pull`, `/api/push` and the WebSocket `/ws`, and other paths with 404. */
    readonly fetch: (request: Request) => Promise<Response>;
    /** Deletes a document with its history, and returns whether there was one. Its replicas can no longer synchronize. */
    readonly deleteDocument: (tenant: string, name: string) => Promise<boolean>;
    /** Disconnects all clients and stops all timers; later requests get 503. The database stays open. */
    readonly close: () => void;
}
/** Creates the service. Rejects with a `TypeError` if the options are invalid. */
export declare function createService(options: ServiceOptions): Promise<Service>;
