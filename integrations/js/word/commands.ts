// The commands for clauses, references and notes. Without `dispatch`, none of them reads the whole document.

import { Fragment, type Node } from "prosemirror-model";
import { NodeSelection, Selection, type Command, type EditorState, type Transaction } from "prosemirror-state";
import { randomId } from "../internal/hash.js";
import {
    clauseOf,
    formatOf,
    ID,
    LEVELS,
    NOTE,
    NOTE_ID,
    noteOf,
    NUMBER,
    REFERENCE,
    sibling,
    type Clause,
} from "./format.js";
import { entriesOf, isEmbed, type Entry } from "./outline.js";

/* Its id is fixed, so that users who concurrently number their first paragraphs share the list. */
const FIRST_LIST: Clause = {
    list: "clauses",
    level: 0,
    formats: [
        { text: "%1." },
        { text: "%1.%2" },
        ...["lowerLetter", "lowerRoman", "upperLetter", "upperRoman"].map((style, i) => ({
            text: `(%${i + 3})`,
            style,
            indent: i + 1,
        })),
    ],
};

/* Returns the selected blocks that can be clauses, by their positions. */
function selectedBlocks({ doc, selection }: EditorState): [number, Node][] {
    const { $from, $to } = selection;
    if ($from.sameParent($to) && $from.parent.isTextblock) {
        return NUMBER in $from.parent.attrs ? [[$from.before(), $from.parent]] : [];
    }
    const blocks: [number, Node][] = [];
    for (const range of selection.ranges) {
        // A selection of whole lines ends at the start of the next block.
        doc.nodesBetween(
            range.$from.pos,
            range.$to.pos - 1,
            (node, position) => void (NUMBER in node.attrs && blocks.push([position, node])),
        );
    }
    return blocks;
}

export const toggleClause: Command = (state, dispatch) => {
    const blocks = selectedBlocks(state).filter(([, node]) => noteOf(node) === undefined);
    if (dispatch && blocks.length > 0) {
        const { tr } = state;
        const plain = blocks.filter(([, node]) => !clauseOf(node));
        const clauses = entriesOf(state).filter(
            (entry) => !entry.struck && clauseOf(entry) && noteOf(entry) === undefined,
        );
        for (const [position, node] of plain.length > 0 ? plain : blocks) {
            const model = clauses.findLast((entry) => entry.position < position) ?? clauses[0];
            tr.setNodeAttribute(
                position,
                NUMBER,
                plain.length === 0 ? null : model ? sibling(clauseOf(model)!) : FIRST_LIST,
            );
            // The level indents a clause, so the indentation of the paragraph would count twice.
            if (plain.length > 0 && model) {
                tr.setNodeAttribute(position, "indent", model.attrs.indent);
            }
            // A block without a number keeps its id, so that its references work again with the next one.
            if (plain.length > 0 && node.attrs[ID] === null) {
                tr.setNodeAttribute(position, ID, randomId());
            }
        }
        dispatch(tr.setStoredMarks(state.storedMarks));
    }
    return blocks.length > 0;
};

function nextLevel(clause: Clause, direction: 1 | -1): number | undefined {
    for (let level = (clause.level ?? 0) + direction; level >= 0 && level < LEVELS; level += direction) {
        if (formatOf(clause, level).text) {
            return level;
        }
    }
    return undefined;
}

export const changeLevel =
    (direction: 1 | -1): Command =>
    (state, dispatch) => {
        const changes = selectedBlocks(state).flatMap(([position, node]) => {
            const level = clauseOf(node) && nextLevel(clauseOf(node)!, direction);
            return level === undefined ? [] : [{ position, number: { ...(node.attrs[NUMBER] as Clause), level } }];
        });
        if (dispatch && changes.length > 0) {
            dispatch(
                changes
                    .reduce((tr, { position, number }) => tr.setNodeAttribute(position, NUMBER, number), state.tr)
                    .setStoredMarks(state.storedMarks),
            );
        }
        return changes.length > 0;
    };

const fits = ({ selection: { $to }, schema }: EditorState, type: string) =>
    $to.parent.canReplaceWith($to.index(), $to.index(), schema.nodes[type]!);

export const insertReference =
    (target: string, form: string): Command =>
    (state, dispatch) => {
        const applies = fits(state, REFERENCE);
        if (applies) {
            dispatch?.(
                state.tr
                    .replaceSelectionWith(
                        state.schema.nodes[REFERENCE]!.create({ target, form: form === "full" ? null : form }),
                    )
                    .scrollIntoView(),
            );
        }
        return applies;
    };

