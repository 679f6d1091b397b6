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
declare class WaitingUploads {
    #private;
    private readonly document;
    constructor(document: object);
    readonly discard: () => void;
    subscribe(listener: () => void): () => void;
}
export declare function waitingUploadsOf(document: object): WaitingUploads;
/** Returns the quota because of which a call such as `open`, `duplicate` or `uploadBlob` has failed, or else undefined. */
export declare function fullQuota(error: unknown): QuotaName | undefined;
/** @param reasons why the edits or the connection of the document wait */
export declare function fullQuotaOf(document: object, ...reasons: (string | undefined)[]): FullQuota | undefined;
export {};
