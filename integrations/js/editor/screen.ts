// Lets the element fill the window. As a popover, it does so in any dialog or container, and keeps its place in the form.

import type { Editor } from "@tiptap/core";
import { isComposing } from "../elements/dom.js";

const open = new WeakMap<Editor, AbortController>();

export const isFullScreen = (editor: Editor): boolean => open.has(editor);

export const leaveFullScreen = (editor: Editor): void => open.get(editor)?.abort();

export function toggleFullScreen(editor: Editor): void {
    if (open.has(editor)) {
        return leaveFullScreen(editor);
    }
    const host = editor.view.dom.closest<HTMLElement>("thalweg-editor")!;
    // A transaction updates the toolbar.
    const changed = () => editor.view.dispatch(editor.state.tr);
    const ended = new AbortController();
    const { signal } = ended;
    open.set(editor, ended);
    host.popover = "manual";
    host.showPopover();
    signal.addEventListener("abort", () => {
        open.delete(editor);
        host.popover = null;
    });
    // The menus, the dialogs and the toolbar take this key first.
    host.addEventListener(
        "keydown",
        (event) => {
            if (event.key === "Escape" && !isComposing(event)) {
                event.preventDefault();
                event.stopPropagation();
                ended.abort();
                editor.commands.scrollIntoView();
            }
        },
        { signal },
    );
    // It would cover the control that gets the focus, such as that of a new comment.
    host.addEventListener(
        "focusout",
        ({ relatedTarget }) => {
            if (relatedTarget instanceof Node && !host.contains(relatedTarget)) {
                ended.abort();
                changed();
            }
        },
        { signal },
    );
}
