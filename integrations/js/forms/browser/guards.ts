// Keeps the browser from putting outdated values into controls, which would then count as entered.

import { isSecret } from "../../internal/secrets.js";
import { chosenIn, isDate, showChosen, type Control } from "../model/values.js";
import { INPUTS } from "./inputs.js";
import { ControlUndo } from "./undo.js";
import { followKeys } from "./unreadable.js";

const AUTOCOMPLETE = "autocomplete";
const TEXT_TYPES = new Set(["textarea", "text", "search", "tel", "url", "email", "number"]);

const guarded = new WeakMap<Element, ControlUndo | undefined>();
const references = new Set<WeakRef<Control>>();
let collected: FinalizationRegistry<WeakRef<Control>> | undefined;

/* WebKit resets controls with "off" in the task after a page has returned from its back/forward cache, without an event. */
function undoReset(control: Control): void {
    const { value } = control;
    const chosen = chosenIn([control]);
    setTimeout(() => {
        showChosen([control], chosen);
        if (control.value !== value) {
            control.value = value;
        }
    });
}

/* Also a control with a hint for autofill, such as "email", has "off" while the page is away. */
function replaceHints(event: Event): void {
    for (const reference of references) {
        const control = reference.deref();
        const hint = control?.getAttribute(AUTOCOMPLETE);
        if (control && hint != null) {
            control.setAttribute(AUTOCOMPLETE, "off");
            const show = () => {
                control.setAttribute(AUTOCOMPLETE, hint);
                undoReset(control);
            };
            event.currentTarget!.addEventListener("pageshow", show, { once: true });
        }
    }
}

/* After Back or a reload, browsers restore the values of the earlier visit, perhaps of another user. Only "off" prevents that. */
function preventRestoring(control: Control): void {
    if (!control.hasAttribute(AUTOCOMPLETE)) {
        control.setAttribute(AUTOCOMPLETE, "off");
    }
    const reference = new WeakRef(control);
    references.add(reference);
    (collected ??= new FinalizationRegistry((gone) => references.delete(gone))).register(control, reference);
    globalThis.document?.defaultView?.addEventListener("pagehide", replaceHints);
}

/** Guards an element if it is a control. That never ends, because a control keeps its value after its binding. */
export function guard(element: Element | undefined): void {
    if (element?.matches(INPUTS) && !guarded.has(element)) {
        const control = element as HTMLInputElement;
        guarded.set(control, TEXT_TYPES.has(control.type) ? new ControlUndo(control) : undefined);
        if (control.type === "number" || isDate(control)) {
            followKeys(control);
        }
        // The attributes that tell this can change later.
        isSecret(control);
        preventRestoring(control);
    }
}

/** Whether a control is or was bound. */
export const isGuarded = (control: Element): boolean => guarded.has(control);

export const undoOf = (element: Element | undefined): ControlUndo | undefined => element && guarded.get(element);
