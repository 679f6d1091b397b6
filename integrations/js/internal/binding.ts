// What the bindings of all editors share: options, read-only mode, undo, input methods, cursors and initial content.

import type { Presence } from "../thalweg.js";
import type { CollaborativeText, Edit, Session, TextDocument, TextUndo } from "../thalweg-local.js";
import { Cursors, presenceChannel, sessionChannel, type RemoteCursor, type TextSelection, type User } from "./cursors.js";
import { hash } from "./hash.js";

const UNDO_PAUSE_MILLIS = 500;
/* Keyboards on Android compose every word, and a service document receives nothing during a hold. */
const MAX_HOLD_MILLIS = 5000;
/* Editors read the composed text from the page shortly after the event. */
const COMPOSITION_END_MILLIS = 50;

/** A `SharedString`, a local-first `TextDocument`, or what their method `collaborative` returns. */
export type Text = CollaborativeText | { collaborative(): CollaborativeText };

/** What an editor needs of a service document. */
export interface EditedContainer {
    readonly presence: Presence;
    readonly disposed: boolean;
    onReadOnlyChanged(listener: (readOnly: boolean) => void): () => void;
    on(event: "closed", listener: () => void): () => void;
}

/** The options of all editor bindings. */
export interface BindingOptions {
    /** With `container`, pass the `SharedString` itself: its handle tells its cursors from those of other strings. */
    readonly text: Text;
    /** The service document of a `SharedString`. With it, the editor shows cursors and follows changes of the user's rights. */
    readonly container?: EditedContainer | undefined;
    /** The same for a local-first text. */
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
    /** Shows a change that did not come from {@link Binding.apply}: that of another user, of the program, or of undo. */
    changed(edits: readonly Edit[]): void;
    selection(): TextSelection | undefined;
    /** Moves the caret to where undo or redo has changed the text. */
    select(position: number): void;
    /** Shows {@link Binding.cursors} again. It is not called for edits, which move the cursors, too. */
    cursorsChanged(): void;
    readOnlyChanged(): void;
}

export function collaborativeText(text: Text): CollaborativeText {
    const found = typeof text === "object" && text !== null && "collaborative" in text ? text.collaborative() : text;
    if (typeof found?.holdRemote !== "function") {
        throw Object.assign(new TypeError(`text must be a SharedString, a TextDocument or a CollaborativeText, was ${String(text)}`),
            { code: "argument" });
    }
    return found;
}

/** Connects one editor to a text. */
export class Binding {
    readonly text: CollaborativeText;
    readonly #undo: TextUndo;
    readonly #cursors: Cursors | undefined;
    readonly #ends: (() => void)[] = [];
    /* The origin of edits that cannot be undone. */
    readonly #unrecorded = {};
    #lastEdit = 0;
    #undone: number | undefined;
    #release: (() => void) | undefined;
    #holdTimer: ReturnType<typeof setTimeout> | undefined;
    #composing = false;
    /* Whether the present composition has made an edit. */
    #composed = false;

