import { type LocalFirst, type Status } from "../stores/status.js";
import type { Container } from "../thalweg.js";
/**
 * Returns the status of a document, and renders the component again when it changes.
 *
 * @param document a container, or the result of `useText`, `openText`, `openTables` or `openList`
 */
export declare function useStatus(document: Container | LocalFirst): Status;
