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
 *
 * A client without an offline store also looks for the tab's work in the other documents of its tenant. It does so after each opening and
 * each outage, and with the option `userId` also a second after it was created. It requests a token for each of these documents, and
 * handles only the work of the user whom that token, its refusal or `userId` names. If the provider names nobody, the client's last token
 * decides. The work of a guest goes to the user who would get it by opening the document.
 *
 * - If the tab has pending edits, the client opens their document until they are sent, for at most 30 seconds. Rejected edits stay in the
 *   tab, and go back to their form when the user opens it.
 * - It leaves edits that it cannot apply, for example because its module lacks their data structure, until the user opens the document.
 * - If the tab has returned work, unfinished values or unsent comments, the client opens their document briefly, to learn whether it still
 *   exists.
 *
 * `thalweg-status` names each of these documents, even a deleted one, shows the words, and offers to discard them. Of a tree's pending
 * edits, it shows only the strings. The browser asks before the page ends. A page without a client does none of this.
 */
export function unsavedDocumentsStore(client: ThalwegClient): Store<readonly UnsavedDocument[]> {
    return storeOf(watchPage, () =>
        trackedWork().flatMap((work) =>
            work.container && work.client === client && work.unsaved && belongsTo(work)
                ? { container: work.container, shown: work.shown, stored: !work.atRisk() }
                : [],
        ),
    );
}
