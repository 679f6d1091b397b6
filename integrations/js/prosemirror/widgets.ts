// Works around the input that Chromium drops beside an element that cannot be edited, such as another user's caret.

import type { EditorProps, EditorView } from "prosemirror-view";
import { addStyle } from "../internal/styles.js";
import { key, type Connection } from "./connection.js";

/* Nothing can be typed at the start of an inline element that begins a block with such an element. */
const RULE = ":where(pre > code:has(.thalweg-caret, [data-suggestion])) { display: block }";

/* The code of a key that an input method takes. Nothing else tells this before a composition starts. */
const PROCESS_KEY_CODE = 229;

export const startsComposition = (view: EditorView, event: KeyboardEvent): boolean =>
    !view.composing && !event.isComposing && (event.keyCode === PROCESS_KEY_CODE || event.key === "Dead");

export const styleCodeBlocks = (view: EditorView): void => addStyle(view, RULE);

const cursorsAtSelection = ({ state }: EditorView) =>
    key.getState(state)?.cursors.find(state.selection.from, state.selection.to) ?? [];

/** Returns handlers that take carets out of the way of a composition, which would otherwise end after its first letter. */
export function compositionHandlers(connection: () => Connection | undefined): EditorProps["handleDOMEvents"] {
    const show = () => connection()?.showHiddenCursorsSoon();
    return {
        keydown(view, event) {
            if (startsComposition(view, event)) {
                connection()?.hideCursors(cursorsAtSelection(view));
            }
        },
        // Without a key, it is too late for a caret at the start: Chromium has already counted the letters of its name.
        compositionstart(view) {
            const { from, empty } = view.state.selection;
            const carets = cursorsAtSelection(view).filter((each) => each.from === each.to);
            connection()?.hideCursors(carets.filter((each) => each.from > from));
            if (!empty && view.editable && carets.some((each) => each.from === from)) {
                view.dispatch(view.state.tr.deleteSelection());
            }
        },
        keyup: show,
        compositionend: show,
        focusout: show,
    };
}
