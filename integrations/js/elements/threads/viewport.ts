// What the user can see of a page, and scrolling to a place in it.

/** Two heights in the window, in pixels. */
export interface Extent {
    readonly top: number;
    readonly bottom: number;
}

/** The words of a thread, or its control or row. */
export type Place = Range | Element;

/** Returns whether two elements are in different columns of the page. */
export function isBeside(element: Element, other: Element | undefined): boolean {
    const own = element.getBoundingClientRect();
    const its = other?.getBoundingClientRect();
    return its !== undefined && its.width > 0 && (own.left >= its.right - 1 || own.right <= its.left + 1);
}

export function elementAt(place: Place): Element {
    const node = place instanceof Range ? place.startContainer : place;
    return node instanceof Element ? node : node.parentElement!;
}

/** Returns undefined for a place that is not displayed. */
export function extentOf(place: Place | undefined): Extent | undefined {
    // An empty range between elements has no box.
    return place && [place, elementAt(place)].find((each) => each.getClientRects().length > 0)?.getBoundingClientRect();
}

/** Returns the part of the window that no keyboard covers. */
export function windowExtent(): Extent {
    const visible = globalThis.visualViewport;
    // Zooming with two fingers must not rearrange what it enlarges.
    return visible && visible.scale < 1.01
        ? { top: visible.offsetTop, bottom: visible.offsetTop + visible.height }
        : { top: 0, bottom: innerHeight };
}

/* Returns an element and those around it, as far as they have a scroll bar of their own. The innermost is first. */
function scrollersOf(element: Element | null | undefined): Element[] {
    if (!element || element === document.documentElement) {
        return [];
    }
    const outer = scrollersOf(element.parentElement ?? (element.parentNode as ShadowRoot | null)?.host);
    // The window takes over the overflow of the body, unless the root has its own.
    const scrolls = (each: Element) => /auto|scroll|hidden/.test(getComputedStyle(each).overflowY);
    return element.scrollHeight > element.clientHeight &&
        scrolls(element) &&
        (element !== document.body || scrolls(document.documentElement))
        ? [element, ...outer]
        : outer;
}

/** Returns the part of the window in which the contents of an element can be seen. */
export function viewOf(element: Element): Extent {
    const boxes = [windowExtent(), ...scrollersOf(element).map((each) => each.getBoundingClientRect())];
    return { top: Math.max(...boxes.map(({ top }) => top)), bottom: Math.min(...boxes.map(({ bottom }) => bottom)) };
}

/**
 * Scrolls until a place begins inside a part of the window. A place that is near moves as little as possible.
 *
 * @param needed the room that it needs below its top
 */
export function scrollInto(place: Place, { top, bottom }: Extent, needed: number): void {
    const distance = (first: number, end: number) => {
        const at = extentOf(place)?.top ?? first;
        const last = Math.max(first, end - needed);
        return (
            at -
            (at < first - needed || at > end
                ? Math.min(last, first + (end - first) / 4)
                : Math.max(first, Math.min(at, last)))
        );
    };
    for (const scroller of scrollersOf(elementAt(place))) {
        const box = scroller.getBoundingClientRect();
        const first = Math.max(top, box.top);
        const end = Math.min(bottom, box.bottom);
        scroller.scrollBy({
            top: end > first ? distance(first, end) : distance(box.top, box.bottom),
            behavior: "instant",
        });
    }
    scrollBy({ top: distance(top, bottom), behavior: "instant" });
}
