// Recognizes refusals for a tenant's quota. The nacks of Fluid's protocol have no code for them, so the service keeps these
// words in its messages: see docs/quotas.md.

/** The quota `tenant-bytes` or `tenant-documents`, or a limit of sockets. */
export type QuotaName = "storage" | "documents" | "connections";

/** A quota that is used up. */
export interface FullQuota {
    readonly quota: QuotaName;
    /** Whether the device keeps the work and tries again. Otherwise an upload has failed. */
    readonly waiting: boolean;
}

/* Under this name, a container has a function that returns why an upload waits in the store, and why the last one failed. */
const UPLOAD_REFUSALS = Symbol.for("thalweg.uploadRefusals");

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
    const [stored, failed] = (Reflect.get(document, UPLOAD_REFUSALS) as (() => string[]) | undefined)?.() ?? [];
    const awaited = [...reasons, stored].map((reason) => quotaIn(reason)).find(Boolean);
    const quota = awaited ?? quotaIn(failed);
    return quota && { quota, waiting: awaited !== undefined };
}
