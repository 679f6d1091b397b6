// Lets a double click act once. Its first click can move any other button or checkbox under the pointer.

/* The button that the further clicks of the present series may press again. */
let repeating: WeakRef<Element> | undefined;

function dropRepeated(event: MouseEvent): void {
    if (event.detail === 1) {
        repeating = undefined;
        (event.currentTarget as Window).removeEventListener(event.type as "mousedown" | "click", dropRepeated, true);
    } else if (event.detail > 1 && !event.composedPath().includes(repeating?.deref() as EventTarget)) {
        event.preventDefault();
        event.stopPropagation();
    }
}

/**
 * Returns whether a click on a button counts. If so, the further clicks of its series reach no other element.
 *
 * @param repeatable whether they count for this button
 */
export function acceptClick({ detail }: MouseEvent, button: Element, repeatable = false): boolean {
    if (detail === 1) {
        repeating = repeatable ? new WeakRef(button) : undefined;
        // The second mousedown would focus another button, which the next typed space would press.
        for (const type of ["mousedown", "click"] as const) {
            button.ownerDocument.defaultView?.addEventListener(type, dropRepeated, true);
        }
    }
    return !(detail > 1) || button === repeating?.deref();
}
