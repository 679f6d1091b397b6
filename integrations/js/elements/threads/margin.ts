// Places cards beside their words. They stay in the flow of the page and get margins, so they never overlap.

export interface Placed {
    readonly card: HTMLElement;
    readonly place: Range | Element | undefined;
}

/** Returns whether two elements are in different columns of the page. */
export function isBeside(element: Element, other: Element | undefined): boolean {
    const [own, its] = [element.getBoundingClientRect(), other?.getBoundingClientRect()];
    return its !== undefined && its.width > 0 && (own.left >= its.right - 1 || own.right <= its.left + 1);
}

/** @param selected the index of the card for which those above it make room, or -1 */
export function placeCards(list: HTMLElement, cards: readonly Placed[], selected: number): void {
    const origin = list.getBoundingClientRect().top;
    const gap = parseFloat(getComputedStyle(list).rowGap) || 0;
    const heights = cards.map(({ card }) => card.getBoundingClientRect().height + gap);
    const wanted = cards.map(({ place }) => (place?.getClientRects()[0]?.top ?? -Infinity) - origin - gap);
    const tops: number[] = [];
    const endOf = (i: number) => (i < 0 ? 0 : tops[i]! + heights[i]!);
    for (const [i, top] of wanted.entries()) {
        tops[i] = Math.max(top, endOf(i - 1));
        if (i === selected && top > -Infinity) {
            // Cards leave the list at its top only if the selected one would otherwise be far from its words.
            const needed = heights.slice(0, i).reduce((sum, height) => sum + height, 0);
            tops[i] = Math.max(top, needed - top > innerHeight / 2 ? 0 : needed);
            for (let above = i - 1; above >= 0; above--) {
                tops[above] = Math.min(tops[above]!, tops[above + 1]! - heights[above]!);
            }
        }
    }
    cards.forEach(({ card }, i) => {
        const margin = tops[i]! - endOf(i - 1);
        if (Math.abs(margin - (parseFloat(card.style.marginTop) || 0)) > 0.1) {
            card.style.marginTop = `${margin}px`;
        }
    });
}
