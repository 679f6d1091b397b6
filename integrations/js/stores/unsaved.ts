import type { Container, ThalwegClient } from "../thalweg.js";
import { belongsTo } from "./authors.js";
import { storeOf, type Store } from "./store.js";
import { trackedWork, watchPage } from "./work.js";

/** A document for which this page has work that the service lacks. */
export interface UnsavedDocument {
    /** It may be closed, and can then still be read. */
    readonly container: Container;
    /** Whether a hook, a form or an element shows it. */
    readonly shown: boolean;
    /** Whether all of its work would survive the end of the page. */
    readonly stored: boolean;
}

/**
 * Returns the store of a client's documents that have unsent edits, uploads, typed values, unsent comments or returned work.
 * It covers those that hooks, forms, editors with images or elements have shown in this page, also after they were left.
 */
export function unsavedDocumentsStore(client: ThalwegClient): Store<readonly UnsavedDocument[]> {
    return storeOf(watchPage, () => trackedWork().flatMap((work) => (work.container && work.client === client && work.unsaved && belongsTo(work)
        ? { container: work.container, shown: work.shown, stored: !work.atRisk() } : [])));
}
