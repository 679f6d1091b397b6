import { isObject, sameJson } from "../internal/json.js";
import type { Handle, RejectedEdit } from "../thalweg.js";
import type { SharedString } from "../thalweg-string.js";
import type { Form } from "./form.js";
import { Note, setAttribute, setEnabled } from "./marks.js";
import type { Problem } from "./options.js";
import { isNode, type Slot } from "./sources.js";
import { isTextControl, TextControl } from "./text.js";
import { choiceValues, isChoice, isDate, parse, show, write, type Control } from "./values.js";

/*
 * What users were typing in fields that have just been unbound, by document and field. A framework binds a form again when its
 * container is replaced or an effect runs twice, and that must neither lose nor send an unfinished value.
 */
const interrupted = new Map<string, { readonly text: string; readonly problem: Problem | undefined; readonly focused: boolean }>();

/* An array node is mutable, and other nodes can be large. */
const snapshot = (value: unknown) => (Array.isArray(value) ? value.map(String) : isNode(value) ? undefined : value);

/** The controls of a form that have one name. */
export class Field {
    readonly #closed = new AbortController();
    readonly #error: Note;
    readonly #editors: Note;
    /* The control whose value the user has changed, and the document lacks. Nothing overwrites it. */
    #typing: Control | undefined;
    /* Whether that value was refused, so that leaving the control need not try again. */
    #refused = false;
    /* Whether the keyboard has caused the next `change` of a date. */
    #byKey = false;
    #problem: Problem | undefined;
    #stored: unknown;
    /* The text of the controls when they last showed the stored value. */
    #shown = "";
    /*
     * The choices that there were then. A click checks a control before `change` reports that, and a framework can render in
     * between. So choices are shown again only if they or the value differ.
     */
    #choices: string | undefined;
    #written: { readonly control: Control; readonly text: string; readonly value: unknown } | undefined;
    #text: TextControl | undefined;

