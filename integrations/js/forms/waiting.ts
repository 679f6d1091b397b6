// Binds an element for a framework whose options are missing while a document opens.

import { isPassword } from "../internal/secrets.js";
import { wantedDocuments } from "../stores/cache.js";
import { page, watchPage } from "../stores/work.js";
import { setEnabled } from "./browser/marks.js";
import { reset } from "./browser/rendered.js";
import { announceUpdate, changeValues } from "./browser/widgets.js";
import { isBound, wasBound } from "./field/controls.js";
import type { FormBinding } from "./index.js";
import type { Control } from "./model/values.js";

const CONTROLS =
    ":is(input, textarea, select):is([name], [data-name])" +
    ":not([data-unbound], [type=submit], [type=reset], [type=button], [type=image], [type=file])";
const BUTTONS = "button:is([data-set], [data-add], [data-remove], [data-move])";

/* The first document of a page takes over what the user has entered while it was opening. A later one may never be shown. */
const refusesEarlyInput = () =>
    wantedDocuments().some(({ state }) => "error" in state || (page.hasNavigated && "opening" in state));

/** Binds an element. Without options, it disables the controls whose input nothing would save. */
export function bindOrDisable<E extends HTMLElement, O>(
    bind: (element: E, options: O) => FormBinding,
    element: E,
    options: O | undefined,
): FormBinding {
    if (options) {
        return bind(element, options);
    }
    // The controls inside can belong to other bindings.
    const unbound = () =>
        (
            (element.matches("input, textarea") ? [element] : [...element.querySelectorAll(CONTROLS)]) as Control[]
        ).filter((control) => !isBound(control) && !isPassword(control));
    const outdated = unbound().filter(wasBound);
    let disabled: Element[] = [];
    const disable = (next: Element[]) => {
        for (const each of new Set([...disabled, ...next])) {
            if (!isBound(each) && disabled.includes(each) !== next.includes(each)) {
                setEnabled(each, !next.includes(each));
                announceUpdate(each);
            }
        }
        disabled = next;
    };
    const update = () => {
        const controls = refusesEarlyInput() ? unbound() : outdated;
        disable(controls.length > 0 ? [...controls, ...element.querySelectorAll(BUTTONS)] : []);
    };
    // They show the previous document.
    changeValues(outdated, () => outdated.forEach(reset));
    update();
    const stop = watchPage(update);
    return Object.assign(() => (stop(), disable([])), { refresh() {} });
}
