import { Plugin, type Command, type EditorState } from "prosemirror-state";
import type { CommentOptions, Comments, TextRange } from "./index.js";
export interface HighlightOptions {
    /** The threads of the text that the editor shows. */
    readonly comments: Comments;
    /** The internal threads of that text. The editor does not wait for a promise of them. */
    readonly internal?: Comments | PromiseLike<Comments | undefined> | undefined;
    /** Is called when other open threads are at the selection, with the result of {@link threadsAt}. */
    readonly onSelect?: ((threadIds: readonly string[]) => void) | undefined;
}
export interface AddOptions extends CommentOptions {
    /** Whether the thread is internal. The command then does not apply without internal threads. */
    readonly internal?: boolean | undefined;
}
/**
 * Returns a plugin that highlights the words of open threads. The editor also needs the plugin `collaboration`.
 *
 * A highlight is a `span` with the class `thalweg-comment` and the id in `data-thread`. The CSS variable `--thalweg-comment`
 * sets its colour. A picture between paragraphs gets the class and the id itself. An internal thread also has the class
 * `thalweg-internal`, and the colour `--thalweg-internal`. It is not printed, and ends when the internal document is closed.
 */
export declare function commentHighlights({ comments, internal, onSelect }: HighlightOptions): Plugin;
/** Returns the ids of the open threads at a range of the editor, by default its selection. The shortest one is first. */
export declare function threadsAt(state: EditorState, { from, to }?: TextRange): string[];
/**
 * Returns a command that adds a thread to the selection, also in a read-only editor. It applies if words are selected and the
 * user may comment. The body is checked only when the command is run.
 */
export declare function addComment(body: string, options?: AddOptions): Command;
/**
 * Returns a command that selects the words of a thread and scrolls to them. It does not apply if they are gone. For an
 * internal thread it only scrolls, because all users see a selection.
 */
export declare function selectThread(threadId: string): Command;
