// Local-first documents on Cloudflare Workers, with one Durable Object for each document.

import * as compiled from "../hub.js";
import { error, isSocket, messageOf, preflight, wasDeleted } from "../internal/http.js";
import { Hub, settingsOf, type Store, timeout } from "../internal/hub.js";
import type { HubOptions } from "../internal/options.js";
import { DELETE, DocumentObject } from "./document.js";
import { relay } from "./relay.js";
import type { DocumentNamespace, ObjectState } from "./runtime.js";

export type { DocumentNamespace };

export interface ServiceOptions extends HubOptions {
    /** The binding to the class {@link Service.Document}, which must have SQLite storage. */
    documents: DocumentNamespace;
}

/** The sync API as a Worker. Its functions can be passed on without the object. */
export interface Service<Env> {
    /**
     * The class of the Durable Objects. Export it from the Worker's main module.
     *
     * An idle document hibernates while its clients stay connected. A deployment closes the WebSockets, and clients reconnect. The presence
     * of a vanished client disappears after 30 to 50 seconds. To notice that, a document with two or more clients has an alarm every 18
     * seconds.
     */
    readonly Document: new (state: object, env: Env) => object;
    /** Answers `/api/state`, `/api/pull`, `/api/push` and the WebSocket `/ws`, and other paths with 404. */
    readonly fetch: (request: Request, env: Env) => Promise<Response>;
    /** Deletes a document with its history, and returns whether there was one. Its replicas can no longer synchronize. */
    readonly deleteDocument: (env: Env, tenant: string, name: string) => Promise<boolean>;
}

/** An isolate has 128 MB. A text takes about 1.5 times its estimate, and more while its snapshot is written. */
const MAX_MEMORY = 40 * 1024 * 1024;

/** The Worker itself only checks tokens. */
const NO_STORE: Store = {
    list: () => Promise.reject(new Error("a Worker has no store")),
    commit: () => Promise.reject(new Error("a Worker has no store")),
};

/**
 * Creates the service.
 *
 * @param configure returns the options for the Worker's environment. If they are invalid, each request throws a `TypeError`
 */
export function createService<Env>(configure: (env: Env) => ServiceOptions): Service<Env> {
    let checker: { settings: string; hub: Hub } | undefined;
    const hubOf = (options: ServiceOptions): Hub => {
        const settings = settingsOf(compiled, options, MAX_MEMORY);
        if (checker?.settings !== settings) {
            checker = { settings, hub: new Hub(compiled, settings, NO_STORE, timeout) };
        }
        return checker.hub;
    };
    return {
        Document: class extends DocumentObject {
            constructor(state: object, env: Env) {
                super(state as ObjectState, settingsOf(compiled, configure(env), MAX_MEMORY));
            }
        },
        async fetch(request, env) {
            const options = configure(env);
            const hub = hubOf(options);
            const url = new URL(request.url);
            if (request.method === "OPTIONS") {
                return preflight();
            }
            if (!isSocket(request, url)) {
                const stream = hub.locateRequest(request, url.pathname);
                return stream instanceof Response ? stream : forward(options, stream, request);
            }
            const tenant = url.searchParams.get("tenant") ?? "";
            const name = url.searchParams.get("document") ?? "";
            const open = (stream: string): Promise<Response> => {
                url.searchParams.set("stream", stream);
                return forward(options, stream, new Request(url, { headers: { upgrade: "websocket" } }));
            };
            return name !== "" && Object.hasOwn(options.tenants, tenant) ? open(`${tenant}/${name}`) : relay(hub, open);
        },
        async deleteDocument(env, tenant, name) {
            const request = new Request(`https://thalweg.invalid${DELETE}`, {
                method: "POST",
                body: JSON.stringify([tenant, name]),
            });
            return wasDeleted(await forward(configure(env), `${tenant}/${name}`, request));
        },
    };
}

async function forward(options: ServiceOptions, stream: string, request: Request): Promise<Response> {
    const object = options.documents.getByName(stream);
    try {
        return await object.fetch(request);
    } catch (thrown) {
        // For example, the object was reset or is overloaded.
        console.error("Thalweg cannot reach a document:", thrown);
        return error(503, `The document is not available: ${messageOf(thrown)}`);
    }
}
