/** What is known about a document and its page. */
export interface Facts {
    /** Whether the page has had a `thalweg-status`. Without one, the user could not dismiss some kinds of work. */
    readonly hasStatus: boolean;
    /** Whether there is a store, and its last write has succeeded. */
    readonly storeWorks: boolean;
    readonly closed: boolean;
    /** The status of the error that has closed it, unless it was replaced. */
    readonly error: number | undefined;
    /** Whether another container or session has been opened with what it left in its store. */
    readonly superseded: boolean;
    /** Whether a logout has deleted its work. */
    readonly cleared: boolean;
    /** Whether it has pending edits that the user has not dismissed. */
    readonly dirty: boolean;
    readonly uploading: boolean;
    /** Whether edits were rejected or have lost their place. */
    readonly returned: boolean;
    /** Whether its store has edits that cannot be sent. */
    readonly unsendable: boolean;
    /** Whether the container that it has replaced has edits that it lacks. */
    readonly replaced: boolean;
    /** Whether an image could not be added. */
    readonly failedFiles: boolean;
    /** Whether a control shows a value that the document lacks. */
    readonly typing: boolean;
    /** For each unsent comment, and for the values of each form, whether the device keeps them. */
    readonly comments: readonly boolean[];
    readonly values: readonly boolean[];
}
export interface Piece {
    /** `stranded` stands for the pending edits of a document that an error has closed. */
    readonly kind: "edits" | "upload" | "stranded" | "returned" | "unsendable" | "replaced" | "file" | "comment" | "values";
    /** Whether it can still reach the service without being entered again. */
    readonly sendable: boolean;
    /** Whether it survives a reload. */
    readonly stored: boolean;
    /** Whether its document must stay open, to send it or to show it. */
    readonly needsDocument: boolean;
    /** Whether it stays until the user logs in, finishes it or dismisses it. */
    readonly needsUser: boolean;
}
export declare function piecesOf(facts: Facts): Piece[];
