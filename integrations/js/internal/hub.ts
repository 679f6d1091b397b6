import type * as compiled from "../hub.js";
import { error, json, MAX_MESSAGE, messageOf, readBody } from "./http.js";
import type { HubOptions } from "./options.js";
import { TRY_AGAIN_LATER } from "./sockets.js";

/** A durable, sorted map; see `Host` in hub.d.ts. */
export interface Store {
    list(from: string, to: string, limit: number): Promise<{ key: string; value: Uint8Array; stamp: string }[]>;
    commit(key: string, stamp: string, values: [string, Uint8Array][], deletions: string[]): Promise<boolean>;
    /** Only for a store that several processes share. */
    watch?: Watch;
}

/** Reports that keys may have changed, and returns a function that ends this. */
export type Watch = (keys: string[], changed: () => void) => () => void;

/** Runs a task later, and returns a function that cancels it. */
export type Schedule = (millis: number, task: () => void) => () => void;

/** Passes the events of a WebSocket to the hub. */
export interface Client {
    received(message: string | ArrayBuffer): void;
    closed(): void;
}

export const timeout: Schedule = (millis, task) => {
    const timer = setTimeout(task, millis);
    return () => clearTimeout(timer);
};

/** Returns the settings of the compiled hub, or throws if the options are invalid. */
export function settingsOf(
    module: typeof compiled,
    options: HubOptions,
    maxMemory: number,
    pollInterval?: number,
): string {
    const tenants = Object.entries(options.tenants ?? {}).map(([id, keys]) => [id, [keys ?? []].flat()]);
    const settings = JSON.stringify({
        tenants: Object.fromEntries(tenants),
        maxMemory: options.maxMemory ?? maxMemory,
        pollInterval,
    });
    const invalid = module.settingsError(settings);
    if (invalid !== null) {
        throw new TypeError(invalid);
    }
    return settings;
}

/**
 * Runs the compiled hub on a store. After an unexpected exception, its memory cannot be trusted: all clients are then
 * told to try again, and a new instance loads the documents from the store.
 */
export class Hub {
    readonly #create: () => compiled.Service;
    readonly #timers = new Map<number, () => void>();
    readonly #sockets = new Set<compiled.Socket>();
    readonly #requests = new Set<(response: Response) => void>();
    #service: compiled.Service | undefined;
    #instance = 0;
    #lastTimer = 0;

    constructor(module: typeof compiled, settings: string, store: Store, schedule: Schedule) {
        this.#create = () => module.createService(settings, this.#host(store, schedule));
    }

    /** The number of open WebSockets. */
    get sockets(): number {
        return this.#sockets.size;
    }

    /** Returns the stream of the document of an HTTP request, or the response that rejects the request. */
    locateRequest(request: Request, path: string): string | Response {
        let rejection: Response | undefined;
        const stream = (this.#service ??= this.#create()).locateRequest(
            request.method,
            path,
            request.headers.get("authorization") ?? "",
            (status, body) => (rejection = json(status, body)),
        );
        return stream ?? rejection ?? error(404, "Not Found");
    }

