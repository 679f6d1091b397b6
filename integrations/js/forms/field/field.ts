import { activeElement, isActive, refocus } from "../../internal/focus.js";
import { recordIds } from "../../internal/hooks.js";
import { sameJson } from "../../internal/json.js";
import type { Kept } from "../../stores/kept.js";
import { noteLook } from "../browser/attention.js";
import { isBrowsing, isBrowsingTo } from "../browser/browsing.js";
import { keepDialogOpen } from "../browser/dismissal.js";
import { currentEvent, isUserEvent, Visit, type segmentsOf } from "../browser/focus.js";
import { undoOf } from "../browser/guards.js";
import { keepingSelection } from "../browser/selection.js";
import {
    INITIAL,
    isOutdated,
    isWritable,
    problemIn,
    questionOf,
    stepOf,
    waitsForRow,
    type EntryState,
} from "../model/entry.js";
import type { Compare, Effect, EntryEvent, Findings, Finished, Sent, WordsEffect } from "../model/events.js";
import { CHANGED, isDoubt, KEEP, UNFINISHED, withoutEnter } from "../model/problems.js";
import { snapshot, type Slot } from "../model/sources.js";
import { next } from "../model/transitions.js";
import { hasPartialYear, textOf, write, type Control, type Parsed } from "../model/values.js";
import type { Problem } from "../options.js";
import type { Interrupted } from "../saving/unsaved.js";
import { FieldBase } from "./field-base.js";
import { answersTo, conflictOf, findingsOf, merge, type Input } from "./questions.js";

const isStored = (value: unknown, slot: Slot | undefined) => sameJson(snapshot(value), snapshot(slot?.get()));

/**
 * One field of a node or a map. It performs the effects of its state machine, and subclasses connect it to controls.
 * `RecoveringField` has the abstract methods at its end.
 */
export abstract class Field extends FieldBase {
    #state: EntryState = INITIAL;
    /** Whether an edit of this field is running. */
    protected writing = false;
    #visit: Visit | undefined;
    /* With the state that each has seen. */
    readonly #watchers = new Map<() => void, EntryState>();

    protected get state(): EntryState {
        return this.#state;
    }

