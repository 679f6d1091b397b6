// Supports widgets that draw a control themselves, such as searchable selects and date pickers.

import type { Unsubscribe } from "../stores/store.js";

/* Some widgets delay their event by up to 300 ms. */
const PATIENCE_MILLIS = 350;

const updating = new WeakSet<Element>();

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
    const page = globalThis.document as Document | undefined;
    const types = ["pointerup", "keyup"];
    let timer: ReturnType<typeof setTimeout> | undefined;
    const schedule = (event: Event) => {
        if (event.type === "pointerup" || (event as KeyboardEvent).key === "Enter") {
            clearTimeout(timer);
            timer = setTimeout(listener, PATIENCE_MILLIS);
        }
    };
    types.forEach((type) => page?.addEventListener(type, schedule, true));
    return () => {
        clearTimeout(timer);
        types.forEach((type) => page?.removeEventListener(type, schedule, true));
    };
}
