// Tells a dialog that the user has dismissed from one that the page has taken away. Component libraries have no common event for that.

import { DIALOG } from "../../internal/dialogs.js";

const SAVE_BUTTON = ":is(button, input)[data-thalweg-save]";
/* A click on one of these goes on with the work. */
const EDITING = `${SAVE_BUTTON}, input:not([type=button], [type=reset], [type=submit]), textarea, select, label, [role=option]`;
/* Some libraries close a dialog when a press outside begins. */
const ACTIONS = ["keydown", "pointerdown", "click", "input"];
const POLL_MILLIS = 50;

/* The page's address at the user's last action, if that can have dismissed a dialog. */
let dismissedAt: string | undefined;
let actions = 0;

/** Returns how many actions of the user the page has seen. */
export const actionCount = (): number => actions;

function record(event: Event): void {
    const { type, key, repeat, isTrusted } = event as KeyboardEvent;
    if (isTrusted && !repeat) {
        const dismisses =
            type === "keydown"
                ? key === "Escape"
                : type !== "input" && !(event.composedPath()[0] as Partial<Element>).closest?.(EDITING);
        dismissedAt = dismisses ? location.href : undefined;
        actions++;
    }
}

/** Follows the user from now on, because a dialog can outlast its bindings. The listener runs before the page handles an action. */
export function watchActions(listener: () => void): void {
    // Adding a listener again has no effect.
    ACTIONS.forEach((type) =>
        [record, listener].forEach((each) => globalThis.document?.defaultView?.addEventListener(type, each, true)),
    );
}

/** Call it if the user's last action must not discard values, for example because it has changed one. */
export function ruleOutDismissal(): void {
    dismissedAt = undefined;
}

/** Call it for an Escape that has had another effect. The dialogs of libraries ignore a prevented default. */
export function keepDialogOpen(event: Event): void {
    event.preventDefault();
    if ((event.target as Element).closest(DIALOG)) {
        event.stopPropagation();
    }
}

export const isShown = (element: Element): boolean => element.getClientRects().length > 0;

/** Whether the user has dismissed a dialog, and it is gone. */
export function isDismissed(dialog: Element): boolean {
    // Bootstrap hides one modal to show another.
    const isOnlyHidden =
        dialog.isConnected && dialog.localName !== "dialog" && dialog.querySelector(SAVE_BUTTON) !== null;
    // After a swap, the new thalweg-document binds its form only when the backend has responded.
    const awaitsBinding = (button: Element) =>
        button.closest(DIALOG) && isShown(button) && !button.closest("[data-thalweg-live]");
    return (
        dismissedAt !== undefined &&
        dismissedAt === location.href &&
        !isShown(dialog) &&
        !isOnlyHidden &&
        ![...document.querySelectorAll(`thalweg-document ${SAVE_BUTTON}`)].some(awaitsBinding)
    );
}

/** Calls a listener when the user has dismissed Bootstrap's modal around an element, or the one that has taken its place. */
export function onModalDismissal(element: Element, listener: () => void, until: AbortController): void {
    const modal = element.closest(".modal");
    let dismissed: string | undefined;
    const on = (type: string, handle: () => void) =>
        modal?.ownerDocument.addEventListener(`${type}.bs.modal`, handle, until);
    on("hide", () => (dismissed = dismissedAt));
    on("show", () => (dismissed = undefined));
    // The page can still show another modal in its own listener.
    on("hidden", () => setTimeout(() => dismissed && !isShown(modal!) && listener()));
}

/** Waits until a dialog has gone, and calls the listener if the user has dismissed it. No event tells of that. */
export function onDismissal(dialog: Element, listener: () => void): void {
    if (isShown(dialog)) {
        setTimeout(() => onDismissal(dialog, listener), POLL_MILLIS);
    } else if (isDismissed(dialog)) {
        listener();
    }
}
