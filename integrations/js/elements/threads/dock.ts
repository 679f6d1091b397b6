// Keeps the toolbar at the bottom of a narrow window, while the user is in the text and the list is out of sight.

/* With so much of the list in the window, the first row of the toolbar is visible in its own place. */
const MIN_VISIBLE = 56;
const DOCKED = "thalweg-docked";

export const isDocked = (toolbar: Element): boolean => toolbar.classList.contains(DOCKED);

/** @param roots the editors and the form. Without any, the toolbar returns to its place */
export function dock(toolbar: HTMLElement, host: Element, roots: readonly Element[]): void {
    const isInSight = (element: Element, least: number) => {
        const { top, bottom } = element.getBoundingClientRect();
        return top < innerHeight - least && bottom > least;
    };
    const box =
        roots.some((root) => isInSight(root, 0)) && !isInSight(host, MIN_VISIBLE)
            ? host.getBoundingClientRect()
            : undefined;
    toolbar.classList.toggle(DOCKED, box !== undefined);
    Object.assign(toolbar.style, { left: box ? `${box.left}px` : "", width: box ? `${box.width}px` : "" });
}

/** Scrolls the caret or the control in which the user types out from under the toolbar. */
export function uncover(toolbar: Element, typed: HTMLElement): void {
    const selection = getSelection();
    const caret = typed.isContentEditable && selection?.type === "Caret" ? selection.getRangeAt(0) : typed;
    const { top, bottom } = caret.getBoundingClientRect();
    const bar = toolbar.getBoundingClientRect();
    if (bottom > bar.top && top > bar.top - bar.height && top < innerHeight) {
        scrollBy({ top: bottom - bar.top + 8, behavior: "instant" });
    }
}
