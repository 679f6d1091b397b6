// Pauses a page that nobody has used for the timeout of its session. Each request for a token would keep that session alive.

import { RESUME, UNATTENDED } from "../internal/unattended.js";
import { outsideZone } from "../internal/zones.js";

/* Screen readers and dictation can work without keys or a pointer. Becoming visible is no use, because kiosks rotate their tabs. */
const USES = ["keydown", "pointerdown", "pointermove", "wheel", "click", "input", "pageshow"];

interface Attendance {
    /** In milliseconds, by the URL below which a backend has its routes. */
    readonly timeouts: Map<string, number>;
    used?: number;
    isAnnounced?: boolean;
}

/* document.js has its own copy of this module, and the page must get each event once. */
const page: Attendance = ((globalThis as Record<symbol, Attendance | undefined>)[Symbol.for("thalweg.attendance")] ??= {
    timeouts: new Map(),
});
const { timeouts } = page;

const exceeds = (timeout = Infinity): boolean =>
    Date.now() - page.used! >= timeout &&
    !document.head.querySelector("meta[name=thalweg-session][content=keep-alive]");

const isUnattended = (): boolean => [...timeouts.values()].some((timeout) => exceeds(timeout));

function use({ isTrusted }: Event): void {
    if (isTrusted) {
        const hasReturned = isUnattended();
        page.used = Date.now();
        page.isAnnounced = false;
        if (hasReturned) {
            dispatchEvent(new Event(RESUME));
        }
    }
}

/* Adding a listener again has no effect. */
function watch(view: Window): void {
    USES.forEach((type) => view.addEventListener(type, use, { capture: true, passive: true }));
    view.addEventListener("blur", watchFrame);
}

/* The events of a frame, such as that of another editor, do not reach the page. Firefox names the frame only after the event. */
function watchFrame({ currentTarget }: Event): void {
    setTimeout(() => {
        const view = ((currentTarget as Window).document.activeElement as Partial<HTMLIFrameElement> | null)
            ?.contentDocument?.defaultView;
        if (view) {
            watch(view);
        }
    });
}

/** Notes what a backend has said about its session. Workers and servers have no user to wait for. */
export function noteSessionTimeout(backend: string, seconds: unknown): void {
    const view = (globalThis.document as Document | undefined)?.defaultView;
    if (view && typeof seconds === "number" && seconds > 0) {
        timeouts.set(backend, seconds * 1000);
        page.used ??= Date.now();
        Reflect.set(globalThis, UNATTENDED, isUnattended);
        outsideZone(() => watch(view));
    } else {
        timeouts.delete(backend);
    }
}

/** Returns whether the page must send no request to a backend. The first such result after a use announces the pause. */
export function pauses(backend: string): boolean {
    const isPaused = exceeds(timeouts.get(backend));
    if (isPaused && !page.isAnnounced) {
        page.isAnnounced = true;
        // A listener may edit, and the caller may be a client in the middle of a message.
        setTimeout(() => dispatchEvent(new Event("thalweg-pause")));
    }
    return isPaused;
}
