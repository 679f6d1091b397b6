// Takes the keys of a user whose row was removed. Users type without looking, so their next Tab would select a value of another row.

import { create } from "../../internal/create.js";
import { button, createDialog, DIALOG } from "../../internal/dialogs.js";
import { activeElement, isActive } from "../../internal/focus.js";
import { elementId } from "../../internal/hash.js";
import { capture } from "../../internal/listen.js";
import { afterPress } from "../../internal/press.js";
import type { Kept } from "../../stores/kept.js";
import type { Unsubscribe } from "../../stores/store.js";
import { typedValuesOf } from "../../stores/typed.js";
import { isUserEvent } from "../browser/focus.js";
import { INPUTS } from "../browser/inputs.js";
import { selectedIn } from "../browser/selection.js";
import type { Field } from "../field/field.js";
import { DISMISS, ROW_REMOVED } from "../model/problems.js";
import { isTyping } from "../model/values.js";
import type { Scope } from "../scope.js";

/** An element and its ancestors, each with the element that followed it. */
type Path = readonly { readonly element: Element; readonly next: Element | null }[];

const pathOf = (element: Element | null | undefined): Path =>
    element ? [{ element, next: element.nextElementSibling }, ...pathOf(element.parentElement)] : [];

/* The following row gets the focus as a whole, so that no key changes it before the user has chosen a control. */
function focusAfter(path: Path): void {
    for (const each of [
        ...path.map(({ next }) => next),
        ...path.map(({ element }) => element),
    ] as (HTMLElement | null)[]) {
        if (each?.isConnected && each.tabIndex < 0 && !each.hasAttribute("tabindex")) {
            each.tabIndex = -1;
            each.addEventListener("blur", () => each.removeAttribute("tabindex"), { once: true });
        }
        each?.focus();
        if (each && isActive(each)) {
            return;
        }
    }
}

/**
 * Shows the notice, whose box begins with what the user had typed into the row. When they leave it, its text is a returned value.
 *
 * @param replaces whether the next keys were to replace that text, and so are a value of their own
 */
function showNotice(scope: Scope, typed: Kept, path: Path, replaces: boolean): void {
    const { unsaved } = scope.page;
    const around = path.find(({ element }) => element.isConnected)?.element ?? document.body;
    const message = create("p", { id: elementId() });
    const notice = Object.assign(createDialog("thalweg-removed", message), { open: true, tabIndex: -1 });
    const box = create("textarea", { value: typed.secret ? "" : typed.text, readOnly: !!typed.secret, rows: 3 });
    message.textContent = scope.describe(ROW_REMOVED, around);
    box.value += replaces && box.value !== "" ? "\n" : "";
    const values = typedValuesOf(scope.container);
    const entered = () => ({ ...typed, text: box.value.trim() || typed.text });
    let stopWaiting: Unsubscribe | undefined;
    const wait = () => {
        const previous = stopWaiting;
        stopWaiting = entered().text === "" ? undefined : unsaved.wait(entered());
        previous?.();
    };
    // The end of the field's binding returns its text, which the status would show beside this notice.
    const takeOver = () => {
        const returned = values.returned.findLast(({ name, text }) => name === typed.name && text === typed.text);
        if (returned) {
            stopTakingOver();
            returned.dismiss();
        }
    };
    const stopTakingOver = values.subscribe(takeOver);
    const closed = new AbortController();
    const observer = new MutationObserver(() => notice.isConnected || close());
    const close = () => {
        closed.abort();
        observer.disconnect();
        notice.remove();
        afterPress(() => {
            stopTakingOver();
            unsaved.giveBack(entered());
            stopWaiting?.();
        });
    };
    const goOn = () => {
        close();
        focusAfter(path);
    };
    box.addEventListener("input", wait);
    notice.addEventListener("keydown", (event) => {
        if (!event.isComposing && (event.key === "Escape" || event.key === "Tab")) {
            // A dialog around the form must not act on these.
            event.preventDefault();
            event.stopPropagation();
            if (event.key === "Escape") {
                goOn();
            } else if (/.$/.test(box.value)) {
                box.value += "\n";
            }
        }
    });
    notice.addEventListener(
        "focusout",
        ({ relatedTarget }) => {
            // The box stays active while the user is in another window.
            if (!notice.contains(relatedTarget as Node | null) && !isActive(box)) {
                close();
            }
        },
        closed,
    );
    box.setAttribute("aria-labelledby", message.id);
    notice.style.cssText = "position: fixed; inset: 1em 1em auto; margin: auto; max-width: 30em; z-index: 2147483647";
    box.style.cssText = "display: block; box-sizing: border-box; width: 100%; margin-bottom: 1em";
    notice.append(box, button(scope.describe(DISMISS, around), goOn));
    // Outside a modal dialog, nothing can have the focus.
    (around.closest(DIALOG) ?? document.body).append(notice);
    observer.observe(document, { subtree: true, childList: true });
    wait();
    takeOver();
    box.focus();
    box.setSelectionRange(box.value.length, box.value.length);
}

/** Notices that the row with the focus was removed, whichever code renders it. */
export class RemovedRows {
    /* Of the element that has had the focus last. It is empty after a click on a button, which may itself remove the row. */
    #path: Path = [];

    /** Follows the focus until the returned function is called. */
    watch(): Unsubscribe {
        const record = (event?: Event) => {
            const active = activeElement();
            this.#path = event?.type === "click" && !active?.matches(INPUTS) ? [] : pathOf(active);
        };
        record();
        return capture(["focusin", "click"], record);
    }

    /** Call it for the field with the focus, or for any field if there is none. The user may be on a button of its row. */
    check(field: Field): void {
        const { scope, focused, element } = field;
        const path = this.#path;
        if (!scope.isInRow || !scope.source.removed() || isUserEvent()) {
            return;
        }
        const typed = focused ? field.detached(field.typed ? field.kept().text : "") : { name: field.name, text: "" };
        const replaces = element !== undefined && isTyping(element) && selectedIn(element) > 0;
        // By then the page has rendered. It may have given the focus to another element, or this control to another row.
        queueMicrotask(() => {
            const active = activeElement();
            const hasLostFocus = focused
                ? !active || active === element
                : !active && path[0]?.element.isConnected === false;
            if (hasLostFocus && !scope.page.lists.isRemovedHere(scope.source.value)) {
                showNotice(scope, typed, path, replaces);
            }
        });
    }
}
