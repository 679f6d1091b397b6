import type { SharedString } from "../thalweg-string.js";
import { type CommentedContainer } from "./anchors.js";
import type { TextRange } from "./characters.js";
export type { CommentedContainer, TextRange };
export interface Author {
    /** The id of the user in the access token. */
    readonly id: string;
    readonly name: string;
}
export interface Comment {
    readonly id: string;
    readonly author: Author;
    /** Plain text. */
    readonly body: string;
    /** In milliseconds since 1970, by the clock of the author. */
    readonly created: number;
    readonly edited: number | undefined;
}
/** A thread at one moment. It is the same object until the thread changes. */
export interface Thread {
    readonly id: string;
    /** The words when the thread was added: at most 1,000 characters, with line feeds between blocks. */
    readonly quote: string;
    /** Whether the words are gone from the text. They can come back, for example by undo. */
    readonly orphaned: boolean;
    readonly resolved: {
        readonly author: Author;
        readonly time: number;
    } | undefined;
    /** The first comment and the replies. There is at least one. */
    readonly comments: readonly Comment[];
}
export interface CommentsOptions {
    readonly container: CommentedContainer;
    /** An initial object, or a string behind a handle. */
    readonly text: SharedString;
    /** The author of new comments. Without one, the threads can only be read. */
    readonly user?: Author | undefined;
    /** The initial object that has the threads of all texts, a `SharedMap`. By default `comments`. */
    readonly part?: string | undefined;
}
/**
 * The threads on one text. It needs no editor, and need not be closed.
 *
 * Changes throw an error with the code `state` unless {@link canComment}, or if the thread or comment does not exist. They do
 * not check who has written a comment: that is up to a rule in the service.
 */
export declare class Comments {
    #private;
    constructor(options: CommentsOptions);
    /** Whether there is a user, and the document accepts changes of the comments from this client. */
    get canComment(): boolean;
    /** Returns all threads in the order of the text. It is the same array until one of them changes. */
    threads(): readonly Thread[];
    thread(id: string): Thread | undefined;
    /** Returns the present positions of the words of a thread in the text, or undefined if they are gone. */
    range(threadId: string): TextRange | undefined;
    /**
     * Adds a listener for changes of {@link threads} and {@link canComment}. It is called in a microtask, and not for edits
     * that only shift the words.
     *
     * @returns a function that removes the listener
     */
    on(event: "changed", listener: () => void): () => void;
    /**
     * Adds a thread, and returns its id.
     *
     * @param range positions of the text. It must have more than the ends of blocks
     * @param body at most 10,000 characters
     */
    add(range: TextRange, body: string): string;
    /** Adds a comment to a thread, and returns its id. A resolved thread stays resolved. */
    reply(threadId: string, body: string): string;
    edit(threadId: string, commentId: string, body: string): void;
    /** Deletes one comment, or without `commentId` all of a thread. A thread ends with its last comment. */
    delete(threadId: string, commentId?: string): void;
    /** Marks a thread as done. Editors no longer highlight it, but its anchor still follows the words. */
    resolve(threadId: string): void;
    reopen(threadId: string): void;
}
