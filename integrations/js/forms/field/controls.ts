import { colorOf } from "../../internal/colors.js";
import { isActive } from "../../internal/focus.js";
import { isObject, sameJson } from "../../internal/json.js";
import { afterPress } from "../../internal/press.js";
import { INVALID_ROW } from "../../internal/rejections.js";
import { formProblem } from "../../internal/wording.js";
import { displaysOf } from "../../stores/shown.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import type { SharedString } from "../../thalweg-string.js";
import type { Handle } from "../../thalweg.js";
import { isBrowsing } from "../browser/browsing.js";
import { asRestored, markOriginal } from "../browser/copies.js";
import { guard } from "../browser/guards.js";
import { Note, setAttribute, setEnabled } from "../browser/marks.js";
import { asRendered, isChosenEarly, isRevisited, isTypedEarly, wasEdited } from "../browser/rendered.js";
import { announceUpdate, changeValues, isUpdating } from "../browser/widgets.js";
import type { Form } from "../form.js";
import { isRounded, type Entry } from "../model/entry.js";
import type { WordsEffect } from "../model/events.js";
import { mergeWords } from "../model/merge.js";
import { CHANGED, UNFINISHED } from "../model/problems.js";
import { isNode, snapshot, withValue, type Slot } from "../model/sources.js";
import { withChanges } from "../model/steps.js";
import {
    choiceStates,
    chosenIn,
    editsDate,
    isChoice,
    isDate,
    isFormatting,
    isList,
    isTyping,
    lacksOption,
    parse,
    parseChoice,
    parseText,
    setError,
    show,
    showChosen,
    textOf,
    type Control,
    type Parsed,
} from "../model/values.js";
import type { Answer, Problem } from "../options.js";
import type { Interrupted } from "../saving/unsaved.js";
import { markThreads } from "../threads.js";
import type { Field } from "./field.js";
import { enteredIn, offerOf } from "./proposals.js";
import { RecoveringField } from "./recovery.js";
import { isTextControl, TextControl } from "./text.js";

/* The controls whose value comes from a binding, not from a user who has typed before the document was open, with their present field. */
const bound = new WeakMap<Element, Field | undefined>();

export const isBound = (control: Element): boolean => bound.get(control) !== undefined;

export const fieldOf = (control: Element): Field | undefined => bound.get(control);

export const wasBound = (control: Element): boolean => bound.has(control);

/** The controls of a form that have one name. */
export class ControlField extends RecoveringField {
    readonly #closed = new AbortController();
    readonly #error: Note;
    readonly #editors: Note;
    /* The control that the user has changed last. */
    #control: Control;
    /* Whether the keyboard has caused the next `change` of a date. */
    #byKey = false;
    #message = "";
    #text: TextControl | undefined;
    /* Stops counting the words that wait in that text as unsaved. */
    #stopCounting: Unsubscribe | undefined;
    /*
     * The choices when the controls last showed the stored value; undefined if they must show it anew. A click checks a control before
     * `change` reports that, and a framework can render in between. So choices are shown again only if they or the value differ.
     */
    #choices: readonly unknown[] | undefined;
    /* The latest text of a script, unless the entry tells about it. A text that was taken for formatting must not count at the next look. */
    #judged: string | undefined;
    /* Whether the first refresh must leave the text alone. Setting it again would lose a composition, or the point of "12." */
    #keepsEarlyText = false;

