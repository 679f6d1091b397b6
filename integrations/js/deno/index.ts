// Local-first documents on Deno, stored in Deno KV.

import { load } from "../hub.wasm-runtime.js";
import { error, isSocket, preflight, wasDeleted } from "../internal/http.js";
import { Hub, settingsOf, timeout } from "../internal/hub.js";
import type { HubOptions } from "../internal/options.js";
import { close, hubSocket, send, TRY_AGAIN_LATER } from "../internal/sockets.js";
import { type Kv, kvStore } from "./store.js";

export type { Kv };

declare const Deno: {
    readFile(path: URL): Promise<Uint8Array>;
    upgradeWebSocket(request: Request): { socket: WebSocket; response: Response };
};

export interface ServiceOptions extends HubOptions {
    /**
     * The result of `Deno.openKv`. Several processes can share a database. All keys begin with `"thalweg"`.
     *
     * The presence of a crashed process's clients disappears after 30 seconds.
     */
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

const MAX_MEMORY = 256 * 1024 * 1024;
/** The shortest time between two looks for the changes that the database reports, in milliseconds. */
const POLL_INTERVAL = 100;
/** The bytes that may wait for a client that reads slowly. */
const MAX_BUFFERED = 16 * 1024 * 1024;
const CLOSED = "The service is closed";

/** Creates the service. Rejects with a `TypeError` if the options are invalid. */
export async function createService(options: ServiceOptions): Promise<Service> {
    if (typeof options.kv?.atomic !== "function") {
        throw new TypeError("kv must be the awaited result of Deno.openKv");
    }
    const { exports: compiled } = await load(await Deno.readFile(new URL("../hub.wasm", import.meta.url)));
    const settings = settingsOf(compiled, options, MAX_MEMORY, options.pollInterval ?? POLL_INTERVAL);
    const hub = new Hub(compiled, settings, kvStore(options.kv, options.pollInterval), timeout);
    let open = true;
    return {
        async fetch(request) {
            const url = new URL(request.url);
            if (request.method === "OPTIONS") {
                return preflight();
            }
            if (!open) {
                return error(503, CLOSED);
            }
            return isSocket(request, url) ? accept(hub, request, url) : hub.fetch(request, url.pathname);
        },
        deleteDocument: async (tenant, name) =>
            wasDeleted(open ? await hub.deleteDocument(tenant, name) : error(503, CLOSED)),
        close() {
            open = false;
            hub.reset(CLOSED);
        },
    };
}

function accept(hub: Hub, request: Request, url: URL): Response {
    const { socket, response } = Deno.upgradeWebSocket(request);
    const sendOrClose = (message: string | Int8Array): void => {
        if (socket.bufferedAmount > MAX_BUFFERED) {
            close(socket, TRY_AGAIN_LATER, `More than ${MAX_BUFFERED} bytes wait for the client`);
        } else {
            send(socket, message);
        }
    };
    socket.binaryType = "arraybuffer";
    socket.addEventListener("open", () => {
        const client = hub.connect(url.searchParams.get("peer_id") ?? "", "", {
            ...hubSocket(socket),
            sendText: sendOrClose,
            sendBytes: sendOrClose,
        });
        socket.addEventListener("message", (event: MessageEvent<string | ArrayBuffer>) => client.received(event.data));
        socket.addEventListener("close", client.closed);
    });
    return response;
}
