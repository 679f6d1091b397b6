/** How long a document stays open without components, so that the next page of an application can take it over. */
const UNUSED_MILLIS = 1_000;
/** How long it waits for its first component. React does not report that it has abandoned a suspended render. */
const UNMOUNTED_MILLIS = 30_000;

/** What the cache needs of a container or a session. */
export interface Connection {
    readonly dirty: boolean;
    synced(): Promise<void>;
    close(): Promise<void>;
}

export interface Opener<T> {
    /** @param replace continues with another value */
    open(replace: (next: T) => void): Promise<T>;
    connection(value: T): Connection;
    isClosed(value: T): boolean;
}

export type State<T> = { readonly opening: Promise<void> } | { readonly value: T } | { readonly error: unknown };

/** The openings that have not ended, with the time at which a render last waited for each. */
const awaited = new Map<Promise<void>, number>();

/** A document that is shared by all components that use it, and closed after the last one. */
class Entry<T> {
    state: State<T>;
    readonly #opener: Opener<T>;
    readonly #remove: () => void;
    readonly #components = new Set<() => void>();
    #timer: ReturnType<typeof setTimeout> | undefined;
    #reported = false;
    #settledAt = 0;

    constructor(opener: Opener<T>, remove: () => void) {
        this.#opener = opener;
        this.#remove = remove;
        const settle = (state: State<T>) => {
            if ("opening" in this.state) {
                awaited.delete(this.state.opening);
            }
            this.state = state;
            this.#settledAt = performance.now();
            this.#expireIn(UNMOUNTED_MILLIS);
            [...this.#components].forEach((render) => render());
        };
        this.state = { opening: opener.open((value) => settle({ value })).then((value) => settle({ value }), (error) => settle({ error })) };
    }

    /** Returns the value, or suspends, or throws the failure. */
    read(): T {
        if ("opening" in this.state) {
            awaited.set(this.state.opening, performance.now());
            throw this.state.opening;
        }
        if ("value" in this.state) {
            this.#expireIn(UNMOUNTED_MILLIS);
            return this.state.value;
        }
        // React renders again before it shows an error. Only a later attempt may open the document again.
        if (!this.#reported) {
            this.#reported = true;
            this.#expireIn(UNUSED_MILLIS);
        }
        throw this.state.error;
    }

    retain(render: () => void): () => void {
        this.#components.add(render);
        clearTimeout(this.#timer);
        return () => {
            this.#components.delete(render);
            this.#expireIn("value" in this.state && this.#opener.isClosed(this.state.value) ? 0 : UNUSED_MILLIS);
        };
    }

    #expireIn(millis: number): void {
        clearTimeout(this.#timer);
        if (this.#components.size === 0) {
            const timer = setTimeout(() => void this.#expire(timer), millis);
            this.#timer = timer;
        } else {
            this.#timer = undefined;
        }
    }

    async #expire(timer: unknown): Promise<void> {
        // React discards a render that threw the error if another document below the same Suspense is still opening, and
        // repeats it when that has ended. If the error were forgotten by then, each document would wait for the other.
        const others = "error" in this.state ? [...awaited].filter(([, time]) => time >= this.#settledAt) : [];
        if (others.length > 0) {
            await Promise.all(others.map(([opening]) => opening));
            if (this.#timer === timer) {
                this.#expireIn(UNUSED_MILLIS);
            }
            return;
        }
        const connection = "value" in this.state ? this.#opener.connection(this.state.value) : undefined;
        if (connection?.dirty) {
            // Closing would lose offline edits, or leave them in the store. This fails only if they cannot be sent.
            await connection.synced().catch(() => {});
        }
        if (this.#timer === timer && this.#components.size === 0) {
            this.#remove();
            await connection?.close().catch((error: unknown) => console.error(error));
        }
    }
}

/** Open documents by key. */
export class Cache<T> {
    readonly #entries = new Map<string, Entry<T>>();

    state(key: string): State<T> | undefined {
        return this.#entries.get(key)?.state;
    }

    entry(key: string, opener: Opener<T>): Entry<T> {
        let entry = this.#entries.get(key);
        if (!entry) {
            const made = new Entry(opener, () => this.#entries.get(key) === made && this.#entries.delete(key));
            this.#entries.set(key, entry = made);
        }
        return entry;
    }

    /** Keeps a document open until the returned function is called. */
    retain(key: string, render: () => void): () => void {
        const entry = this.#entries.get(key);
        if (!entry) {
            // It was closed while the component was hidden. Rendering opens it again.
            render();
        }
        return entry?.retain(render) ?? (() => {});
    }
}
