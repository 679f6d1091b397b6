import { type LocalFirst, type Status } from "../stores/status.js";
import type { Container, ContainerSchema, ReturnedWork } from "../thalweg.js";
/**
 * Returns the status of a document, and renders the component again when it changes.
 *
 * @param document a container, or the result of `useText`, `openText`, `openTables` or `openList`
 */
export declare function useStatus(document: Container | LocalFirst): Status;
/** Returns the work that was rejected or whose place was deleted, until it is dismissed. See `affectedBy` of `thalweg/stores`. */
export declare function useReturnedWork<S extends ContainerSchema>(container: Container<S>): readonly ReturnedWork<S>[];
