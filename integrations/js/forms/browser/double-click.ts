// Lets a double click stay in its bound control. A message or a row that appears between the clicks would move another under the pointer.

import { isActive } from "../../internal/focus.js";
import { capture } from "../../internal/listen.js";
import type { Unsubscribe } from "../../stores/store.js";
import { wordAround } from "../model/merge.js";
import { isTyping } from "../model/values.js";
import { isGuarded } from "./guards.js";

function placeOf(element: Element): string {
    const { x, y } = element.getBoundingClientRect();
    return `${x} ${y}`;
}

/* The page may move its other controls on purpose, for example to let the user tick off a list. */
const isBound = (element: Element) =>
    isGuarded((element as HTMLLabelElement).control ?? element) || element.closest("[data-new-row]") !== null;

/* Does what the further click would have done. The first one has placed the caret. */
function select(control: Element, clicks: number): void {
    if (isTyping(control) && isActive(control)) {
        if (control.selectionStart === null || (clicks > 2 && control.localName === "input")) {
            control.select();
        } else {
            control.setSelectionRange(...wordAround(control.value, control.selectionStart));
        }
    }
}

/** Follows the clicks of the page until the returned function is called. */
export function watchDoubleClicks(): Unsubscribe {
    let first: { readonly control: Element; readonly place: string } | undefined;
    let hasMoved = false;
    const record = (event: MouseEvent) => {
        if (event.type === "mousedown") {
            if (event.detail < 2) {
                const control = (event.composedPath()[0] as Partial<Element>).closest?.(
                    "input, textarea, select, label",
                );
                first = control ? { control, place: placeOf(control) } : undefined;
            }
            hasMoved =
                event.detail > 1 &&
                first !== undefined &&
                isBound(first.control) &&
                placeOf(first.control) !== first.place;
            if (hasMoved) {
                select(first!.control, event.detail);
            }
        }
        if (hasMoved && event.detail > 1) {
            event.preventDefault();
            event.stopPropagation();
        }
    };
    return capture(["mousedown", "click"], record);
}
