import * as compiled from "../hub.js";
import { error, isSocket } from "../internal/http.js";
import { type Client, Hub } from "../internal/hub.js";
import { close, hubSocket } from "../internal/sockets.js";
import { Alarms } from "./alarms.js";
import { answerAlways, type ObjectState, upgrade, type WorkerSocket } from "./runtime.js";
import { sqlStore } from "./store.js";

/** The path with which the Worker deletes a document. It forwards no request of a client there. */
export const DELETE = "/delete";
/** Cloudflare's limit for one object. */
const MAX_SOCKETS = 32_768;

/** The Durable Object of one document. */
export class DocumentObject {
    readonly #state: ObjectState;
    readonly #alarms: Alarms;
    readonly #hub: Hub;
    readonly #clients = new WeakMap<WorkerSocket, Client>();

    constructor(state: ObjectState, settings: string) {
        this.#state = state;
        this.#alarms = new Alarms(state.storage);
        this.#hub = new Hub(compiled, settings, sqlStore(state.storage), this.#alarms.schedule);
        answerAlways(state, compiled.ping(), compiled.pong());
        state.getWebSockets().forEach((socket) => this.#client(socket));
    }

    async fetch(request: Request): Promise<Response> {
        const url = new URL(request.url);
        const query = (name: string): string => url.searchParams.get(name) ?? "";
        if (url.pathname === DELETE) {
            const [tenant, name] = await request.json() as [string, string];
            return this.#hub.deleteDocument(tenant, name);
        }
        if (!isSocket(request, url)) {
            return this.#hub.fetch(request, url.pathname);
        }
        if (this.#hub.sockets >= MAX_SOCKETS) {
            return error(503, `The document has ${this.#hub.sockets} connections, the limit is ${MAX_SOCKETS}`);
        }
        const [socket, response] = upgrade();
        this.#state.acceptWebSocket(socket);
        this.#clients.set(socket, this.#hub.connect(query("peer_id"), query("stream"), hibernating(socket)));
        return response;
    }

    webSocketMessage(socket: WorkerSocket, message: string | ArrayBuffer): void {
        this.#client(socket).received(message);
    }

    webSocketClose(socket: WorkerSocket): void {
        this.#client(socket).closed();
        close(socket, 1000, "");
    }

    webSocketError(socket: WorkerSocket): void {
        this.#client(socket).closed();
    }

    alarm(): void {
        this.#alarms.ring();
    }

    #client(socket: WorkerSocket): Client {
        let client = this.#clients.get(socket);
        if (client === undefined) {
            const state = socket.deserializeAttachment();
            client = this.#hub.resume(typeof state === "string" ? state : "", hibernating(socket));
            this.#clients.set(socket, client);
        }
        return client;
    }
}

function hibernating(socket: WorkerSocket): compiled.Socket {
    const attach = (state: string): boolean => {
        try {
            socket.serializeAttachment(state);
            return true;
        } catch {
            return false;
        }
    };
    // Without its state, for example one with very long names, a client connects again after hibernation.
    return { ...hubSocket(socket), save: (state) => attach(state) || attach("") };
}
