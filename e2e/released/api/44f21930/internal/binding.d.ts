import type { Presence } from "../thalweg.js";
import type { CollaborativeText, Edit, Session } from "../thalweg-local.js";
import { Caret } from "./caret.js";
import { Cursors, presenceChannel, sessionChannel, type RemoteCursor, type TextSelection, type User } from "./cursors.js";
import type { ContentOptions, Policy } from "./safe.js";
import { type Suggester } from "./suggested.js";
/** Editors read the composed text from the page shortly after the event. */
export declare const COMPOSITION_END_MILLIS = 50;
/** A `SharedString`, a local-first `TextDocument`, or what their method `collaborative` returns. */
export type Text = CollaborativeText | {
    collaborative(): CollaborativeText;
};
/** What an editor needs of a service document. */
export interface EditedContainer {
    readonly presence: Presence;
    readonly disposed: boolean;
    onReadOnlyChanged(listener: (readOnly: boolean) => void): () => void;
    on(event: "closed", listener: () => void): () => void;
}
/** The options of all editor bindings. */
export interface BindingOptions extends ContentOptions {
    /** With `container`, pass the `SharedString` itself: its handle tells its cursors from those of other strings. */
    readonly text: Text;
    /** The service document of a `SharedString`. With it, the editor shows cursors and follows changes of the user's rights. */
    readonly container?: EditedContainer | undefined;
    /**
     * For a string behind a handle, the initial object of `container` that leads to it. The editor is read-only if the token is
     * limited to other parts. A string that is an initial object needs no such name.
     */
    readonly part?: string | undefined;
    /** What `container` is for a service document, for a local-first text. */
    readonly session?: Pick<Session<unknown>, "state" | "setPresence" | "presence" | "on" | "onReadOnlyChanged"> | undefined;
    /** The name and colour of this user's cursor. Without it, others see none. */
    readonly user?: User | undefined;
    /** Refuses edits even if the text accepts them. */
    readonly readOnly?: boolean | undefined;
}
/** What a {@link Binding} needs of an editor. All positions are those of the text. */
export interface BoundEditor {
    /** The element that receives the events of input methods. */
    readonly dom: EventTarget;
    /** Where to report suggestions, if the editor cannot show them. */
    readonly policy?: Policy | undefined;
    /** Whether a drop within the editor moves the text as others have changed it during the drag. Otherwise it is cancelled then. */
    readonly followsDrags?: boolean;
    /** Shows in one update consecutive changes that did not come from {@link Binding.apply}: those of other users, the program, or undo. */
    changed(...changes: (readonly Edit[])[]): void;
    /** Is called first for every change of the text, also for the editor's own. */
    follow?(edits: readonly Edit[]): void;
    selection(): TextSelection | undefined;
    /**
     * Returns the range that must not change on the page while an input method has a draft there. Without this method, the
     * editor itself must delay the changes.
     */
    draftRange?(): readonly [from: number, to: number];
    /** Moves the caret to where undo or redo has changed the text. */
    select(position: number): void;
    /** Shows {@link Binding.cursors} again. It is not called for edits, which move the cursors, too. */
    cursorsChanged(): void;
    readOnlyChanged(): void;
    /** Gives the editor the focus and its selection again. Only editors that lose the focus while they are read-only have it. */
    focus?(): void;
}
export declare function collaborativeText(text: Text): CollaborativeText;
/** Returns a function that tells whether an editor must refuse edits at present. */
export declare function readOnlyCheck(options: BindingOptions, suggester?: Suggester): () => boolean;
/** Connects one editor to a text. */
export declare class TextBinding {
    #private;
    private readonly editor;
    private readonly suggester?;
    readonly text: CollaborativeText;
    constructor(options: BindingOptions, editor: BoundEditor, suggester?: Suggester | undefined, cursors?: typeof CURSORS);
    /** Shows the remote changes that wait only for further ones. The editor then has the present text. */
    showBatch(): void;
    /** Returns the whole text for an editor that starts anew. Delayed changes are part of it. */
    load(): Edit[];
    /** The length of the text without the changes that are delayed. */
    get shownLength(): number;
    /** Whether the editor lacks text that the user has only struck, or is getting it back. */
    get correcting(): boolean;
    /** Whether the editor lacks changes of the text. */
    get delaying(): boolean;
    /** Whether an input method is composing text. */
    get composing(): boolean;
    get readOnly(): boolean;
    /**
     * Writes an edit of the user. Edits without a pause of 500 ms, and those of one composition, are one undo step.
     *
     * @param undoable false for an edit that undo leaves alone
     * @param moved whether it inserts what was deleted elsewhere
     */
    apply(edits: readonly Edit[], undoable?: boolean, moved?: boolean): void;
    /** Writes an edit that the editor does not show yet, and that undo leaves alone. Positions are those of the present text. */
    amend(edits: readonly Edit[]): void;
    /** Runs a command while the editor lacks some struck text. No changes may be delayed. */
    without(removal: readonly Edit[], back: readonly Edit[], command: () => void): void;
    get canUndo(): boolean;
    get canRedo(): boolean;
    stopCapturing(): void;
    undo(): boolean;
    redo(): boolean;
    /** Tells other users of the selection if they cannot derive it. Call it when that changes in an editor with the focus; it only starts a timer. */
    selectionChanged(): void;
    /** Returns the present selections of other users in this text. */
    cursors(): RemoteCursor[];
    destroy(): void;
}
declare const CURSORS: {
    Caret: typeof Caret;
    Cursors: typeof Cursors;
    presenceChannel: typeof presenceChannel;
    sessionChannel: typeof sessionChannel;
};
/** A binding with cursors. The controls of forms have none, so a bundler can leave that code out. */
export declare class Binding extends TextBinding {
    constructor(options: BindingOptions, editor: BoundEditor, suggester?: Suggester);
}
/**
 * Gives a new text its first contents, which cannot be undone.
 *
 * A local-first text gets them if it has no history. They appear once, however many replicas do this with equal contents.
 * A `SharedString` gets them if it is empty, so only its creator may do this, before others can open it.
 *
 * @returns whether the text has changed
 */
export declare function initializeText(text: {
    collaborative(): CollaborativeText;
}, contents: readonly Edit[]): boolean;
export {};
