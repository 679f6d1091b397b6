import type { Container, Handle, Structure } from "../thalweg.js";
/**
 * Returns the data structure of a handle, or undefined if the document has none of this type there.
 *
 * @param type its class, for example `SharedString`
 */
export declare function useStructure<T>(document: Container, handle: Handle | undefined, type: Structure<T>): T | undefined;
/**
 * Loads a blob and returns an object URL for it, for example for an `img`. Neither member is set while it loads. After an
 * error, it tries again when the document connects, or when the blob arrives after its handle. The URL is revoked when the
 * component unmounts.
 *
 * @param type the media type. The default lets browsers show raster images, but not run what another user has uploaded
 */
export declare function useBlobUrl(document: Container, handle: Handle, type?: string): {
    readonly url?: string;
    readonly error?: Error;
};
