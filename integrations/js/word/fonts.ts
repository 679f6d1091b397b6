// Many files set the font on each run, so an empty block has none.

import type { Mark, Node } from "prosemirror-model";
import { Plugin, type EditorState } from "prosemirror-state";
import { noteOf } from "./format.js";

/* How many blocks before the caret are searched for one of its kind. */
const REACH = 20;

/* Returns the font of the longest run, since a block can begin with a heading and end with a remark. */
function fontOf(block: Node): Mark | undefined {
    let longest = block.firstChild!;
    block.forEach((run) => (longest = run.nodeSize > longest.nodeSize ? run : longest));
    const style = longest.marks.find(({ type }) => type.name === "textStyle");
    const { fontFamily, fontSize }: Record<string, unknown> = style?.attrs ?? {};
    return fontFamily || fontSize ? style!.type.create({ fontFamily, fontSize }) : undefined;
}

function neighbourOf({ selection: { $from } }: EditorState): Node | undefined {
    const { parent } = $from;
    const offsets = [...Array.from({ length: REACH }, (_, i) => -1 - i), 1];
    return offsets
        .map((offset) => $from.node(-1).maybeChild($from.index(-1) + offset))
        .find(
            (node): node is Node =>
                node?.type === parent.type &&
                node.childCount > 0 &&
                node.attrs.level === parent.attrs.level &&
                !noteOf(node) === !noteOf(parent),
        );
}

/** Gives what is typed into an empty block the font of its neighbour, unless the user has chosen marks. */
export const inheritedFont = (): Plugin =>
    new Plugin({
        appendTransaction(_, __, state) {
            const {
                empty,
                $from: { parent },
            } = state.selection;
            const neighbour =
                empty && !state.storedMarks && parent.isTextblock && parent.childCount === 0
                    ? neighbourOf(state)
                    : undefined;
            const font = neighbour && fontOf(neighbour);
            return font && state.tr.setStoredMarks([font]);
        },
    });