    constructor(
        private readonly form: Form,
        name: string,
        readonly controls: readonly Control[],
    ) {
        super(form, name);
        this.#error = new Note("error", controls, () => form.noteFor("error", name));
        this.#editors = new Note("editor", controls, () => form.noteFor("editor", name));
        const fresh = controls.filter((control) => !bound.has(control));
        const early = fresh.find(isTypedEarly);
        this.#control = early ?? controls.find((control) => control.type !== "output") ?? controls[0]!;
        const { value: text, selectionStart, selectionEnd } = this.#control as HTMLInputElement;
        const rendered = early ? asRendered(early).value : "";
        const isChosen = fresh.some(isChosenEarly);
        const chosen =
            isChosen || (isChoice(this.#control) && fresh.length > 0 && this.group)
                ? { now: chosenIn(controls), rendered: chosenIn(controls.map(asRendered)) }
                : undefined;
        const copies = fresh.filter((control) => asRestored(control));
        // The browser fills in no earlier values when Turbo restores a page.
        const isReliable = copies.length > 0 || !isRevisited();
        copies.forEach((copy) => ["aria-invalid", "data-thalweg-editor"].forEach((mark) => copy.removeAttribute(mark)));
        controls.forEach((control) => this.#listen(control));
        const offer = offerOf.bind(undefined, this, controls, (value, slot) => enteredIn(controls, value, slot));
        const edited = { node: form.source.value, field: name, text: () => this.#text?.text, offer };
        this.#closed.signal.addEventListener(
            "abort",
            all(
                markThreads(controls, edited, form.options.comments),
                form.source.watch(name, () => this.refresh()),
            ),
        );
        this.#keepsEarlyText = early !== undefined;
        this.refresh();
        this.#keepsEarlyText = false;
        const active = controls.find(isActive);
        if (active) {
            this.enter(active);
        }
        if (early) {
            this.#keepEarlyText(early, text, rendered, isReliable);
        } else if (chosen && isChosen) {
            this.#keepEarlyChoice(chosen.now, chosen.rendered, isReliable);
        } else if (chosen && isReliable && !sameJson(chosen.now, chosen.rendered) && this.#takesDefault()) {
            this.#showChosen(chosen.now);
            this.handle({ type: "prefill", text: this.text });
        }
        form.page.add(this);
        if (
            active === this.#control &&
            active.value === text &&
            selectionStart != null &&
            (active as HTMLInputElement).selectionStart !== selectionStart
        ) {
            (active as HTMLInputElement).setSelectionRange(selectionStart, selectionEnd);
        }
    }

    /* If the user has typed without seeing the stored value, the text replaces that only after they have confirmed it. */
    #keepEarlyText(control: Control, text: string, rendered: string, isReliable: boolean): void {
        const stored = this.#text ? control.value : this.shown;
        if (text === stored && !control.validity.badInput) {
            return;
        }
        const slot = this.slot()!;
        const isScripted = !this.#text && !this.focused && wasEdited(control) === false;
        if (isScripted && (isFormatting(control, slot) || (isReliable && this.#takesDefault()))) {
            return this.handle({ type: "prefill", text });
        }
        const wasSeen =
            stored === rendered || (!this.#text && sameJson(parseText(rendered, control, slot), { value: slot.get() }));
        const isEdit = (wasSeen || stored === "") && isReliable;
        if (!this.#text) {
            this.element ??= control;
            this.beginTyping(wasSeen ? undefined : rendered);
            if (!this.focused) {
                // Opening a record must not change it.
                return isEdit && (!isScripted || this.group) ? this.commit() : this.hold([]);
            }
            return;
        }
        const merged = isEdit ? text : isReliable && rendered !== "" ? mergeWords(rendered, text, stored!) : undefined;
        if (merged === undefined || !this.#text.replace(merged)) {
            this.giveBack(text, "reasonEarlyInput");
        }
    }

    #keepEarlyChoice(chosen: readonly string[], rendered: readonly string[], isReliable: boolean): void {
        const stored = chosenIn(this.controls);
        if (sameJson(chosen, stored)) {
            return;
        }
        const addsUp = isList(this.controls, this.slot()!);
        if ((addsUp || sameJson(rendered, stored)) && isReliable && this.form.allows(this.name)) {
            this.#showChosen(addsUp ? withChanges(stored, rendered, chosen) : chosen);
            this.#choose(this.#control);
        } else if (chosen.some((each) => !stored.includes(each))) {
            this.giveBack(chosen.join("\n"), "reasonEarlyInput");
        }
    }

    #choose(control: Control, reportsLoss = false): void {
        this.#control = control;
        this.#picked(reportsLoss);
        this.choose((slot) => parse(this.controls, control, slot, this.#kind !== "emptied"));
    }

    #picked(reportsLoss: boolean): void {
        this.#choices = undefined;
        this.handle({ type: "picked", reportsLoss });
    }

    #showChosen(values: readonly string[]): void {
        changeValues(this.controls, () => showChosen(this.controls, values));
        this.#control = this.controls.find((control) => (control as HTMLInputElement).checked) ?? this.#control;
        this.#picked(false);
        announceUpdate(this.#control);
    }

    get #kind(): Entry["kind"] {
        return this.state.entry.kind;
    }

    /** Whether a script has changed the value without an event. */
    get changedSilently(): boolean {
        return (
            this.marked || (!this.typed && !this.#text && this.#control.type !== "output" && this.text !== this.shown)
        );
    }

    /** Whether the user is being asked about such a value. */
    get marked(): boolean {
        return (this.#kind === "scripted" || this.#kind === "optionLost") && this.problem === UNFINISHED;
    }

    /**
     * Looks for such a value, and returns whether there is a new one.
     *
     * @param ignores whether a new value is taken for formatting, and left alone
     */
    noteSilentChange(ignores: boolean): boolean {
        this.#dropScripted();
        const control = this.#control;
        const { text } = this;
        // With new options, the browser changes the choice by itself.
        const isChanged = this.typed
            ? this.isOverwritten
            : this.changedSilently && (!isChoice(control) || this.#hasSameChoices());
        if (!isChanged || text === this.#judged || this.#isPrefilled || isUpdating(control)) {
            return false;
        }
        const { group } = this;
        const slot = this.slot();
        const isExempt = control.matches(":disabled") || (!group && (this.focused || control.hasAttribute("readonly")));
        const counts = !ignores && slot && !isExempt && !sameJson(this.parse(slot), { value: snapshot(slot.get()) });
        if (!counts || isFormatting(control, slot)) {
            if (!this.typed && (counts || this.#takesDefault())) {
                this.#judged = undefined;
                this.handle({ type: "prefill", text });
            } else {
                this.#noteJudged(text);
            }
            return false;
        }
        this.#judged = group && text;
        this.#choices = undefined;
        this.handle({ type: "script" });
        if (group && !this.focused) {
            this.leave();
        }
        return true;
    }

    /* Call it when the controls get a text that is not for Save: one of a script, or with undefined the stored value. */
    #noteJudged(text: string | undefined): void {
        this.#judged = text;
        if (this.#kind === "prefilled") {
            this.handle({ type: "prefill" });
        }
    }

    /* Whether Save stores what a script puts into the controls at any time. It cannot be the formatting of a stored value. */
    #takesDefault(): boolean {
        const { stored, enabled } = this.state;
        return (
            enabled &&
            this.group !== undefined &&
            String((stored as string | undefined) ?? "") === "" &&
            !this.#control.matches(":disabled, [readonly]")
        );
    }

    /* Shows the stored value again if its option has returned, or if a marked text has turned out to be that value. */
    #dropScripted(): void {
        const isLost = this.#kind === "optionLost";
        const slot = this.marked || (isLost && !this.group?.writing.includes(this)) ? this.slot() : undefined;
        if (
            slot &&
            (isLost ? !lacksOption(this.#control, slot) : this.text === this.shown || isFormatting(this.#control, slot))
        ) {
            this.discard();
        }
    }

    override refresh(): void {
        // The stored value would replace a default that no look has found yet.
        if (!this.typed && this.#choices && this.#takesDefault()) {
            this.noteSilentChange(true);
        }
        super.refresh();
        this.#dropScripted();
    }

    get #isPrefilled(): boolean {
        const { entry } = this.state;
        return entry.kind === "prefilled" && entry.text === this.text;
    }

    override prepare(): void {
        if (this.#isPrefilled && !this.typed) {
            this.beginTyping();
        }
        super.prepare();
    }

    /* Whether an event is that of a script which has removed the chosen option. */
    #reportsLoss({ isTrusted }: Event): boolean {
        const slot = this.slot();
        return !isTrusted && slot !== undefined && lacksOption(this.#control, slot);
    }

    #hasSameChoices(): boolean {
        const choices = choiceStates(this.controls);
        const shown = this.#choices;
        return choices.length === shown?.length && choices.every((each, i) => each === shown[i]);
    }

    #listen(control: Control): void {
        bound.set(control, this);
        guard(control);
        const on = <E extends keyof HTMLElementEventMap>(
            event: E,
            listener: (event: HTMLElementEventMap[E]) => unknown,
            capture = false,
        ) =>
            (control as HTMLElement).addEventListener(event, (fired) => isUpdating(control) || listener(fired), {
                signal: this.#closed.signal,
                capture,
            });
        const noteChange = (event: Event) => {
            if (!this.#text && (this.typed || this.text !== this.shown) && !this.#reportsLoss(event)) {
                this.scope.page.selects.noteChange();
            }
        };
        on("input", noteChange, true);
        on("change", noteChange, true);
        const typed = () => {
            if (!this.#text && !isChoice(control)) {
                this.#control = control;
                this.type();
            }
        };
        let changed: string | undefined;
        // flatpickr sends `input` after `change`, which must not remove the question that this has raised.
        on("input", () => (this.question && control.value === changed) || typed());
        on("change", (event) => {
            const { isTrusted } = event;
            changed = control.value;
            if (isChoice(control)) {
                // A widget may report what the binding has shown, which is nothing if the stored value has no option.
                if (!isTrusted && !this.typed && chosenIn(this.controls).join("\n") === this.shown) {
                    return;
                }
                // By then the form has seen the new options, and a widget has reported the change that has caused them.
                return control.matches(":required") && control.value === "" && this.#reportsLoss(event)
                    ? queueMicrotask(() => this.#closed.signal.aborted || this.#choose(control, true))
                    : this.#choose(control);
            }
            // Scripts and autofill may send no `input` before.
            if ((!this.typed || (this.marked && !isTrusted)) && control.value !== this.shown) {
                typed();
            }
            // Browsers also send this event when the control is moved or the window loses the focus. The visit tells these apart.
            const blurred =
                isTrusted &&
                isTyping(control) &&
                this.focused &&
                (!isActive(control) || (!isDate(control) && !control.ownerDocument.hasFocus()));
            // The year 2030 would otherwise be sent as 0002, 0020 and 0203 first.
            return blurred || this.#byKey || (this.focused && isBrowsing(false)) || this.leave();
        });
        on("pointerdown", () => (this.#byKey = false));
        on("keydown", (event) => {
            this.keyPressed(event);
            if (isDate(control) && editsDate(event)) {
                // An incomplete date causes no `input`.
                this.#control = control;
                this.#byKey = true;
                this.beginTyping();
            }
        });
        on("focusin", () => this.enter(control));
        // Scripts may send this event without the control having had the focus.
        on("focusout", () => this.focused || this.leave());
    }

    protected override get text(): string {
        return isChoice(this.#control) ? chosenIn(this.controls).join("\n") : this.#control.value;
    }

    protected override set text(text: string) {
        if (isChoice(this.#control)) {
            this.#showChosen(text === "" ? [] : text.split("\n"));
        } else if (this.#control.value !== text) {
            changeValues(this.controls, () => (this.#control.value = text));
            announceUpdate(this.#control);
        }
    }

    /* An output with the same name can be outside of a dialog. */
    override get place(): Element {
        return this.#control;
    }

    protected override get chosen(): boolean {
        return isChoice(this.#control);
    }

    protected override get typedInto(): Control {
        return this.#control;
    }

    override get string(): string | undefined {
        return this.#text?.text.id;
    }

    override context(): string {
        return this.#text?.text.getText() ?? super.context();
    }

    protected override successorOf(): HTMLElement {
        return this.#control;
    }

    protected override leave(): void {
        if (this.#text) {
            this.complain(undefined);
        }
        if (!this.group) {
            this.scope.page.scripts.expectFormatting(this);
        }
        super.leave();
    }

    override resume(interrupted: Interrupted): boolean {
        // A choice waits only for its object, its button or an answer. Another user may have created that object, and the page may
        // offer other choices by now.
        const mayBeEmpty = this.group !== undefined || interrupted.problem === CHANGED;
        const fits = !isChoice(this.#control) || mayBeEmpty || (this.isNested && interrupted.text !== "");
        return fits && this.canShow(interrupted.text) && super.resume(interrupted);
    }

    protected override canShow(text: string): boolean {
        return isChoice(this.#control)
            ? text.split("\n").every((each) => each === "" || choiceStates(this.controls).includes(each))
            : this.#control.type !== "output";
    }

    protected override parse(slot: Slot): Parsed | undefined {
        const control = this.#control;
        if (this.#kind === "optionLost" && !control.isConnected) {
            // The user has entered nothing that could be returned.
            return undefined;
        }
        if (control.type === "radio") {
            // A script may have checked another button, or none.
            return parseChoice(this.text, this.controls, control, slot);
        }
        return !isChoice(control) && control.value === this.shown && !control.validity.badInput
            ? undefined
            : parse(this.controls, control, slot, this.#kind !== "emptied");
    }

    /** Returns the string that a value is or refers to; null if it is a handle of something else, or of nothing yet. */
    #stringOf(value: unknown): SharedString | null | undefined {
        if (!isObject(value) || isNode(value)) {
            return undefined;
        }
        if (value.type !== "__fluid_handle__") {
            return typeof value.collaborative === "function" ? (value as unknown as SharedString) : undefined;
        }
        try {
            const found = this.form.container.resolve(value as unknown as Handle);
            return found.kind === "structure" && "collaborative" in found.object
                ? (found.object as unknown as SharedString)
                : null;
        } catch {
            // Any client can store an invalid handle.
            return null;
        }
    }

    protected override accepts(slot: Slot | undefined): boolean {
        const value = slot?.get();
        const text = this.#stringOf(value);
        const control = this.controls[0]!;
        if (this.#text?.text !== (text ?? undefined) && (this.#text || isTextControl(control))) {
            if (this.typed) {
                this.giveBack(this.text);
            }
            if (this.#text) {
                this.handle({ type: "stringEnded" });
                this.#text.close();
            }
            this.#text = text
                ? new TextControl(
                      control as HTMLInputElement,
                      text,
                      (edit) => this.#editText(edit),
                      () => this.#countWords(),
                  )
                : undefined;
            if (this.typed) {
                this.discard();
            }
        }
        // A control must not replace a handle or a node by its text.
        return (
            this.#text !== undefined ||
            (text === undefined && slot?.type !== "handle" && !(isNode(value) && !Array.isArray(value)))
        );
    }

    #editText(edit: () => void): boolean {
        const problem = this.edit(edit, undefined);
        // A success removes no rejection, because the next keystroke would do so before the user has read it.
        if (problem) {
            this.complain(problem);
        }
        return !problem;
    }

    override reject(problem: Problem | undefined, takenBack: boolean): void {
        const waits = this.#text !== undefined && takenBack && problem?.code === INVALID_ROW;
        if (waits) {
            this.handle({
                type: "wordsRejected",
                problem,
                words: this.scope.page.pending.of("field", this)?.latest?.words,
            });
        }
        super.reject(waits ? undefined : problem, takenBack);
    }

    protected override moveWords(effect: WordsEffect): void {
        if (effect.type === "hold") {
            this.#text!.hold(effect.words);
            return this.#countWords();
        }
        const { text } = this;
        const stop = this.#stopCounting!;
        if (effect.how === "return") {
            this.giveBack(text, "reasonFormEnded");
        }
        if (!this.#text!.release(effect.how === "write") && effect.how === "write") {
            this.giveBack(text);
        }
        stop();
    }

    #countWords(): void {
        const stop = this.#stopCounting;
        this.#stopCounting = this.scope.page.unsaved.wait(this.detached(this.text));
        stop?.();
    }

    protected override showStored(slot: Slot, changed: boolean): void {
        const { controls } = this;
        if (this.#keepsEarlyText) {
            this.shown = textOf(this.#control, slot);
        } else if (
            !this.#text &&
            (changed || (!this.#isPrefilled && !(isChoice(controls[0]!) && this.#hasSameChoices())))
        ) {
            const before = this.text;
            const { selects } = this.scope.page;
            const stored = textOf(this.#control, slot);
            if (
                selects.wasShown(this, stored) &&
                lacksOption(this.#control, slot) &&
                !slot.fixed &&
                this.scope.allows(this.name)
            ) {
                this.shown = stored;
                this.#choices = undefined;
                return this.handle({ type: "optionLost" });
            }
            changeValues(controls, () => show(controls, slot));
            if (this.#control.type === "select-one") {
                selects.noteShown(this, this.text && stored);
            }
            displaysOf(this.scope.container).onShown?.(this, this.text, slot);
            // A listener can add the option for a new value.
            this.#choices = choiceStates(controls);
            // Otherwise a mask may format the same value again.
            if (changed || this.group) {
                this.#noteJudged(undefined);
            }
            this.#byKey = false;
            this.#announce(changed && !this.writing, this.text !== before);
            this.shown = this.text;
        }
    }

    /**
     * @param arrived whether the value is new, and this field has not written it
     * @param differs whether the controls have shown something else before
     */
    #announce(arrived: boolean, differs: boolean): void {
        const { scripts, selects } = this.scope.page;
        const isFirst = this.shown === undefined;
        const announce = () => announceUpdate(this.#control);
        if ((arrived || differs) && !isFirst) {
            scripts.expectFormatting(this, arrived);
        }
        // An output can get its value from a hook while the options for the user's own change are loading.
        if (arrived && differs && !isFirst && this.#control.type !== "output") {
            selects.follow(announce);
        } else if (arrived || differs) {
            announce();
        }
    }

    override discard(): void {
        this.#choices = undefined;
        this.scope.page.selects.noteShown(this, "");
        super.discard();
        // The reset of a form empties the inputs that a widget has added.
        announceUpdate(this.#control);
    }

    protected override showState(enabled: boolean, error: string, answers: readonly Answer[]): void {
        const wasDisabled = this.#control.hasAttribute("disabled");
        for (const control of this.controls.filter(({ type }) => type !== "output")) {
            setEnabled(control, enabled);
            markOriginal(control);
        }
        if (this.#control.hasAttribute("disabled") !== wasDisabled) {
            announceUpdate(this.#control);
        }
        const message = error || this.#rounding();
        if (message !== this.#message) {
            this.#message = message;
            afterPress(() => this.#error.set(message));
            for (const control of this.controls) {
                setError(control, error);
                setAttribute(control, "aria-invalid", error && !this.waitsForRow ? "true" : "");
            }
        }
        afterPress(() => this.#error.offer(answers));
    }

    /* Tells the user that a column or a hook has dropped some of their decimals. That is no error, because the value is saved. */
    #rounding(): string {
        const slot = isRounded(this.state) ? this.slot() : undefined;
        const textFor = (value: unknown) => textOf(this.#control, withValue(slot!, value));
        return slot
            ? this.form.describe(
                  formProblem("rounded", "formRounded", textFor(this.state.written), textFor(this.state.stored)),
              )
            : "";
    }

    override setEditors(names: readonly string[]): void {
        this.#editors.set(names.join(", "));
        this.#editors.setColor(names.length > 0 ? colorOf(names[0]!) : "");
        this.controls.forEach((control) => setAttribute(control, "data-thalweg-editor", names.join(", ")));
    }

    override close(): void {
        super.close();
        this.controls.forEach((control) => bound.get(control) === this && bound.set(control, undefined));
        this.#closed.abort();
        this.#text?.close();
    }
}
