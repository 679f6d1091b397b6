// Finds the values that scripts put into the controls of forms. An assignment causes no event, so the controls are read at
// intervals and before the user's actions. The time of a change tells whether it is a value, or only the work of a mask or a formula.

import { capture } from "../../internal/listen.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import type { ControlField } from "../field/controls.js";
import type { Field } from "../field/field.js";

const INTERVAL_MILLIS = 400;
/* How long a script may take to react to a new text, or to the user leaving a control. */
const REACTION_MILLIS = 600;
/* How long a button may take to fetch a value. */
const BUTTON_MILLIS = 3000;
const BUTTONS = "button, a, [role=button], input[type=button]";
const OWN_BUTTONS =
    ".thalweg-answers *, [type=reset], [data-thalweg-save], [data-set], [data-add], [data-remove], [data-move]";

const hasControls = (field: Field): field is ControlField => "noteSilentChange" in field;

/** Watches the controls of one container. */
export class ScriptedValues {
    /* The fields that were bound at some action of the user. Before that, scripts are setting up the page. */
    readonly #used = new WeakSet<Field>();
    /* Until when changes are taken for reactions: in one field, and in all. */
    readonly #formatting = new WeakMap<Field, number>();
    #reacting = -Infinity;
    /* Until when they are taken for the result of a button instead. */
    #pressed = -Infinity;
    #checked = -Infinity;
    #acted = -Infinity;

    constructor(private readonly fields: ReadonlySet<Field>) {}

    /**
     * Call it when the user has left a field, or the binding has changed its text.
     *
     * @param arrived whether the value comes from the document, so that scripts may compute other fields from it
     */
    expectFormatting(field: Field, arrived = false): void {
        const end = performance.now() + REACTION_MILLIS;
        this.#formatting.set(field, end);
        this.#reacting = arrived ? end : this.#reacting;
    }

    /** Looks for changes since the last call. */
    check(): void {
        const since = this.#checked;
        this.#checked = performance.now();
        let found = false;
        for (const field of this.fields) {
            if (hasControls(field)) {
                const isReaction =
                    since >= this.#pressed &&
                    since < Math.max(this.#reacting, this.#formatting.get(field) ?? -Infinity);
                found = field.noteSilentChange(isReaction || !this.#used.has(field)) || found;
            }
        }
        this.#pressed = found ? -Infinity : this.#pressed;
    }

    /** The fields whose value is marked as not saved, because a script has set it. */
    get marked(): ControlField[] {
        return [...this.fields].filter(hasControls).filter((field) => field.marked);
    }

    /** Follows the user until the returned function is called. */
    watch(): Unsubscribe {
        let timer: ReturnType<typeof setInterval> | undefined;
        const record = ({ type, isTrusted }: Event, target: Partial<Element>) => {
            if (type === "visibilitychange") {
                this.check();
            } else if (type === "click") {
                const button = isTrusted && target.closest?.(BUTTONS);
                if (button) {
                    // The mask of the control that the user has left has run by now.
                    this.check();
                    this.#pressed = button.matches(OWN_BUTTONS) ? -Infinity : performance.now() + BUTTON_MILLIS;
                }
            } else if (isTrusted && (type === "mousedown" || performance.now() - this.#acted > INTERVAL_MILLIS)) {
                this.#acted = performance.now();
                this.check();
                this.fields.forEach((field) => this.#used.add(field));
                timer ??= setInterval(() => this.check(), INTERVAL_MILLIS);
            }
        };
        const listener = (event: Event) => record(event, event.composedPath()[0] as Partial<Element>);
        return all(capture(["mousedown", "keydown", "click", "visibilitychange"], listener), () =>
            clearInterval(timer),
        );
    }
}
