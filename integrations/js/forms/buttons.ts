// Buttons that store their value in a field, such as the next status of a workflow.

import type { Form } from "./form.js";
import { setEnabled } from "./marks.js";
import type { Slot } from "./sources.js";

const nameOf = (button: Element) => button.getAttribute("data-set")!;

/** Returns the value of a button in the type of its field. */
function valueOf({ value }: HTMLButtonElement, slot: Slot): unknown {
    const type = slot.type ?? typeof slot.get();
    return value === "" && slot.empty ? slot.empty.value : type === "boolean" ? value === "true" : type === "number" ? Number(value) : value;
}

/** The buttons of a form that have `data-set`. */
export class Buttons {
    readonly #closed = new AbortController();
    #buttons: HTMLButtonElement[] = [];

    constructor(private readonly form: Form) {
        form.root.addEventListener("click", (event) => this.#click(event), this.#closed);
    }

    find(): void {
        this.#buttons = this.form.own("button[data-set]");
    }

    refresh(): void {
        this.#buttons.forEach((button) => setEnabled(button, this.form.allows(nameOf(button))));
    }

    #click(event: MouseEvent): void {
        const { form } = this;
        const button = this.#buttons.find((each) => each.contains(event.target as Node));
        if (!button) {
            return;
        }
        event.preventDefault();
        form.commit();
        // An outdated rejection must not count as an invalid control.
        form.page.wrote(undefined);
        const controls = form.root.querySelectorAll<HTMLInputElement>("input, textarea, select");
        if (!button.formNoValidate && !Array.from(controls).every((control) => control.reportValidity())) {
            return;
        }
        const name = nameOf(button);
        const problem = form.attempt(name, () => {
            const slot = form.source.slot(name);
            if (!slot || slot.fixed) {
                throw new TypeError(`data-set must name a field that can be set, was "${name}"`);
            }
            slot.set(valueOf(button, slot));
        });
        if (problem) {
            form.page.report(problem);
        }
    }

    close(): void {
        this.#closed.abort();
        this.#buttons.forEach((button) => setEnabled(button, true));
    }
}
