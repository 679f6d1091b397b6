// Lists the work of a document that the service lacks. All conditions about unsaved work ask this list.

const UNAUTHORIZED = 401;
const FORBIDDEN = 403;
const NOT_FOUND = 404;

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
    readonly kind: "edits" | "upload" | "stranded" | "returned" | "file" | "comment" | "values";
    /** Whether it can still reach the service without being entered again. */
    readonly sendable: boolean;
    /** Whether it survives a reload. */
    readonly stored: boolean;
    /** Whether its document must stay open, to send it or to show it. */
    readonly needsDocument: boolean;
    /** Whether it stays until the user logs in, finishes it or dismisses it. */
    readonly needsUser: boolean;
}

type Row = readonly [
    kind: Piece["kind"],
    exists: boolean,
    sendable: boolean,
    stored: boolean,
    needsDocument: boolean,
    needsUser: boolean,
];

export function piecesOf(facts: Facts): Piece[] {
    const { hasStatus, storeWorks, error, comments, values } = facts;
    const open = !facts.closed;
    // The successor has only what the store had.
    const failed = error !== undefined && !(facts.superseded && storeWorks);
    const current = open || failed;
    // A store shows such work at the next opening, but a status reports it now.
    const held = open && (hasStatus || !storeWorks);
    const afterLogin = storeWorks && error === UNAUTHORIZED;
    // Only an open document takes them from the device, and one that is withdrawn or deleted does not open again.
    const returns = (stored: readonly boolean[]) => stored.every(Boolean) && error !== FORBIDDEN && error !== NOT_FOUND;
    const typing = open && facts.typing;
    // oxfmt-ignore
    const rows: Row[] = [
        // kind        exists                          sendable    stored                    needsDocument  needsUser
        ["edits",      open && facts.dirty,            true,       storeWorks,               true,          false],
        ["upload",     open && facts.uploading,        true,       false,                    true,          false],
        ["stranded",   failed && facts.dirty,          afterLogin, storeWorks,               false,         true],
        ["returned",   current && facts.returned,      false,      storeWorks,               held,          true],
        ["file",       hasStatus && facts.failedFiles, false,      false,                    false,         true],
        ["comment",    comments.length > 0,            true,       returns(comments),        false,         true],
        ["values",     values.length > 0 || typing,    typing,     returns(values),          held,          true],
    ];
    return rows
        .filter(([, exists]) => exists && !facts.cleared)
        .map(([kind, , sendable, stored, needsDocument, needsUser]) => ({
            kind,
            sendable,
            stored,
            needsDocument,
            needsUser,
        }));
}
