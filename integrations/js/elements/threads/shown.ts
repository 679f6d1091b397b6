// What connects thalweg-threads and thalweg-inbox, of which a page can load either without the other.

import type { BaseElement } from "../base.js";
import type { Card } from "./card.js";

/** The cards of each `thalweg-threads` in the page. */
export const shownCards = new Map<BaseElement, readonly Card[]>();
/** They are called after each change of `shownCards`. */
export const cardListeners = new Set<() => void>();
/** They get the thread of a notification that the user has clicked. A router may follow its link without loading the page. */
export const linkListeners = new Set<(id: string | undefined) => void>();

/** @param cards undefined if the element has left the page */
export function reportCards(list: BaseElement, cards: readonly Card[] | undefined): void {
    if (cards) {
        shownCards.set(list, cards);
    } else {
        shownCards.delete(list);
    }
    cardListeners.forEach((listener) => listener());
}

/** Returns the id of the thread or suggestion to which a notification has led. A fragment would not survive a login. */
export const threadIn = (address: string): string | undefined =>
    new URL(address).searchParams.get("thalweg-thread") || undefined;

/** Returns whether a notification has led to this id, and is about an internal note. */
export const isInternalInAddress = (id: string): boolean =>
    id === threadIn(location.href) && new URLSearchParams(location.search).has("thalweg-internal");
