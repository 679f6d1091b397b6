// Estimates whether the user has seen a change. Users type without looking, but they look when they click, press Escape or pause.

import { capture } from "../../internal/listen.js";
import type { Unsubscribe } from "../../stores/store.js";

const PAUSE_MILLIS = 5000;

/* The user has seen what has changed before this time. */
let looked = -Infinity;
let latestKey = -Infinity;
let isKeyDown = false;
let reached: WeakRef<EventTarget> | undefined;

/** Call it when the user has evidently looked at the page. */
export function noteLook(): void {
    looked = performance.now();
}

/** Returns whether the user may have missed a change. @param time that of `performance.now()` */
export const isUnnoticed = (time: number | undefined): boolean =>
    time !== undefined && time > looked && performance.now() - Math.max(time, latestKey) < PAUSE_MILLIS;

/** Whether a key, such as Tab, has given the focus to an element. */
export const isReachedByKey = (element: Element | undefined): boolean =>
    element !== undefined && reached?.deref() === element;

/** Follows the user until the returned function is called. */
export function watchAttention(): Unsubscribe {
    const record = (event: Event) => {
        const { type, key } = event as KeyboardEvent;
        const now = performance.now();
        if (type === "focusin") {
            reached = isKeyDown ? new WeakRef(event.composedPath()[0]!) : reached;
        } else if (type === "pointerdown" || key === "Escape") {
            looked = now;
            isKeyDown = false;
        } else if (type === "keyup") {
            isKeyDown = false;
        } else {
            looked = now - latestKey < PAUSE_MILLIS ? looked : Math.max(looked, now - PAUSE_MILLIS);
            latestKey = now;
            isKeyDown ||= type === "keydown";
        }
    };
    return capture(["keydown", "beforeinput", "keyup", "pointerdown", "focusin"], record);
}
