// What the bindings of all editors share: options, read-only mode, suggestions, cursors and initial content.

import type { Container, Presence } from "../thalweg.js";
import type { CollaborativeText, Edit, Session, TextDocument } from "../thalweg-local.js";
import { selectionHiders } from "./adapters.js";
import { NULL_PREFIX } from "./blocks.js";
import { Caret } from "./caret.js";
import { Cursors, presenceChannel, sessionChannel, type RemoteCursor, type User } from "./cursors.js";
import { EditorSteps } from "./editor-steps.js";
import { growthOf, touches } from "./edits.js";
import { isActive, refocus } from "./focus.js";
import { hash } from "./hash.js";
import { permits, textClassOf, watchRemoval } from "./hooks.js";
import type { ContentOptions, Policy } from "./safe.js";
import { hasSuggestionKeys, type Adopted, type Suggester } from "./suggested.js";
import { collaborativeText, TextBinding, type BoundText, type Text, type TextChange } from "./text-binding.js";
import { joinTyping } from "./typing.js";

export { collaborativeText, type Text };

const NAVIGATION = /^(?:Arrow|Page|Home$|End$)/;

/** What an editor needs of a service document. */
export interface EditedContainer {
    readonly presence: Presence;
    readonly disposed: boolean;
    readonly initialObjects?: object;
    readonly connectionState?: string;
    readonly audience?: Container["audience"];
    canEdit?(part: string): boolean;
    onReadOnlyChanged(listener: (readOnly: boolean) => void): () => void;
    on(event: "closed" | "connected" | "channelAttached" | "connectionStateChanged", listener: () => void): () => void;
}

/**
 * The options of all editor bindings.
 *
 * Undo reverts only the edits of this editor and its user's restores of versions, and moves the caret to the change. A pause of 500 ms ends
 * a step. In a document with `undoAll`, the editor's keys and `document.undo()` share one stack, which covers the whole document and
 * outlives the editor. The keys skip the steps that change comments.
 *
 * If other edits have removed or replaced all that a step did, its undo changes nothing, and the next one reverts the step before it.
 * `thalweg-editor` then tells the user. Other editors dispatch the DOM event `thalweg-undo-refused`, which bubbles. Its `detail.redo` tells
 * whether it was a redo.
 *
 * While an input method composes a word, the edits of others wait, for at most five seconds at a time. An edit near that word, and all
 * later edits, are shown only when the word is complete.
 *
 * If other users change a text while it is dragged, a drop outside its editor has no effect.
 */
export interface BindingOptions extends ContentOptions {
    /**
     * With `container`, pass the `SharedString` itself: its handle tells its cursors from those of other strings. The editor also
     * needs the string itself to catch up in batches.
     *
     * Of the changes that arrive at once, the editor shows the first 50 one by one, and the others in batches of up to 100. Each
     * batch is one update, in which consecutive keys are one insertion. An incomplete batch follows in a microtask, before the user
     * can type. Until then, a listener of the text or of the document finds the editor behind the text. Its edits are merged.
     * To follow what an editor shows, listen to its own updates.
     */
    readonly text: Text;
    /**
     * The service document of a `SharedString`. With it, the editor shows cursors and follows changes of the user's rights.
     *
     * It also catches up faster after offline edits. The document then applies the missed changes in many short tasks, and without this
     * option each of them begins with 50 single changes.
     */
    readonly container?: EditedContainer | undefined;
    /**
     * The initial object of `container` whose rights apply. The editor is read-only if the token is limited to other parts. By default, it
     * is the string itself, or each part whose handles lead to it.
     */
    readonly part?: string | undefined;
    /** What `container` is for a service document, for a local-first text. */
    readonly session?:
        | Pick<Session<unknown>, "state" | "setPresence" | "presence" | "on" | "onReadOnlyChanged">
        | undefined;
    /**
     * The name and colour of this user's cursor. Without it, others see none.
     *
     * A user has one selection in a document, in the editor that had the focus last. Each client chooses its own name, so other editors
     * show it only as text.
     */
    readonly user?: User | undefined;
    /**
     * Refuses edits even if the text accepts them.
     *
     * An editor that was read-only for lack of rights gets its focus back when it becomes editable again, unless the user has clicked
     * or moved the focus meanwhile.
     */
    readonly readOnly?: boolean | undefined;
}

