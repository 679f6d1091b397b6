// Places cards beside their words. Only those in the window and next to it are displayed and measured.

import { button, h, setText } from "../dom.js";
import type { Messages } from "../messages/index.js";
import type { Card } from "./card.js";
import type { Places } from "./places.js";
import { GAP, roomFor, stack, type Box } from "./stacking.js";
import { extentOf, scrollInto, viewOf, type Extent } from "./viewport.js";

/* The height of a folded card in the stylesheet. */
const FOLDED_EM = 2.3;
/* At the beginning of the page, the selected card leaves room for this many folded ones above it. */
const MAX_ABOVE = 3;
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

    constructor(private readonly list: HTMLElement, private readonly toolbar: HTMLElement, private readonly places: Places, go: (card: Card) => void) {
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

    #entriesOf(cards: readonly Card[], tops: readonly number[], current: Card | undefined, folded: number, limit: number): Entry[] {
        const { top: origin, width } = this.list.getBoundingClientRect();
        if (`${width} ${limit}` !== this.#size) {
            [this.#size, this.#heights] = [`${width} ${limit}`, new WeakMap()];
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
        return cards.map((card, i) => {
            const height = this.#heights.get(card.contents)!;
            return { card, wanted: tops[i]! - GAP, height, least: card === current || card.isInUse ? height : folded };
        }).sort((one, other) => one.wanted - other.wanted);
    }

    layOut(cards: readonly Card[], current: Card | undefined, texts: Messages): void {
        const view = this.#view();
        const { folded } = view;
        const [row, size] = [folded + GAP, Math.max(0, view.bottom - view.top)];
        const origin = this.list.getBoundingClientRect().top;
        const start = Math.max(origin, this.toolbar.getBoundingClientRect().bottom + GAP, view.top);
        // The screens before and after the window are ready for scrolling.
        const isNear = this.places.near(view.top - size, view.bottom + size);
        const near = cards.flatMap((card) => {
            // Hiding a card would take the focus from it.
            const stays = card === current || card.element.matches(":focus-within");
            const { top, bottom } = stays || isNear(card.item) ? this.#extentOf(card) : { top: Infinity, bottom: 0 };
            // Long words that begin above the window have their card at its top.
            return stays || bottom > view.top - size && top < view.bottom + size ? { card, top: bottom > view.top ? Math.max(top, view.top + GAP) : top } : [];
        });
        const limit = Math.max(MIN_LIMIT, Math.round(size - this.toolbar.offsetHeight - row * 3));
        const entries = this.#entriesOf(near.map(({ card }) => card), near.map(({ top }) => top), current, folded, limit);
        const before = entries.filter(({ wanted }) => wanted < view.top);
        const after = entries.filter(({ wanted }) => wanted >= view.top && wanted + GAP >= view.bottom);
        const visible = entries.slice(before.length, entries.length - after.length);
        this.first = entries[before.length]?.card;

        const tops = new Map<HTMLElement, number>();
        let end = origin;
        const put = (element: HTMLElement, top: number, height: number) => {
            tops.set(element, top);
            end = Math.max(end, top + height + GAP);
        };
        /* Places the first or, going up, the last cards that fit. */
        const fill = (all: readonly Entry[], top: number, bottom: number, isUp: boolean, more?: More) => {
            const [kept, left] = [[...all], [] as Entry[]];
            while (kept.length > 0 && roomFor(kept) + (more && left.length > 0 ? row : 0) > bottom - top + 1) {
                left.push(isUp ? kept.shift()! : kept.pop()!);
            }
            const room = more && left.length > 0 ? row : 0;
            const slots = stack(kept, isUp ? top + room : top, isUp ? bottom : bottom - room, size / 2);
            for (const { box, top: at, height } of slots) {
                put(box.card.element, at, height);
                box.card.element.classList.toggle("thalweg-folded", height < box.height);
            }
            if (more && room > 0) {
                more.nearest = left.at(-1)!.card;
                setText(more.element, (isUp ? texts.moreThreadsAbove : texts.moreThreadsBelow)(left.length));
                put(more.element, isUp ? (slots[0]?.top ?? bottom) - row : Math.max(end, top), folded);
            }
        };
        /* The selected card is level with its words, and the others make room. */
        const fillAround = (all: readonly Entry[], top: number, bottom: number, more: readonly More[] = []) => {
            const index = all.findIndex(({ card }) => card === current);
            if (index < 0) {
                fill(all, top, bottom, false, more[1]);
                return;
            }
            const { card, wanted, height } = all[index]!;
            const at = more.length === 0 ? wanted : Math.max(wanted, top + Math.min(index, top <= origin + 1 ? MAX_ABOVE : 1) * row);
            fill(all.slice(0, index), top, at, true, more[0]);
            put(card.element, at, height);
            fill(all.slice(index + 1), end, bottom, false, more[1]);
        };
        fillAround(before, Math.max(origin, view.top - size), view.top);
        fillAround(visible, Math.max(start, end), view.bottom, this.#more);
        fillAround(after, Math.max(end, view.bottom), view.bottom + size * 2);
        entries.filter(({ card: { element } }) => !tops.has(element) && element.matches(":focus-within"))
            .forEach(({ card, wanted, height }) => put(card.element, wanted, height));

        // The list reaches to the last words, so that the toolbar stays in the window.
        const height = cards.length > 0 ? Math.max(end, this.#extentOf(cards.at(-1)!).top) - origin : 0;
        this.list.style.setProperty("min-height", `${Math.round(height)}px`);
        this.#display(tops, origin);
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
