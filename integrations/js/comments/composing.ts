// Chromium ends a composition after its first letter if the elements around the draft change. They do when ProseMirror moves the
// edge of a highlight inside a link or another mark.

import type { Decoration, DecorationSet, EditorProps, EditorView } from "prosemirror-view";
import { COMPOSITION_END_MILLIS } from "../internal/composition.js";
import { startsComposition } from "../prosemirror/widgets.js";

/** Takes the highlights at a selection in marked text away from the first key of an input method until its end. */
export class CompositionGuard {
    /** Whether highlights must not be drawn now. */
    hiding = false;
    readonly handlers: NonNullable<EditorProps["handleDOMEvents"]>;

    constructor(
        shown: (view: EditorView) => DecorationSet,
        remove: (view: EditorView, decorations: Decoration[]) => void,
    ) {
        const hide = (view: EditorView) => {
            const { from, to, $from, $to } = view.state.selection;
            const touched = shown(view)
                .find(from, to)
                .filter((each) => each.from >= from || each.to <= to);
            if (
                !view.composing &&
                touched.length > 0 &&
                ($from.nodeAfter?.marks.length || $to.nodeBefore?.marks.length)
            ) {
                this.hiding = true;
                remove(view, touched);
            }
        };
        const show = (view: EditorView) =>
            void (
                this.hiding &&
                setTimeout(() => {
                    this.hiding &&= !view.isDestroyed && view.composing;
                    if (!view.isDestroyed && !view.composing) {
                        view.dispatch(view.state.tr);
                    }
                }, COMPOSITION_END_MILLIS)
            );
        this.handlers = {
            keydown: (view, event) => void (startsComposition(view, event) && hide(view)),
            compositionstart: hide,
            compositionend: show,
            keyup: show,
            focusout: show,
        };
    }
}
