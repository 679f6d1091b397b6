// Keeps the words that replace the label of a link in that link. Tiptap would end it at the first space.

import { Extension } from "@tiptap/core";
import type { Mark } from "prosemirror-model";
import { Plugin, PluginKey, type EditorState, type Transaction } from "prosemirror-state";

/* Whether the user is typing a new label. That ends when the caret moves away, or with two spaces. */
const relabelling = new PluginKey<boolean>("thalwegLabel");

const linkIn = (marks: readonly Mark[] | undefined) => marks?.find(({ type }) => type.name === "link");

/* Whether the selection is inside a link, and ends with it. */
function endsLabel({ selection: { empty, $from, $to } }: EditorState): boolean {
    const link = linkIn($from.nodeAfter?.marks);
    return (
        !empty &&
        $from.sameParent($to) &&
        !!link?.isInSet($to.nodeBefore?.marks ?? []) &&
        !link.isInSet($to.nodeAfter?.marks ?? [])
    );
}

function isRelabelling(
    tr: Transaction,
    wasRelabelling: boolean,
    before: EditorState,
    { selection, storedMarks }: EditorState,
): boolean {
    const continues = wasRelabelling
        ? selection.head === tr.mapping.map(before.selection.head)
        : tr.docChanged && endsLabel(before);
    return continues && selection.empty && linkIn(storedMarks ?? selection.$head.marks()) !== undefined;
}

export const LinkLabels = Extension.create({
    name: "thalwegLabels",
    addProseMirrorPlugins: () => [
        new Plugin<boolean>({
            key: relabelling,
            state: { init: () => false, apply: isRelabelling },
            filterTransaction(tr, state) {
                if (relabelling.getState(state)) {
                    tr.setMeta("preventAutolink", true);
                }
                return true;
            },
            appendTransaction(_, __, state) {
                const { head, $head } = state.selection;
                const link = state.schema.marks["link"]!;
                return relabelling.getState(state) && /\s\s$/.test($head.nodeBefore?.text ?? "")
                    ? state.tr.removeMark(head - 2, head, link).removeStoredMark(link)
                    : null;
            },
        }),
    ],
});
