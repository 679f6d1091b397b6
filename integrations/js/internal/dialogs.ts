// The buttons and dialogs of forms. They work without the elements and their stylesheet.

import { acceptClick } from "./clicks.js";
import { create } from "./create.js";
import { addLook } from "./look.js";

export const DIALOG = "dialog, [role=dialog], [role=alertdialog]";

export function button(label: string, action: (pressed: HTMLElement) => void): HTMLElement {
    const element = create("button", { type: "button", textContent: label });
    element.addEventListener("click", (event) => acceptClick(event, element) && action(element));
    return element;
}

/** Returns a dialog that a message names. It is not in the page yet. */
export function createDialog(className: string, message: Element): HTMLDialogElement {
    const dialog = create("dialog", { className });
    dialog.setAttribute("role", "alertdialog");
    dialog.setAttribute("aria-labelledby", message.id);
    // Back would otherwise restore a copy that nothing closes.
    dialog.setAttribute("data-turbo-temporary", "");
    dialog.append(message);
    addLook(document.documentElement);
    return dialog;
}
