import type { Session } from "../thalweg-local.js";
import type { ConnectionState, Container, RejectedEdit, UnsentEdit } from "../thalweg.js";
import { type ValueSource } from "./values.js";
/** The state of a document's connection and edits. */
export interface Status {
    readonly connectionState: ConnectionState;
    /** Whether there are edits that the service has not acknowledged. */
    readonly dirty: boolean;
    /** Whether all edits would survive a reload: the service has them, or the store while there is no connection. */
    readonly stored: boolean;
    readonly readOnly: boolean;
    /** Whether the document is read-only because it was locked. If it is also `dirty`, it differs from the locked one. */
    readonly locked?: boolean;
    /** The latest edit that the service has rejected. Each rejection is a new object. See `Container.onRejectedEdit`. */
    readonly rejected?: RejectedEdit | undefined;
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
type Link = Container | Session<unknown>;
/** The result of `useText`, `openText`, `openTables` or `openList`. */
type LocalFirst = {
    readonly session: Session<unknown>;
} & ({
    readonly text: ValueSource;
} | {
    readonly tables: ValueSource;
} | {
    readonly list: ValueSource;
});
export declare function recordClosing(link: Link): () => void;
export declare function recordReplacement(container: Container, replaced: NonNullable<Status["replaced"]>): void;
/**
 * Returns the status of a document, and renders the component again when it changes.
 *
 * @param document a container, or the result of `useText`, `openText`, `openTables` or `openList`
 */
export declare function useStatus(document: Container | LocalFirst): Status;
export {};
