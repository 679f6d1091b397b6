// Recognizes refusals for a tenant's quota.

import { discardUploads, uploadRefusalsOf } from "../internal/hooks.js";
import { getOrAdd } from "../internal/maps.js";
import { addListener } from "./store.js";

/** The quota `tenant-bytes` or `tenant-documents`, or a limit of sockets. */
export type QuotaName = "storage" | "documents" | "connections";

/** A quota that is used up. */
export interface FullQuota {
    readonly quota: QuotaName;
    /** Whether the device keeps the work and tries again. Otherwise an upload has failed. */
    readonly waiting: boolean;
    /** Exists while uploads wait in the store. It deletes them and keeps all other edits; their handles can then not be read. */
    readonly discardUploads?: () => void;
}

/** Discards the waiting uploads of a document, which has no event for that. */
class WaitingUploads {
    readonly #listeners = new Set<() => void>();

    constructor(private readonly document: object) {}

    readonly discard = (): void => {
        discardUploads(this.document);
        this.#listeners.forEach((listener) => listener());
    };

    subscribe(listener: () => void): () => void {
        return addListener(this.#listeners, listener);
    }
}

const waitingUploads = new WeakMap<object, WaitingUploads>();

export function waitingUploadsOf(document: object): WaitingUploads {
    return getOrAdd(waitingUploads, document, () => new WaitingUploads(document));
}

const QUOTAS = new Map<unknown, QuotaName>([
    ["reasonStorageFull", "storage"],
    ["reasonDocumentsFull", "documents"],
    ["reasonConnectionsFull", "connections"],
]);

/** Returns the quota because of which a call such as `open`, `duplicate` or `uploadBlob` has failed, or else undefined. */
export function fullQuota(error: unknown): QuotaName | undefined {
    return QUOTAS.get((Object(error) as { key?: unknown }).key);
}

/** @param keys those of the reasons why the edits or the connection of the document wait */
export function fullQuotaOf(document: object, ...keys: (string | undefined)[]): FullQuota | undefined {
    const { stored, failed } = uploadRefusalsOf(document);
    const awaited = [...keys, stored].map((key) => QUOTAS.get(key)).find(Boolean);
    const quota = awaited ?? QUOTAS.get(failed);
    return (
        quota && {
            quota,
            waiting: awaited !== undefined,
            ...(QUOTAS.has(stored) && { discardUploads: waitingUploadsOf(document).discard }),
        }
    );
}
