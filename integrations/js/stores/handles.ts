import type { Container, Handle, Structure } from "../thalweg.js";
import { storeOf, type Store } from "./store.js";

const FIRST_RETRY_MILLIS = 1000;
const MAX_RETRY_MILLIS = 30_000;

/**
 * Returns the store of the data structure of a handle. It is undefined while the document has none of this type there.
 *
 * @param type its class, for example `SharedString`
 */
export function structureStore<T>(
    document: Container,
    handle: Handle | undefined,
    type: Structure<T>,
): Store<T | undefined> {
    const read = () => {
        const found = handle && document.resolve(handle);
        return found?.kind === "structure" && Object.prototype.isPrototypeOf.call(type.prototype, found.object)
            ? (found.object as T)
            : undefined;
    };
    // A listener for each card of a board would make every message of the document cost as much as the board is large.
    return storeOf((changed) => (handle && !read() ? document.on("channelAttached", changed) : () => {}), read);
}

/** The object URL of a blob, or why there is none. Neither member is set while it loads. */
export interface BlobUrl {
    readonly url?: string;
    readonly error?: Error;
}

/**
 * Returns the store of an object URL for a blob, which is loaded for the first listener. It repeats a temporary failure with
 * growing delays. After any error, it tries again when the document connects, or when the blob arrives after its handle. The URL
 * is revoked when the last listener is removed.
 *
 * @param type the media type. The default lets browsers show raster images, but not run what another user has uploaded
 */
export function blobUrlStore(document: Container, handle: Handle, type = "application/octet-stream"): Store<BlobUrl> {
    const listeners = new Set<() => void>();
    let result: BlobUrl = {};
    let stop: (() => void) | undefined;
    return storeOf(
        (listener) => {
            const own = () => listener();
            listeners.add(own);
            stop ??= loadBlob(document, handle, type, (loaded) => {
                result = loaded;
                Array.from(listeners).forEach((each) => each());
            });
            return () => {
                if (listeners.delete(own) && listeners.size === 0) {
                    stop?.();
                    stop = undefined;
                    result = {};
                }
            };
        },
        () => result,
    );
}

/**
 * Loads a blob as {@link blobUrlStore} describes, until the returned function is called.
 *
 * @param read makes one attempt
 */
export function loadBlob(
    document: Container,
    handle: Handle,
    type: string,
    report: (result: BlobUrl, bytes?: Uint8Array) => void,
    read = (signal: AbortSignal) => document.readBlob(handle, { signal }),
): () => void {
    const stopped = new AbortController();
    let url: string | undefined;
    let reading = false;
    /* Whether there was a reason to load while reading: a read that began before the connection may fail after it. */
    let again = false;
    let failures = 0;
    let retry: ReturnType<typeof setTimeout> | undefined;
    const load = () => {
        again = reading;
        if (reading || url) {
            return;
        }
        clearTimeout(retry);
        reading = true;
        read(stopped.signal).then(
            (bytes) => {
                if (!stopped.signal.aborted) {
                    url = URL.createObjectURL(new Blob([bytes], { type }));
                    report({ url }, bytes);
                }
            },
            (error: Error & { retryable?: boolean }) => {
                reading = false;
                if (stopped.signal.aborted) {
                    return;
                }
                if (again) {
                    load();
                    return;
                }
                if (error.retryable && !document.disposed) {
                    retry = setTimeout(
                        load,
                        (Math.min(MAX_RETRY_MILLIS, FIRST_RETRY_MILLIS * 2 ** failures++) * (1 + Math.random())) / 2,
                    );
                }
                report({ error });
            },
        );
    };
    const unsubscribe = document.on("connected", load);
    // A blob that the service has refused at first is added later than its handle.
    const exists = () => {
        try {
            return document.resolve(handle).kind === "blob";
        } catch {
            // `load` reports an invalid handle.
            return false;
        }
    };
    const stopWaiting: (() => void) | undefined = exists()
        ? undefined
        : document.on("op", () => {
              if (exists()) {
                  stopWaiting?.();
                  load();
              }
          });
    load();
    return () => {
        stopped.abort();
        clearTimeout(retry);
        unsubscribe();
        stopWaiting?.();
        if (url) {
            URL.revokeObjectURL(url);
        }
    };
}
