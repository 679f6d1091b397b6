// Remembers the keys of a typo in a number, and of an incomplete date. Browsers give such a control an empty value.

import { isDate } from "../model/values.js";

const typed = new WeakMap<Element, string>();

/** Follows a control for a number or a date. */
export function followKeys(control: HTMLInputElement): void {
    const isNumber = !isDate(control);
    // The segments of a date cause no input events while one of them is empty.
    control.addEventListener(isNumber ? "beforeinput" : "keydown", (event) => {
        const { key, data = /^\d$/.exec(key)?.[0] } = event as Partial<InputEvent> & KeyboardEvent;
        typed.set(control, (control.validity.badInput ? keysIn(control) : isNumber ? control.value : "") + (data ?? ""));
    });
    ["input", "keyup"].forEach((type) => control.addEventListener(type, () => control.validity.badInput || typed.delete(control)));
}

/** Returns what the user has typed since a control last had a value, after that value if it was a number. */
export const keysIn = (control: Element | undefined): string => typed.get(control!) ?? "";
