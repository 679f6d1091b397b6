// Finds what a thalweg-document binds, and keeps users from entering what nothing would save.

import { DIALOG } from "../internal/dialogs.js";

export const ELEMENTS = "thalweg-editor, thalweg-threads, thalweg-history, thalweg-status, thalweg-people";
/* Other forms are not bound, so that a search cannot write a column. */
const DIALOG_FORMS = "form[method=dialog]:not([data-unbound])";
/** The forms of the record. Those in a row belong to that row; Vue and React put them into its template element at first. */
export const FORMS = `${DIALOG_FORMS}:not([data-thalweg-row], [data-thalweg-row] *, template *)`;
/** The attribute of bound forms and elements. A morph removes it, because the server's HTML lacks it. */
export const LIVE = "data-thalweg-live";

const BLOCKED = "data-thalweg-blocked";
/* Users must still be able to leave a dialog. */
const CANCEL =
    `:is([formnovalidate], [type=reset], :is(${DIALOG}) [type=button])` +
    ":not([data-thalweg-save], [data-set], [data-add], [data-remove], [data-move])";
const FAILURE = "data-thalweg-failure";
/* The messages of the elements are in a module, which may be what has failed. */
const TEXTS = {
    en: {
        old: "This browser is too old to edit here.",
        failed: "Editing could not be started. Please reload the page.",
    },
    de: {
        old: "Dieser Browser ist zu alt, um hier zu bearbeiten.",
        failed: "Die Bearbeitung konnte nicht gestartet werden. Bitte laden Sie die Seite neu.",
    },
};

export type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement | HTMLButtonElement;

/** Returns the descendants that match a selector, except those inside Thalweg's elements and inside other documents. */
export const own = <E extends Element>(host: Element, selector: string): E[] =>
    [...host.querySelectorAll<E>(selector)].filter(
        (each) => each.parentElement!.closest(`thalweg-document, ${ELEMENTS}`) === host,
    );

/** Returns whether a control belongs to a form that is bound, or will be. */
export function isInForm(host: Element, control: Control): boolean {
    // The binding hides the controls of a new row from the browser's form.
    const form = control.form ?? control.closest("[data-new-row]")?.closest("form");
    return form != null && form.matches(DIALOG_FORMS) && host.contains(form);
}

/** Makes the controls of the bound forms read-only, or undoes that. Users can still copy what they have typed. */
export function block(host: Element, blocked: boolean): void {
    if (!blocked) {
        for (const control of own(host, `[${BLOCKED}]`)) {
            control.removeAttribute(control.getAttribute(BLOCKED)!);
            control.removeAttribute(BLOCKED);
        }
        return;
    }
    const mark = (element: Element, attribute: string) => {
        element.setAttribute(attribute, "");
        element.setAttribute(BLOCKED, attribute);
    };
    for (const control of own<Control>(host, "input, textarea, select, button")) {
        if (isInForm(host, control) && !control.matches(`[data-unbound], [disabled], [readonly], ${CANCEL}`)) {
            mark(control, control.matches(":read-write") ? "readonly" : "disabled");
        }
    }
    // Without a document, these would say "Loading…" for good.
    own(host, `:is(thalweg-threads, thalweg-history):not([${LIVE}], [hidden])`).forEach((each) => mark(each, "hidden"));
}

/** Runs a function that ends the bindings, and leaves copies of their rows in the page. The next binding removes these. */
export function keepingRows(host: Element, unbind: () => void): void {
    const copies = own(host, "[data-rows] > [data-thalweg-row]:not([data-thalweg-row] *)").map((row) => {
        const copy = row.cloneNode(true) as Element;
        // Unlike values and ticks, the chosen options are not cloned.
        const options = row.querySelectorAll("option");
        copy.querySelectorAll("option").forEach((option, index) => (option.selected = options[index]!.selected));
        return { list: row.parentElement!, row, copy };
    });
    unbind();
    copies.forEach(({ list, row, copy }) => row.isConnected || list.append(copy));
}

/** Says that editing is impossible. */
export function showFailure(host: Element, reason: "old" | "failed"): void {
    const note = document.createElement("p");
    note.className = "thalweg-error";
    note.textContent =
        TEXTS[/^de\b|^de_/i.test(host.closest("[lang]")?.getAttribute("lang") ?? "") ? "de" : "en"][reason];
    note.setAttribute("role", "alert");
    note.setAttribute(FAILURE, "");
    own(host, `[${FAILURE}]`).forEach((each) => each.remove());
    host.prepend(note);
    block(host, true);
}

/** Turbo and htmx restore copies of pages. The editor in such a copy would accept keys, and lose them. */
export function clearCopy(host: Element): void {
    for (const editor of own<Element & { container?: unknown }>(host, "thalweg-editor").filter(
        ({ container }) => !container,
    )) {
        editor.querySelectorAll("[contenteditable]").forEach((each) => each.removeAttribute("contenteditable"));
        editor.querySelectorAll(".thalweg-editor-bar").forEach((each) => each.remove());
    }
    own(host, `[${FAILURE}]`).forEach((each) => each.remove());
    block(host, false);
}
