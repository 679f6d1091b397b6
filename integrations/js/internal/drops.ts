// A drop deletes the present selection, but inserts the text that this had when the drag began. Others can edit it meanwhile.

/* A page gets no `dragend` if an edit has replaced the dragged element. */
const ENDS = ["dragend", "dragstart", "drop", "pointerdown"];

/**
 * Cancels the drop of a drag that is beginning, if the selected text has changed by then.
 *
 * @param exempt an editor that itself lets a drop in it move the present text
 * @returns a function that stops watching
 */
export function guardDrop(start: Event, selected: () => string, exempt: EventTarget | undefined): () => void {
    const page = (start.target as Node).ownerDocument!;
    const dragged = selected();
    const stop = () => ENDS.forEach((type) => page.removeEventListener(type, end, true));
    function end(event: Event): void {
        stop();
        if (event.type === "drop" && !(exempt && event.composedPath().includes(exempt)) && selected() !== dragged) {
            event.preventDefault();
        }
    }
    ENDS.forEach((type) => page.addEventListener(type, end, true));
    return stop;
}
