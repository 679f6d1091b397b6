// Remembers the keys of a typo in a number, and of an incomplete date. Browsers give such a control an empty value.

import { isDate } from "../model/values.js";

const typed = new WeakMap<Element, string>();

/** Follows a control for a number or a date. */
export function followKeys(control: HTMLInputElement): void {
    const isNumber = !isDate(control);
    const digitOf = (event: Event) => /^\d$/.exec((event as KeyboardEvent).key)?.[0];
    // The segments of a date cause no input events while one of them is empty.
    control.addEventListener(isNumber ? "beforeinput" : "keydown", (event) => {
        const before = isNumber && !control.validity.badInput ? control.value : keysIn(control);
        typed.set(control, before + ((event as InputEvent).data ?? digitOf(event) ?? ""));
    });
    for (const type of ["input", "keyup"]) {
        // After a leading zero, a date still counts as empty.
        control.addEventListener(
            type,
            (event) => control.validity.badInput || (!control.value && digitOf(event)) || typed.delete(control),
        );
    }
}

/** Returns what the user has typed since a control last had a value, after that value if it was a number. */
export const keysIn = (control: Element | undefined): string => typed.get(control!) ?? "";
