// Finds and restores the focus.

/** Returns the element with the focus, also inside shadow trees. */
export function activeElement(page: Document | undefined = globalThis.document): HTMLElement | undefined {
    let active = page?.activeElement;
    while (active?.shadowRoot?.activeElement) {
        active = active.shadowRoot.activeElement;
    }
    return active && active !== page?.body ? (active as HTMLElement) : undefined;
}

export const isActive = (element: Element | undefined): boolean =>
    element !== undefined && activeElement(element.ownerDocument) === element;

/** Gives the focus to an element unless another one has it, and returns whether it has it then. */
export function refocus(
    element: HTMLElement | undefined,
    focus = () => element?.focus({ preventScroll: true }),
): boolean {
    const other = element && activeElement(element.ownerDocument);
    // A dialog takes the focus that a control inside it has lost.
    if (element && (!other || other.contains(element))) {
        focus();
    }
    return isActive(element);
}
