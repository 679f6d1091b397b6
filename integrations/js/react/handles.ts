import { useMemo } from "react";
import { blobUrlStore, structureStore } from "../stores/handles.js";
import type { Container, Handle, Structure } from "../thalweg.js";
import { useStore } from "./values.js";

/**
 * Returns the data structure of a handle, or undefined if the document has none of this type there.
 *
 * @param type its class, for example `SharedString`
 */
export function useStructure<T>(document: Container, handle: Handle | undefined, type: Structure<T>): T | undefined {
    return useStore(useMemo(() => structureStore(document, handle, type), [document, handle?.url, type]));
}

/**
 * Loads a blob and returns an object URL for it, for example for an `img`. Neither member is set while it loads. After an
 * error, it tries again when the document connects, or when the blob arrives after its handle. The URL is revoked when the
 * component unmounts.
 *
 * @param type the media type. The default lets browsers show raster images, but not run what another user has uploaded
 */
export function useBlobUrl(
    document: Container,
    handle: Handle,
    type = "application/octet-stream",
): { readonly url?: string; readonly error?: Error } {
    return useStore(useMemo(() => blobUrlStore(document, handle, type), [document, handle.url, type]));
}
