// The default look of questions and dialogs. Forms work without `elements.css`, and a CSS reset takes the browser's own look away.

import { addStyle } from "./styles.js";

/* Each selector has one type. So it overrides those of a reset, which come earlier, but no rule of the page that has a class. */
const RULES = `
dialog:where(.thalweg-removed, .thalweg-unsaved) {
    box-sizing: border-box; max-width: min(30em, 100% - 2em); margin: auto; padding: 1em;
    border: 1px solid var(--thalweg-border, GrayText); border-radius: var(--thalweg-radius, 10px); box-shadow: 0 4px 16px #0004;
    background: var(--thalweg-surface, Canvas); color: var(--thalweg-text, CanvasText);
}
:where(.thalweg-removed, .thalweg-unsaved) > p { margin: 0 0 1em; }
:where(.thalweg-removed) > textarea,
:where(.thalweg-removed, .thalweg-unsaved, .thalweg-answers, .thalweg-returned) > button {
    padding: 0.2em 0.7em; border: 1px solid var(--thalweg-border, GrayText); border-radius: calc(var(--thalweg-radius, 10px) * 0.6);
    background: var(--thalweg-surface, Canvas); color: var(--thalweg-text, CanvasText); font: inherit;
}`;

/**
 * Adds the rules to the page, or to the shadow tree of an element that is in it.
 *
 * @param further rules that only the caller needs
 */
export const addLook = (element: Element, further = ""): void =>
    addStyle({ dom: element, root: element.getRootNode() as Document | ShadowRoot }, RULES + further);