    /** Returns the stream that the first message of a socket joins, or closes the socket and returns null. */
    locateJoin(text: string, socket: compiled.Socket): string | null {
        return (this.#service ??= this.#create()).locateJoin(text, socket);
    }

    /** Answers an HTTP request of the sync API. */
    async fetch(request: Request, path: string): Promise<Response> {
        const authorization = request.headers.get("authorization") ?? "";
        const stream = this.locateRequest(request, path);
        const body = stream instanceof Response ? stream : await readBody(request);
        return body instanceof Response
            ? body
            : this.#ask((service, respond) => service.request(request.method, path, authorization, body, respond));
    }

    deleteDocument(tenant: string, name: string): Promise<Response> {
        return this.#ask((service, respond) => service.deleteDocument(tenant, name, respond));
    }

    /** Accepts a socket that may join only `stream`, or any if that is empty. */
    connect(peer: string, stream: string, socket: compiled.Socket): Client {
        return this.#client(socket, (service) => service.connect(peer, stream, socket));
    }

    /** Continues with a socket after hibernation. */
    resume(state: string, socket: compiled.Socket): Client {
        return this.#client(socket, (service) => service.resume(state, socket));
    }

    /** Tells all clients to try again, and unloads all documents. */
    reset(reason: string): void {
        this.#instance++;
        this.#service = undefined;
        this.#timers.forEach((cancel) => cancel());
        this.#timers.clear();
        for (const socket of this.#sockets) {
            socket.save("");
            socket.close(TRY_AGAIN_LATER, reason);
        }
        this.#sockets.clear();
        this.#requests.forEach((resolve) => resolve(error(503, reason)));
        this.#requests.clear();
    }

    /** Calls an instance, unless it has been replaced. */
    #call(instance: number, call: (service: compiled.Service) => void): void {
        try {
            if (instance === this.#instance) {
                call((this.#service ??= this.#create()));
            }
        } catch (thrown) {
            console.error("Thalweg has failed and loads its documents again:", thrown);
            this.reset("The service has failed");
        }
    }

    #ask(question: (service: compiled.Service, respond: compiled.Respond) => void): Promise<Response> {
        return new Promise((resolve) => {
            this.#requests.add(resolve);
            this.#call(this.#instance, (service) =>
                question(service, (status, body, retrySeconds) => {
                    this.#requests.delete(resolve);
                    resolve(json(status, body, retrySeconds));
                }),
            );
        });
    }

    #client(socket: compiled.Socket, open: (service: compiled.Service) => compiled.Connection): Client {
        const instance = this.#instance;
        let connection: compiled.Connection | undefined;
        this.#sockets.add(socket);
        this.#call(instance, (service) => (connection = open(service)));
        const closed = (): void => {
            this.#sockets.delete(socket);
            this.#call(instance, () => connection?.closed());
        };
        const received = (message: string | ArrayBuffer): void => {
            const size = typeof message === "string" ? message.length : message.byteLength;
            if (size > MAX_MESSAGE) {
                closed();
                socket.close(1009, `A message has ${size} bytes or characters, the limit is ${MAX_MESSAGE}`);
            } else if (typeof message === "string") {
                this.#call(instance, () => connection?.receivedText(message));
            } else {
                this.#call(instance, () => connection?.receivedBytes(new Int8Array(message)));
            }
        };
        return { received, closed };
    }

    #host(store: Store, schedule: Schedule): compiled.Host {
        const instance = this.#instance;
        const settle = <T>(result: Promise<T>, failed: T, then: (value: T, error: string | null) => void): void => {
            result.then(
                (value) => this.#call(instance, () => then(value, null)),
                (thrown: unknown) => {
                    console.error("Thalweg cannot use its store:", thrown);
                    this.#call(instance, () => then(failed, messageOf(thrown)));
                },
            );
        };
        // The hub ends a watch as it cancels a timer.
        const nextTimer = (): number => (this.#lastTimer = (this.#lastTimer + 1) | 0);
        return {
            now: () => Date.now(),
            uuid: () => crypto.randomUUID(),
            warn: (message) => console.warn(message),
            schedule: (millis, task) => {
                const timer = nextTimer();
                this.#timers.set(
                    timer,
                    schedule(millis, () => {
                        this.#timers.delete(timer);
                        this.#call(instance, () => task());
                    }),
                );
                return timer;
            },
            watch: (keys, changed) => {
                const timer = nextTimer();
                this.#timers.set(
                    timer,
                    store.watch?.([...keys], () => this.#call(instance, () => changed())) ?? (() => {}),
                );
                return timer;
            },
            cancel: (timer) => {
                this.#timers.get(timer)?.();
                this.#timers.delete(timer);
            },
            list: (from, to, limit, listed) =>
                settle(store.list(from, to, limit), [], (entries, failure) =>
                    listed(
                        entries.map(({ key, value, stamp }) => ({
                            key,
                            stamp,
                            value: new Int8Array(value.buffer, value.byteOffset, value.length),
                        })),
                        failure,
                    ),
                ),
            commit: (key, stamp, keys, values, deletions, committed) =>
                settle(
                    store.commit(
                        key,
                        stamp,
                        keys.map((name, i) => [name, new Uint8Array(values[i] ?? [])]),
                        deletions,
                    ),
                    false,
                    committed,
                ),
        };
    }
}