    constructor(readonly form: Form, readonly name: string, readonly controls: readonly Control[]) {
        // Inside a label, a note would become part of the control's name.
        const insert = (note: Element) => (controls.at(-1)!.closest("label") ?? controls.at(-1)!).after(note);
        this.#error = new Note("error", controls, () => form.noteFor("error", name), insert);
        this.#editors = new Note("editor", controls, () => form.noteFor("editor", name), insert);
        controls.forEach((control) => this.#listen(control));
        this.#resume();
        this.refresh();
        form.page.add(this);
    }

    #listen(control: Control): void {
        const on = <E extends keyof HTMLElementEventMap>(event: E, listener: (event: HTMLElementEventMap[E]) => unknown) =>
            (control as HTMLElement).addEventListener(event, listener, { signal: this.#closed.signal });
        const typed = () => {
            if (!this.#text && !isChoice(control)) {
                [this.#typing, this.#refused] = [control, false];
                this.#setProblem(undefined);
            }
        };
        on("input", typed);
        on("change", () => {
            // Scripts and autofill may send no `input` before.
            if (isChoice(control) || !this.#text && !this.#typing && control.value !== this.#shown) {
                this.#typing = control;
            }
            // The year 2030 would otherwise be sent as 0002, 0020 and 0203 first.
            return this.#byKey || this.#refused || this.commit();
        });
        on("pointerdown", () => (this.#byKey = false));
        on("keydown", ({ key, isComposing }) => {
            if (key === "Enter" && control.type !== "textarea" && !isComposing) {
                this.commit();
            } else if (key === "Escape" && !isComposing) {
                this.discard();
            } else if (isDate(control) && /^(\d|Backspace|Delete|ArrowUp|ArrowDown)$/.test(key)) {
                // An incomplete date causes no `input`.
                this.#byKey = true;
                typed();
            }
        });
        on("focusin", () => this.form.page.focus(this, true));
        on("focusout", () => {
            this.form.page.focus(this, false);
            if (this.#text) {
                this.clearRejection();
            }
            return this.#refused || this.commit();
        });
    }

    get focused(): boolean {
        return this.controls.some((control) => control.matches(":focus"));
    }

    /** Identifies the field in all clients of the document. */
    key(): string {
        const { source } = this.form;
        return this.#text?.text.id ?? [source.structure, ...source.path(true), this.name].join("/");
    }

    /** Returns the names by which a rejection can refer to the field. */
    paths(): string[] {
        const { source, part } = this.form;
        const path = [...source.path(false), this.name].join(".");
        return part === undefined ? [path] : this.#text?.text === source.value as unknown ? [path, part] : [path, `${part}.${path}`];
    }

    #slot(): Slot | undefined {
        return this.form.source.slot(this.name);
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

    /** Shows the stored value, unless the user is typing, and whether it may be edited. */
    refresh(): void {
        const slot = this.#slot();
        const value = slot?.get();
        const text = this.#stringOf(value);
        const control = this.controls[0]!;
        if (this.#text?.text !== (text ?? undefined)) {
            this.#text?.close();
            this.#text = text && isTextControl(control)
                ? new TextControl(control as HTMLInputElement, text, (edit) => this.#edit(control, edit)) : undefined;
            this.#typing = undefined;
        }
        // A control must not replace a handle or a node by its text.
        const fits = this.#text !== undefined || text === undefined && slot?.type !== "handle" && !(isNode(value) && !Array.isArray(value));
        const enabled = fits && slot !== undefined && !slot.fixed && this.form.allows(this.name);
        this.controls.forEach((each) => each.type === "output" || setEnabled(each, enabled));
        const changed = !sameJson(snapshot(value), this.#stored);
        this.#stored = snapshot(value);
        if (changed && this.#refused && !this.focused) {
            this.discard();
        } else if (slot && !this.#text && !this.#typing && (changed || !isChoice(control) || this.#choices !== choiceValues(this.controls))) {
            show(this.controls, slot);
            [this.#shown, this.#choices] = [control.value, choiceValues(this.controls)];
        }
    }

    /** Writes what the user has entered, or shows why that is impossible. */
    commit(): void {
        const [control, slot] = [this.#typing, this.#slot()];
        this.#byKey = false;
        if (!control || !slot) {
            return;
        }
        this.#setProblem(undefined);
        // Typing and deleting again is no edit, and must not undo what another user has stored meanwhile.
        const unchanged = !isChoice(control) && control.value === this.#shown && !control.validity.badInput;
        const parsed = unchanged ? { value: slot.get() } : parse(this.controls, control, slot);
        if ("problem" in parsed) {
            this.#setProblem(parsed.problem);
        }
        const done = "value" in parsed && (unchanged || sameJson(snapshot(parsed.value), snapshot(slot.get()))
            || this.#edit(control, () => write(slot, parsed.value)));
        this.#refused = !done && !isChoice(control);
        [this.#typing, this.#choices] = [this.#refused ? control : undefined, undefined];
        this.refresh();
    }

    /** Runs an edit, and returns whether it has succeeded. */
    #edit(control: Control, edit: () => void): boolean {
        const text = control.value;
        const problem = this.form.attempt(this.name, edit);
        if (!problem) {
            this.#written = { control, text, value: snapshot(this.#slot()?.get()) };
            this.form.page.wrote(this);
        }
        // In a string, the next keystroke would remove a rejection before the user has read it.
        if (problem || !this.#text) {
            this.#setProblem(problem);
        }
        return !problem;
    }

    /** Drops what the user has typed. */
    discard(): void {
        [this.#typing, this.#refused, this.#byKey] = [undefined, false, false];
        this.#setProblem(undefined);
        this.refresh();
    }

    /** Returns whether a rejection has taken back the latest edit of this field. */
    isTakenBack({ edits }: RejectedEdit): boolean {
        const structure = this.#text?.text.id ?? this.form.source.structure;
        return this.#written !== undefined && edits.some(({ path }) => structure === "" || path.endsWith(`/${structure}`))
            && (this.#text !== undefined || !sameJson(this.#written.value, snapshot(this.#slot()?.get())));
    }

    /** Shows a rejection. A typed value that was taken back returns to its control, where the user can correct it. */
    reject({ reason, code }: RejectedEdit, takenBack: boolean): void {
        this.refresh();
        const written = this.#written;
        if (takenBack && written && !this.#typing && !this.#text && !isChoice(written.control)) {
            written.control.value = written.text;
            [this.#typing, this.#refused] = [written.control, true];
        }
        this.#setProblem({ reason, code });
    }

    /** Removes a rejection that is not about what the control shows, because a later edit may have resolved it. */
    clearRejection(): void {
        if (!this.#refused) {
            this.#setProblem(undefined);
        }
    }

    #setProblem(problem: Problem | undefined): void {
        if (problem || this.#problem) {
            const message = problem ? this.form.describe(problem) : "";
            this.#problem = problem;
            this.#error.set(message);
            for (const control of this.controls) {
                control.setCustomValidity(message);
                setAttribute(control, "aria-invalid", problem ? "true" : "");
            }
        }
    }

    /** Shows the other users who are in this field. */
    setEditors(names: string): void {
        this.#editors.set(names);
        this.controls.forEach((control) => setAttribute(control, "data-thalweg-editor", names));
    }

    #place(): string {
        return `${this.form.container.id} ${this.key()}`;
    }

    #resume(): void {
        const found = interrupted.size > 0 ? interrupted.get(this.#place()) : undefined;
        const control = this.controls[0]!;
        if (found && !isChoice(control)) {
            interrupted.delete(this.#place());
            if (control.value !== found.text) {
                control.value = found.text;
            }
            // No text equals this one, so the value counts as changed.
            [this.#typing, this.#refused, this.#shown] = [control, found.problem !== undefined, "\0"];
            this.#stored = snapshot(this.#slot()?.get());
            this.#setProblem(found.problem);
            if (found.focused) {
                control.focus();
            }
        }
    }

    /* Offers an unfinished value to the next binding of the field, and writes it if there is none. */
    #interrupt(control: Control, slot: Slot): void {
        const [place, problem] = [this.#place(), this.#problem];
        const entry = { text: control.value, problem, focused: this.focused };
        const refused = this.#refused && problem?.code !== "not-saved";
        this.#setProblem(undefined);
        const parsed = parse(this.controls, control, slot);
        interrupted.set(place, entry);
        queueMicrotask(() => {
            if (interrupted.get(place) === entry && interrupted.delete(place) && !refused && "value" in parsed) {
                const failure = this.form.attempt(this.name, () => write(slot, parsed.value));
                if (failure) {
                    this.form.page.report({ ...failure, reason: `"${entry.text}" was not saved: ${failure.reason}` });
                }
            }
        });
    }

    close(): void {
        const slot = this.#slot();
        if (this.#typing && slot && this.#typing.value !== this.#shown) {
            this.#interrupt(this.#typing, slot);
        }
        this.form.page.remove(this);
        this.#closed.abort();
        this.#text?.close();
        this.#setProblem(undefined);
        this.setEditors("");
        this.controls.forEach((control) => setEnabled(control, true));
    }
}
