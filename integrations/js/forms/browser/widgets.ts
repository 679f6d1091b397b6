// Supports widgets that draw a control themselves, such as searchable selects and date pickers.
//
// A widget that hides its input, as flatpickr does on phones and with altInput, is created after the binding, because hiding makes an
// early change look like the rendered value. After a reload, flatpickr may show an unfinished text as another date, marked as not saved.

import { capture } from "../../internal/listen.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import type { Control } from "../model/values.js";

/* Some widgets delay their event by up to 300 ms. */
const EVENT_WAIT_MILLIS = 350;

/** The controls whose events are no edits at present. */
export const updating = new WeakSet<Element>();

/** Set by a framework that has its own copy of the values of controls. */
export const formModel: {
    /** Called before the binding sets the values of controls. Its result is called afterwards. */
    watch?: (controls: readonly Control[]) => () => void;
    /** Whether the text of a control comes from the framework, not from the user. */
    hasFilled?: (control: Control) => boolean;
} = {};

/** Runs a function that sets the values of controls. */
export function changeValues(controls: readonly Control[], change: () => unknown): void {
    const changed = formModel.watch?.(controls);
    change();
    changed?.();
}

/** Tells the page that the binding has changed the value of a control, or whether it is disabled. */
export function announceUpdate(control: Element): void {
    const view = control.ownerDocument.defaultView;
    if (view && !updating.has(control)) {
        updating.add(control);
        control.dispatchEvent(new view.Event("thalweg-update", { bubbles: true }));
        updating.delete(control);
    }
}

/** Whether the listeners of that event are running. What a widget reports meanwhile is no edit. */
export const isUpdating = (control: Element): boolean => updating.has(control);

/** Calls a function shortly after clicks and the Enter key, by which users choose in widgets. Their popups can be anywhere. */
export function afterGestures(listener: () => void): Unsubscribe {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const schedule = (event: Event) => {
        if (event.type === "pointerup" || (event as KeyboardEvent).key === "Enter") {
            clearTimeout(timer);
            timer = setTimeout(listener, EVENT_WAIT_MILLIS);
        }
    };
    return all(capture(["pointerup", "keyup"], schedule), () => clearTimeout(timer));
}
