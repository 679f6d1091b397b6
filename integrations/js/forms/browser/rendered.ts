// The values that the HTML of a page has, and what the user has changed in them before the document was open.
//
// A change is written if the stored value is still that of the HTML, or if a text fills an empty field, unless the page is revisited.
// Otherwise a text is held, and a choice or the text of a SharedString is returned; a removed tick comes back. If the control of a
// text still has the focus, the user goes on editing. A change in a row that is gone, or that has no identifier, is always returned.
// In the copy of a bound control, the value with which it was restored counts as that of the HTML.

import { isActive } from "../../internal/focus.js";
import { sameJson } from "../../internal/json.js";
import { chosenIn, isChoice, isSelect, isTyping, type Control } from "../model/values.js";
import { asRestored } from "./copies.js";
import { INPUTS } from "./inputs.js";
import { formModel } from "./widgets.js";

/** Whether the browser may have filled in the values of an earlier visit of the page. */
export function isRevisited(): boolean {
    const navigation = performance.getEntriesByType?.("navigation")[0] as PerformanceNavigationTiming | undefined;
    return ["reload", "back_forward"].includes(navigation?.type ?? "");
}

/** Records the value to which an input is reset if it is hidden, because the attribute then follows each assignment. */
export function noteDefault(input: HTMLInputElement): void {
    input.dataset.thalwegDefault ??= input.defaultValue;
}

/** Gives a control the value of its HTML, as the reset of a form does. */
export function reset(control: Control): void {
    if (isSelect(control)) {
        const options = [...control.options];
        options.forEach((option) => (option.selected = option.defaultSelected));
        if (!control.multiple && control.size <= 1 && !options.some((option) => option.defaultSelected)) {
            control.selectedIndex = options.findIndex((option) => !option.disabled);
        }
    } else if (isChoice(control)) {
        (control as HTMLInputElement).checked = (control as HTMLInputElement).defaultChecked;
    } else if (control.type === "hidden") {
        control.value = control.dataset.thalwegDefault ?? control.value;
    } else if (control.value !== control.defaultValue || control.validity.badInput) {
        control.value = control.type === "file" ? "" : control.defaultValue;
    }
}

/** Returns a copy of a control as the page first showed it. Browsers normalize the values of the HTML, such as times. */
export function asRendered(control: Control): Control {
    const restored = asRestored(control);
    const copy = restored ?? (control.cloneNode(true) as Control);
    if (!restored) {
        reset(copy);
    }
    return copy;
}

/** Whether the text of a control that has never been bound differs from that of its HTML. */
export function isTypedEarly(control: Control): boolean {
    return (
        (isTyping(control) || control.type === "range" || control.type === "color") &&
        !formModel.hasFilled?.(control) &&
        (control.validity.badInput ||
            ((control.value !== control.defaultValue || asRestored(control) !== undefined) &&
                control.value !== asRendered(control).value))
    );
}

/** Whether the user has made a choice in a control that has never been bound. */
export function isChosenEarly(control: Control): boolean {
    const restored = isChoice(control) && asRestored(control);
    return restored
        ? !sameJson(chosenIn([control]), chosenIn([restored]))
        : isChoice(control) && wasEdited(control) === true;
}

/** Whether the user is in a control inside an element that has never been bound, or has changed one. */
export function isUsedEarly(element: Element): boolean {
    return [...element.querySelectorAll<Control>(INPUTS)].some(
        (each) => isActive(each) || isTypedEarly(each) || isChosenEarly(each),
    );
}

/** Whether the user has changed a control and left it; undefined in a browser that cannot tell a user from a mask. */
export const wasEdited = (control: Control): boolean | undefined =>
    globalThis.CSS?.supports?.("selector(:user-valid)") ? control.matches(":user-valid, :user-invalid") : undefined;
