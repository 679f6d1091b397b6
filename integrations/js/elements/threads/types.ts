import type { Comments, Target } from "../../comments/index.js";
import type { InternalDocument } from "../../comments/internal.js";
import type { FormBinding } from "../../forms/index.js";
import type { Suggestions } from "../../suggestions/index.js";
import type { CommonProperties, Person } from "../types.js";

/**
 * Finds the users whom a text can mention, by what was typed after the `@`. The signal aborts when the query is outdated. `thread` is
 * missing for a mention in an editor.
 *
 * The picker shows the first eight users. The arrows choose one, Enter or Tab inserts the name, and Escape closes the picker. A name
 * that is typed in full also counts, unless several of the found users have it.
 */
export type FindUsers = (
    query: string,
    signal: AbortSignal,
    thread?: { readonly internal: boolean },
) => readonly Person[] | Promise<readonly Person[]>;

/**
 * The properties of `thalweg-threads`. From four items on, its toolbar has a filter, and buttons for the previous and the next item.
 * Deciding on the selected item goes on to the next one.
 *
 * Enter sends a comment, except while an input method is composing. On a touch screen it begins a new line, and Ctrl+Enter sends the
 * comment everywhere. The focus is then in a box for the next one, so typing on decides nothing. Escape closes an empty box, and
 * otherwise moves to Cancel. Any character begins a reply to the thread with the focus. No key decides on a thread with unsent words.
 *
 * The element keeps a comment that the user is writing:
 *
 * - It stays on the words with which it began. If these are deleted, the element asks the user to select others.
 * - A thread that is resolved meanwhile stays in the list, and the reply reopens it.
 * - If the thread is deleted, or a suggestion without a thread is decided, the element offers to start a new thread with the reply.
 * - If the element is moved or removed, or its container or its text is replaced, the next element in this page that shows the same comments to the
 *   same user has the comment.
 * - After a reload, it returns when the user opens the document again. Without a store, the browser asks before they leave.
 *
 * If the service rejects a comment, its words are put back into their box with the reason. After a reload, `thalweg-status` shows them instead.
 * A menu above a new comment lets the user choose the row or the whole document instead of the selected words or field. Users can accept or
 * decline all suggestions that pass the filter.
 *
 * The suggestions of one call of an agent are a group, and so are its proposed values. Each keeps its own card, but buttons such as "Accept
 * these 60" decide on all members of the group that pass the filter. To make an exception, decide on that member first.
 *
 * After a user has accepted, declined, applied or resolved something, the element offers "Undo". That is a new edit: other users have seen the
 * decision, and the history has both. The offer ends with the user's next decision or input in the form, and for suggestions also with their
 * next edit of the text.
 */
