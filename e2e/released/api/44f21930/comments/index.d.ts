import type { JsonValue } from "../thalweg.js";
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
    /** The users whom it mentions; missing if there are none. */
    readonly mentions?: readonly Author[];
}
/** What a thread is about in place of words. `{}` is the whole document. */
export interface Target {
    /** A node of a tree that is an initial object, or an initial object such as a map. With `part`, the identifier of a node. */
    readonly node?: object | string;
    /** A field or key of the node, like the name of a control in a form. */
    readonly field?: string;
    /** The name of an initial object, unless `node` is an object. */
    readonly part?: string;
}
/** A target as it is stored. Each member can be empty. */
export interface ThreadTarget extends Target {
    readonly part: string;
    /** The identifier of the nearest node that has one. */
    readonly node: string;
    /** The stored keys below that node or the part, with points between them. */
    readonly field: string;
}
export interface CommentOptions {
    /** Of these users, the comment mentions those whose `@name` is in its body: at most 50. */
    readonly mentions?: readonly Author[] | undefined;
}
export interface ThreadOptions extends CommentOptions {
    /** For a target, a label of at most 1,000 characters, which is still shown when its row is gone. By default the field. */
    readonly quote?: string | undefined;
}
/** A new value for a field. Both are stored values, with null for none. Any commenter can have written them. */
export interface Proposal {
    readonly from: JsonValue;
    readonly to: JsonValue;
    /** The same for the values that one author has proposed together. */
    readonly group?: string;
}
/** A thread at one moment. It is the same object until the thread changes. */
export interface Thread {
    readonly id: string;
    /** The words when the thread was added: at most 1,000 characters, with line feeds between blocks. For a target, its label. */
    readonly quote: string;
    /** Missing if the thread is about words. */
    readonly target?: ThreadTarget;
    /** What the first comment proposes for the target; missing if nothing. */
    readonly proposal?: Proposal;
    /** Whether the words are gone from the text, or the row from its tree. They can come back, for example by undo. */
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
    /** An initial object, or a string behind a handle. One of another document gets no anchors. Leave it out for the threads that have targets. */
    readonly text?: SharedString;
    /** The author of new comments. By default the user of the access token, whose name also replaces an outdated one. */
    readonly user?: Author | undefined;
    /** The initial object that has the threads of all texts, a `SharedMap`. By default `comments`. */
    readonly part?: string | undefined;
}
/**
 * The threads on one text, or without a text those on all targets. It needs no editor, and need not be closed.
 *
 * Changes throw an error with the code `state` unless {@link canComment}, or if the thread or comment does not exist. They do
 * not check who has written a comment: that is up to a rule in the service.
 */
export declare class Comments {
    #private;
    constructor(options: CommentsOptions);
    /** Whether the threads are in an internal document, which only staff see. */
    get internal(): boolean;
    /** Whether there is a user, and the document accepts changes of the comments from this client. */
    get canComment(): boolean;
    /** Returns all threads in the order of the text, or the oldest first. It is the same array until one of them changes. */
    threads(): readonly Thread[];
    /** Returns the threads of a target and of its fields, the oldest first. Those of the rows in it are not included. */
    threads(target: Target): readonly Thread[];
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
     * @param subject positions of the text, with more than the ends of blocks between them. Without a text, a target
     * @param body at most 10,000 characters
     */
    add(subject: TextRange | Target, body: string, options?: ThreadOptions): string;
    /** Adds a comment to a thread, and returns its id. A resolved thread stays resolved. */
    reply(threadId: string, body: string, options?: CommentOptions): string;
    /** Replaces a body. Without the option `mentions`, the comment keeps those whose names the new body has. */
    edit(threadId: string, commentId: string, body: string, options?: CommentOptions): void;
    /** Deletes one comment, or without `commentId` all of a thread. A thread ends with its last comment. */
    delete(threadId: string, commentId?: string): void;
    /** Marks a thread as done. Editors no longer highlight it, but its anchor still follows the words. */
    resolve(threadId: string): void;
    reopen(threadId: string): void;
}
