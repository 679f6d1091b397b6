// A DOM and a simulated clock. This runs before the libraries are loaded, because Yjs keeps the function Date.now.

import { JSDOM } from "jsdom";

const { window } = new JSDOM("<!doctype html><body></body>", { pretendToBeVisual: true });
for (const name of [
    "window",
    "document",
    "navigator",
    "Node",
    "Element",
    "HTMLElement",
    "KeyboardEvent",
    "getComputedStyle",
    "requestAnimationFrame",
]) {
    Object.defineProperty(globalThis, name, { value: window[name], configurable: true });
}

/** Both products end a step of undo after a pause. */
export const clock = { now: Date.now() };
Date.now = () => clock.now;
