import type { Comments } from "../comments/index.js";
import type { Suggestions } from "../suggestions/index.js";
import type { Container } from "../thalweg.js";

/** The properties of `thalweg-editor`. */
export interface EditorProperties {
    /** The document. Its token has the name at the user's cursor. The element shows its children until it has this and `text`. */
    container?: Container | null | undefined;
    /** The name of a `SharedString` among the initial objects. Also an attribute. */
    text?: string | undefined;
    /** The value that `thalweg-threads` gets. The editor highlights those that belong to its text. */
    comments?: Comments | readonly Comments[] | undefined;
    /** They are ignored unless they belong to the text. */
    suggestions?: Suggestions | undefined;
    /**
     * Stores a picture that the user has chosen, pasted or dropped, and returns its URL. The user sees the message of an error.
     * Without this function, users cannot add picture files.
     */
    upload?: ((file: File) => Promise<string>) | undefined;
}