    /** Whether the value is written when an invalid row has been corrected. */
    get waitsForRow(): boolean {
        return waitsForRow(this.#state);
    }

    /** Whether the value needs nothing but the button of its group. */
    get staged(): boolean {
        return this.#state.enabled && stepOf(this.#state).kind === "staged";
    }

    override get typed(): boolean {
        return stepOf(this.#state).kind !== "stored";
    }

    /** Whether the value is written when the user has finished it. */
    get editing(): boolean {
        return isWritable(this.#state);
    }

    protected get question(): Problem | undefined {
        return this.#state.enabled ? questionOf(this.#state) : undefined;
    }

    get focused(): boolean {
        return this.#visit !== undefined;
    }

    /** Why the value is not in the document. */
    get problem(): Problem | undefined {
        return problemIn(this.#state);
    }

    /** Call it when a control of the field has the focus. Returns the visit if it is a new one. */
    protected enter(element: HTMLElement, groupOf?: typeof segmentsOf): Visit | undefined {
        if (this.#visit?.element === element) {
            return undefined;
        }
        this.#visit?.end();
        this.element = element;
        this.#visit = new Visit(
            element,
            (following) => {
                if (following && isBrowsingTo(following)) {
                    return void this.enter(following);
                }
                this.#visit = undefined;
                this.scope.page.focus(this, false);
                this.leave();
            },
            groupOf,
        );
        this.scope.page.focus(this, true);
        if (isDoubt(this.question)) {
            this.#show();
        }
        return this.#visit;
    }

    /** The only way to change the state. It performs the effects, which can cause further events, and shows the result. */
    protected handle(event: EntryEvent): void {
        const grouped = this.rememberGroup() !== undefined;
        // The state changes before each write.
        this.checkSecret();
        const [state, effects] = next({ ...this.#state, grouped }, event);
        this.#state = state;
        effects.forEach((effect) => this.#perform(effect));
        // The event `compared` has shown the result of that one.
        if (event.type !== "read") {
            this.#show();
        }
    }

    #perform(effect: Effect): void {
        switch (effect.type) {
            case "write":
                return this.#writeTyped();
            case "writeChoice":
                return this.handle({ type: "chosen", problem: this.#write(this.slot()!, effect.parsed, this.text) });
            case "finish":
                return this.finish();
            case "refresh":
                return this.refresh();
            case "compare":
                return this.#compareWithStored(effect);
            case "showStored": {
                const slot = this.slot();
                return (
                    slot &&
                    keepingSelection(effect.changed ? this.#selecting() : undefined, () =>
                        this.showStored(slot, effect.changed),
                    )
                );
            }
            case "showText":
                return keepingSelection(this.#selecting(), () => (this.text = effect.text));
            case "giveBack":
                return this.giveBack(effect.text);
            case "refocus":
                return this.editing ? this.continueIn(this.element) : undefined;
            default:
                // A new effect without a case does not compile here.
                return this.moveWords?.(effect);
        }
    }

    /** Only a field whose control can show a string has it, because only such a field reports `wordsRejected`. */
    protected moveWords?(effect: WordsEffect): void;

    /* Returns the control whose selection a change must keep, unless the user is causing it. A component need not report its focus. */
    #selecting(): Element | undefined {
        return isUserEvent() ? undefined : this.controls.length > 0 ? this.controls.find(isActive) : activeElement();
    }

    #show(): void {
        const { question, scope } = this;
        const problem =
            this.problem === CHANGED ? conflictOf(this.controls, this.slot()!, this.#state.unnoticed) : this.problem;
        const doubt = isDoubt(question) ? this.#findings().doubt : undefined;
        const both = () => {
            const input = this.question === CHANGED ? this.#input() : undefined;
            return input && merge(input, this.#state, true);
        };
        const answers = question
            ? answersTo(
                  doubt,
                  scope,
                  (text) => this.#confirm(text),
                  () => this.#escape(this.element),
                  both,
                  this.group && KEEP,
              )
            : [];
        const hasEnter = this.focused && this.element?.localName !== "textarea";
        this.showState(
            this.#state.enabled,
            problem ? scope.describe(hasEnter ? problem : withoutEnter(problem)) : "",
            answers,
        );
        scope.page.unsaved.track(this);
        for (const [listener, { enabled, stored }] of this.#watchers) {
            if (enabled !== this.#state.enabled || !sameJson(stored, this.#state.stored)) {
                this.#watchers.delete(listener);
                listener();
            }
        }
    }

    /** Returns whether the user may edit the field. The listener is called once, when that or the stored value changes. */
    watchOnce(listener: () => void): boolean {
        this.#watchers.set(listener, this.#state);
        return this.#state.enabled;
    }

    #input(): Input | undefined {
        const slot = this.typed && this.#state.enabled ? this.slot() : undefined;
        const parsed = slot && this.parse(slot);
        return parsed && { slot, parsed, text: this.text, control: this.typedInto };
    }

    #findings(): Findings {
        const input = this.#input();
        return input ? findingsOf(input, this.#state) : {};
    }

    #finish(type: Finished["type"]): void {
        this.handle({ type, ...this.#findings() });
    }

    #confirm(text: string | undefined): void {
        noteLook();
        if (text !== undefined && this.question) {
            this.text = text;
        }
        this.commit();
    }

    /** Call it when the user has finished a value without asking for it to be written. */
    protected leave(): void {
        this.#finish("leave");
    }

    /** Writes what the user has typed, or shows why that is impossible. */
    commit(): void {
        this.#finish("enter");
    }

    /** Like `commit`, for an action that is not about this field. A waiting value then replaces only one that the user has seen. */
    finish(): void {
        this.#finish("submit");
    }

    /** Stages the value for the button of its group, or shows why that is impossible. */
    prepare(): void {
        this.#finish("save");
    }

    /** Writes the staged value in the edit of its group. Call `endStaged` after that edit. */
    storeStaged(): void {
        const slot = this.slot()!;
        const { value } = this.entered()!;
        // Another field may have created the object with this value.
        if (!isStored(value, slot)) {
            write(slot, value, (name) => this.#companion(name)?.entered());
        }
    }

    /** @param ids those of the group's edits, unless that has failed */
    endStaged(ids: readonly string[] | undefined): void {
        if (ids) {
            this.#wrote(this.text, ids);
            this.handle({ type: "written", problem: undefined });
        } else {
            this.refresh();
        }
    }

    /* Returns another field of the node if its entered value can go into the same edit. */
    #companion(name: string): Field | undefined {
        const field = this.scope.page.unsaved.typedFor(this.scope.source.value, name);
        return field?.group === this.group ? field : undefined;
    }

    /** Call it when the window loses the focus, or the page is hidden. */
    pause(): void {
        this.handle({ type: "blur" });
    }

    /**
     * Call it before the field may end. If another user has stored the value that was waiting here, only this field would bring it back
     * after their undo. So the value becomes an edit of this user, too.
     */
    claimEqual(): void {
        const { own, stored } = this.#state;
        if (own && !this.typed && this.isNested && !this.group) {
            this.handle({ type: "sent", value: stored });
            // The binding can end in a listener, which must not edit.
            queueMicrotask(() =>
                this.scope.attempt(this.name, () => {
                    const slot = this.slot()!;
                    const others = Array.isArray(stored)
                        ? [stored.filter((each) => !own.split("\n").includes(String(each)))]
                        : [];
                    if (isStored(stored, slot)) {
                        this.scope.container.edit(() => [...others, stored].forEach((value) => write(slot, value)));
                    }
                }),
            );
        }
    }

    /* Makes undo go back to a value that has arrived during the typing, and returns whether there is one. */
    #redirectUndo(): boolean {
        const slot = this.slot();
        if (!slot || !isOutdated(this.#state)) {
            return false;
        }
        undoOf(this.element)?.redirect(this.shown, textOf(this.element as Control | undefined, slot));
        return true;
    }

    protected keyPressed(event: KeyboardEvent): void {
        const { key, isComposing, repeat, target } = event;
        if (key === "Enter" && (target as Element).localName !== "textarea" && !isComposing && !repeat) {
            this.group?.noteEnter(this.question !== undefined);
            this.commit();
        } else if (key === "Escape" && !isComposing && !this.#visit?.expanded) {
            // The user does mean to close a dialog whose values merely wait for Save.
            if (this.question ?? (this.typed && (!this.group || this.problem))) {
                keepDialogOpen(event);
            }
            this.#escape(target as Element);
        }
    }

    #escape(control: Element | undefined): void {
        if (this.typed) {
            undoOf(control)?.discarding(this.#redirectUndo());
        }
        this.discard();
    }

    /** Call it when the user begins to change the text, with the value of the HTML if they have not seen the stored one. */
    protected beginTyping(rendered?: string): void {
        this.handle({ type: "type", rendered, unnoticed: this.scope.page.unnoticedIn(this) });
    }

    /** Call it when the user has changed the text. */
    protected type(): void {
        const slot = this.slot();
        // On the way to "125", the text "12" must not give way to a value that has arrived meanwhile. It does after an undo, whose event is synthetic.
        const passes = isOutdated(this.#state) && currentEvent()?.isTrusted;
        if (!slot || passes || this.parse(slot)) {
            this.beginTyping();
        } else {
            this.handle({ type: "revert" });
        }
    }

    /**
     * Keeps the typed value without writing it, until the user has seen to it.
     *
     * @param seen the stored values that they know of
     */
    protected hold(seen = this.#state.seen): void {
        this.handle({ type: "restore", problem: UNFINISHED, seen });
    }

    /** Shows the stored value, unless the user is typing, and whether it may be edited. */
    refresh(): void {
        // That edit can still be rolled back.
        if (this.staged && this.group?.writing.includes(this)) {
            return;
        }
        const slot = this.slot();
        const enabled = this.accepts(slot) && slot !== undefined && !slot.fixed && this.scope.allows(this.name);
        const value = snapshot(slot?.get());
        const missing = slot ? slot.missing === true : this.#state.missing;
        const text = this.typed ? this.text : "";
        this.handle({ type: "read", enabled, value, missing, isList: slot?.type === "array", text });
    }

    #compareWithStored({ changed, text }: Compare): void {
        if (changed && !this.writing && !this.scope.page.pending.of("field", this)?.isLatest(this.#state.stored)) {
            // These steps would replace the value of another user.
            undoOf(this.element)?.[this.typed ? "forgetEarlier" : "clear"]();
        }
        const pinned = this.focused || this.unreadable !== undefined;
        this.handle({ type: "compared", result: this.compare(), changed, pinned, text });
        if (!this.typed) {
            undoOf(this.element)?.saved(this.shown);
        }
    }

    /* Lets the user go on typing. If they are elsewhere by now, only they can tell whether the value is complete. */
    protected continueIn(element: HTMLElement | undefined): void {
        const focus = () => refocus(element) && (this.enter(element!), true);
        if (!focus()) {
            // A framework has yet to enable the control.
            setTimeout(() => !this.editing || focus() || this.hold());
        }
    }

    /** Returns the typed value if it is valid. */
    entered(): { readonly value: unknown } | undefined {
        const slot = this.slot();
        const parsed = this.typed && slot ? (this.parse(slot) ?? { value: slot.get() }) : undefined;
        return parsed && "value" in parsed ? parsed : undefined;
    }

    protected compare(): "equal" | "different" | "invalid" {
        const entered = this.entered();
        return !entered ? "invalid" : isStored(entered.value, this.slot()) ? "equal" : "different";
    }

    /** Whether the typed value needs nothing more from the user to be written. */
    get ready(): boolean {
        const entered = this.editing ? this.entered() : undefined;
        return (
            entered !== undefined && !hasPartialYear(entered.value, this.element as Control | undefined, this.slot()!)
        );
    }

    #writeTyped(): void {
        const slot = this.slot();
        // Typing and deleting again is no edit, and must not undo what another user has stored meanwhile.
        const parsed = slot && this.parse(slot);
        if (slot && (this.#state.enabled || !parsed)) {
            if (parsed && "value" in parsed) {
                this.#redirectUndo();
                if (this.group && this.compare() === "different") {
                    // The user has now seen the stored value, so going back to an earlier one is a change.
                    this.shown = textOf(this.typedInto, slot);
                    return this.handle({ type: "staged" });
                }
            }
            this.handle({ type: "written", problem: parsed && this.#write(slot, parsed, this.text) });
        }
    }

    /** Writes a value that the user has chosen. If that fails, the controls show the stored one again. */
    protected choose(parse: (slot: Slot) => Parsed): void {
        const slot = this.slot();
        if (slot) {
            const browsing = this.focused && isBrowsing(this.typed);
            const unnoticed = this.scope.page.unnoticedIn(this);
            this.handle({ type: "choose", parsed: parse(slot), browsing, unnoticed, ...this.#findings() });
        }
    }

    /** Writes a value that did not come from the controls, and returns whether it could. A rejection does not put it into them. */
    adopt(slot: Slot, value: unknown): boolean {
        const problem = this.edit(() => this.#store(slot, value), undefined);
        this.discard();
        if (problem) {
            this.complain(problem);
        }
        return !problem;
    }

    #write(slot: Slot, parsed: Parsed, text: string): Problem | undefined {
        if ("problem" in parsed) {
            return parsed.problem;
        }
        return isStored(parsed.value, slot) ? undefined : this.edit(() => this.#store(slot, parsed.value), text);
    }

    #store(slot: Slot, value: unknown): void {
        const { container, page, source } = this.scope;
        // A new object also gets the values that have waited for it, and a rejection must return these, too.
        const included = new Map<Field, string>();
        const ids = recordIds(container);
        const edit = () =>
            write(slot, value, (name) => {
                const field = this.#companion(name);
                const entered = field?.question ? undefined : field?.entered();
                if (field && entered) {
                    included.set(field, field.text);
                }
                return entered;
            });
        const waiting = page.unsaved
            .typedOf(source.value)
            .filter((field) => !field.writing && field.waitsForRow && field.string === undefined);
        // A list takes several edits, also in a new object.
        if (Array.isArray(value) || slot.missing || waiting.length > 0) {
            container.edit(() => {
                edit();
                waiting.forEach((field) => field.#retry());
            });
        } else {
            edit();
        }
        included.forEach((text, field) => field.#wrote(text, ids()));
    }

    #retry(): void {
        const { problem } = this;
        if (this.waitsForRow) {
            this.finish();
            this.scope.page.pending.editOf(this).retriedAfter = problem;
        }
    }

    /** Runs an edit, and returns why it has failed. */
    protected edit(edit: () => void, text: string | undefined): Problem | undefined {
        // During the edit, the controls show its value, which then counts as seen.
        const { seen } = this.#state;
        const ids = recordIds(this.scope.container);
        this.writing = true;
        const problem = this.scope.attempt(this.name, edit);
        this.writing = false;
        if (!problem) {
            this.#wrote(text, ids(), seen);
        }
        return problem;
    }

    #wrote(text: string | undefined, ids: readonly string[], seen = this.#state.seen): void {
        const { page } = this.scope;
        const value = snapshot(this.slot()?.get());
        this.handle({ type: "sent", value });
        page.pending.editOf(this).add({ text, value, chosen: this.chosen, seen, ids });
        page.wrote(this);
    }

    /** Shows a problem that is not about a typed value. Undefined removes it, because a later edit may have resolved it. */
    complain(problem: Problem | undefined): void {
        this.handle({ type: "notice", problem });
    }

    /** Shows why the stored value makes its linked row invalid, or that it no longer does. */
    markInvalid(problem: Problem | undefined): void {
        this.handle({ type: "violation", problem });
    }

    /** Drops what the user has typed. */
    discard(): void {
        this.scope.page.repetition.discard(this);
        this.clearUnreadable();
        this.handle({ type: "escape" });
    }

    /** Ends the binding. */
    close(): void {
        // The next binding can be for another record.
        undoOf(this.element)?.clear();
        this.#visit?.end();
        this.#visit = undefined;
        this.scope.page.remove(this);
        this.handle({ type: "close" });
        this.setEditors([]);
    }

    /** Whether the value has returned to its control, because a linked table has refused it. */
    abstract get refused(): boolean;

    /** Whether it has the same problem as after its latest rejection. */
    abstract get showsRejection(): boolean;

    /** Shows a rejection, and returns a value that was taken back to its control. */
    abstract reject(problem: Problem | undefined, takenBack: boolean): void;

    /** Returns the typed value with what is needed to find its field again. */
    abstract kept(): Kept;

    /**
     * Counts the rejected value of an earlier page as its latest edit, and returns whether the controls can show that.
     *
     * @param isAlone whether no other value was in its edit. Otherwise a choice has waited for that one, and is not discarded
     */
    abstract recall(sent: Omit<Sent, "text" | "chosen">, isAlone?: boolean): boolean;

    /** Takes over a value that was typed into another binding of the field, and returns whether it could. */
    abstract resume(interrupted: Interrupted): boolean;
}
