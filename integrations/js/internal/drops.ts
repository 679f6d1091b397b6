// A drop deletes the present selection, but inserts the text that this had when the drag began. Others can edit it meanwhile.

import { listen } from "./listen.js";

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
    const stop = listen(
        page,
        ENDS,
        (event) => {
            stop();
            if (event.type === "drop" && !(exempt && event.composedPath().includes(exempt)) && selected() !== dragged) {
                event.preventDefault();
            }
        },
        true,
    );
    return stop;
}
