// What a form adds to the page: texts next to controls, and the attribute `disabled`.

import { create } from "../../internal/create.js";
import { button } from "../../internal/dialogs.js";
import { isActive } from "../../internal/focus.js";
import { elementId, randomId } from "../../internal/hash.js";
import { addLook } from "../../internal/look.js";
import { getOrAdd } from "../../internal/maps.js";
import { overlay } from "../../internal/overlay.js";
import { wording } from "../../internal/wording.js";
import type { ReturnedValue } from "../../stores/typed.js";
import { DISMISS, RETURNED } from "../model/problems.js";
import type { Answer, Problem } from "../options.js";

const ANSWERS_LOOK = `
span:where(.thalweg-answers, .thalweg-error[data-thalweg-added]:has(+ .thalweg-answers)) {
    margin-block: 0; padding: 0.25em 0.6em; border-inline-start: 3px solid var(--thalweg-border, GrayText);
}`;

/* The controls that a form has disabled. It never enables those that the application has disabled. */
const disabled = new WeakSet<Element>();
const DISABLED = "data-thalweg-disabled";
const ADDED = "data-thalweg-added";
const added = new WeakSet<Element>();
const suffixes = new WeakMap<Element, string>();

/** Marks an element that a binding adds to the page, and returns it. */
export function markAdded<E extends Element>(element: E): E {
    added.add(element);
    element.setAttribute(ADDED, "");
    return element;
}

/**
 * Removes the copies of such elements, and enables those of the controls that a form has disabled. htmx and Turbo make them when they
 * restore a page.
 *
 * @param isUsed returns whether the user has begun to edit a row, which then stays
 */
export function removeCopies(root: Element, isUsed: (row: Element) => boolean): void {
    for (const element of root.querySelectorAll(`[${ADDED}]`)) {
        if (!added.has(element) && !(element.hasAttribute("data-thalweg-row") && isUsed(element))) {
            element.remove();
        }
    }
    for (const control of [root, ...root.querySelectorAll(`[${DISABLED}]`)].filter(
        (each) => each.hasAttribute(DISABLED) && !disabled.has(each),
    )) {
        ["disabled", DISABLED].forEach((name) => control.removeAttribute(name));
    }
}

/** Renames the radio buttons of a row. Those with one name would be one group across all rows. */
export function separateRadios(row: Element): void {
    const suffix = getOrAdd(suffixes, row, () => `-${randomId()}`);
    for (const radio of row.querySelectorAll<HTMLInputElement>(`input[type=radio][name]:not([name$="${suffix}"])`)) {
        radio.dataset.name ??= radio.name;
        radio.name += suffix;
    }
}

export function setEnabled(control: Element, enabled: boolean): void {
    if (enabled ? disabled.delete(control) : !control.hasAttribute("disabled") && disabled.add(control)) {
        ["disabled", DISABLED].forEach((name) => control.toggleAttribute(name, !enabled));
    }
}

export function setAttribute(element: Element, name: string, value: string): void {
    if (value === "") {
        element.removeAttribute(name);
    } else {
        element.setAttribute(name, value);
    }
}

/** Returns the element that gives a value back to its author. */
export function returnedNote(
    { text, words = text, label, dismiss }: ReturnedValue,
    describe: (problem: Problem) => string,
): HTMLElement {
    const note = markAdded(create("p", { className: "thalweg-returned" }));
    const quote = create("q", { textContent: words });
    quote.style.whiteSpace = "pre-wrap";
    note.setAttribute("role", "alert");
    note.append(describe(RETURNED), " ", quote, label ? ` (${label}) ` : " ", button(describe(DISMISS), dismiss));
    return note;
}

/** Inserts a note after a control and its label. Inside, it would be part of the name, and between them it would break styles. */
export function insertAfter(control: Element, note: Element): void {
    const following = control.nextElementSibling as HTMLLabelElement | null;
    (control.closest("label") ?? (control.id && following?.htmlFor === control.id ? following : control)).after(note);
}

