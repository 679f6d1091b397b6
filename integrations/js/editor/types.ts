import type { Comments } from "../comments/index.js";
import type { Suggestions } from "../suggestions/index.js";
import type { SharedString } from "../thalweg-string.js";
import type { Container, Handle } from "../thalweg.js";

/**
 * The properties of `thalweg-editor`. A new container, or new comments or suggestions for the same text, start a new editor, which keeps the
 * caret but not the undo steps. Name the text with `aria-label` or `aria-labelledby`, and not with a `label` around the element.
 *
 * While the user may not edit the text, "Read-only" replaces the toolbar.
 *
 * The toolbar is one tab stop, in which the arrows, Home and End move. Tab and Shift+Tab change the level in a list and the cell in a
 * table, and Ctrl+K edits the link. Details are always open, and the classes of a linked column have no effect in the editor.
 *
 * The editor shows all content of the standard schema. Rules such as `thalweg-editor h2 { … }` style the text.
 *
 * - Words that are pasted from a web page lose that page's font and size.
 * - Unreadable colours are shown darker, lighter or on a dark background, and stay stored as they are.
 * - A picture is always a block. One inside a paragraph appears between its two parts, and a link around it is not shown.
 * - Words that are typed over the label of a link stay in the link, until the user types two spaces or moves the caret.
 * - Mentions, emojis, formulas and players are labelled boxes. Users can move and delete them, but not add any.
 */
export interface EditorProperties {
    /**
     * The document. The `name` in its token, or else the `id`, appears at the user's cursor. The element shows its children until it has
     * this and `text`.
     *
     * When the document is loaded again, set the new container.
     */
    container?: Container | null | undefined;
    /**
     * A `SharedString` of the container, its handle, or the name of one among the initial objects. The name is also an attribute. For a
     * handle whose string has not arrived yet, the element waits.
     *
     * When it gets another text, uploads continue into the previous one. If the focus was in the editor, it moves to the element itself,
     * so that further keys do not change the new text. The last ten edited texts behind handles keep their undo steps, until the element
     * leaves the page or gets another container.
     *
     * These texts keep their steps only while their comments and suggestions stay the same. Undo reverts only edits of the shown text, unless
     * the document has `undoAll`. The user's cursor leaves the previous text. An unsent comment appears again with its text, and "Suggest
     * changes" is remembered for each text. If an upload into a previous text fails, the editor says so, and `thalweg-status` offers the file.
     *
     * The editor is read-only if the token may not edit the part that leads to the text.
     */
    text?: string | SharedString | Handle | null | undefined;
    /**
     * The value that `thalweg-threads` gets. The editor highlights those that belong to its text and container. With the class `Comments`
     * itself, it creates an instance for each text, which a `thalweg-threads` with this `editor` lists.
     */
    comments?: Comments | readonly Comments[] | typeof Comments | undefined;
    /** They are ignored unless they belong to the text. The class `Suggestions` works like that of `comments`. */
    suggestions?: Suggestions | typeof Suggestions | undefined;
    /**
     * Whether pictures are stored as attachments of the document, unless there is an `upload`. Also an attribute. An object has limits: a
     * picture with a side of more than `maxSide` pixels is scaled down, and one that then exceeds `maxBytes`, by default 10,000,000, is refused.
     *
     * Attached pictures are shown without this property, too.
     *
     * Pictures have the formats and limits of `AttachedImages`.
     */
    attachments?:
        | boolean
        | { readonly maxBytes?: number | undefined; readonly maxSide?: number | undefined }
        | undefined;
    /**
     * Stores a picture that the user has chosen, pasted or dropped, and returns its URL, which is relative or has `http` or `https`. The
     * user sees the message of an error. Without this function or `attachments`, users cannot add picture files. Pictures that pasted HTML names by such
     * a URL keep it.
     *
     * A raster image comes as JPEG, PNG, WebP or GIF, without its metadata, such as the place of a photo: see `cleanImage`. SVG is
     * passed on unchanged.
     *
     * Instead of the function, the attribute `upload` can have a URL of the page's origin, or of that of `setBackend`. The element posts each
     * picture there as the part `file`, with the CSRF token of the Spring Boot starter. The response has the status 201 and a `Location`; users see reasons for
     * 401, 403, 413 and 415. The attribute does not set this property, which wins.
     */
    upload?: ((file: File) => Promise<string>) | undefined;
    /**
     * The names of the buttons, with `|` between groups, such as `"bold italic | link"`. Also an attribute. An unknown name is left out,
     * and an error on the console lists the valid ones. Without any name, there is no toolbar.
     *
     * It does not limit the content: shortcuts, pasting and other clients can still add any format. By default, it is
     * `"undo redo | style | bold italic underline strike link clear | bullets numbers list-outdent list-indent quote align | picture
     * picture-text table"`.
     *
     * `indent` and `outdent` act on paragraphs and on list items.
     */
    tools?: string | undefined;
}
