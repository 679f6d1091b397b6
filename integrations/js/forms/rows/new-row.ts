// Collects the values of a row before it is added, for backends that reject an empty row.

import { isActive } from "../../internal/focus.js";
import { isObject } from "../../internal/json.js";
import { afterPress } from "../../internal/press.js";
import type { Kept } from "../../stores/kept.js";
import { markShown } from "../../stores/shown.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import type { RejectedEdit } from "../../thalweg.js";
import { Note, separateRadios, setAttribute, setEnabled } from "../browser/marks.js";
import { asRendered, noteDefault, reset } from "../browser/rendered.js";
import { announceUpdate } from "../browser/widgets.js";
import { isBound } from "../field/controls.js";
import { keptOf } from "../field/origin.js";
import { answersTo, doubtOf } from "../field/questions.js";
import type { Form } from "../form.js";
import type { Doubt } from "../model/events.js";
import { REQUIRED, withoutEnter } from "../model/problems.js";
import { endsWithName } from "../model/rejections.js";
import { rowContent, rowSlot, withValue, type Slot } from "../model/sources.js";
import { chosenIn, isChoice, isSelect, parse, show, showChosen, textFor, type Control } from "../model/values.js";
import type { Answer, Problem } from "../options.js";
import type { AddedRow } from "./added-row.js";

/** The controls with one name. */
interface Input {
    readonly name: string;
    readonly controls: readonly Control[];
    readonly slot: Slot;
    readonly error: Note;
}

/** The texts with which a row was added: by names, and in the controls without a field. */
export interface Entered {
    readonly texts: ReadonlyMap<string, string>;
    readonly others: ReadonlyMap<Control, string>;
}

const textIn = (controls: readonly Control[]) =>
    isChoice(controls[0]!) ? chosenIn(controls).join("\n") : controls[0]!.value;
const isChanged = (controls: readonly Control[]) => textIn(controls) !== textIn(controls.map(asRendered));

function showText(controls: readonly Control[], text: string): void {
    if (isChoice(controls[0]!)) {
        showChosen(controls, text.split("\n"));
    } else {
        controls[0]!.value = text;
    }
}

/** An element with `data-new-row`. Its values stay in the page until the user adds the row. */
export class NewRow {
    readonly #closed = new AbortController();
    #inputs: Input[] = [];
    /* By controls: an open question with what Enter answers, and the texts that the user has confirmed. */
    readonly #asked = new Map<unknown, { readonly problem: Problem; readonly answer: Answer } | undefined>();
    readonly #confirmed = new Map<Control, string>();
    #stopWaiting: Unsubscribe | undefined;
    #isFilled = false;

    /** @param submit is called for the Enter key */
    constructor(
        private readonly form: Form,
        private readonly list: string,
        readonly element: HTMLElement,
        private readonly submit: () => void,
    ) {
        for (const type of ["input", "change"]) {
            element.addEventListener(type, () => this.#track(), this.#closed);
        }
        element.addEventListener(
            "input",
            ({ target }) => {
                this.#inputs.forEach((input) => input.controls.includes(target as Control) && this.#showProblem(input));
            },
            this.#closed,
        );
        element.addEventListener(
            "keydown",
            (event) => {
                if (
                    event.key === "Enter" &&
                    !event.isComposing &&
                    !event.defaultPrevented &&
                    (event.target as Element).localName === "input"
                ) {
                    event.preventDefault();
                    if (!event.repeat) {
                        (this.#asked.get(event.target)?.answer.choose ?? submit)();
                    }
                }
            },
            this.#closed,
        );
        for (const type of ["focusin", "focusout"]) {
            element.addEventListener(
                type,
                () =>
                    afterPress(() =>
                        this.#inputs.forEach((input) => {
                            const question = this.#asked.get(input.controls[0]);
                            return question && this.#setError(input, question.problem);
                        }),
                    ),
                this.#closed,
            );
        }
        form.page.newRows.add(this);
    }

