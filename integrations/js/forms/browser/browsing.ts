// Tells whether a key is taking the user through the values of a control, each of which the control reports as chosen.

import { capture } from "../../internal/listen.js";
import type { Unsubscribe } from "../../stores/store.js";

const RADIO = "[type=radio], [role=radio]";
const BROWSABLE = `select, [role=combobox]:not(input), [type=number], [type=range], [role=slider], ${RADIO}`;

/* The key that is down in such a control. */
let pressed = "";

/** Follows the keys of the page until the returned function is called. */
export function watchBrowsing(): Unsubscribe {
    const record = (event: Event) => {
        const { type, key, altKey } = event as KeyboardEvent;
        const target = event.composedPath()[0] as Partial<Element>;
        pressed = type === "keydown" && !altKey && target.matches?.(key === " " ? "select" : BROWSABLE) ? key : "";
    };
    return capture(["keydown", "keyup", "pointerdown"], record);
}

/** @param begun whether earlier keys have changed the value. Only then is a space part of an option's name */
export const isBrowsing = (begun: boolean): boolean =>
    /^(Arrow|Page|Home|End|\S$)/u.test(pressed) || (begun && pressed === " ");

/** Whether a key is moving the focus to the next button of a radio group. */
export const isBrowsingTo = (next: Element): boolean => isBrowsing(false) && next.matches(RADIO);
