// The buttons for the previous and the next item.

import { h, iconButton, setAttributes, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import { DOWN, UP } from "./icons.js";

/** The index of the selected item, or -1, and the number of listed items. */
export type Position = readonly [index: number, count: number];

export class Stepper {
    readonly #buttons = [UP, DOWN].map((strokes, i) => iconButton(strokes, "", () => this.step(i * 2 - 1)));
    readonly #position = h("span", "muted", { "aria-live": "polite" });
    readonly element = h("div", "stepper", {}, ...this.#buttons, this.#position);

    constructor(private readonly step: (by: number) => void) {}

    show([index, count]: Position, texts: Messages): HTMLElement {
        [texts.previousThread, texts.nextThread].forEach((label, i) =>
            setAttributes(this.#buttons[i]!, {
                "aria-label": label,
                "title": `${label} (${texts.controlKey}+Alt+${"KJ"[i]})`,
                "aria-keyshortcuts": `Control+Alt+${"KJ"[i]}`,
                "disabled": count === 0,
            }),
        );
        setText(this.#position, index < 0 ? "" : texts.threadPosition(index + 1, count));
        return this.element;
    }
}
