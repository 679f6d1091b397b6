// Keeps the controls of Angular's reactive forms in step with a binding. They learn of a value only through events.

import { formModel, isUpdating, updating } from "../forms/browser/widgets.js";
import { isBound } from "../forms/field/controls.js";
import { chosenIn, isChoice, isSelect, type Control } from "../forms/model/values.js";
import { adapterListeners } from "../internal/adapters.js";
import type { Unsubscribe } from "../stores/store.js";

const roots = new WeakSet<Element>();
const typedIn = new WeakSet<EventTarget>();

const isReactive = (element: Element | null): boolean =>
    element !== null && (roots.has(element) || isReactive(element.parentElement));

const valueOf = (control: Control) => (isChoice(control) ? JSON.stringify(chosenIn([control])) : control.value);

function report(control: Control): void {
    // Angular takes the value of any radio button that sends an event.
    if (
        !isUpdating(control) &&
        control.type !== "output" &&
        (control.type !== "radio" || control.matches(":checked"))
    ) {
        updating.add(control);
        ["input", "change"].forEach((type) => control.dispatchEvent(new Event(type, { bubbles: true })));
        updating.delete(control);
    }
}

function watch(controls: readonly Control[]): () => void {
    const watched = controls.filter(isReactive);
    const before = watched.map(valueOf);
    return () => watched.filter((control, i) => valueOf(control) !== before[i]).forEach(report);
}

/** Sends `input` and `change` for each value that a binding changes inside an element. */
export function reportValues(root: HTMLElement): Unsubscribe {
    formModel.watch = watch;
    // The initial value of a `FormControl` would otherwise count as typed before the document was open.
    formModel.hasFilled = (control) => isReactive(control) && !typedIn.has(control);
    const typed = ({ target }: Event) => target && typedIn.add(target);
    roots.add(root);
    root.addEventListener("input", typed, true);
    return () => {
        roots.delete(root);
        root.removeEventListener("input", typed, true);
    };
}

function problemOf(control: Control): string | undefined {
    if (isSelect(control) && [...control.options].some(({ value }) => /^\d+: /.test(value))) {
        return "would store Angular's ids of its options. Use value instead of ngValue, and no form control on a select with multiple";
    }
    if (control.type === "radio" && !control.hasAttribute("value")) {
        return 'would store "on". Add [attr.value] beside [value]';
    }
    return isReactive(control)
        ? undefined
        : "has a FormControl that misses the edits of other users. Pass { reactive: true } as the third argument of injectForm";
}

/** Warns once about each name inside an element for which Angular and the document would have different values. */
export function warnOfControls(root: HTMLElement): Unsubscribe {
    const warned = new Set<string>();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const check = () => {
        for (const control of root.querySelectorAll<Control>(".ng-pristine, .ng-dirty")) {
            const name = control.dataset.name ?? control.name;
            const problem = isBound(control) && !warned.has(name) && problemOf(control);
            if (problem) {
                warned.add(name);
                console.warn(`Thalweg: the control "${name}" ${problem}.`);
            }
        }
    };
    const scanned = (element: Element) => {
        if (element === root) {
            // Angular may not have set its classes yet.
            clearTimeout(timer);
            timer = setTimeout(check);
        }
    };
    adapterListeners.add(scanned);
    return () => {
        clearTimeout(timer);
        adapterListeners.delete(scanned);
    };
}
