// Whether a user is at the page. Requests for an absent one would keep their session alive.

import { isUnattended, RESUME } from "../internal/unattended.js";
import type { Unsubscribe } from "../stores/store.js";

const IDLE_MILLIS = 5 * 60_000;
const USES = ["keydown", "pointerdown", "pointermove", "wheel"];

/* Loading a page is a use, but adding an element to it is none. */
let used = Date.now();

export const isPresent = (): boolean => !document.hidden && Date.now() - used < IDLE_MILLIS && !isUnattended();

/** @param returned called when the page becomes visible, or is used again after a pause */
export function watchActivity(returned: () => void): Unsubscribe {
    const end = new AbortController();
    // Each caller must notice the pause, although the first one ends it for all.
    let seen = used;
    const use = ({ type }: Event) => {
        const hasReturned = type === "visibilitychange" || Date.now() - seen >= IDLE_MILLIS;
        if (!document.hidden) {
            seen = used = Date.now();
            if (hasReturned) {
                returned();
            }
        }
    };
    [...USES, "visibilitychange"].forEach((type) =>
        document.addEventListener(type, use, { capture: true, passive: true, signal: end.signal }),
    );
    // The use that ends a pause comes next.
    addEventListener(RESUME, () => (seen = 0), end);
    return () => end.abort();
}
