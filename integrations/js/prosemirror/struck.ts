// Input rules, autolinks and the commands of keys read the editor's document. Struck text is taken out of it while they run.

import { TextSelection, type EditorState, type Transaction } from "prosemirror-state";
import { AddMarkStep, Mapping, ReplaceStep } from "prosemirror-transform";
import type { EditorProps, EditorView } from "prosemirror-view";
import type { Span } from "../internal/blocks.js";
import { sameJson } from "../internal/json.js";
import type { Suggester } from "../internal/suggested.js";
import { cellsOf } from "../suggestions/crossings.js";
import { isStruck } from "../suggestions/inherited.js";
import type { Edit } from "../thalweg-local.js";
import { key, type Connection } from "./connection.js";
import { markerLength } from "./mirror.js";

/* Input rules read this many characters before the caret. */
const MAX_MATCH = 500;
/* Rules for blocks, such as "- [ ] ", can include spaces, but are short. */
const MAX_PREFIX = 8;

const isHidden = ({ attributes }: Span) => isStruck(attributes);
const textOf = (spans: readonly Span[]) => spans.map(({ insert }) => insert).join("");

/** Stored characters from a position on, of which the struck ones are to be hidden. */
interface Stretch {
    readonly from: number;
    readonly spans: readonly Span[];
}

/** The range of a block in the text, and that without its delimiters if a caret can be in it. */
interface StoredBlock {
    readonly from: number;
    readonly to: number;
    readonly content: readonly [from: number, to: number] | undefined;
}

/* Returns the characters before a position of the editor, if a rule for some input could be misled by their struck ones. */
function beforeInput({ mirror, binding }: Connection, position: number, input: string): Stretch | undefined {
    const at = mirror.leafAt(position);
    const leaf = mirror.leaves[at.index]!;
    const to = mirror.toText(position);
    const { block, offset } = mirror.blockOf(at);
    const from = Math.max(offset + markerLength(leaf), to - MAX_MATCH);
    const spans = block && from < to ? (binding.text.contents(from, to) as Span[]) : [];
    const last = spans.findLastIndex(isHidden);
    if (last < 0 || /^[\uDC00-\uDFFF]/.test(spans[0]!.insert)) {
        return undefined;
    }
    const shown = textOf(spans.filter((span) => !isHidden(span)));
    const isInWord = /\S$/.test(shown) && !/\s/.test(textOf(spans.slice(last + 1)));
    return isInWord || (input !== "\n" && (input.trim() !== "" || shown.length <= MAX_PREFIX))
        ? { from, spans }
        : undefined;
}

const read = ({ binding }: Connection, one: number, other: number) =>
    binding.text.contents(Math.min(one, other), Math.max(one, other)) as Span[];

/* Yields the stored blocks from the one with the caret on, as far as they are in the same cell. */
function* blocksFromCaret({ mirror, view }: Connection, direction: 1 | -1): Generator<StoredBlock> {
    const at = mirror.leafAt(view.state.selection.head);
    const isMoved = mirror.leaves[at.index]!.moved !== undefined;
    const blockOf = (index: number) => mirror.leaves[index]?.[isMoved ? "moved" : "block"];
    const cells = (index: number) =>
        cellsOf(blockOf(index)?.marker).map(({ row, cell }) => [row.id ?? null, cell.id ?? null]);
    let edge = mirror.blockOf(at).offset + (direction < 0 ? (blockOf(at.index)?.length ?? 0) : 0);
    for (
        let index = at.index;
        index === at.index || (!isMoved && blockOf(index)?.marker && sameJson(cells(index), cells(at.index)));
        index += direction
    ) {
        const leaf = mirror.leaves[index]!;
        const block = blockOf(index);
        const other = edge + direction * (block?.length ?? 0);
        const from = Math.min(edge, other);
        const to = Math.max(edge, other);
        yield {
            from,
            to,
            content:
                block && leaf.type?.isTextblock ? [from + markerLength(leaf), to - (block.closed ? 1 : 0)] : undefined,
        };
        edge = other;
    }
}

/* Moves the caret over the struck text beside it, and over struck joins of blocks. */
function passStruck(connection: Connection, direction: 1 | -1): void {
    const { mirror, view } = connection;
    const caret = mirror.toText(view.state.selection.head);
    let reached = caret;
    let target = caret;
    for (const { from, to, content } of blocksFromCaret(connection, direction)) {
        const edge = direction < 0 ? from : to;
        const spans = from <= reached && reached <= to ? read(connection, reached, edge) : [];
        const ordered = direction < 0 ? spans.toReversed() : spans;
        const shown = ordered.findIndex((span) => !isHidden(span));
        reached += direction * textOf(shown < 0 ? ordered : ordered.slice(0, shown)).length;
        if (content && (direction < 0 ? reached <= content[1] : reached >= content[0])) {
            target = Math.max(content[0], Math.min(content[1], reached));
        }
        if (reached !== edge) {
            break;
        }
    }
    if (target !== caret) {
        view.dispatch(view.state.tr.setSelection(TextSelection.create(view.state.doc, mirror.toEditor(target))));
    }
}

/* Returns whether a block stays, but all of its content is struck. */
function isEmptied(connection: Connection, { content }: StoredBlock, spans: readonly Span[]): boolean {
    return (
        content !== undefined &&
        !isHidden(spans[0]!) &&
        !isHidden(spans.at(-1)!) &&
        read(connection, ...content).every(isHidden)
    );
}

