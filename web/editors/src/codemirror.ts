// The editors of the text panel, for CodeMirror.java.
import { standardKeymap } from "@codemirror/commands";
import { EditorState, StateEffect, StateField, Text } from "@codemirror/state";
import { Decoration, EditorView, keymap, placeholder, type DecorationSet } from "@codemirror/view";
import { canRedo, canUndo, collaboration, redo, undo } from "thalweg/codemirror";
import type { CollaborativeText } from "thalweg/local";
import { addPending, dropPending, pending } from "./pending.js";
import { presenceOf } from "./presence.js";

/* Tests and other scripts of the page use the property and the attribute, see web/README.md. */
function withHooks(view: EditorView): EditorView {
    Object.assign(view.dom, { thalwegView: view });
    view.dispatch({
        effects: StateEffect.appendConfig.of(
            EditorView.updateListener.of(() => {
                for (const name of view.dom.querySelectorAll<HTMLElement>(
                    ".thalweg-caret:not([data-other]) .thalweg-caret-name",
                )) {
                    name.parentElement!.dataset.other = name.textContent ?? "";
                }
            }),
        ),
    });
    return view;
}

/** Creates an editor of a text. Selections are passed as JSON. */
function open(
    parent: Element,
    name: string,
    text: CollaborativeText,
    doc: string,
    send: (selection: string) => void,
    others: () => string,
) {
    const presence = presenceOf({
        send: (selection) => send(JSON.stringify(selection ?? {})),
        others: () => JSON.parse(others()),
    });
    const view = withHooks(
        new EditorView({
            parent,
            doc,
            extensions: [
                collaboration({ text, session: presence.session, user: { name } }),
                pending,
                keymap.of(standardKeymap),
                EditorView.lineWrapping,
                EditorView.contentAttributes.of({ "aria-label": `Text of editor ${name}`, spellcheck: "false" }),
                placeholder("Write here."),
            ],
        }),
    );
    return {
        pend: (from: number, to: number, behind: number) =>
            view.dispatch({ effects: addPending.of({ from, to, behind }) }),
        share: (next: number) => view.state.field(pending).size > 0 && view.dispatch({ effects: dropPending.of(next) }),
        selectionsChanged: presence.changed,
        revert: (again: boolean) => (again ? redo : undo)(view),
        canRevert: (again: boolean) => (again ? canRedo : canUndo)(view),
        measure: () => view.requestMeasure(),
    };
}

const setDecorations = StateEffect.define<DecorationSet>();

const decorations = StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update: (marks, { effects, changes }) =>
        effects.find((effect) => effect.is(setDecorations))?.value ?? marks.map(changes),
    provide: (field) => EditorView.decorations.from(field),
});

/** Creates a read-only view for earlier versions. */
function show(parent: Element, label: string) {
    const view = withHooks(
        new EditorView({
            parent,
            extensions: [
                decorations,
                EditorState.readOnly.of(true),
                EditorView.editable.of(false),
                EditorView.lineWrapping,
                EditorView.contentAttributes.of({
                    "aria-label": label,
                    tabindex: "0",
                    role: "textbox",
                    "aria-readonly": "true",
                }),
            ],
        }),
    );
    return {
        /** Applies the edits of one change, whose positions refer to the text before it. */
        change: (froms: number[], tos: number[], texts: string[]) =>
            view.dispatch({
                changes: texts.map((text, i) => ({ from: froms[i], to: tos[i], insert: Text.of(text.split("\n")) })),
            }),
        /** Assigns a CSS class to each range, for its author or because it was deleted later. */
        decorate(froms: number[], tos: number[], classes: string[]) {
            const ranges = classes.map((css, i) => Decoration.mark({ class: css }).range(froms[i], tos[i]));
            view.dispatch({ effects: setDecorations.of(Decoration.set(ranges, true)) });
        },
        measure: () => view.requestMeasure(),
    };
}

Object.assign(globalThis, { thalwegCodeMirror: { open, show } });