export const sameAnswers = (some: readonly Answer[], others: readonly Answer[]): boolean =>
    some.length === others.length && some.every(({ label }, index) => label === others[index]!.label);

/** A text that describes some controls. It is in the page's own element for it, or else in a new one. */
export class Note {
    #element: Element | undefined;
    #created = false;
    #answers: readonly Answer[] = [];
    #buttons: Element | undefined;
    #endOverlay: (() => void) | undefined;
    #translate: (() => void) | undefined;

    /**
     * @param find returns the page's own element
     * @param insert puts a new element into the page
     */
    constructor(
        private readonly kind: "error" | "editor",
        private readonly controls: readonly Element[],
        private readonly find?: () => Element | undefined,
        private readonly insert = (element: Element): void => insertAfter(controls.at(-1)!, element),
    ) {}

    /** Shows a problem or none, and again when translations arrive. */
    show(problem: Problem | undefined, scope: { describe(problem: Problem): string }): void {
        this.set(problem ? scope.describe(problem) : "");
        if (problem && !wording.translate) {
            wording.waiting.add((this.#translate = () => this.show(problem, scope)));
        }
    }

    /** @param text is empty to remove the note */
    set(text: string): void {
        wording.waiting.delete(this.#translate!);
        if (text !== "" && !this.#element) {
            const own = this.find?.();
            this.#created = !own;
            this.#element = own ?? markAdded(create("span", { className: `thalweg-${this.kind}` }));
            this.#element.id ||= elementId();
            this.#describe(this.#element.id, true);
            if (!own) {
                setAttribute(this.#element, "role", this.kind === "error" ? "alert" : "");
                this.insert(this.#element);
            }
            if (!own && this.kind === "editor") {
                // Its place depends on its size.
                this.#element.textContent = text;
                this.#endOverlay = overlay(this.#element as HTMLElement, this.controls.at(-1)!);
            }
        }
        if (this.#element && this.#element.textContent !== text) {
            this.#element.textContent = text;
        }
        if (this.#element && text === "" && this.#created) {
            this.#describe(this.#element.id, false);
            this.#endOverlay?.();
            this.#element.remove();
        }
        this.#element = text === "" ? undefined : this.#element;
    }

    /** Gives the text and its controls a custom property with a colour, or removes that. */
    setColor(color: string): void {
        [...this.controls, this.#element].forEach((each) =>
            (each as HTMLElement | undefined)?.style.setProperty(`--thalweg-${this.kind}-color`, color),
        );
    }

    /** Shows a button for each answer after the text. */
    offer(answers: readonly Answer[]): void {
        const before = this.#answers;
        this.#answers = answers;
        // A button that is replaced during a click does not get it.
        if (sameAnswers(answers, before)) {
            return;
        }
        this.#buttons?.remove();
        if (this.#element && answers.length > 0) {
            this.#buttons = markAdded(create("span", { className: "thalweg-answers" }));
            this.#buttons.setAttribute("role", "group");
            this.#buttons.setAttribute("aria-labelledby", this.#element.id);
            this.#buttons.append(
                ...answers.flatMap(({ label }, index) => [
                    " ",
                    button(label, (pressed) => {
                        if (isActive(pressed)) {
                            (
                                (this.controls.find((control) => control.matches(":checked")) ??
                                    this.controls[0]) as HTMLElement
                            ).focus();
                        }
                        this.#answers[index]?.choose();
                    }),
                ]),
            );
            insertAfter(this.#element, this.#buttons);
            addLook(this.#buttons, ANSWERS_LOOK);
        }
    }

    #describe(id: string, present: boolean): void {
        for (const control of this.controls) {
            const others = (control.getAttribute("aria-describedby") ?? "")
                .split(/\s+/)
                .filter((each) => each !== "" && each !== id);
            setAttribute(control, "aria-describedby", [...others, ...(present ? [id] : [])].join(" "));
        }
    }
}
