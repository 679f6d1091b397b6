// Places cards beside their words. Only those in the window and next to it are displayed and measured.

import { button, h, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { Card } from "./card.js";
import type { Places } from "./places.js";
import { arrange, endOf, GAP, type Box, type Overflow, type Slot } from "./stacking.js";
import { extentOf, scrollInto, viewOf, type Extent } from "./viewport.js";

/* The height of a folded card in the stylesheet. */
const FOLDED_EM = 2.3;
/* A long thread scrolls inside its card, so that its words stay in the window. In a low window, the card keeps this height. */
const MIN_LIMIT = 280;

interface Entry extends Box {
    readonly card: Card;
}

/** A button in place of the cards for which there is no room. It selects the nearest of them. */
class More {
    readonly element = button("", () => this.go(this.nearest!), "more");
    nearest: Card | undefined;

    constructor(private readonly go: (card: Card) => void) {}
}

export class Margin {
    readonly #more: readonly [above: More, below: More];
    /** The buttons for the cards without room. The list must have them. */
    readonly overflow: HTMLElement;
    /* The heights of cards that are not folded, by their rendered contents. They hold for one size of the margin. */
    #heights = new WeakMap<object, number>();
    #size = "";
    #shown = new Set<HTMLElement>();
    /** The first card whose words are in the window or after it, if that is near. */
    first: Card | undefined;

    constructor(
        private readonly list: HTMLElement,
        private readonly toolbar: HTMLElement,
        private readonly places: Places,
        go: (card: Card) => void,
    ) {
        this.#more = [new More(go), new More(go)];
        this.overflow = h("div", "overflow", {}, ...this.#more.map(({ element }) => element));
    }

    /* The page says with the toolbar's `top` how much a fixed header covers. */
    #view(): Extent & { readonly folded: number } {
        const { top, bottom } = viewOf(this.list);
        const folded = parseFloat(getComputedStyle(this.list).fontSize) * FOLDED_EM;
        return { top: Math.max(top, parseFloat(getComputedStyle(this.toolbar).top) || 0), bottom, folded };
    }

    /* A thread on the document is at the beginning of the page, and one whose place is not displayed at the end. */
    #extentOf({ item }: Card): Extent {
        const found = extentOf(this.places.spotOf(item));
        if (found) {
            return found;
        }
        const start = this.list.getBoundingClientRect().top;
        const top = (item.thread ?? item.subject)?.target?.part === "" ? start : Math.max(start, this.places.bottom());
        return { top: top - 1, bottom: top };
    }

    #entriesOf(
        cards: readonly Card[],
        tops: readonly number[],
        current: Card | undefined,
        folded: number,
        limit: number,
    ): Entry[] {
        const { top: origin, width } = this.list.getBoundingClientRect();
        if (`${width} ${limit}` !== this.#size) {
            this.#size = `${width} ${limit}`;
            this.#heights = new WeakMap();
            this.list.style.setProperty("--_limit", `${limit}px`);
        }
        // All changes come before all measurements, so that the browser computes the layout once.
        const unknown = cards.filter((card, i) => {
            const isUnknown = card === current || !this.#heights.has(card.contents);
            if (!this.#shown.has(card.element)) {
                card.element.style.translate = `0 ${Math.round(tops[i]! - origin)}px`;
            }
            if (isUnknown) {
                this.#shown.add(card.element);
                card.element.classList.toggle("thalweg-placed", true);
                card.element.classList.toggle("thalweg-folded", false);
            }
            return isUnknown;
        });
        unknown.forEach((card) => this.#heights.set(card.contents, card.element.offsetHeight));
        return cards
            .map((card, i) => {
                const height = this.#heights.get(card.contents)!;
                return {
                    card,
                    wanted: tops[i]! - GAP,
                    height,
                    least: card === current || card.isInUse ? height : folded,
                };
            })
            .sort((one, other) => one.wanted - other.wanted);
    }

    layOut(cards: readonly Card[], current: Card | undefined, texts: Messages): void {
        const view = this.#view();
        const { folded } = view;
        const row = folded + GAP;
        const size = Math.max(0, view.bottom - view.top);
        const origin = this.list.getBoundingClientRect().top;
        const start = Math.max(origin, this.toolbar.getBoundingClientRect().bottom + GAP, view.top);
        // The screens before and after the window are ready for scrolling.
        const isNear = this.places.near(view.top - size, view.bottom + size);
        const near = cards.flatMap((card) => {
            // Hiding a card would take the focus from it.
            const stays = card === current || card.element.matches(":focus-within");
            const { top, bottom } = stays || isNear(card.item) ? this.#extentOf(card) : { top: Infinity, bottom: 0 };
            // Long words that begin above the window have their card at its top.
            return stays || (bottom > view.top - size && top < view.bottom + size)
                ? { card, top: bottom > view.top ? Math.max(top, view.top + GAP) : top }
                : [];
        });
        const limit = Math.max(MIN_LIMIT, Math.round(size - this.toolbar.offsetHeight - row * 3));
        const entries = this.#entriesOf(
            near.map(({ card }) => card),
            near.map(({ top }) => top),
            current,
            folded,
            limit,
        );
        this.first = entries.find(({ wanted }) => wanted >= view.top)?.card;
        const slots = arrange(
            entries,
            entries.find(({ card }) => card === current),
            { ...view, origin, start },
        );
        const focused = entries.find(({ card }) => card.element.matches(":focus-within"));
        if (focused && slots.every((slot) => slot.box !== focused || "count" in slot)) {
            slots.push({ box: focused, top: focused.wanted, height: focused.height });
        }
        // The list reaches to the last words, so that the toolbar stays in the window.
        const height = cards.length > 0 ? endOf(slots, this.#extentOf(cards.at(-1)!).top) - origin : 0;
        this.list.style.setProperty("min-height", `${Math.round(height)}px`);
        this.#display(new Map(slots.map((slot) => [this.#elementFor(slot, texts), slot.top])), origin);
    }

    /* Folds or unfolds a card, or labels a button. */
    #elementFor(slot: Slot<Entry> | Overflow<Entry>, texts: Messages): HTMLElement {
        const { card, height } = slot.box;
        if (!("count" in slot)) {
            card.element.classList.toggle("thalweg-folded", slot.height < height);
            return card.element;
        }
        const more = this.#more[slot.isAbove ? 0 : 1];
        more.nearest = card;
        setText(more.element, (slot.isAbove ? texts.moreThreadsAbove : texts.moreThreadsBelow)(slot.count));
        return more.element;
    }

    #display(tops: ReadonlyMap<HTMLElement, number>, origin: number): void {
        this.#shown.forEach((element) => tops.has(element) || element.classList.remove("thalweg-placed"));
        this.#shown = new Set(tops.keys());
        for (const [element, top] of tops) {
            element.classList.toggle("thalweg-placed", true);
            element.style.translate = `0 ${Math.round(top - origin)}px`;
        }
    }

    /** Scrolls until the words of a card are in the window, with room for the card. */
    reveal(card: Card): void {
        const { top, bottom, folded } = this.#view();
        const { item, element } = card;
        const place = this.places.spotOf(item);
        const room = { top: top + this.toolbar.offsetHeight + folded + GAP * 3, bottom: bottom - folded - GAP * 2 };
        // Without a place, the card stands for it. It must not be on its way.
        element.getAnimations().forEach((animation) => animation.finish());
        scrollInto(place && extentOf(place) ? place : element, room, element.offsetHeight);
    }

    clear(): void {
        this.list.style.removeProperty("min-height");
        this.#display(new Map(), 0);
        this.first = undefined;
    }
}