/** What a {@link Binding} needs of an editor. */
export interface BoundEditor extends BoundText {
    /** Where to report suggestions, if the editor cannot show them. */
    readonly policy?: Policy | undefined;
    /**
     * Returns the range that must not change on the page while an input method has a draft there. Without this method, the
     * editor itself must delay the changes.
     */
    draftRange?(): readonly [from: number, to: number];
    /** Is called first for every change of the text, also for the editor's own. */
    follow?(edits: readonly Edit[]): void;
    /** Shows {@link Binding.cursors} again. It is not called for edits, which move the cursors, too. */
    cursorsChanged(): void;
    readOnlyChanged(): void;
    /** Gives the editor the focus and its selection again. Only editors that lose the focus while they are read-only have it. */
    focus?(): void;
}

/* The bound texts whose card another user has removed. */
const removedTexts = new WeakSet<object>();

/** Returns a function that tells whether an editor must refuse edits at present. */
export function readOnlyCheck(options: BindingOptions, suggester?: Suggester): () => boolean {
    const text = collaborativeText(options.text);
    const { container } = options;
    const objects = container?.initialObjects ?? {};
    if (options.part !== undefined && !Object.hasOwn(objects, options.part)) {
        throw Object.assign(
            new TypeError(`part must be an initial object of the option container, was ${options.part}`),
            { code: "argument" },
        );
    }
    const part = options.part ?? Object.entries(objects).find(([, object]) => object === options.text)?.[0];
    return () =>
        options.readOnly === true ||
        text.readOnly ||
        removedTexts.has(options.text) ||
        (suggester
            ? !suggester.writable()
            : part === undefined
              ? !permits(container, options.text, false)
              : container?.canEdit?.(part) === false);
}

/** Connects an editor to a text. Beyond a {@link TextBinding}, it has cursors, suggestions and the user's rights. */
export class Binding extends TextBinding<EditorSteps> {
    declare protected readonly editor: BoundEditor;
    /*
     * The listeners of the editor's element. The constructor of the superclass adds some, before private fields exist.
     */
    declare private listeners: [string, (event: Event) => void][] | undefined;
    readonly #container: EditedContainer | undefined;
    readonly #isReadOnly: () => boolean;
    readonly #cursors: Cursors | undefined;
    /* Only the cursors of a shared string follow the undo of another user. */
    readonly #caret: Caret | undefined;
    /* The origin of edits that cannot be undone. */
    readonly #unrecorded = {};
    /* Whether the delayed changes wait for the end of a command. */
    #hiding = false;
    #paused = false;
    /* Whether the editor had the focus when it became read-only, and the user has not clicked since. */
    #interrupted = false;
    /* Whether the user has been in a thread or in another text since the editor had the focus. */
    #withdrawn = false;

