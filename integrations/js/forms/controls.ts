import { isActive } from "../internal/focus.js";
import { isObject } from "../internal/json.js";
import { all } from "../stores/store.js";
import type { Handle } from "../thalweg.js";
import type { SharedString } from "../thalweg-string.js";
import { Field, type Interrupted } from "./field.js";
import type { Form } from "./form.js";
import { guard } from "./guards.js";
import { Note, setAttribute, setEnabled } from "./marks.js";
import { isNode, type Slot } from "./sources.js";
import { isTextControl, TextControl } from "./text.js";
import { choiceStates, chosenIn, editsDate, isChoice, isDate, isTyping, parse, setError, show, showChosen, type Control, type Parsed } from "./values.js";

/* The controls whose value comes from a binding, not from a user who has typed before the document was open. */
const bound = new WeakSet<Element>();

/** Whether the browser may have filled in the values of an earlier visit of the page. */
function isRevisited(): boolean {
    return ["reload", "back_forward"].includes((performance.getEntriesByType?.("navigation")[0] as PerformanceNavigationTiming | undefined)?.type ?? "");
}

/** Whether the user has made a choice in a control that has never been bound. */
function isChosenEarly(control: Control): boolean {
    return !bound.has(control) && isChoice(control) && globalThis.CSS?.supports?.("selector(:user-valid)") && control.matches(":user-valid, :user-invalid");
}

/** The controls of a form that have one name. */
export class ControlField extends Field {
    readonly #closed = new AbortController();
    readonly #error: Note;
    readonly #editors: Note;
    /* The control that the user has changed last. */
    #control: Control;
    /* Whether the keyboard has caused the next `change` of a date. */
    #byKey = false;
    /*
     * The choices when the controls last showed the stored value. A click checks a control before `change` reports that, and a
     * framework can render in between. So choices are shown again only if they or the value differ.
     */
    #choices: readonly unknown[] | undefined;
    #message = "";
    #text: TextControl | undefined;

    constructor(private readonly form: Form, name: string, readonly controls: readonly Control[]) {
        super(form, name);
        // Inside a label, a note would become part of the control's name.
        const insert = (note: Element) => (controls.at(-1)!.closest("label") ?? controls.at(-1)!).after(note);
        this.#error = new Note("error", controls, () => form.noteFor("error", name), insert);
        this.#editors = new Note("editor", controls, () => form.noteFor("editor", name), insert);
        const early = controls.find((control) => !bound.has(control) && isTyping(control) && control.value !== "" && control.value !== control.defaultValue);
        this.#control = early ?? controls.find((control) => control.type !== "output") ?? controls[0]!;
        const { value: text, selectionStart, selectionEnd } = this.#control as HTMLInputElement;
        const chosen = controls.some(isChosenEarly) ? chosenIn(controls) : [];
        controls.forEach((control) => this.#listen(control));
        this.#markThreads();
        this.refresh();
        const active = controls.find(isActive);
        if (active) {
            this.enter(active);
        }
        if (early) {
            this.#keepEarly(early as HTMLInputElement, text);
        }
        if (chosen.some((each) => !chosenIn(controls).includes(each))) {
            form.page.unsaved.giveBack({ name, text: chosen.join("\n") });
        }
        form.page.add(this);
        if (active === this.#control && active.value === text && selectionStart != null) {
            (active as HTMLInputElement).setSelectionRange(selectionStart, selectionEnd);
        }
    }

    /* The user has typed without seeing the stored value, so the text replaces that only after they have confirmed it. */
    #keepEarly(control: HTMLInputElement, text: string): void {
        if (control.value === text) {
            return;
        }
        const replaces = control.value !== "" && control.value !== control.defaultValue || isRevisited();
        if (!this.#text) {
            control.value = text;
            this.type();
            if (!this.focused) {
                return replaces ? this.hold([]) : this.commit();
            }
        } else if (replaces || !this.#text.replace(text)) {
            this.form.page.unsaved.giveBack({ name: this.name, text });
        }
    }

