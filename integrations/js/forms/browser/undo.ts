// Undo and redo inside one control. A browser's own steps belong to the whole page, and outlive a value that a script has replaced.
// They would then double text, change another field, or put the text of one record into the next.

import { isActive } from "../../internal/focus.js";
import { isUpdating } from "./widgets.js";

type TextElement = HTMLInputElement | HTMLTextAreaElement;
type Direction = "undo" | "redo";

const MAX_STEPS = 100;
/* The kinds of input that continue a step. */
const CONTINUING = /^(insertText|insertCompositionText|deleteContent\w+)$/;

interface State {
    readonly value: string;
    readonly start: number | null;
    readonly end: number | null;
}

/** Returns what a key or a command of a menu asks for. */
export function directionOf(event: KeyboardEvent | InputEvent): Direction | undefined {
    if ("inputType" in event) {
        return event.inputType === "historyUndo" ? "undo" : event.inputType === "historyRedo" ? "redo" : undefined;
    }
    // In layouts without Latin letters, the position of the key counts.
    const key = (
        /^\P{sc=Latin}$/u.test(event.key) && /\p{L}/u.test(event.key) ? event.code.slice("Key".length) : event.key
    )?.toLowerCase();
    return !(event.ctrlKey || event.metaKey) || event.altKey
        ? undefined
        : key === "z"
          ? event.shiftKey
              ? "redo"
              : "undo"
          : key === "y" && event.ctrlKey
            ? "redo"
            : undefined;
}

/** The steps of a user in one control, since a script has last replaced its value. */
export class ControlUndo {
    #steps: Record<Direction, State[]> = { undo: [], redo: [] };
    /* After the latest input. */
    #latest: State;
    /* That of the step which is still open. */
    #inputType: string | undefined;
    /* Whether a number input may show a decimal point that its value lacks, as in "12." */
    #hidesPoint = false;
    /* Whether the user has discarded the text since the last step. A framework replaces it only when it renders. */
    #discarding = false;
    #expiring = false;
    /* The values of the steps before the last saved text. */
    #earlier = new Set<string>();

    constructor(private readonly control: TextElement) {
        this.#latest = this.#state();
        const element: HTMLElement = control;
        element.addEventListener("beforeinput", (event) =>
            directionOf(event) ? this.#handle(event) : this.#record(event),
        );
        element.addEventListener(
            "input",
            (event) => {
                if (isUpdating(control)) {
                    return;
                }
                const hadPoint =
                    this.#hidesPoint ||
                    /\D/.test(
                        this.#latest.value.replace("-", "") + ((event as InputEvent).data ?? "").replace("-", ""),
                    );
                this.#hidesPoint =
                    event.isTrusted && control.type === "number" && hadPoint && /^-?\d+$/.test(control.value);
                this.#latest = this.#state();
                this.#steps.redo = event.isTrusted ? [] : this.#steps.redo;
            },
            true,
        );
        // Inputs for numbers and e-mail addresses do not reveal their selection, so whatever can change that ends the step.
        const endStep = () => (this.#inputType = undefined);
        ["focusout", "pointerdown"].forEach((type) => element.addEventListener(type, endStep));
        element.addEventListener("focusout", () => this.#expire());
        element.addEventListener("keydown", (event) => {
            if (
                !event.isComposing &&
                (event.metaKey || (event.ctrlKey && !event.altKey) || /^(Arrow|Home|End|Page|Enter)/.test(event.key))
            ) {
                endStep();
            }
            // The application's own listeners come first.
            if (directionOf(event)) {
                control.ownerDocument.defaultView?.addEventListener(
                    "keydown",
                    (last) => last === event && this.#handle(event),
                    { once: true },
                );
            }
        });
    }

    /**
     * Makes the next replacement of the text by a script a step.
     *
     * @param expiring whether the steps last only until the user types or leaves, because they replace another user's value
     */
    discarding(expiring: boolean): void {
        this.#push(this.#present());
        this.#steps.redo = [];
        this.#discarding = true;
        this.#expiring = expiring;
    }

    /** Call it when the control has nothing unsaved, with the text that it shows. */
    saved(text: string | undefined): void {
        this.#earlier = new Set(this.#steps.undo.map(({ value }) => value).filter((value) => value !== text));
    }

    /** Forgets the steps from before the last saved text. */
    forgetEarlier(): void {
        this.#steps.undo = this.#steps.undo.filter(({ value }) => !this.#earlier.has(value));
    }

    /** Makes the steps that go back to one text go to another. */
    redirect(from: string | undefined, value: string): void {
        this.#steps.undo = this.#steps.undo.map((state) =>
            state.value === from ? { value, start: null, end: null } : state,
        );
    }

    #expire(): void {
        if (this.#expiring) {
            this.clear();
        }
    }

    clear(): void {
        this.#steps = { undo: [], redo: [] };
        this.#expiring = false;
        this.#replaced();
    }

    #replaced(): void {
        this.#latest = this.#state();
        this.#inputType = undefined;
        this.#hidesPoint = false;
    }

    #push(state: State): void {
        if (this.#isReadable()) {
            this.#steps.undo = [...this.#steps.undo.slice(1 - MAX_STEPS), state];
        }
    }

    #state(): State {
        const { value, selectionStart: start, selectionEnd: end } = this.control;
        return { value, start, end };
    }

    /* A number input with a typo has an empty value, which a step must not put back. */
    #isReadable(): boolean {
        return !this.control.validity.badInput;
    }

    #present(): State {
        if (this.#discarding) {
            this.#replaced();
        } else if (this.control.value !== this.#latest.value) {
            this.clear();
        }
        this.#discarding = false;
        return this.#state();
    }

    #record({ inputType, isComposing }: InputEvent): void {
        this.#expire();
        const present = this.#present();
        const isAtCaret = isComposing || (present.start === this.#latest.start && present.end === this.#latest.end);
        const continues =
            (inputType === this.#inputType && CONTINUING.test(inputType) && isAtCaret) ||
            (inputType === "insertFromDrop" && this.#inputType === "deleteByDrag");
        if (!continues && !this.#hidesPoint) {
            this.#push(present);
        }
        this.#inputType = inputType;
    }

    #handle(event: KeyboardEvent | InputEvent): void {
        const { control } = this;
        if (event.defaultPrevented || event.isComposing) {
            return;
        }
        event.preventDefault();
        this.#expiring = false;
        const present = this.#present();
        const direction = directionOf(event)!;
        const steps = isActive(control) && !control.readOnly ? this.#steps[direction] : [];
        // Enter in an input, for example, has begun a step without a change.
        const differs = ({ value }: State) => value !== present.value || !this.#isReadable() || this.#hidesPoint;
        const [state] = steps.splice(Math.max(0, steps.findLastIndex(differs)));
        if (state && differs(state)) {
            if (this.#isReadable()) {
                this.#steps[direction === "undo" ? "redo" : "undo"].push(present);
            }
            this.#show(state);
        }
    }

    #show({ value, start, end }: State): void {
        const { control } = this;
        // An equal value would put the caret of a number input at its start.
        for (const each of value === control.value ? ["", value] : [value]) {
            // React ignores a value that is set through the element's own property.
            Reflect.set(Object.getPrototypeOf(control) as object, "value", each, control);
        }
        if (start !== null) {
            control.setSelectionRange(start, end);
        }
        this.#inputType = undefined;
        control.dispatchEvent(new Event("input", { bubbles: true, composed: true }));
    }
}