    constructor(
        options: BindingOptions,
        editor: BoundEditor,
        private readonly suggester?: Suggester,
    ) {
        const { container, session, user } = options;
        // It checks the options, so it comes before all listeners.
        const isReadOnly = readOnlyCheck(options, suggester);
        super(options.text, editor, (text, own) => new EditorSteps(text, own, editor, suggester));
        this.#container = container;
        this.#isReadOnly = isReadOnly;
        // A session has one text.
        const key = (options.text as { handle?: { url: string } }).handle?.url ?? "";
        const channel = container ? presenceChannel(container) : session && sessionChannel(session);
        this.#cursors =
            channel &&
            new Cursors(
                channel,
                this.text,
                key,
                user,
                () => this.selection(),
                () => editor.cursorsChanged(),
            );
        this.#caret =
            container &&
            new Caret(
                this.text,
                () => this.selection(),
                (position) => {
                    if (!this.composing && !this.delaying) {
                        editor.select(position);
                    }
                },
            );
        if (suggester) {
            const record = (step?: Adopted) => this.steps.adopt(step, (again) => this.revert(again));
            suggester.editors.add(record);
            this.ends.push(
                () => suggester.editors.delete(record),
                () => (suggester.revertLatest = undefined),
            );
        }
        if (editor.focus) {
            this.listen("pointerdown", () => (this.#interrupted = false), (editor.dom as Element).ownerDocument);
        }
        const rights = container ?? session;
        if (rights) {
            this.ends.push(rights.onReadOnlyChanged(() => this.#followRights()));
        }
        if (container) {
            // A closed document refuses edits, although the user's rights have not changed.
            this.ends.push(container.on("closed", () => this.#followRights()));
            // A new token can be limited to other parts, and a missing part can be added.
            for (const event of ["connected", "channelAttached"] as const) {
                this.ends.push(container.on(event, () => this.#followRights()));
            }
            const unwatch = watchRemoval(container, key, (removed) => {
                removedTexts[removed ? "add" : "delete"](options.text);
                // The document is in the middle of a message, and the page may close the editor before its end.
                queueMicrotask(() => this.ends.length > 0 && this.#followRights());
            });
            this.ends.push(
                () => unwatch?.(),
                () => removedTexts.delete(options.text),
            );
            this.ends.push(container.on("connectionStateChanged", () => (this.arrived = 0)));
        }
        this.listen("focusout", () => this.#caret?.forget());
        this.listen("pointerdown", () => this.#caret?.confirmed());
        this.listen("keydown", (event) => NAVIGATION.test((event as KeyboardEvent).key) && this.#caret?.confirmed());
        const hide = (shown: readonly unknown[]) =>
            (shown.includes(container) || shown.includes(options.text)) && this.withdraw();
        selectionHiders.add(hide);
        this.ends.push(() => selectionHiders.delete(hide));
        this.listen("focusin", () => {
            this.#withdrawn = false;
            this.selectionChanged();
        });
    }

    protected override listen(event: string, listener: (event: Event) => void, target?: EventTarget): void {
        if (target) {
            return super.listen(event, listener, target);
        }
        (this.listeners ??= []).push([event, listener]);
        this.editor.dom.addEventListener(event, listener, true);
        this.ends.push(() => this.editor.dom.removeEventListener(event, listener, true));
    }

    /** Continues with the editor's new element, which does not have the focus. */
    movedFrom(old: EventTarget): void {
        for (const [event, listener] of this.listeners ?? []) {
            // Browsers do not agree on whether a removed element gets this event.
            if (event === "focusout") {
                listener(new Event(event));
            }
            old.removeEventListener(event, listener, true);
            this.editor.dom.addEventListener(event, listener, true);
        }
        this.withdraw();
    }

    protected override follow(change: TextChange): void {
        const { edits, origin, local } = change;
        this.editor.follow?.(edits);
        this.#cursors?.edited(edits);
        super.follow(change, origin === this || origin === this.#unrecorded);
        if (local && origin !== undefined) {
            this.#caret?.confirmed(edits);
        } else {
            this.#caret?.changed(edits);
        }
    }

    protected override changed(edits: readonly Edit[], mayWait: boolean): void {
        this.#checked(edits);
        if (this.#paused) {
            this.delayed.push(edits);
        } else {
            super.changed(edits, mayWait);
        }
    }

    /** With pending edits, a document catches up in short tasks, which would each end before a batch begins. */
    protected override endArrivals(): void {
        if (this.#container?.connectionState !== "catchingUp") {
            super.endArrivals();
        }
    }

    protected override addToBatch(edits: readonly Edit[]): void {
        const last = this.delayed.at(-1);
        const joined = last && joinTyping(last, edits);
        this.delayed[this.delayed.length - (joined ? 1 : 0)] = joined ?? edits;
    }

    protected override endsDraft(edits: readonly Edit[]): boolean {
        const draft = this.editor.draftRange?.();
        return draft !== undefined && touches(edits, ...draft);
    }

    #checked<Edits extends readonly Edit[]>(edits: Edits): Edits {
        if (this.editor.policy && hasSuggestionKeys(edits)) {
            this.editor.policy.report("suggestions", "this editor keeps them, but shows them as ordinary text");
        }
        return edits;
    }

    override load(): Edit[] {
        return this.#checked(super.load());
    }

    /** Whether all changes of the text are delayed, because the editor has edits that it has not written yet. Setting it shows the earlier ones. */
    get paused(): boolean {
        return this.#paused;
    }

    set paused(paused: boolean) {
        this.#paused = paused;
        this.showDelayed();
    }

    /** The length of the text without the changes that are delayed. */
    get shownLength(): number {
        return this.delayed.reduce((length, edits) => length - growthOf(edits), this.text.length);
    }

    /** Whether the editor lacks text that the user has only struck, or is getting it back. */
    get correcting(): boolean {
        return this.striking;
    }

    override get readOnly(): boolean {
        return this.#isReadOnly();
    }

    /* Lets a user go on typing after a lock, unless they are elsewhere by then. */
    #followRights(): void {
        this.showBatch();
        const { editor, readOnly } = this;
        const element = editor.focus && (editor.dom as HTMLElement);
        const resumes = this.#interrupted && !readOnly;
        this.#interrupted = readOnly && (this.#interrupted || isActive(element));
        editor.readOnlyChanged();
        if (resumes) {
            refocus(element, () => editor.focus?.());
        }
    }

    /**
     * @param undoable false for an edit that undo leaves alone
     * @param moved whether it inserts what was deleted elsewhere
     */
    override apply(edits: readonly Edit[], undoable = true, moved = false): void {
        const recomposes = this.composition.changesDraft;
        const own = this.prepare(edits, undoable);
        const { stored = own, correction = [] } = this.suggester?.translate(own, moved, recomposes) ?? {};
        if (correction.length > 0) {
            // It comes before the changes that listeners of the text make.
            this.delayed.push(correction);
            this.striking = true;
        }
        const origin = undoable ? this : this.#unrecorded;
        this.steps.record(undoable ? stored : [], () =>
            this.suggester ? this.suggester.write(stored, origin) : this.text.apply(stored, { origin }),
        );
        if (correction.length > 0 && !this.composition.hasDraft && !this.#hiding) {
            this.showDelayed();
        }
    }

    /** Writes an edit that the editor does not show yet, and that undo leaves alone. Positions are those of the present text. */
    amend(edits: readonly Edit[]): void {
        const origin = {};
        if (this.suggester?.suggesting()) {
            this.suggester.write(this.suggester.translate(edits, false, false).stored, origin);
        } else {
            this.text.apply(edits, { origin });
        }
    }

    /** Runs a command while the editor lacks some struck text. No changes may be delayed. */
    without(removal: readonly Edit[], back: readonly Edit[], command: () => void): void {
        this.editor.changed([removal]);
        this.delayed.push(back);
        this.striking = this.#hiding = true;
        try {
            command();
        } finally {
            this.#hiding = false;
            this.showDelayed();
        }
    }

    stopCapturing(): void {
        this.steps.stopCapturing();
    }

    /** Hides the selection from other users, until the editor gets the focus again. */
    withdraw(): void {
        this.#withdrawn = true;
        this.#cursors?.withdraw();
    }

    /** Tells other users of the selection if they cannot derive it. Call it when that changes in an editor with the focus; it only starts a timer. */
    selectionChanged(): void {
        if (!this.#withdrawn) {
            this.#cursors?.moved();
        }
        this.#caret?.moved();
    }

    /** Returns the present selections of other users in this text. */
    cursors(): RemoteCursor[] {
        return this.#cursors?.remote() ?? [];
    }

    override destroy(): void {
        this.#cursors?.close();
        this.#caret?.forget();
        super.destroy();
    }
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
    const Replica = textClassOf(text);
    if (!Replica) {
        // No undo manager records this origin, not even one of the whole document.
        target.apply(contents, { origin: {} });
        return true;
    }
    const document = text as unknown as TextDocument;
    if (document.events > 0) {
        return false;
    }
    // Earlier releases store no nulls, and their first contents must be the same events. So the nulls are an edit of their own.
    const only = (nulls: boolean, edit: Edit) =>
        Object.fromEntries(
            Object.entries("insert" in edit ? (edit.attributes ?? {}) : {}).filter(
                ([name]) => name.startsWith(NULL_PREFIX) === nulls,
            ),
        );
    const hasNulls = (edit: Edit) => Object.keys(only(true, edit)).length > 0;
    const write = (agent: string): TextDocument => {
        const replica = new Replica(agent);
        replica
            .collaborative()
            .apply(contents.map((edit) => (hasNulls(edit) ? { ...edit, attributes: only(false, edit) } : edit)));
        return replica;
    };
    // Replicas would diverge if different events had the same agent.
    document.merge(write(`initial-${hash(JSON.stringify(write("initial").runsSince({})))}`).encode());
    if (contents.some(hasNulls)) {
        target.apply(
            contents.map((edit) => ({
                retain: growthOf([edit]),
                ...(hasNulls(edit) && { attributes: only(true, edit) }),
            })),
            { origin: {} },
        );
    }
    return true;
}
