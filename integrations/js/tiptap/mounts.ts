// Lets the plugins of an editor outlive its view. Tiptap asks for new plugins at each `mount`, but keeps the states of the old ones.

import type { Editor } from "@tiptap/core";
import type { EditorState, Plugin, Transaction } from "prosemirror-state";
import type { EditorView } from "prosemirror-view";
import { key } from "../prosemirror/connection.js";

const kept = new WeakMap<Editor, Map<string, Plugin[]>>();

/** Returns the plugins of an extension, which are made once for each editor. */
export function pluginsOnce(
    { editor, name }: { readonly editor: Editor; readonly name: string },
    make: () => Plugin[],
): Plugin[] {
    const all = kept.get(editor) ?? new Map<string, Plugin[]>();
    kept.set(editor, all.set(name, all.get(name) ?? make()));
    return all.get(name)!;
}

/* What a connection uses of a view. It sends no events, because their listeners can expect a real view. */
function standIn(editor: Editor, page: Document): EditorView {
    const updateState = (state: EditorState) => editor.view.updateState(state);
    return {
        dom: page.createElement("div"),
        get state() {
            return editor.state;
        },
        updateState,
        dispatch: (tr: Transaction) => updateState(editor.state.apply(tr)),
        hasFocus: () => false,
        focus() {},
    } as Partial<EditorView> as EditorView;
}

/** Keeps an editor equal to its text while it is unmounted, so that its undo steps stay valid and its commands are written. */
export function outlastViews(editor: Editor): void {
    const connection = () => key.getState(editor.state)?.connection();
    const unmounted = () => {
        const own = connection();
        own?.moveTo(standIn(editor, own.view.dom.ownerDocument), true);
        own?.attach();
    };
    editor.on("unmount", unmounted);
    editor.on("transaction", () => connection()?.unmounted && connection()!.update(editor.state));
    editor.on("destroy", () => {
        editor.off("unmount", unmounted);
        const own = connection();
        if (own?.unmounted) {
            own.attached = false;
            own.binding.destroy();
        }
    });
}
