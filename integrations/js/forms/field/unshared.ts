import { Note, setEnabled } from "../browser/marks.js";
import type { Form } from "../form.js";
import { UNSHARED } from "../model/problems.js";

/** The controls for secrets that have a field. They are disabled, because users would expect them to be saved. */
export class UnsharedControls {
    readonly #notes = new Map<Element, Note>();

    constructor(private readonly form: Form) {}

    set(controls: readonly Element[]): void {
        for (const [control, note] of this.#notes) {
            if (!controls.includes(control)) {
                this.#notes.delete(control);
                note.set("");
                setEnabled(control, true);
            }
        }
        for (const control of controls.filter((each) => !this.#notes.has(each))) {
            const note = new Note("error", [control]);
            this.#notes.set(control, note);
            note.show(UNSHARED, this.form);
            setEnabled(control, false);
            console.warn(
                "Thalweg does not share card data and one-time codes. " +
                    "Give this control data-unbound, or data-thalweg-bound to share it.",
                control,
            );
        }
    }
}
