// Pressing the mouse button leaves a control. If its error appeared at once, the target of the click would move from under the pointer.

import type { Unsubscribe } from "../stores/store.js";
import { capture } from "./listen.js";

/* Menus, dragging and disabled controls can keep `mouseup` from the page. */
const MAX_PRESS_MILLIS = 1000;

let waiting: (() => void)[] | undefined;
let latest: WeakRef<Event> | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

function release(): void {
    const changes = waiting;
    waiting = undefined;
    clearTimeout(timer);
    changes?.forEach((change) => change());
}

/** Follows the mouse button until the returned function is called. A tap causes the same events. */
export function watchPresses(): Unsubscribe {
    const record = (event: Event) => {
        // The listener of another caller must not end the press that has just begun.
        if (event !== latest?.deref()) {
            latest = new WeakRef(event);
            release();
            if (event.type === "mousedown" && event.isTrusted) {
                waiting = [];
                timer = setTimeout(release, MAX_PRESS_MILLIS);
            }
        }
    };
    return capture(["keydown", "mouseup", "mousedown"], record);
}

export const isPressed = (): boolean => waiting !== undefined;

/** Changes the layout now, or when the mouse button is released. The click then has its target, but its listeners have not run. */
export const afterPress = (change: () => void): void => (waiting ? void waiting.push(change) : change());
