import type { Session } from "../thalweg-local.js";
import type { ConnectionState, Container, DeferredEdit, RejectedEdit, UnsentEdit } from "../thalweg.js";
import { type FullQuota } from "./quota.js";
import { type Store } from "./store.js";
import { type ReturnedValue } from "./typed.js";
import { type ValueSource } from "./values.js";
import { type Link } from "./work.js";
/** The state of a document's connection and edits. */
export interface Status {
    readonly connectionState: ConnectionState;
    /** Whether there are edits that the service has not acknowledged. */
    readonly dirty: boolean;
    /**
     * Whether it is `dirty`, an attachment is being uploaded, or a bound control has a value that the document lacks. Say "Saved"
     * only if this is false.
     */
    readonly unsaved?: boolean;
    /**
     * Whether all edits would survive a reload: the service has them, or the store while there is no connection. It is false
     * during an upload, and while a bound control has a value that the document lacks.
     */
    readonly stored: boolean;
    readonly readOnly: boolean;
    /** Whether the document is locked. If it is also `readOnly` and `dirty`, it differs from the locked one. */
    readonly locked?: boolean;
    /** The latest edit that the service has rejected. Each rejection is a new object. See `Container.onRejectedEdit`. */
    readonly rejected?: RejectedEdit | undefined;
    /** The edit that the service defers, while it waits. See `Container.onDeferredEdit`. */
    readonly deferred?: DeferredEdit | undefined;
    /** The tenant's quota for which an edit, an upload or the connection waits, or because of which the last upload failed. */
    readonly full?: FullQuota | undefined;
    /** Typed values that could not be written and have lost their control, for example with its row. A bound `form` shows them. */
    readonly returnedValues?: readonly ReturnedValue[];
    /** Why the document was closed, for example with the status 403 after access was withdrawn. */
    readonly closed: {
        readonly status: number;
        readonly reason: string;
    } | undefined;
    /** Set if `useDocument` has loaded the document again. See `Container.replaceWhenOutdated`. */
    readonly replaced: {
        /** The closed container, which can still be read. */
        readonly previous: Container;
        readonly cause: "outdated" | "restored" | "recreated";
        /** The edits that are missing in the new container, including those of earlier replacements. */
        readonly unsentEdits: readonly UnsentEdit[];
    } | undefined;
}
/** The result of `useText`, `openText`, `openTables` or `openList`. */
export type LocalFirst = {
    readonly session: Session<unknown>;
} & ({
    readonly text: ValueSource;
} | {
    readonly tables: ValueSource;
} | {
    readonly list: ValueSource;
});
export declare function recordReplacement(container: Container, replaced: NonNullable<Status["replaced"]>): void;
/** Returns the connection of a document, and the object that emits `changed` after its edits. */
export declare function linkAndContents(document: Container | LocalFirst): readonly [Link, ValueSource];
/**
 * Returns the store of the status of a document.
 *
 * @param document a container, or the result of `openText`, `openTables` or `openList`
 */
export declare function statusStore(document: Container | LocalFirst): Store<Status>;