/** Inserts the body of a note among the others, and returns its position. */
export function insertBody(tr: Transaction, id: string, blocks: readonly Node[] = []): number {
    const footnotes: unknown[] = [];
    const endnotes: unknown[] = [];
    tr.doc.descendants(
        ({ type, attrs }) =>
            void (type.name === NOTE && (attrs.endnote === true ? endnotes : footnotes).push(attrs.id)),
    );
    const order = [...footnotes, ...endnotes];
    const later = new Set(order.slice(order.lastIndexOf(id) + 1));
    let position = tr.doc.content.size;
    tr.doc.forEach((node, offset) => (position = later.has(noteOf(node)) ? Math.min(position, offset) : position));
    const body = blocks.length > 0 ? blocks : [tr.doc.type.schema.node("paragraph")];
    tr.insert(
        position,
        Fragment.from(
            body.map(({ type, attrs, content }) => type.create({ ...attrs, [ID]: null, [NOTE_ID]: id }, content)),
        ),
    );
    return position;
}

export const insertNote =
    (endnote: boolean): Command =>
    (state, dispatch) => {
        const { $to } = state.selection;
        const applies = fits(state, NOTE) && noteOf($to.parent) === undefined;
        if (applies && dispatch) {
            const others = entriesOf(state).filter(
                ({ type, attrs }) => type === NOTE && (attrs.endnote === true) === endnote && attrs.custom !== true,
            );
            const style: unknown = (others.findLast(({ position }) => position < $to.pos) ?? others[0])?.attrs.style;
            const id = randomId();
            const tr = state.tr.insert(
                $to.pos,
                state.schema.nodes[NOTE]!.create({ id, endnote: endnote || null, style }),
            );
            const position = insertBody(tr, id);
            dispatch(tr.setSelection(Selection.near(tr.doc.resolve(position))).scrollIntoView());
        }
        return applies;
    };

/* Returns the position of the selected reference or note, of one beside the caret, or else of the caret's block in a note. */
function sourceOf({ selection }: EditorState): number | undefined {
    const { $from, empty } = selection;
    const { nodeBefore, nodeAfter, parent, pos } = $from;
    return empty && nodeBefore && isEmbed(nodeBefore)
        ? pos - 1
        : (empty || selection instanceof NodeSelection) && nodeAfter && isEmbed(nodeAfter)
          ? pos
          : noteOf(parent) === undefined
            ? undefined
            : $from.before();
}

/** Returns the clause of a reference, the body of a note, or the note of a body. */
export function targetOf(state: EditorState, position: number): Entry | undefined {
    const source = state.doc.nodeAt(position);
    const { id, target, form } = source?.attrs ?? {};
    const wanted: unknown = source?.isBlock ? noteOf(source) : (id ?? target);
    const idOf = (entry: Entry): unknown =>
        source!.isBlock
            ? entry.type === NOTE && entry.attrs.id
            : source!.type.name === NOTE || form === "note"
              ? noteOf(entry)
              : clauseOf(entry) && entry.attrs[ID];
    const found = typeof wanted === "string" ? entriesOf(state).filter((entry) => idOf(entry) === wanted) : [];
    return found.find(({ struck }) => !struck) ?? found[0];
}

/** @param position that of a reference, a note or a block of its body */
export const goToTarget =
    (position?: number): Command =>
    (state, dispatch) => {
        const source = position ?? sourceOf(state);
        const target = dispatch && source !== undefined && targetOf(state, source);
        if (target) {
            dispatch(state.tr.setSelection(Selection.near(state.doc.resolve(target.position + 1))).scrollIntoView());
        }
        return dispatch ? Boolean(target) : source !== undefined;
    };

/** Keeps Backspace and Delete from joining a note's body with other text. Backspace in an empty body deletes the note. */
export const guardBody =
    (direction: 1 | -1): Command =>
    (state, dispatch) => {
        const { $from, empty } = state.selection;
        const { parent, parentOffset } = $from;
        const neighbour = (side: 1 | -1) => $from.node(-1).maybeChild($from.index(-1) + side);
        const isEdge = (side: 1 | -1) => noteOf(neighbour(side) ?? { attrs: {} }) !== noteOf(parent);
        if (
            !empty ||
            $from.depth !== 1 ||
            parentOffset !== (direction < 0 ? 0 : parent.content.size) ||
            !isEdge(direction)
        ) {
            return false;
        }
        if (parent.content.size > 0) {
            return true;
        }
        if (noteOf(parent) === undefined || !isEdge(direction < 0 ? 1 : -1)) {
            dispatch?.(state.tr.delete($from.before(), $from.after()));
            return true;
        }
        const note = targetOf(state, $from.before());
        const tr = state.tr.delete($from.before(), $from.after());
        if (note) {
            const position = tr.mapping.map(note.position);
            tr.delete(position, position + 1).setSelection(Selection.near(tr.doc.resolve(position)));
        }
        dispatch?.(tr.scrollIntoView());
        return true;
    };
