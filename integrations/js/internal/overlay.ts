// Shows the names of other users on top of a form. In its flow, they would move the controls at which the user is pointing.

import { all } from "../stores/store.js";
import { listen } from "./listen.js";
import { addStyle } from "./styles.js";

const OVERLAY = "data-thalweg-overlay";
/* Any rule of the page overrides this one. */
const RULES = `
:where([${OVERLAY}]) {
    position: absolute; z-index: 5; width: max-content; max-width: 20em; padding: 0 0.4em; overflow: hidden;
    border: 1px solid var(--thalweg-editor-color); border-radius: 4px;
    background: var(--thalweg-surface, Canvas); color: var(--thalweg-text, CanvasText);
    font-size: 0.75rem; line-height: 1.25; white-space: nowrap; text-overflow: ellipsis; pointer-events: none;
}`;

/** Whether the page's styles have given an element its place. The children of flex and grid containers are always blocks. */
function isPlaced(element: HTMLElement, view: Window): boolean {
    const { position, cssFloat, order, gridRowStart, gridColumnStart, display } = view.getComputedStyle(element);
    return (
        `${position} ${cssFloat} ${order} ${gridRowStart} ${gridColumnStart}` !== "static none 0 auto auto" ||
        (!display.startsWith("inline") &&
            !/flex|grid|contents/.test(view.getComputedStyle(element.parentElement!).display))
    );
}

/* A name would cover a checkbox, and a widget may hide its control. */
function boxOf(control: Element): DOMRect {
    const label = control.matches("[type=checkbox], [type=radio]")
        ? (control as HTMLInputElement).labels?.[0]
        : undefined;
    const box = (label ?? control).getBoundingClientRect();
    return box.width > 1 ? box : (control.parentElement?.getBoundingClientRect() ?? box);
}

/** Keeps a note on the upper edge of a control until the returned function is called, unless the page places it itself. */
export function overlay(note: HTMLElement, control: Element): (() => void) | undefined {
    const view = note.ownerDocument.defaultView;
    if (!view?.ResizeObserver || isPlaced(note, view)) {
        return undefined;
    }
    const root = note.getRootNode() as Document | ShadowRoot;
    addStyle({ dom: note, root }, RULES);
    note.setAttribute(OVERLAY, "");
    // The note has no offsets, so it moves with the content around it. Only its distance from the control must be measured.
    const place = () => {
        note.style.translate = "";
        const from = note.getBoundingClientRect();
        const to = boxOf(control);
        note.style.translate = `${Math.max(to.left, to.right - from.width - 6) - from.left}px ${to.top - from.height * 0.6 - from.top}px`;
    };
    const observer = new view.ResizeObserver(place);
    [note, control, note.parentElement!].forEach((each) => observer.observe(each));
    place();
    // It does not scroll with an ancestor that is not positioned.
    return all(listen(root, ["scroll"], place, true), () => observer.disconnect());
}
