import type { Problem } from "../../forms/options.js";
import type { LocalFirst } from "../../stores/status.js";
import type { Container } from "../../thalweg.js";
import type { CommonProperties } from "../types.js";

/**
 * The properties of `thalweg-status`.
 *
 * The badge adds "Suggestions only" for a user who may only suggest, and "Comments only" if they may edit only the part `comments`. If
 * they may edit other parts but not a text, it names that text, as in "Read-only: Body". To show other names than those of the parts,
 * replace the message `statusTextsReadOnly`. Screen readers announce notices and going offline, but not each save. The element is not
 * printed.
 *
 * Work with the same reason shares one notice. Notices move into an open modal `dialog`, where users can reach them. To show them below
 * the badge instead of in the corner, add the rule `.thalweg-notices { position: static }`.
 *
 * While the element is in the page, forms leave their returned values to it, and the rejections that no control shows. It dismisses
 * returned work without a click in only two cases: the user has corrected or discarded the same value in its control, or the value is
 * that of a `data-set` button. If the user reloads while a rejected value is in its control, both the control and a notice have it.
 *
 * The element sets none of the listeners of which a container has only one: `onUnsentWork`, `onStoreFailure` and `replaceWhenOutdated`.
 *
 * A notice calls a node by its field `title`, `name`, `label` or `subject`, or else by its first text. It repeats neither a rejection that a
 * form or a thread shows, nor an item that the page has taken over.
 *
 * While a mouse button is down, the element waits for up to a second before it changes, so that its neighbours stay under the pointer.
 */
export interface StatusProperties {
    /**
     * A service document, or the result of `openText`, `openTables` or `openList`. By default, the last that a hook has shown.
     *
     * The state and the notices also cover the user's other documents that hooks, forms or elements have shown, unless these have a
     * status of their own. The badge and each notice name them. The work of another user is not shown.
     */
    container?: Container | LocalFirst | undefined;
    /**
     * Returns the text for the reason of a rejection, for example a translation, or undefined for the default. Forms have the same
     * option. Work that returns after a reload has no `code`. By default, the reasons of rules are shown as they are. Those that the
     * service writes for developers are replaced, and logged on the console.
     */
    describe?: ((problem: Problem) => string | undefined) | undefined;
    /** Returns the name by which the user knows another document that has unsaved work. By default, its id is shown. */
    titleOf?: ((id: string) => string | undefined) | undefined;
}

/**
 * The properties of `thalweg-people`. A user with several tabs appears once, and a backend appears while it has the document open.
 * Neither this element nor the cursors of users are printed.
 *
 * The default colour of a user follows from their name, so users with the same name have the same colour. If several of the first eight
 * connected users would have the same, one keeps it, and the others get free ones. This applies in pages with an editor or this element,
 * to the users of all their documents together. The `color` of an editor's `user` is never changed. `colorOf` returns the default colour
 * that is shown now.
 */
export interface PeopleProperties extends CommonProperties {
    /** A service document. The element is empty while that has no connection. */
    container?: Container | undefined;
    /** How many avatars are shown before the number of the other users, by default 5. It is also an attribute. */
    max?: number | string | undefined;
}