    constructor(private readonly options: BindingOptions, private readonly editor: BoundEditor) {
        const { container, session, user } = options;
        this.text = collaborativeText(options.text);
        this.#undo = this.text.undoManager([this]);
        const channel = container ? presenceChannel(container) : session && sessionChannel(session);
        // A session has one text.
        const key = (options.text as { handle?: { url: string } }).handle?.url ?? "";
        this.#cursors = channel && new Cursors(channel, this.text, key, user, () => editor.selection(), () => editor.cursorsChanged());
        this.#ends.push(this.text.on("changed", ({ edits, origin }) => {
            this.#cursors?.edited();
            if (origin === this.#undo) {
                this.#undone = endOfChange(edits);
            }
            if (origin !== this && origin !== this.#unrecorded) {
                editor.changed(edits);
            }
        }));
        const rights = container ?? session;
        if (rights) {
            this.#ends.push(rights.onReadOnlyChanged(() => editor.readOnlyChanged()));
        }
        if (container) {
            // A closed document refuses edits, although the user's rights have not changed.
            this.#ends.push(container.on("closed", () => editor.readOnlyChanged()));
        }
        this.#listen("compositionstart", () => {
            this.#composed = false;
            this.#compose(true);
        });
        this.#listen("compositionupdate", () => this.#compose(true));
        this.#listen("compositionend", () => this.#compose(false));
        this.#listen("focusout", () => this.#compose(false));
        this.#listen("focusin", () => this.selectionChanged());
    }

    #listen(event: string, listener: () => void): void {
        this.editor.dom.addEventListener(event, listener, true);
        this.#ends.push(() => this.editor.dom.removeEventListener(event, listener, true));
    }

    /* A remote edit to the text that an input method is composing would end the composition and leave its draft behind. */
    #compose(composing: boolean): void {
        if (composing ? !this.#composing || !this.#release : this.#composing) {
            this.#release ??= this.text.holdRemote();
            clearTimeout(this.#holdTimer);
            this.#holdTimer = setTimeout(() => this.#endHold(), composing ? MAX_HOLD_MILLIS : COMPOSITION_END_MILLIS);
        }
        this.#composing = composing;
    }

    #endHold(): void {
        const release = this.#release;
        this.#release = undefined;
        clearTimeout(this.#holdTimer);
        release?.();
    }

    /** Whether an input method is composing text. */
    get composing(): boolean {
        return this.#composing;
    }

    get readOnly(): boolean {
        return this.options.readOnly === true || this.text.readOnly;
    }

    /**
     * Writes an edit of the user. Edits without a pause of 500 ms, and those of one composition, are one undo step.
     *
     * @param undoable false for an edit that undo leaves alone
     */
    apply(edits: readonly Edit[], undoable = true): void {
        if (undoable) {
            const now = Date.now();
            if (now - this.#lastEdit > UNDO_PAUSE_MILLIS && !(this.#composed && this.#release)) {
                this.#undo.stopCapturing();
            }
            this.#composed = this.#composing;
            this.#lastEdit = now;
        }
        this.text.apply(edits, { origin: undoable ? this : this.#unrecorded });
    }

    get canUndo(): boolean {
        return !this.readOnly && this.#undo.canUndo;
    }

    get canRedo(): boolean {
        return !this.readOnly && this.#undo.canRedo;
    }

    stopCapturing(): void {
        this.#undo.stopCapturing();
    }

    undo(): boolean {
        return this.canUndo && this.#revert(() => this.#undo.undo());
    }

    redo(): boolean {
        return this.canRedo && this.#revert(() => this.#undo.redo());
    }

    #revert(revert: () => boolean): boolean {
        this.#undone = undefined;
        const changed = revert();
        if (this.#undone !== undefined) {
            this.editor.select(this.#undone);
        }
        return changed;
    }

    /** Tells other users of the selection. Call it when that changes in an editor with the focus; it only starts a timer. */
    selectionChanged(): void {
        this.#cursors?.moved();
    }

    /** Returns the present selections of other users in this text. */
    cursors(): RemoteCursor[] {
        return this.#cursors?.remote() ?? [];
    }

    destroy(): void {
        this.#ends.splice(0).forEach((end) => end());
        this.#cursors?.close();
        this.#undo.close();
        this.#endHold();
    }
}

/** Returns the position after the last insertion or deletion, or undefined if only attributes have changed. */
function endOfChange(edits: readonly Edit[]): number | undefined {
    let position = 0;
    let end: number | undefined;
    for (const edit of edits) {
        position += "retain" in edit ? edit.retain : "insert" in edit ? edit.insert.length : 0;
        end = "retain" in edit ? end : position;
    }
    return end;
}

/**
 * Gives a new text its first contents, which cannot be undone.
 *
 * A local-first text gets them if it has no history. They appear once, however many replicas do this with equal contents.
 * A `SharedString` gets them if it is empty, so only its creator may do this, before others can open it.
 *
 * @returns whether the text has changed
 */
export function initializeText(text: { collaborative(): CollaborativeText }, contents: readonly Edit[]): boolean {
    const target = text.collaborative();
    if (target.readOnly || target.length > 0 || contents.length === 0) {
        return false;
    }
    const Replica = Reflect.get(text, Symbol.for("thalweg.class")) as typeof TextDocument | undefined;
    if (!Replica) {
        target.apply(contents);
        return true;
    }
    const document = text as unknown as TextDocument;
    if (document.events > 0) {
        return false;
    }
    const write = (agent: string): TextDocument => {
        const replica = new Replica(agent);
        replica.collaborative().apply(contents);
        return replica;
    };
    // Replicas would diverge if different events had the same agent.
    document.merge(write(`initial-${hash(JSON.stringify(write("initial").runsSince({})))}`).encode());
    return true;
}
