// Keeps the browser from putting outdated values into controls, which would then count as entered.

import type { Control } from "./values.js";

const AUTOCOMPLETE = "autocomplete";

const guarded = new WeakSet<Element>();
/* The controls with a hint for autofill, such as "email". */
const hinted = new Set<WeakRef<Element>>();

function replaceHints(event: Event): void {
    for (const reference of hinted) {
        const control = reference.deref();
        const hint = control?.getAttribute(AUTOCOMPLETE);
        if (control && hint != null) {
            control.setAttribute(AUTOCOMPLETE, "off");
            event.currentTarget!.addEventListener("pageshow", () => control.setAttribute(AUTOCOMPLETE, hint), { once: true });
        }
    }
}

/* After Back or a reload, browsers restore the values of the earlier visit, perhaps of another user. Only "off" prevents that. */
function preventRestoring(control: Control): void {
    if (!control.hasAttribute(AUTOCOMPLETE)) {
        control.setAttribute(AUTOCOMPLETE, "off");
    } else if (control.getAttribute(AUTOCOMPLETE) !== "off") {
        hinted.forEach((reference) => reference.deref() ?? hinted.delete(reference));
        hinted.add(new WeakRef(control));
        globalThis.document?.defaultView?.addEventListener("pagehide", replaceHints);
    }
}

/* Chromium keeps its undo steps when a script replaces the value. A redo then adds their text to the new one. */
function limitUndo(control: Control): void {
    let entered = control.value;
    /* The latest value from a script, and how many steps after it can be redone. */
    let replaced: { readonly value: string; undone: number } | undefined;
    const element: HTMLElement = control;
    element.addEventListener("input", () => (entered = control.value), true);
    element.addEventListener("beforeinput", (event) => {
        if (control.value !== entered) {
            replaced = { value: entered = control.value, undone: 0 };
        }
        if (replaced && event.inputType.startsWith("history")) {
            const isUndo = event.inputType === "historyUndo";
            if (isUndo ? control.value === replaced.value : replaced.undone === 0) {
                event.preventDefault();
            } else {
                replaced.undone += isUndo ? 1 : -1;
            }
        }
    });
}

/** Guards an element if it is a control. That never ends, because a control keeps its value after its binding. */
export function guard(element: Element | undefined): void {
    if (element?.matches("input, textarea, select") && !guarded.has(element)) {
        guarded.add(element);
        preventRestoring(element as Control);
        limitUndo(element as Control);
    }
}
