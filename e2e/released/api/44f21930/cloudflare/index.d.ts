import type { HubOptions } from "../internal/options.js";
import type { DocumentNamespace } from "./runtime.js";
export type { DocumentNamespace };
export interface ServiceOptions extends HubOptions {
    /** The binding to the class {@link Service.Document}, which must have SQLite storage. */
    documents: DocumentNamespace;
}
/** The sync API as a Worker. Its functions can be passed on without the object. */
export interface Service<Env> {
    /** The class of the Durable Objects. Export it from the Worker's main module. */
    readonly Document: new (state: object, env: Env) => object;
    /** Answers `/api/state`, `/api/pull`, `/api/push` and the WebSocket `/ws`, and other paths with 404. */
    readonly fetch: (request: Request, env: Env) => Promise<Response>;
    /** Deletes a document with its history, and returns whether there was one. Its replicas can no longer synchronize. */
    readonly deleteDocument: (env: Env, tenant: string, name: string) => Promise<boolean>;
}
/**
 * Creates the service.
 *
 * @param configure returns the options for the Worker's environment. If they are invalid, each request throws a `TypeError`
 */
export declare function createService<Env>(configure: (env: Env) => ServiceOptions): Service<Env>;
