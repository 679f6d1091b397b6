import { isActive, refocus } from "../internal/focus.js";
import { isObject, sameJson } from "../internal/json.js";
import type { RejectedEdit } from "../thalweg.js";
import { Visit } from "./focus.js";
import { undoOf } from "./guards.js";
import type { Kept } from "./kept.js";
import type { Problem } from "./options.js";
import { BLOCKED, INCOMPLETE, UNFINISHED } from "./problems.js";
import type { Scope } from "./scope.js";
import { isNode, type Slot } from "./sources.js";
import { textOf, write, type Control, type Parsed } from "./values.js";

/** Returns a copy of a stored value. An array node is mutable, and other nodes can be large. */
export const snapshot = (value: unknown): unknown =>
    (Array.isArray(value) ? Array.from(value, (each) => (isNode(each) ? null : each)) : isNode(value) ? undefined : value);

/** Whether an encoded operation has a value or a member name anywhere in it. */
function mentions(json: unknown, value: unknown): boolean {
    return sameJson(json, value) || typeof json === "object" && json !== null
        && Object.entries(json).some(([name, member]) => name === value || mentions(member, value));
}

/** What a user was typing into a field whose binding has ended. */
export interface Interrupted extends Kept {
    readonly problem?: Problem | undefined;
    /** The control, if the user was in it. */
    readonly element?: HTMLElement | undefined;
    /** The stored values that the user knew of. */
    readonly seen?: readonly unknown[];
}

/** One field of a node or a map, and the value that the user has entered for it. Subclasses connect it to controls. */
export abstract class Field {
    /* Whether the user has entered a value that the document lacks. Nothing overwrites it. */
    #typed = false;
    /* Whether that value was refused, so that it is not written without a request. */
    #refused = false;
    /* Whether the user has been unable to edit it since they last did. */
    #paused = false;
    /* Whether it was chosen. */
    #chosen = false;
    /* Whether the field's object was missing at the last refresh, and this field has not created it since. */
    #missing = false;
    /* The value that was waiting when another user created that object, or changed the field. */
    #own: string | undefined;
    #problem: Problem | undefined;
    #enabled = true;
    #stored: unknown;
    /* The stored value that the controls have last shown. For a rejected value, those before each edit that was pending. */
    #seen: readonly unknown[] = [];
    /* The latest edit. It has no text if it was typed into a string. */
    #written: { readonly text: string | undefined; readonly value: unknown; readonly chosen: boolean; readonly seen: readonly unknown[] } | undefined;
    /* The values of earlier edits on which the service has not decided yet. */
    #corrected: unknown[] = [];
    #writing = false;
    #visit: Visit | undefined;
    /** The control in which the user was last. */
    element: HTMLElement | undefined;
    /** The text of the controls when they last showed the stored value. */
    protected shown: string | undefined;

    constructor(readonly scope: Scope, readonly name: string) {}

    /** The typed value, or the chosen ones in a line each. */
    protected abstract get text(): string;
    protected abstract set text(text: string);

    /** Returns the typed value in the type of the field; undefined if it is what the control showed before. */
    protected abstract parse(slot: Slot): Parsed | undefined;

    /** Prepares the controls for a stored value, and returns whether they can edit it. */
    protected abstract accepts(slot: Slot | undefined): boolean;

    /** @param changed whether the value differs from that of the last call */
    protected abstract showStored(slot: Slot, changed: boolean): void;

    protected abstract showState(enabled: boolean, error: string): void;

    /** Shows the other users who are in this field. */
    abstract setEditors(names: readonly string[]): void;

    /** The id of the string, if the user types directly into one. */
    protected get string(): string | undefined {
        return undefined;
    }

    /** Returns the control that gets the focus which another binding of the field had. */
    protected successorOf(element: HTMLElement): HTMLElement {
        return element;
    }

    get typed(): boolean {
        return this.#typed;
    }