export interface ThreadsProperties extends CommonProperties {
    /**
     * The threads of texts, and those of fields and rows: one instance for each text, and one without a text for fields, rows and the
     * document. The element is loading until it has these or suggestions.
     */
    comments?: Comments | readonly Comments[] | undefined;
    /**
     * The result of `openInternal`, or its promise. The element adds the internal threads for each of `comments`. While the promise is
     * pending, and after it has failed, a new thread is for everyone only if the user chooses that. Keep the same promise between
     * renderings.
     *
     * If the user chooses "Internal" for a reply to a suggestion or a shared thread, that starts an internal thread on the same words or field.
     * Edits, and replies in an internal thread, have the audience of their thread. In an internal thread, the default picker for mentions offers
     * only users of the internal document, and the function `users` gets `{ internal }` as its third argument. Going to an internal thread
     * selects nothing that other users could see.
     *
     * The element says that internal notes are unavailable if their document cannot be opened, as at a full quota, or takes more than four
     * seconds. It does the same when that document is closed, as when a user has left the staff and their token expires or is revoked. The
     * internal threads then leave the page, and an unsent note stays internal: it can only be copied or cancelled. While the user cannot write
     * to the internal document, a new thread is sent only after they have chosen "Everyone".
     */
    internalDocument?:
        | Pick<InternalDocument, "comments">
        | PromiseLike<Pick<InternalDocument, "comments"> | undefined>
        | undefined;
    /**
     * The suggestions of a text. Users can discuss them if `comments` includes the same text. Accepting a change inside another user's
     * suggestion also accepts that one. Its card says so, and also offers to accept only the inner change. If a decision joins the digits
     * of a suggestion to other digits, its card shows the resulting number.
     *
     * The selected card of a group, and the first one unless it is folded, list up to four different changes of the group. A decision on
     * a group is undone in one step. After the user's next edit of the text, the editor's own undo reverts that edit first, and the
     * decision after it. The edits of other users do not end the offer to undo a decision.
     *
     * The thread of a decided suggestion shows the change, and is listed among the resolved ones once its words are gone. It tells the
     * decision from the present words. So it says only "accepted or declined" after these were edited, for the format of a block, and if
     * Java has started the thread.
     *
     * For a text that is an initial object, the tab remembers the tick of "Suggest changes" across a reload.
     */
    suggestions?: Suggestions | undefined;
    /**
     * A `thalweg-editor` or its id, or a Tiptap editor or ProseMirror view that has the plugin for comments or suggestions. The id is also an
     * attribute. If a `thalweg-editor` creates the comments or suggestions of its text itself, the element lists these, too.
     */
    editor?: string | { readonly view: object } | { readonly dom: object } | null | undefined;
    /** Several editors, such as one in each row. The element also lists the comments and suggestions that they highlight. */
    editors?: readonly ThreadsProperties["editor"][] | undefined;
    /**
     * The result of `bindForm` or `bindInput`, or an element around bound controls. Pass the element if a framework binds them.
     *
     * A new thread on a field stores the label of its control as its quotation. In a row, the label begins with the row's first text, as
     * in "Tent · Price". In a form with more than 100 controls and rows, the menu of a new comment has the fields of only the row where
     * the user was.
     *
     * A thread on a field can propose a new value. "Apply" writes the value and resolves the thread, as one edit of the user who applies it.
     * "Resolve" declines the proposal. Any commenter can store a proposal, so the value is applied through its control:
     *
     * - Apply is disabled if the value has another type, is none of the choices or violates a constraint such as `max`. It is also
     *   disabled if the user may not comment, or the control is disabled or read-only.
     * - Apply is disabled if the field no longer has the old value.
     * - For a component that `useField` binds, only the schema of the field and the option `editable` are checked.
     * - Apply is missing if the page has no bound control for the field, a value is an object, or the thread is internal. An interface
     *   of your own, such as a grid, reads the `proposal` of the thread.
     * - The values of a group whose own Apply is enabled are written in one edit. If a rule rejects an edit, the reason appears at the
     *   control, and its threads are open again.
     * - Undo reverts a value only while the field still has it, and if the user could enter the old one.
     */
    form?: FormBinding | Element | null | undefined;
    /**
     * Limits the element to the threads of one field or row, or with `{}` of the document, and starts new threads there. `quote` is
     * their label. If this property changes, an unsent comment stays in the list with its original target.
     */
    target?: (Target & { readonly quote?: string | undefined }) | undefined;
    /** By default, the picker offers the connected users, and those who wrote or were mentioned in the comments. */
    users?: FindUsers | undefined;
    /** Whether to offer deleting the comments of other users. The rule must permit that, too. Also an attribute. */
    moderator?: boolean | undefined;
    /**
     * The default is `list`. `margin` places threads beside their words while the element is beside the editor. Where they crowd, they
     * fold to one line, and the selected one stays level with its words. On paper, all threads are a list. Also an attribute.
     *
     * If the element is not beside the editor, `margin` shows a list, and the selected thread in a sheet at the bottom of the window.
     * While the list is out of sight, a bar there has the number of open items, and buttons for the next one and for suggesting changes.
     *
     * For a sidebar with a scroll bar of its own, keep the default.
     */
    layout?: "list" | "margin" | undefined;
    /**
     * The id of the selected thread or suggestion. The element shows all its comments and scrolls to it as soon as it has arrived, even
     * if it is resolved, and once more if its editor starts later. If the connected document lacks it, the element says that it was
     * deleted, unless it has a `target`. Also an attribute. The event `thalweg-select` reports the user's choice. At first, it is
     * the parameter `thalweg-thread` of the page's URL. With `thalweg-internal` there, an element without internal threads says that it
     * does not show them.
     */
    selected?: string | undefined;
}
