import * as compiled from "../hub.js";
import { error, isSocket } from "../internal/http.js";
import { type Client, Hub } from "../internal/hub.js";
import { TRY_AGAIN_LATER } from "../internal/sockets.js";
import { Alarms } from "./alarms.js";
import { answerAlways, type ObjectState, upgrade, type WorkerSocket } from "./runtime.js";
import { HibernatingSocket } from "./socket.js";
import { sqlStore } from "./store.js";

/** The path with which the Worker deletes a document. It forwards no request of a client there. */
export const DELETE = "/delete";
/** Cloudflare's limit for one object. */
const MAX_SOCKETS = 32_768;
/** The milliseconds between looks for lost clients. The runtime lets an object hibernate after 10 seconds. */
const CHECK_INTERVAL = 18_000;

/**
 * The Durable Object of one document. After hibernation, the hub is resumed only when it is needed, because it then loads
 * the document and makes all clients send their presence again. An alarm that finds all clients alive does not need it.
 */
export class DocumentObject {
    readonly #state: ObjectState;
    readonly #alarms: Alarms;
    readonly #hub: Hub;
    readonly #sockets = new WeakMap<WorkerSocket, HibernatingSocket>();
    readonly #clients = new WeakMap<HibernatingSocket, Client>();
    #resumed = false;
    #checking = false;

    constructor(state: ObjectState, settings: string) {
        this.#state = state;
        this.#alarms = new Alarms(state.storage);
        this.#hub = new Hub(compiled, settings, sqlStore(state.storage), this.#alarms.schedule);
        answerAlways(state, compiled.ping(), compiled.pong());
    }

    async fetch(request: Request): Promise<Response> {
        const url = new URL(request.url);
        const query = (name: string): string => url.searchParams.get(name) ?? "";
        this.#resume();
        if (url.pathname === DELETE) {
            const [tenant, name] = (await request.json()) as [string, string];
            return this.#hub.deleteDocument(tenant, name);
        }
        if (!isSocket(request, url)) {
            return this.#hub.fetch(request, url.pathname);
        }
        if (this.#hub.sockets >= MAX_SOCKETS) {
            return error(503, `The document has ${this.#hub.sockets} connections, the limit is ${MAX_SOCKETS}`);
        }
        const [accepted, response] = upgrade();
        this.#state.acceptWebSocket(accepted);
        const socket = new HibernatingSocket(accepted, query("pings") === "1");
        this.#sockets.set(accepted, socket);
        this.#clients.set(socket, this.#hub.connect(query("peer_id"), query("stream"), socket));
        this.#check();
        return response;
    }

    webSocketMessage(from: WorkerSocket, message: string | ArrayBuffer): void {
        const socket = this.#socket(from);
        socket.received();
        this.#client(socket).received(message);
    }

    webSocketClose(from: WorkerSocket): void {
        this.#close(this.#socket(from), 1000, "");
    }

    webSocketError(from: WorkerSocket): void {
        this.#close(this.#socket(from), TRY_AGAIN_LATER, "The connection was lost");
    }

    alarm(): void {
        this.#alarms.ring();
        if (!this.#resumed) {
            const due = this.#open().reduce((first, socket) => Math.min(first, compiled.due(socket.state)), Infinity);
            if (due <= Date.now()) {
                this.#resume();
            } else {
                this.#alarms.wakeAt(due);
                this.#check();
            }
        }
    }

    #open(): HibernatingSocket[] {
        return this.#state
            .getWebSockets()
            .map((each) => this.#socket(each))
            .filter((socket) => !socket.isClosed);
    }

    #socket(accepted: WorkerSocket): HibernatingSocket {
        const socket = this.#sockets.get(accepted) ?? new HibernatingSocket(accepted);
        this.#sockets.set(accepted, socket);
        return socket;
    }

    #resume(): void {
        if (!this.#resumed) {
            this.#resumed = true;
            this.#open().forEach((socket) => this.#client(socket));
            this.#check();
        }
    }

    #client(socket: HibernatingSocket): Client {
        this.#resume();
        const client = this.#clients.get(socket) ?? this.#hub.resume(socket.state, socket);
        this.#clients.set(socket, client);
        return client;
    }

    #close(socket: HibernatingSocket, code: number, reason: string): void {
        this.#client(socket).closed();
        socket.close(code, reason);
    }

    /** Closes the sockets of lost clients, now and then periodically. A client that is alone is shown to nobody. */
    #check(): void {
        const open = this.#checking ? [] : this.#open();
        if (open.length < 2 || !open.some((socket) => socket.isChecked)) {
            return;
        }
        this.#checking = true;
        this.#alarms.at(Date.now() + CHECK_INTERVAL, () => {
            this.#checking = false;
            this.#check();
        });
        for (const socket of open.filter((each) => each.isLost(this.#state, compiled.ping()))) {
            this.#close(socket, TRY_AGAIN_LATER, "The client does not respond");
        }
    }
}