/* Lets Enter act as at the end of a block if only struck text follows. Returns the block if Enter must see it empty. */
function prepareEnter(connection: Connection): Stretch | undefined {
    const { mirror, view } = connection;
    const { empty, $head } = view.state.selection;
    const own = blocksFromCaret(connection, 1).next().value as StoredBlock;
    if (
        !empty ||
        !$head.parent.isTextblock ||
        !own.content ||
        !read(connection, mirror.toText($head.pos), own.content[1]).every(isHidden)
    ) {
        return undefined;
    }
    if ($head.pos < $head.end()) {
        view.dispatch(view.state.tr.setSelection(TextSelection.create(view.state.doc, $head.end())));
    }
    const spans = read(connection, own.from, own.to);
    return spans.some(isHidden) && isEmptied(connection, own, spans) ? { from: own.from, spans } : undefined;
}

/*
 * Returns the struck blocks between the caret and the next block that a key can delete or join. It includes the content of the
 * caret's block if all of that is struck, because keys treat an empty block differently.
 */
function struckBlocks(connection: Connection, direction: 1 | -1): Stretch | undefined {
    const blocks = blocksFromCaret(connection, direction);
    const own = blocks.next().value as StoredBlock;
    const spans = read(connection, own.from, own.to);
    const found = [isEmptied(connection, own, spans) ? spans : [{ insert: textOf(spans) }]];
    let { from } = own;
    for (const block of blocks) {
        const others = read(connection, block.from, block.to);
        if (!others.every(isHidden)) {
            break;
        }
        found.push(others);
        from = Math.min(from, block.from);
    }
    const all = (direction < 0 ? found.toReversed() : found).flat();
    return all.some(isHidden) ? { from, spans: all } : undefined;
}

/* Lets Backspace or Delete act on what is not struck yet. Returns what must be hidden from the commands of the key. */
function prepareDeletion(connection: Connection, direction: 1 | -1): Stretch | undefined {
    const { view } = connection;
    if (!view.state.selection.empty || !view.state.selection.$head.parent.isTextblock) {
        return undefined;
    }
    passStruck(connection, direction);
    const { parent, parentOffset } = view.state.selection.$head;
    return parentOffset === (direction < 0 ? 0 : parent.content.size) ? struckBlocks(connection, direction) : undefined;
}

export function inputProps(suggester: Suggester, connection: () => Connection | undefined): EditorProps {
    /* While something is hidden, the editor lacks the present text, so the handlers do not run again. */
    const ready = (view: EditorView) =>
        !view.composing && !connection()?.binding.composing && connection()?.hasText ? connection() : undefined;

    function without({ from, spans }: Stretch, passing: boolean, action: () => boolean | void): boolean {
        const edits = (hidden: (span: Span) => Edit) => [
            { retain: from },
            ...spans.map((span) => (isHidden(span) ? hidden(span) : { retain: span.insert.length })),
        ];
        return connection()!.without(
            edits(({ insert }) => ({ delete: insert.length })),
            edits((span) => span),
            passing,
            action,
        );
    }

    return {
        handleTextInput(view, from, to, text) {
            const own = /[^\p{L}\p{M}]/u.test(text) ? ready(view) : undefined;
            const stretch = own && beforeInput(own, from, text);
            const { size } = view.state.doc.content;
            return (
                stretch !== undefined &&
                without(stretch, true, () => {
                    const [start, end] = [from, to].map(
                        (position) => position + view.state.doc.content.size - size,
                    ) as [number, number];
                    const typed = () => view.state.tr.insertText(text, start, end).scrollIntoView();
                    if (!view.someProp("handleTextInput", (handle) => handle(view, start, end, text, typed))) {
                        view.dispatch(typed());
                    }
                    return true;
                })
            );
        },
        handleKeyDown(view, event) {
            const own = ready(view);
            const stretch = !own
                ? undefined
                : event.key === "Enter"
                  ? ((suggester.suggesting() ? prepareEnter(own) : undefined) ??
                    beforeInput(own, view.state.selection.from, "\n"))
                  : (event.key === "Backspace" || event.key === "Delete") && suggester.suggesting()
                    ? prepareDeletion(own, event.key === "Delete" ? 1 : -1)
                    : undefined;
            return (
                stretch !== undefined &&
                without(stretch, event.key !== "Backspace", () =>
                    view.someProp("handleKeyDown", (handle) => handle(view, event)),
                )
            );
        },
    };
}

/** Returns whether a plugin appends a transaction that does not belong into a text with suggestions. */
export function isUnwanted(tr: Transaction, state: EditorState, connection: Connection, suggester: Suggester): boolean {
    const { mirror, binding, view } = connection;
    const [step] = tr.steps;
    if (state === view.state || state.doc === mirror.doc) {
        return false;
    }
    if (tr.steps.length === 1 && step instanceof ReplaceStep) {
        // An empty paragraph after the last block would be part of a suggestion somewhere else.
        return (
            suggester.suggesting() &&
            step.from === state.doc.content.size &&
            step.slice.size === 2 &&
            state.doc.lastChild?.type === mirror.doc.lastChild?.type
        );
    }
    // A link for text that a program or an input method has inserted, with struck text in its address.
    const { base, steps } = key.getState(state)!;
    const back = new Mapping(steps.map((each) => each.getMap())).invert();
    return (
        base === mirror.doc &&
        connection.hasText &&
        tr.steps.some((each) => {
            if (!(each instanceof AddMarkStep) || !("href" in each.mark.attrs)) {
                return false;
            }
            const from = mirror.toText(back.map(each.from, 1));
            const to = mirror.toText(back.map(each.to, -1));
            return from < to && (binding.text.contents(from, to) as Span[]).some(isHidden);
        })
    );
}
