// Tells the values that a user enters into a component from those that it reports by itself, such as a number within its limits.

/* Assistive technology clicks without a pointer. A choice can also end a press that began before the field has changed. */
const ACTIONS = ["pointerdown", "pointermove", "pointerup", "click", "keydown", "beforeinput", "input", "change"];
const LEAVING = ["blur", "focusout"];
/* Components with segments, steps or suggestions handle these keys without an input event. */
const EDITING_KEYS = /^(\d|Backspace|Delete|ArrowUp|ArrowDown)$/;

/* How many actions of the user the page has seen. */
let count = 0;
let latestTyping: { readonly target: EventTarget | undefined; readonly count: number } | undefined;
let latestLeaving: Event | undefined;

function record(event: Event): void {
    const { type, isTrusted, buttons } = event as PointerEvent;
    if (LEAVING.includes(type)) {
        latestLeaving = event;
    } else if (isTrusted && (type !== "pointermove" || buttons > 0)) {
        count++;
        if (type === "input" || (type === "keydown" && EDITING_KEYS.test((event as KeyboardEvent).key))) {
            latestTyping = { target: event.composedPath()[0], count };
        }
    }
}

/** Returns the present moment, for `hasActedSince`. The first call begins to follow the user. */
export function presentMoment(): number {
    // Adding a listener again has no effect.
    [...ACTIONS, ...LEAVING].forEach((type) =>
        globalThis.document?.defaultView?.addEventListener(type, record, { capture: true, passive: true }),
    );
    return count;
}

/**
 * Returns whether the user has acted anywhere in the page, because menus and calendars are outside their control. While a control is
 * losing the focus, only typing in that control counts.
 *
 * @param hasTyped whether the field is known to have a typed text
 */
export function hasActedSince(moment: number, hasTyped: boolean): boolean {
    // An event has no path once it has been dispatched.
    const left = latestLeaving?.composedPath()[0];
    return count > moment && (!left || hasTyped || (latestTyping?.target === left && latestTyping.count > moment));
}
