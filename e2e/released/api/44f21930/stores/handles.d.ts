import type { Container, Handle, Structure } from "../thalweg.js";
import { type Store } from "./store.js";
/**
 * Returns the store of the data structure of a handle. It is undefined while the document has none of this type there.
 *
 * @param type its class, for example `SharedString`
 */
export declare function structureStore<T>(document: Container, handle: Handle | undefined, type: Structure<T>): Store<T | undefined>;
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
export declare function blobUrlStore(document: Container, handle: Handle, type?: string): Store<BlobUrl>;
/**
 * Loads a blob as {@link blobUrlStore} describes, until the returned function is called.
 *
 * @param read makes one attempt
 */
export declare function loadBlob(document: Container, handle: Handle, type: string, report: (result: BlobUrl, bytes?: Uint8Array) => void, read?: (signal: AbortSignal) => Promise<Uint8Array<ArrayBuffer>>): () => void;
