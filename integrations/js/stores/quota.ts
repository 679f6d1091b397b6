// Recognizes refusals for a tenant's quota. The nacks of Fluid's protocol have no code for them, so the service keeps these
// words in its messages: see docs/quotas.md.

import { discardUploads, uploadRefusalsOf } from "../internal/hooks.js";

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
        this.#listeners.add(listener);
        return () => void this.#listeners.delete(listener);
    }
}

const waitingUploads = new WeakMap<object, WaitingUploads>();

export function waitingUploadsOf(document: object): WaitingUploads {
    return waitingUploads.get(document) ?? waitingUploads.set(document, new WaitingUploads(document)).get(document)!;
}

function quotaIn(reason = ""): QuotaName | undefined {
    return reason.includes(" bytes; its quota is ") ? "storage"
        : reason.includes(" documents; its quota is ") ? "documents"
        : reason.includes("Too many connections: ") ? "connections" : undefined;
}

/** Returns the quota because of which a call such as `open`, `duplicate` or `uploadBlob` has failed, or else undefined. */
export function fullQuota(error: unknown): QuotaName | undefined {
    const { status, message } = Object(error) as { status?: unknown; message?: unknown };
    return status === 429 ? quotaIn(String(message)) : undefined;
}

/** @param reasons why the edits or the connection of the document wait */
export function fullQuotaOf(document: object, ...reasons: (string | undefined)[]): FullQuota | undefined {
    const [stored, failed] = uploadRefusalsOf(document);
    const awaited = [...reasons, stored].map((reason) => quotaIn(reason)).find(Boolean);
    const quota = awaited ?? quotaIn(failed);
    return quota && { quota, waiting: awaited !== undefined, ...quotaIn(stored) && { discardUploads: waitingUploadsOf(document).discard } };
}