    get focused(): boolean {
        return this.#visit !== undefined;
    }

    /** Why the value is not in the document. */
    get problem(): Problem | undefined {
        return this.#typed && !this.#enabled ? BLOCKED : this.#problem;
    }

    /** Identifies the field in all clients of the document. */
    key(): string {
        const { source } = this.scope;
        return this.string ?? [source.structure, ...source.path(true), this.name].join("/");
    }

    /** Returns the names by which a rejection can refer to the field. */
    paths(): string[] {
        const { source, part } = this.scope;
        const path = [...source.path(false), this.name].join(".");
        return part === undefined ? [path] : this.string === source.structure ? [path, part] : [path, `${part}.${path}`];
    }

    /** The control in which the user was last, if it shows a text that its value lacks: a typo in a number, or part of a date. */
    protected get unreadable(): HTMLInputElement | undefined {
        const control = this.element as Partial<HTMLInputElement> | undefined;
        return control?.validity?.badInput ? control as HTMLInputElement : undefined;
    }

    /* Frameworks see no difference between that text and an empty value, so it would stay for the next record or user. */
    #clearUnreadable(): void {
        const control = this.unreadable;
        if (control) {
            control.value = "";
        }
    }

    protected slot(): Slot | undefined {
        return this.scope.source.slot(this.name);
    }

    /** Call it when a control of the field has the focus. Returns the visit if it is a new one. */
    protected enter(element: HTMLElement): Visit | undefined {
        if (this.#visit?.element === element) {
            return undefined;
        }
        this.#visit?.end();
        this.element = element;
        this.#visit = new Visit(element, () => {
            this.#visit = undefined;
            this.scope.page.focus(this, false);
            this.leave();
        });
        this.scope.page.focus(this, true);
        return this.#visit;
    }

    /** Call it when the user has finished a value without asking for it to be written. */
    protected leave(): void {
        if (!this.#refused || this.#problem === UNFINISHED) {
            this.finish();
        }
    }

    /** Like `commit`, for an action that is not about this field. A waiting value then replaces only one that the user has seen. */
    finish(): void {
        // Lists add up.
        if (!this.#refused || !this.#competes() || Array.isArray(this.#stored)) {
            this.commit();
        }
    }

    /* Whether the typed value hides a stored one that the controls have not shown. */
    #competes(): boolean {
        const stored = this.#stored;
        return stored !== false && String((stored as string | undefined) ?? "") !== "" && !this.#seen.some((each) => sameJson(each, stored));
    }

    /* Makes undo go back to a value that has arrived during the typing, and returns whether there is one. */
    #redirectUndo(): boolean {
        const slot = this.slot();
        if (!slot || this.#seen.some((each) => sameJson(each, this.#stored))) {
            return false;
        }
        undoOf(this.element)?.redirect(this.shown, textOf(this.element as Control | undefined, slot));
        return true;
    }

    protected keyPressed({ key, isComposing, target }: KeyboardEvent): void {
        if (key === "Enter" && (target as Element).localName !== "textarea" && !isComposing) {
            this.commit();
        } else if (key === "Escape" && !isComposing && !this.#visit?.expanded) {
            if (this.#typed) {
                undoOf(target as Element)?.discarding(this.#redirectUndo());
            }
            this.discard();
        }
    }

    /** Call it when the user has changed the typed value. */
    protected type(): void {
        [this.#chosen, this.#paused, this.#own] = [false, false, undefined];
        this.#set(true, undefined);
    }

    /**
     * Keeps the typed value without writing it, until the user has seen to it.
     *
     * @param seen the stored values that they know of
     */
    protected hold(seen = this.#seen): void {
        this.#seen = seen;
        this.#set(true, UNFINISHED, true);
    }

    #set(typed: boolean, problem: Problem | undefined, refused = false): void {
        [this.#typed, this.#problem, this.#refused] = [typed, problem, refused];
        this.#show();
    }

    #show(): void {
        const { problem, scope } = this;
        this.showState(this.#enabled, problem ? scope.describe(problem) : "");
        scope.page.unsaved.track(this);
    }

    /** Shows the stored value, unless the user is typing, and whether it may be edited. */
    refresh(): void {
        const slot = this.slot();
        const wasEnabled = this.#enabled;
        this.#enabled = this.accepts(slot) && slot !== undefined && !slot.fixed && this.scope.allows(this.name);
        const value = snapshot(slot?.get());
        const changed = !sameJson(value, this.#stored);
        this.#paused = this.#typed && (this.#paused || !this.#enabled || !wasEnabled);
        if (slot) {
            this.#keepApart(slot, changed, value);
        }
        this.#stored = value;
        if (changed && !this.#writing && !(this.#written && sameJson(value, this.#written.value))) {
            // These steps would replace the value of another user.
            undoOf(this.element)?.[this.#typed ? "forgetEarlier" : "clear"]();
        }
        const waits = this.#problem === UNFINISHED || this.#problem === INCOMPLETE;
        if (changed && this.#refused && this.#isStored()) {
            [this.#typed, this.#problem, this.#refused] = [false, undefined, false];
        } else if (changed && this.#refused && !waits && !this.focused && !this.unreadable) {
            const text = this.#own ?? this.text;
            [this.#typed, this.#problem, this.#refused, this.#own] = [false, undefined, false, undefined];
            this.scope.page.unsaved.giveBack({ name: this.name, text });
        } else if (this.#problem === INCOMPLETE && slot && !slot.missing) {
            // Another user has created the object, perhaps with a value of this field.
            this.#problem = UNFINISHED;
        }
        if (slot && !this.#typed) {
            this.#seen = [value];
            this.showStored(slot, changed);
            undoOf(this.element)?.saved(this.shown);
        }
        const unblocked = this.#enabled && !wasEnabled;
        if (unblocked && (!this.#refused || this.#problem === BLOCKED)) {
            [this.#problem, this.#refused] = [undefined, false];
        }
        if (this.#paused && this.ready && this.#competes() && !this.#isStored()) {
            [this.#problem, this.#refused] = [UNFINISHED, true];
        }
        this.#show();
        if (unblocked && this.#typed && !this.#refused) {
            this.#continueIn(this.element);
        }
    }

    /* Keeps a value that is not written apart from what another user stores in its field or object, who may undo that again. */
    #keepApart(slot: Slot, changed: boolean, value: unknown): void {
        const missing = slot.missing === true;
        const held = this.#refused || this.#paused;
        if (!missing && (this.#missing || changed && held && this.#own === undefined)) {
            this.#own = held ? this.text : undefined;
        } else if (missing && this.#own !== undefined) {
            // A text counts as typed only if it differs from what was shown.
            this.showStored(slot, true);
            this.text = this.#own;
            [this.#typed, this.#problem, this.#refused, this.#own] = [true, INCOMPLETE, true, undefined];
        } else if (changed && !this.#typed) {
            this.#own = undefined;
        }
        this.#missing = missing;
        if (changed && this.#typed && this.#own !== undefined && slot.type === "array") {
            // Writing the list would otherwise remove the choices of others.
            this.text = [...new Set([...Array.isArray(value) ? value.map(String) : [], ...this.#own.split("\n")])].filter(Boolean).join("\n");
        }
    }

    /* Lets the user go on typing. If they are elsewhere by now, only they can tell whether the value is complete. */
    #continueIn(element: HTMLElement | undefined): void {
        const focus = () => refocus(element) && (this.enter(element!), true);
        if (!focus()) {
            // A framework has yet to enable the control.
            setTimeout(() => !this.#typed || this.#refused || !this.#enabled || focus() || this.hold());
        }
    }

    /** Returns the typed value if it is valid. */
    entered(): { readonly value: unknown } | undefined {
        const slot = this.slot();
        const parsed = this.#typed && slot ? this.parse(slot) ?? { value: slot.get() } : undefined;
        return parsed && "value" in parsed ? parsed : undefined;
    }

    #isStored(): boolean {
        const entered = this.entered();
        return entered !== undefined && sameJson(snapshot(entered.value), snapshot(this.slot()?.get()));
    }

    /** Whether the typed value needs nothing more from the user to be written. */
    get ready(): boolean {
        return this.#enabled && !this.#refused && this.entered() !== undefined;
    }

    /** Writes what the user has typed, or shows why that is impossible. */
    commit(): void {
        const slot = this.slot();
        if (this.#typed && slot) {
            // Typing and deleting again is no edit, and must not undo what another user has stored meanwhile.
            const parsed = this.parse(slot);
            if (this.#enabled || !parsed) {
                if (parsed && "value" in parsed) {
                    this.#redirectUndo();
                }
                const problem = parsed && this.#write(slot, parsed, this.text);
                this.#set(problem !== undefined, problem, problem !== undefined);
                this.refresh();
            }
        }
    }

    /** Writes a value that the user has chosen. If that fails, the controls show the stored one again. */
    protected choose(parse: (slot: Slot) => Parsed): void {
        const slot = this.slot();
        if (slot) {
            [this.#chosen, this.#own] = [true, undefined];
            const problem = this.#write(slot, parse(slot), this.text);
            // The choice stays until the user has filled in the rest of its object.
            this.#set(problem === INCOMPLETE, problem, problem === INCOMPLETE);
            this.refresh();
        }
    }

    #write(slot: Slot, parsed: Parsed, text: string): Problem | undefined {
        if ("problem" in parsed) {
            return parsed.problem;
        }
        return sameJson(snapshot(parsed.value), snapshot(slot.get())) ? undefined : this.edit(() => this.#store(slot, parsed.value), text);
    }

    #store(slot: Slot, value: unknown): void {
        const { container, page, source } = this.scope;
        // A new object also gets the values that have waited for it, and a rejection must return these, too.
        const included = new Map<Field, string>();
        const edit = () => write(slot, value, (name) => {
            const field = page.unsaved.typedFor(source.value, name);
            const entered = field?.entered();
            if (field && entered) {
                included.set(field, field.text);
            }
            return entered;
        });
        // A list takes several edits, also in a new object.
        if (Array.isArray(value) || slot.missing) {
            container.edit(edit);
        } else {
            edit();
        }
        included.forEach((text, field) => field.#wrote(text));
    }

    /** Runs an edit, and returns why it has failed. */
    protected edit(edit: () => void, text: string | undefined): Problem | undefined {
        this.#writing = true;
        const problem = this.scope.attempt(this.name, edit);
        this.#writing = false;
        if (!problem) {
            this.#wrote(text);
        }
        return problem;
    }

    #wrote(text: string | undefined): void {
        [this.#missing, this.#own] = [false, undefined];
        if (this.#written && this.string === undefined) {
            this.#corrected.push(this.#written.value);
        }
        const seen = [...new Set([...this.#written?.seen ?? [], ...this.#seen])];
        this.#written = { text, value: snapshot(this.slot()?.get()), chosen: this.#chosen, seen };
        this.scope.page.wrote(this);
    }

    /** Shows a problem that is not about a typed value. */
    protected complain(problem: Problem): void {
        this.#set(this.#typed, problem, this.#refused);
    }

    /** Drops what the user has typed. */
    discard(): void {
        this.#own = undefined;
        this.#clearUnreadable();
        this.#set(false, undefined);
        this.refresh();
    }

    /** Call it when the service has decided on all edits. */
    settle(): void {
        [this.#written, this.#corrected] = [undefined, []];
    }

    #editsIn({ edits }: RejectedEdit): RejectedEdit["edits"] {
        const structure = this.string ?? this.scope.source.structure;
        return edits.filter(({ path }) => structure === "" || path.endsWith(`/${structure}`));
    }

    /** Returns whether a rejection has taken back the latest edit of this field. */
    isTakenBack(rejected: RejectedEdit): boolean {
        return this.#written !== undefined && this.#editsIn(rejected).length > 0
            && (this.string !== undefined || !sameJson(this.#written.value, snapshot(this.slot()?.get())));
    }

    /** Returns whether a rejection is about an earlier value of this field, which the user has replaced since. */
    hasCorrected(rejected: RejectedEdit): boolean {
        const key = this.name.split(".").at(-1);
        const isFor = (operation: unknown, value: unknown) =>
            mentions(operation, key) && (value === undefined || Array.isArray(value) || isObject(value) || mentions(operation, value));
        const index = this.#corrected.findIndex((value) => this.#editsIn(rejected).some(({ operation }) => isFor(operation, value)));
        this.#corrected.splice(0, index + 1);
        return index >= 0;
    }

    /**
     * Shows a rejection. A typed value that was taken back returns to its control, where the user can correct it. So does a choice
     * whose object was taken back, perhaps because of another field.
     */
    reject(problem: Problem, takenBack: boolean): void {
        this.refresh();
        const text = takenBack && !this.#typed && (!this.#written?.chosen || this.slot()?.missing) ? this.#written?.text : undefined;
        if (text !== undefined) {
            [this.text, this.#seen] = [text, this.#written!.seen];
        }
        if (takenBack) {
            this.settle();
        }
        this.#set(this.#typed || text !== undefined, problem, this.#refused || text !== undefined);
    }

    /** Removes a rejection that is not about what the control shows, because a later edit may have resolved it. */
    clearRejection(): void {
        if (!this.#refused) {
            this.#set(this.#typed, undefined);
        }
    }

    /** Returns the typed value with what is needed to find its field again. */
    kept(): Kept {
        const { source } = this.scope;
        const text = this.#own ?? this.text;
        // In the next control, nothing would tell that the value hides that of another user.
        const competes = this.#competes();
        return source.removed() || competes && this.#own !== undefined ? { name: this.name, text }
            : { name: this.name, text, key: this.key(), context: competes ? undefined : this.context() };
    }

    /** Returns a text that differs if the value has changed, or if the key now belongs to another row. */
    context(): string {
        return JSON.stringify([snapshot(this.slot()?.get()), this.scope.source.fingerprint()]);
    }

    /** Takes over a value that was typed into another binding of the field, and returns whether it could. */
    resume({ text, problem, element, seen = this.#seen }: Interrupted): boolean {
        if (this.#typed || this.string !== undefined) {
            return false;
        }
        [this.text, this.#seen] = [text, seen];
        this.#set(true, problem, problem !== undefined);
        if (problem && this.#isStored()) {
            this.discard();
        } else if (element) {
            this.#continueIn(this.successorOf(element));
        }
        return true;
    }

    close(): void {
        const { scope } = this;
        const slot = this.slot();
        const parsed = this.#typed && slot ? this.parse(slot) : undefined;
        if (this.#typed && (parsed || !slot)) {
            const element = this.focused || !this.#enabled || isActive(this.element) ? this.element : undefined;
            const problem = this.#refused && this.#problem !== BLOCKED ? this.#problem : undefined;
            const valid = slot && parsed && "value" in parsed && !problem && this.#enabled;
            scope.page.unsaved.interrupt({ ...this.kept(), problem, element, seen: this.#seen }, () => {
                this.#clearUnreadable();
                return valid === true && !scope.attempt(this.name, () => this.#store(slot, parsed.value));
            });
        }
        // The next binding can be for another record.
        undoOf(this.element)?.clear();
        this.#visit?.end();
        [this.#visit, this.#enabled] = [undefined, true];
        scope.page.remove(this);
        this.#set(false, undefined);
        this.setEditors([]);
    }
}
