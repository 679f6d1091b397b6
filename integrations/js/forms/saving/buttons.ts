// Buttons that store their value in a field, such as the next status of a workflow.

import { recordIds } from "../../internal/hooks.js";
import { acceptClick } from "../../internal/clicks.js";
import { all } from "../../stores/store.js";
import { INPUTS } from "../browser/inputs.js";
import { setAttribute, setEnabled } from "../browser/marks.js";
import type { Field } from "../field/field.js";
import type { Form } from "../form.js";
import { BLOCKED, CONFIRM, ROW_DISPLACED } from "../model/problems.js";
import type { Slot } from "../model/sources.js";
import { parseBoolean, type Parsed } from "../model/values.js";
import type { Problem } from "../options.js";
import { isDraft } from "./unsaved.js";

const nameOf = (button: Element) => button.getAttribute("data-set")!;

/**
 * Returns the value of a button in the type of its field.
 *
 * @param buttons all of its form
 */
function valueOf(button: HTMLButtonElement, slot: Slot, buttons: readonly HTMLButtonElement[]): Parsed {
    const { value } = button;
    const type = slot.type ?? typeof slot.get();
    if (type === "boolean" && value !== "") {
        return parseBoolean(
            value,
            buttons.filter((each) => nameOf(each) === nameOf(button)).map((each) => each.value),
        );
    }
    return (
        (value === "" && slot.empty) || {
            value: type === "boolean" ? false : type === "number" ? Number(value) : value,
        }
    );
}

export const CONFIRMATION = "data-thalweg-confirm";

/**
 * Asks the question of a button if it has one, and returns whether the button may act. It also asks if the user's keys may have been
 * meant for another row.
 *
 * @param form the one that has the button
 * @param otherwise the question for a button without one of its own
 */
export function isConfirmed(button: Element, form: Form, otherwise?: Problem): boolean {
    const question = button.getAttribute(CONFIRMATION);
    const warning = form.page.lists.isDisplaced(form.source.value, button) ? `${form.describe(ROW_DISPLACED)} ` : "";
    return (
        (question === null && !warning && !otherwise) ||
        button.ownerDocument.defaultView!.confirm(warning + (question || form.describe(otherwise ?? CONFIRM)))
    );
}

/** The buttons of a form that have `data-set`. */
export class Buttons {
    readonly #listener = (event: MouseEvent) => this.#click(event);
    #buttons: HTMLButtonElement[] = [];
    /* The latest click for each field, while it waits for the service. */
    readonly #waiting = new Map<string, () => void>();

    constructor(private readonly form: Form) {}

    find(): void {
        this.#buttons.forEach((button) => button.removeEventListener("click", this.#listener));
        this.#buttons = this.form.own("button[data-set]");
        this.#buttons.forEach((button) => button.addEventListener("click", this.#listener));
    }

    refresh(): void {
        this.#buttons.forEach((button) => setEnabled(button, this.form.allows(nameOf(button))));
    }

    #click(event: MouseEvent): void {
        const { form } = this;
        const button = event.currentTarget as HTMLButtonElement;
        event.preventDefault();
        if (!acceptClick(event, button) || !isConfirmed(button, form)) {
            return;
        }
        if (!button.formNoValidate && form.page.groups.objectTo(form.root)) {
            return;
        }
        this.#waiting.get(nameOf(button))?.();
        form.typed().forEach((field) => (!button.formNoValidate || field.ready) && field.finish());
        // An outdated rejection must not count as an invalid control.
        form.page.wrote(undefined);
        const controls = [
            ...form.root.querySelectorAll<HTMLInputElement>(INPUTS),
            ...form.own<HTMLInputElement>(":is(input, textarea, select)[form]"),
        ];
        if (button.formNoValidate) {
            this.#set(button);
        } else if (
            controls.every((control) => form.isInNewRow(control) || control.reportValidity()) &&
            this.#isComplete()
        ) {
            // A draft is accepted or rejected as a whole.
            return form.container.dirty && !isDraft(form.container)
                ? void this.#setWhenAccepted(button)
                : this.#set(button);
        }
    }

    /* Single fields inside the form count, too. A value that the user may not edit any more cannot be completed. */
    #isComplete(): boolean {
        const { form } = this;
        const fields = form.page.unsaved.typedIn(form.root).filter((field) => field.problem !== BLOCKED);
        fields.forEach((field) => field.ready && field.commit());
        return fields.every((field) => !field.typed);
    }

    /* The value is a separate edit, which the service would accept even after it has rejected an earlier one. */
    async #setWhenAccepted(button: HTMLButtonElement): Promise<void> {
        const { container, page, root } = this.form;
        const click = { name: nameOf(button), text: button.textContent.trim() || button.value };
        const ended = new AbortController();
        let isRejected = false;
        const stop = all(
            page.unsaved.wait(click),
            page.outcomes.on((outcome) => (isRejected ||= outcome === "shown")),
        );
        const end = () => {
            ended.abort();
            this.#waiting.delete(click.name);
            setAttribute(button, "aria-busy", "");
            stop();
        };
        this.#waiting.set(click.name, end);
        setAttribute(button, "aria-busy", "true");
        const repeated = page.repetition.fields;
        let failed = false;
        while (container.dirty && !failed && !isRejected) {
            failed = await page.outcomes
                .despite(["corrected", "repeated"], () => container.synced(ended))
                .then(
                    () => false,
                    () => true,
                );
        }
        if (ended.signal.aborted) {
            return;
        }
        // The user knew of a value that was being repeated when they pressed the button.
        const isKnown = (field: Field) => field.problem === BLOCKED || (repeated.includes(field) && field.refused);
        if (!failed && !isRejected && page.unsaved.typedIn(root).every(isKnown)) {
            this.#set(button);
        } else if (!isRejected) {
            page.unsaved.giveBack({ ...click, cause: "reasonOvertaken" });
        }
        end();
    }

    #set(button: HTMLButtonElement): void {
        const { form } = this;
        const name = nameOf(button);
        const problem = form.attempt(name, () => {
            const slot = form.source.slot(name);
            if (!slot || slot.fixed) {
                throw new TypeError(`data-set must name a field that can be set, was "${name}"`);
            }
            const parsed = valueOf(button, slot, this.#buttons);
            if ("problem" in parsed) {
                throw new TypeError(`the value of its button must be a boolean, was "${button.value}"`);
            }
            const ids = recordIds(form.container);
            slot.set(parsed.value);
            form.page.pending.set(button, {
                kind: "button",
                ids: [...(form.page.pending.of("button", button)?.ids ?? []), ...ids()],
            });
        });
        if (problem) {
            form.page.report(problem);
        }
    }

    close(): void {
        for (const button of this.#buttons) {
            button.removeEventListener("click", this.#listener);
            setEnabled(button, true);
        }
    }
}
