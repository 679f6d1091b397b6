import type { Container, Handle, StoredChange, ThalwegClient } from "../../thalweg.js";
import type { CommonProperties } from "../types.js";

/**
 * The properties of `thalweg-history`.
 *
 * The element takes the names of fields and choices from the labels of all forms that have been bound, or else from their keys. A list has
 * the label of its element, its table or its own fieldset. For the rebuild of a linked form, it hides equal numbers and the fields that
 * the new record lacks. It names a row by its
 * present title, by its last one if a loaded change has removed it, and otherwise by its number. It shortens quotations to 120 characters, and shows a
 * placeholder for an attached image. Its buttons are not printed.
 *
 * A comparison offers the named versions, the loaded entries and the present. It shows each changed field with both values, added and
 * removed rows, and each changed text with its deleted and inserted words, also without the property `text`.
 *
 * In a linked document, changes by code that writes the table directly have the author "Database", which is the message `databaseUser`. The
 * element quotes a comment only as it reads now, and a deleted one not at all.
 *
 * Each change of a field, a row or a text has a button that takes back only that change, unless its column is read-only. The preview of a
 * restore includes pictures, formats, links and tables, and says what will stay or may be recalculated. Afterwards, the element says what has
 * happened.
 *
 * The element loads nothing while it is hidden, so it can be in a `dialog` or a tab. Beyond the latest 100 messages, it loads the changes when
 * it approaches the window or gets the focus. Until then, a printed page has only the list. With the in-memory service of JavaScript, it has
 * periods and versions, but no changes and no restore.
 *
 * To show an earlier state in your own layout, listen for the event `thalweg-preview`, and pass its `detail.sequenceNumber` to `openAt`.
 */
export interface HistoryProperties extends CommonProperties {
    /**
     * The client that has opened the container.
     *
     * The first 20 periods take three requests: for the periods, the named versions and the changes. Each further page takes two. The
     * changes of a page are loaded for its latest 3,000 operations, and those of other periods when the user opens them. A comparison
     * loads all changes between its versions, and takes one more request for each changed text. The preview of a restore also
     * loads the changes since its version, at most those of 3,000 operations, to name the users whose work it takes back.
     *
     * While the element is visible, it asks for what is new after a pause of one second in the edits, and every 15 seconds during
     * continuous editing. A version that another user names appears with the next edit, or when the element becomes visible again.
     */
    client?:
        | Pick<
              ThalwegClient,
              | "history"
              | "namedVersions"
              | "changes"
              | "changesHtml"
              | "saveVersion"
              | "previewRestore"
              | "restore"
              | "previewRevert"
              | "revert"
          >
        | undefined;
    /** A service document. */
    container?: Container | undefined;
    /**
     * Returns the words that follow the name of a change's author, such as "approved the request". The empty string hides the change,
     * also in comparisons, and undefined keeps the default description.
     */
    describe?: ((change: StoredChange) => string | undefined) | undefined;
    /**
     * The identifier of a node of a tree, such as a card. Also an attribute. The element then lists only the changes of that node, of the
     * nodes in it and of their texts, and downloads no others. It offers no versions, because these are of the whole document.
     *
     * Each search goes back 10,000 operations at a time until it finds a change, and at most 100,000. "Show earlier changes" continues it.
     */
    node?: string | undefined;
    /**
     * The parts that a restore changes, by default all except comments. Users can take back single changes in those that they may edit. With
     * an empty list, users can neither restore nor name versions.
     */
    parts?: readonly string[] | undefined;
    /**
     * A rich text whose changes are shown in their context: the name of a part, which can be an attribute, or a handle. Opening a period
     * then takes one more request.
     */
    text?: string | Handle | undefined;
}
