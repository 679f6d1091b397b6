/** One interface for both kinds of text. Programs import these names from `thalweg/full` or `thalweg/local`. */
import type { Edit, JsonValue } from "./thalweg-local.js";

/** A change of a {@link CollaborativeText}. */
export interface TextChanged {
    readonly type: "changed";
    /** What turns the previous contents into the new ones; never empty. */
    readonly edits: Edit[];
    /** Whether this client has made the change. */
    readonly local: boolean;
    /** What was passed to {@link CollaborativeText.apply}, or the {@link TextUndo} that has made the change. */
    readonly origin?: unknown;
}

/**
 * What an editor needs of a `SharedString` or of a local-first `TextDocument`. Both return it from `collaborative()`.
 *
 * Positions and lengths count UTF-16 code units. A marker, such as the start of a block or an image, is the character U+FFFC
 * with attributes.
 *
 * Inserted text has exactly the attributes that it is given. In a local-first text, what others insert concurrently inside a
 * range gets its attributes; so does what they insert at its end, except for `link` and names that begin with `$`. In a
 * `SharedString`, an attribute is set only on the characters that its author saw.
 */
export class CollaborativeText {
    private constructor();
    readonly length: number;
    /** Whether edits are refused, for example because the token permits only reading. */
    readonly readOnly: boolean;
    /** Returns the text, or a range of it, as insertions. Adjacent ones differ in their attributes. */
    contents(from?: number, to?: number): Edit[];
    /**
     * Applies all edits or none, and emits one event. An edit must not split a surrogate pair.
     *
     * @param options the `origin` identifies the caller in the event and for {@link undoManager}; it is not sent
     */
    apply(edits: readonly Edit[], options?: { readonly origin?: unknown }): void;
    /**
     * Registers a listener for local and remote changes, including those that are not made through this interface. A batch of
     * another client is one change.
     *
     * @returns a function that removes the listener
     */
    on(event: "changed", listener: (event: TextChanged) => void): () => void;
    /** Removes a listener that was registered with the same arguments of {@link on}. */
    off(event: "changed", listener: (event: TextChanged) => void): void;
    /**
     * Returns a position that follows edits, for {@link position} in this and other clients.
     *
     * Cursors of a `SharedString` must not be stored. A client follows the 1,000 that it has used last. It can resolve another
     * one only until all clients have acknowledged an edit that was made after it.
     *
     * Cursors of a local-first text can be stored. A cursor follows text that undo restores only in the client that has undone the
     * deletion.
     *
     * @param affinity whether it is attached to the character `before` (the default) or `after` it
     */
    cursor(position: number, affinity?: "before" | "after"): JsonValue;
    /** Returns the present position of a cursor, or undefined if its text has not arrived yet or if it has expired. */
    position(cursor: JsonValue): number | undefined;
    /**
     * Delays the edits of others, for example while an input method composes a word. Keep it short: a service document
     * receives nothing meanwhile, and local edits may remain unacknowledged.
     *
     * A service document delays all its messages. A local-first text delays the edits from the service and from other tabs, presence,
     * and calls of `merge`.
     *
     * @returns a function that ends this hold
     */
    holdRemote(): () => void;
    /**
     * Starts to record the calls of {@link apply} that have one of some origins. Each origin can have one manager at a time.
     *
     * @param origins are compared with `===`; `undefined` stands for calls without an origin
     */
    undoManager(origins: readonly unknown[]): TextUndo;
}

/**
 * Undo and redo of some of this client's edits. All edits until {@link stopCapturing} are one step, and the last 100 steps are
 * kept. What others have written stays.
 *
 * In a document with the option `undoAll`, the steps are those of the document: they include edits of other data structures,
 * and stay when this manager is closed.
 *
 * Such a document records an edit that has an origin only if the edit is made inside `edit`, or if a manager has that origin.
 */
export class TextUndo {
    private constructor();
    readonly canUndo: boolean;
    readonly canRedo: boolean;
    /** Ends the current step: later edits are undone separately. */
    stopCapturing(): void;
    /**
     * Undoes the latest step, and returns whether that had an effect. It has none if other edits have removed or replaced all
     * that the step did. The step is then dropped, and the next call undoes the one before it.
     */
    undo(): boolean;
    /** Redoes the step that was undone last, and returns whether the text has changed. */
    redo(): boolean;
    /** Stops recording and removes all steps. */
    close(): void;
}
