import { useMemo } from "react";
import { returnedWorkStore } from "../stores/returned.js";
import { linkAndContents, statusStore, type LocalFirst, type Status } from "../stores/status.js";
import type { Container, ContainerSchema, ReturnedWork } from "../thalweg.js";
import { useStore } from "./values.js";

/**
 * Returns the status of a document, and renders the component again when it changes.
 *
 * @param document a container, or the result of `useText`, `openText`, `openTables` or `openList`
 */
export function useStatus(document: Container | LocalFirst): Status {
    return useStore(useMemo(() => statusStore(document), linkAndContents(document)));
}

/** Returns the work that was rejected or whose place was deleted, until it is dismissed. See `affectedBy` of `thalweg/stores`. */
export function useReturnedWork<S extends ContainerSchema>(container: Container<S>): readonly ReturnedWork<S>[] {
    return useStore(useMemo(() => returnedWorkStore(container), [container]));
}