    /** Finds the controls that the element has now. */
    scan(): void {
        const { form, element } = this;
        const before = this.#inputs;
        separateRadios(element);
        // A widget may hide its input later.
        element
            .querySelectorAll<HTMLInputElement>("input:is([type=hidden], [data-thalweg-bound])")
            .forEach(noteDefault);
        this.#inputs = [...form.controlsOfNewRow(element)].flatMap(([name, controls]) => {
            const slot = rowSlot(form.source.slot(this.list), name, form.options.formats);
            if (!slot) {
                console.warn(
                    `Thalweg does not save the control "${name}", because the rows of "${this.list}" have no such field.`,
                );
                return [];
            }
            for (const control of controls) {
                // The browser would otherwise submit it with the form, and refuse that while a required one is empty.
                control.setAttribute("form", "");
                if (isSelect(control) && [...control.options].every(({ value }) => value === "")) {
                    show([control], slot);
                    reset(control);
                }
            }
            const own = () =>
                [...element.querySelectorAll<HTMLElement>("[data-error-for]")].find(
                    ({ dataset }) => dataset.errorFor === name,
                );
            const error =
                before.find((each) => each.controls[0] === controls[0])?.error ?? new Note("error", controls, own);
            return { name, controls, slot, error };
        });
        before.forEach((input) => this.#inputs.some(({ error }) => error === input.error) || this.#showProblem(input));
        this.#track();
    }

    get firstControl(): Control | undefined {
        return this.#inputs[0]?.controls[0];
    }

    setEnabled(enabled: boolean): void {
        this.#inputs.forEach(({ controls }) => controls.forEach((control) => setEnabled(control, enabled)));
    }

    /* Returns the controls without a field, such as the visible input of an autocomplete. */
    #others(): Control[] {
        return [...this.element.querySelectorAll<Control>("input, textarea, select, output")].filter(
            (control) => !isBound(control) && !this.#inputs.some(({ controls }) => controls.includes(control)),
        );
    }

    #entered(): Kept[] {
        return this.#inputs
            .filter(({ controls }) => isChanged(controls))
            .map(({ name, controls }) => keptOf(name, textIn(controls), controls));
    }

    /** Whether it has values that the user could still add. */
    get unsaved(): boolean {
        return this.#isFilled && this.form.allows(this.list);
    }

    #track(): void {
        const stop = this.#stopWaiting;
        const entered = this.#entered();
        this.#isFilled = entered.length > 0;
        this.#stopWaiting = all(...entered.map((value) => this.form.page.unsaved.wait(value)));
        stop?.();
    }

    #setError({ controls: [control], error }: Input, problem: Problem | undefined): void {
        const hasEnter = isActive(control) && control!.localName === "input";
        error.show(problem && !hasEnter ? withoutEnter(problem) : problem, this.form);
    }

    #showProblem(input: Input, problem?: Problem, answers: readonly Answer[] = []): void {
        const { controls, error } = input;
        this.#setError(input, problem);
        error.offer(answers);
        this.#asked.set(controls[0], problem && answers[0] && { problem, answer: answers[0] });
        controls.forEach((control) => setAttribute(control, "aria-invalid", problem ? "true" : ""));
    }

    #ask(input: Input, control: Control, doubt: Doubt): void {
        const show = (text: string) => {
            control.value = text;
            announceUpdate(control);
            this.#showProblem(input);
            this.#track();
        };
        this.#showProblem(
            input,
            doubt.problem,
            answersTo(
                doubt,
                this.form,
                (text = control.value) => {
                    show(text);
                    this.#confirmed.set(control, text);
                    this.submit();
                },
                () => show(asRendered(control).value),
            ),
        );
    }

    /* Shows the errors of all controls, and returns their values if there is none. */
    #parse(): Map<string, unknown> | undefined {
        const values = new Map<string, unknown>();
        for (const input of this.#inputs) {
            const { name, controls, slot } = input;
            const control = controls.find((each) => (each as HTMLInputElement).checked) ?? controls[0]!;
            const parsed =
                isChoice(control) && control.validity.valueMissing
                    ? { problem: REQUIRED }
                    : control.matches("[type=radio]:not(:checked)")
                      ? (slot.empty ?? { problem: REQUIRED })
                      : parse(controls, control, slot);
            const text = control.value;
            const isSettled =
                isChoice(control) || text === this.#confirmed.get(control) || text === asRendered(control).value;
            const doubt = !isSettled && doubtOf({ slot, parsed, text, control });
            if (doubt) {
                this.#ask(input, control, doubt);
                continue;
            }
            this.#showProblem(input, "problem" in parsed ? parsed.problem : undefined);
            if ("value" in parsed) {
                values.set(name, parsed.value);
            }
        }
        const invalid = this.#inputs.find(({ name }) => !values.has(name));
        invalid?.controls[0]!.focus();
        return invalid ? undefined : values;
    }

    /**
     * Adds the row if its values are valid, and empties the controls for the next one.
     *
     * @param defaults has the fields without a control
     */
    add(defaults: unknown, append: (content: unknown) => AddedRow | undefined): void {
        const values = this.#parse();
        if (!values) {
            return;
        }
        const entered = this.#entered();
        const row = append(
            rowContent(this.form.source.slot(this.list), (name) => {
                const preset = name
                    .split(".")
                    .filter(Boolean)
                    .reduce((at, key) => (isObject(at) && Object.hasOwn(at, key) ? at[key] : undefined), defaults);
                // A name that ends with a point asks whether an optional object is needed.
                const needed = name.endsWith(".") && entered.some((each) => each.name.startsWith(name));
                return values.has(name)
                    ? { value: values.get(name) }
                    : needed || preset !== undefined
                      ? { value: preset }
                      : undefined;
            }),
        );
        if (row) {
            const others = this.#others().filter((each) => !/file|output/.test(each.type) && isChanged([each]));
            row.entered = {
                texts: new Map(entered.map(({ name, text }) => [name, text])),
                others: new Map(others.map((each) => [each, textIn([each])])),
            };
        }
        this.discard();
        this.firstControl?.focus();
    }

    /** Returns the texts for the values of a row. */
    withValues(valueOf: (name: string) => unknown, others: Entered["others"] = new Map()): Entered {
        return {
            others,
            texts: new Map(
                this.#inputs.map(({ name, controls, slot }) => [
                    name,
                    textFor(controls, withValue(slot, valueOf(name))),
                ]),
            ),
        };
    }

    /** Whether the user has not begun the next row, so that the controls can take a rejected one. */
    get isEmpty(): boolean {
        return this.#inputs.length > 0 && this.#entered().length === 0;
    }

    /** Puts a rejected row back into the controls. */
    refill({ texts, others }: Entered, rejected: RejectedEdit, problem: Problem): void {
        others.forEach((text, control) => showText([control], text));
        for (const { name, controls } of this.#inputs) {
            showText(controls, texts.get(name) ?? textIn(controls));
            announceUpdate(controls[0]!);
        }
        this.#showProblem(
            this.#inputs.find(({ name }) => endsWithName(rejected.field, name)) ?? this.#inputs[0]!,
            problem,
        );
        this.#track();
        markShown(this.form.container, rejected, { withWork: true, settled: () => this.#entered().length === 0 });
    }

    /** Gives the controls the values of their HTML. */
    discard(): void {
        this.#confirmed.clear();
        this.#others().forEach(reset);
        for (const input of this.#inputs) {
            input.controls.forEach(reset);
            announceUpdate(input.controls[0]!);
            this.#showProblem(input);
        }
        this.#track();
    }

    close(): void {
        const { page } = this.form;
        // The next binding can be for another record.
        this.#entered().forEach((value) =>
            page.unsaved.giveBack({ ...value, cause: this.form.source.removed() ? undefined : "reasonFormEnded" }),
        );
        this.discard();
        this.setEnabled(true);
        this.#closed.abort();
        page.newRows.delete(this);
    }
}