    #markThreads(): void {
        const { options: { comments }, source } = this.form;
        const show = (count: number) => this.controls.forEach((control) => setAttribute(control, "data-thalweg-threads", count > 0 ? String(count) : ""));
        const mark = () => {
            try {
                show(comments!.threads({ node: source.value, field: this.name }).filter(({ resolved, target }) => target && !resolved).length);
            } catch {
                // A row without an identifier cannot have threads.
                show(0);
            }
        };
        if (comments) {
            this.#closed.signal.addEventListener("abort", all(comments.on("changed", mark), () => show(0)));
            mark();
        }
    }

    #listen(control: Control): void {
        bound.add(control);
        guard(control);
        const on = <E extends keyof HTMLElementEventMap>(event: E, listener: (event: HTMLElementEventMap[E]) => unknown) =>
            (control as HTMLElement).addEventListener(event, listener, { signal: this.#closed.signal });
        const typed = () => {
            if (!this.#text && !isChoice(control)) {
                this.#control = control;
                this.type();
            }
        };
        on("input", typed);
        on("change", ({ isTrusted }) => {
            if (isChoice(control)) {
                [this.#control, this.#choices] = [control, undefined];
                return this.choose((slot) => parse(this.controls, control, slot));
            }
            // Scripts and autofill may send no `input` before.
            if (!this.typed && control.value !== this.shown) {
                typed();
            }
            // Browsers also send this event when the control is moved or the window loses the focus. The visit tells these apart.
            const blurred = isTrusted && isTyping(control) && this.focused && (!isActive(control) || !isDate(control) && !control.ownerDocument.hasFocus());
            // The year 2030 would otherwise be sent as 0002, 0020 and 0203 first.
            return blurred || this.#byKey || this.leave();
        });
        on("pointerdown", () => (this.#byKey = false));
        on("keydown", (event) => {
            this.keyPressed(event);
            if (isDate(control) && editsDate(event)) {
                // An incomplete date causes no `input`.
                this.#byKey = true;
                typed();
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
            showChosen(this.controls, text === "" ? [] : text.split("\n"));
            this.#control = this.controls.find((control) => (control as HTMLInputElement).checked) ?? this.#control;
            this.#choices = undefined;
        } else if (this.#control.value !== text) {
            this.#control.value = text;
        }
    }

    protected override get string(): string | undefined {
        return this.#text?.text.id;
    }

    protected override successorOf(): HTMLElement {
        return this.#control;
    }

    protected override leave(): void {
        if (this.#text) {
            this.clearRejection();
        }
        super.leave();
    }

    override resume(interrupted: Interrupted): boolean {
        // A choice waits only for its object, and the page may offer others by now.
        const fits = !isChoice(this.#control)
            || this.slot()?.missing === true && interrupted.text.split("\n").every((each) => choiceStates(this.controls).includes(each));
        return fits && this.#control.type !== "output" && super.resume(interrupted);
    }

    protected override parse(slot: Slot): Parsed | undefined {
        const control = this.#control;
        return !isChoice(control) && control.value === this.shown && !control.validity.badInput ? undefined : parse(this.controls, control, slot);
    }

    /** Returns the string that a value is or refers to; null if it is a handle of something else, or of nothing yet. */
    #stringOf(value: unknown): SharedString | null | undefined {
        if (!isObject(value) || isNode(value)) {
            return undefined;
        }
        if (value.type !== "__fluid_handle__") {
            return typeof value.collaborative === "function" ? value as unknown as SharedString : undefined;
        }
        try {
            const found = this.form.container.resolve(value as unknown as Handle);
            return found.kind === "structure" && "collaborative" in found.object ? found.object as unknown as SharedString : null;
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
                this.form.page.unsaved.giveBack({ name: this.name, text: this.text });
            }
            this.#text?.close();
            this.#text = text ? new TextControl(control as HTMLInputElement, text, (edit) => this.#editText(edit)) : undefined;
            if (this.typed) {
                this.discard();
            }
        }
        // A control must not replace a handle or a node by its text.
        return this.#text !== undefined || text === undefined && slot?.type !== "handle" && !(isNode(value) && !Array.isArray(value));
    }

    #editText(edit: () => void): boolean {
        const problem = this.edit(edit, undefined);
        // A success removes no rejection, because the next keystroke would do so before the user has read it.
        if (problem) {
            this.complain(problem);
        }
        return !problem;
    }

    protected override showStored(slot: Slot, changed: boolean): void {
        const { controls } = this;
        const sameChoices = () => choiceStates(controls).length === this.#choices?.length && choiceStates(controls).every((each, i) => each === this.#choices![i]);
        if (!this.#text && (changed || !isChoice(controls[0]!) || !sameChoices())) {
            show(controls, slot);
            [this.shown, this.#choices, this.#byKey] = [this.#control.value, choiceStates(controls), false];
        }
    }

    override discard(): void {
        this.#choices = undefined;
        super.discard();
    }

    protected override showState(enabled: boolean, error: string): void {
        this.controls.forEach((control) => control.type === "output" || setEnabled(control, enabled));
        if (error !== this.#message) {
            this.#message = error;
            this.#error.set(error);
            for (const control of this.controls) {
                setError(control, error);
                setAttribute(control, "aria-invalid", error ? "true" : "");
            }
        }
    }

    override setEditors(names: readonly string[]): void {
        this.#editors.set(names.join(", "));
        this.controls.forEach((control) => setAttribute(control, "data-thalweg-editor", names.join(", ")));
    }

    override close(): void {
        super.close();
        this.#closed.abort();
        this.#text?.close();
    }
}
