import type { Comments, Target } from "../../comments/index.js";
import type { InternalDocument } from "../../comments/internal.js";
import type { FormBinding } from "../../forms/index.js";
import type { Suggestions } from "../../suggestions/index.js";
import type { CommonProperties, Person } from "../types.js";

/**
 * Finds the users whom a text can mention, by what was typed after the `@`. The signal aborts when the query is outdated.
 * `thread` is missing for a mention in an editor.
 */
export type FindUsers = (query: string, signal: AbortSignal, thread?: { readonly internal: boolean }) => readonly Person[] | Promise<readonly Person[]>;

/** The properties of `thalweg-threads`. */
export interface ThreadsProperties extends CommonProperties {
    /** The threads of a text, those of fields and rows, or both. The element is loading until it has these or suggestions. */
    comments?: Comments | readonly Comments[] | undefined;
    /**
     * The result of `openInternal`, or its promise. The element adds the internal threads for each of `comments`. While the promise is
     * pending, and after it has failed, a new thread is for everyone only if the user chooses that.
     */
    internalDocument?: Pick<InternalDocument, "comments"> | PromiseLike<Pick<InternalDocument, "comments"> | undefined> | undefined;
    suggestions?: Suggestions | undefined;
    /** A `thalweg-editor`, or a Tiptap editor or ProseMirror view that has the plugin for comments or suggestions. */
    editor?: { readonly view: object } | { readonly dom: object } | null | undefined;
    /** Several editors, such as one in each row. The element also lists the comments and suggestions that they highlight. */
    editors?: readonly ThreadsProperties["editor"][] | undefined;
    /** The result of `bindForm`, or an element around bound controls. */
    form?: FormBinding | Element | null | undefined;
    /** Limits the element to the threads of one field or row, and starts new threads there. */
    target?: Target & { readonly quote?: string | undefined } | undefined;
    /** By default, the picker offers the connected users and the authors of comments. */
    users?: FindUsers | undefined;
    /** Whether the user may delete the comments of other users. Also an attribute. */
    moderator?: boolean | undefined;
    /** `margin` places threads beside their words while the element is beside the editor, and otherwise the selected one in a sheet. Also an attribute. */
    layout?: "list" | "margin" | undefined;
    /** The id of the selected thread or suggestion. Also an attribute. The event `thalweg-select` reports the user's choice. */
    selected?: string | undefined;
}
