// Shows the selected card at the bottom of the window where there is no room for a margin. The card stays a child of the list.

import { h, iconButton, setAttributes } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { Card } from "./card.js";
import { CLOSE } from "./icons.js";
import { Stepper, type Position } from "./stepper.js";
import type { Toolbar } from "./toolbar.js";
import { extentOf, scrollInto, windowExtent, type Place } from "./viewport.js";

/* The room between the words and the edges of what remains visible. */
const PADDING = 16;
/* The sheet leaves at least this much of the window to the words. */
const MIN_ROOM = 96;
const MAX_HEIGHT = 360;

export class Sheet {
    readonly #stepper: Stepper;
    readonly #close: HTMLElement;
    readonly #bar: HTMLElement;
    #card: Card | undefined;

    constructor(
        private readonly list: HTMLElement,
        private readonly toolbar: Toolbar,
        step: (by: number) => void,
        close: () => void,
    ) {
        this.#stepper = new Stepper(step);
        this.#close = iconButton(CLOSE, "", close);
        this.#bar = h("div", "sheet-bar", {}, this.#stepper.element, this.#close);
        // The click must not select the card that it has just left.
        this.#bar.addEventListener("click", (event) => event.preventDefault());
    }

    get isOpen(): boolean {
        return this.#card !== undefined;
    }

    /** Shows a card, or none. Returns whether that is another one than before. */
    show(card: Card | undefined, position: Position, texts: Messages): boolean {
        const previous = this.#card;
        if (card !== previous) {
            const focused = this.#bar.querySelector<HTMLElement>(":focus");
            this.#card = card;
            previous?.setHeader(undefined);
            previous?.element.removeAttribute("popover");
            ["top", "max-height"].forEach((name) => previous?.element.style.removeProperty(name));
            this.list.style.removeProperty("padding-bottom");
            (card ? this.#bar : this.toolbar.slot).append(this.toolbar.feedback);
            card?.setHeader(this.#bar);
            // In the top layer, no dialog or scrolling element clips it.
            card?.element.setAttribute("popover", "manual");
            card?.element.togglePopover?.(true);
            focused?.focus({ preventScroll: true });
        }
        if (card) {
            this.#stepper.show(position, texts);
            setAttributes(this.#close, { "aria-label": texts.closeThread, "title": texts.closeThread });
            const { top, bottom } = windowExtent();
            Object.assign(card.element.style, {
                top: `${bottom}px`,
                maxHeight: `${Math.max((bottom - top) / 2, Math.min(MAX_HEIGHT, bottom - top - MIN_ROOM))}px`,
            });
            // The last words of the page need room to scroll above the sheet.
            this.list.style.paddingBottom = `${card.element.offsetHeight + innerHeight - bottom + top}px`;
        }
        return card !== previous;
    }

    /** Scrolls some words into the part of the window that the sheet leaves. */
    reveal(place: Place | undefined): void {
        const words = extentOf(place);
        const { top, bottom } = windowExtent();
        const header = parseFloat(getComputedStyle(this.toolbar.element).top) || 0;
        if (words && this.#card) {
            scrollInto(
                place!,
                { top: Math.max(top, header) + PADDING, bottom: bottom - this.#card.element.offsetHeight - PADDING },
                words.bottom - words.top,
            );
        }
        this.#card?.element.querySelector(".thalweg-composer:focus-within")?.scrollIntoView({ block: "nearest" });
    }
}
