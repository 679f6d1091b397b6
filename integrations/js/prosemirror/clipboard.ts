// The clipboard and dragging in a text with suggestions. Copies have one version, as if the suggestions were accepted. Only a
// direct move within the text takes both along, with their tags.

import type { Node, Slice } from "prosemirror-model";
import { TextSelection, type Selection } from "prosemirror-state";
import { Transform } from "prosemirror-transform";
import type { EditorProps, EditorView } from "prosemirror-view";
import type { Suggester } from "../internal/suggested.js";
import { isStruck } from "../suggestions/inherited.js";
import { marksOf } from "../suggestions/tags.js";
import type { CollaborativeText } from "../thalweg-local.js";
import type { Connection } from "./connection.js";
import { dragCopies, draggedNode } from "./dragging.js";
import type { Excerpt } from "./moves.js";
import { isCell } from "./tables.js";
import type { Unit } from "./units.js";

/** What a selection has. */
interface Content {
    readonly source: Excerpt;
    /** With the struck content, and without it. */
    readonly whole: Slice;
    readonly copy: Slice;
}

/** What is about to be cut. Its suggestions move only once: after that, they can be decided, and a further paste is a copy. */
class Cut {
    readonly source: Excerpt;
    readonly whole: Slice;
    readonly copy: Slice;
    /** Stops following the text. */
    readonly close: () => void;
    /* For each suggestion in it, how many characters that had before. */
    #sizes: readonly (readonly [id: string, size: number])[] = [];
    /* How many characters they have together at present. */
    #total = 0;
    #used = false;

    constructor(
        content: Content,
        private readonly suggester: Suggester,
    ) {
        ({ source: this.source, whole: this.whole, copy: this.copy } = content);
        const ids = new Set(
            [...new Set(content.source.tagged.values())].flatMap((attributes) =>
                marksOf(attributes)
                    .filter(({ pending }) => pending)
                    .map(({ tag }) => tag.id),
            ),
        );
        const sizes = [...ids].map((id) => [id, suggester.sizeOf(id)] as const);
        // The editor may leave a selected cell or block in place. Its suggestion then does not tell whether the cut is back.
        queueMicrotask(() => (this.#sizes = sizes.filter(([id, size]) => suggester.sizeOf(id) < size)));
        // An editor's undo has its undo manager as the origin. The document's undo and a rejection have none.
        this.close = suggester.text.on("changed", ({ local, origin }) =>
            this.#follow(local && (origin === undefined || "canUndo" in Object(origin))),
        );
    }

    /** Whether a paste or an undo has put its suggestions back, and that has not been undone. */
    get used(): boolean {
        return this.#used;
    }

    /** Announces a paste. That can leave out parts of the suggestions, such as the ends of blocks. */
    use(): void {
        this.#used = this.#sizes.length > 0;
    }

    #follow(reverts: boolean): void {
        const sizes = this.#sizes.map(([id]) => this.suggester.sizeOf(id));
        const total = sizes.reduce((sum, size) => sum + size, 0);
        if (this.#sizes.every(([, size], i) => sizes[i]! >= size)) {
            this.use();
        } else if (reverts && total < this.#total) {
            this.#used = false;
        }
        this.#total = total;
    }
}

/* What an editor has cut from each text, until something else is copied. */
const cuts = new WeakMap<CollaborativeText, Cut>();

const cellOf = ({ line }: Unit) => line.path.findLast(({ node }) => isCell(node.type));
const isWholeBlock = (first: Unit, last: Unit) =>
    (first.kind === "start" || first.kind === "whole") && (last.kind === "end" || last.kind === "whole");

function withoutStruck(doc: Node, selection: Selection, { units, tagged }: Excerpt): Slice {
    const tr = new Transform(doc);
    for (let end = units.length - 1; end >= 0; end--) {
        const last = units[end]!;
        if (isStruck(tagged.get(last))) {
            while (end > 0 && isStruck(tagged.get(units[end - 1]!)) && cellOf(units[end - 1]!) === cellOf(last)) {
                end--;
            }
            const first = units[end]!;
            const node = last.kind === "inline" || last.kind === "whole" ? doc.nodeAt(last.position) : undefined;
            const to = tr.mapping.map(last.position + (!node ? 1 : node.isText ? last.text.length : node.nodeSize), -1);
            tr[isWholeBlock(first, last) && !cellOf(last) ? "deleteRange" : "delete"](
                first.position,
                Math.max(first.position, to),
            );
        }
    }
    // Mapping would empty a text selection whose end is no longer in a block.
    const from = tr.doc.resolve(tr.mapping.map(selection.from, -1));
    const to = tr.doc.resolve(tr.mapping.map(selection.to, -1));
    return (
        selection instanceof TextSelection && !(from.parent.inlineContent && to.parent.inlineContent)
            ? TextSelection.between(from, to)
            : selection.map(tr.doc, tr.mapping)
    ).content();
}

function contentOf(connection: Connection, selection: Selection): Content | undefined {
    const source = connection.excerpt(selection);
    const whole = selection.content();
    return (
        source && {
            source,
            whole,
            copy: [...source.tagged.values()].some(isStruck)
                ? withoutStruck(connection.view.state.doc, selection, source)
                : whole,
        }
    );
}

function plainText({ content }: Slice): string {
    // Tiptap's nodes have `toText`.
    return content.textBetween(
        0,
        content.size,
        "\n\n",
        (node) =>
            (node.type.spec.toText as ((props: { node: Node }) => string) | undefined)?.({ node }) ??
            node.type.spec.leafText?.(node) ??
            "",
    );
}

/* Pasting changes white space and the blocks at the ends. */
const withoutSpaces = (text: string) => text.replace(/\s/g, "");
const signature = ({ content }: Slice) =>
    withoutSpaces(content.textBetween(0, content.size, "", ({ type }) => `<${type.name}>`));

export function clipboardProps(suggester: Suggester, connection: () => Connection | undefined): EditorProps {
    const { text } = suggester;
    /* The last result of transformCopied, if it lacks something. */
    let shortened: Slice | undefined;
    /* The move for which the editor is about to call transformPasted. */
    let move: Excerpt | undefined;
    const selected = (selection: Selection) => connection() && contentOf(connection()!, selection);

    const pendingCut = () => (suggester.suggesting() || cuts.get(text)?.used ? undefined : cuts.get(text));

    function copy(view: EditorView, event: ClipboardEvent): boolean {
        const { selection, tr } = view.state;
        if (selection.empty) {
            return false;
        }
        const content = selected(selection);
        const isCut = event.type === "cut" && view.editable;
        cuts.get(text)?.close();
        if (content && isCut && !suggester.suggesting()) {
            cuts.set(text, new Cut(content, suggester));
            suggester.cutting = true;
            queueMicrotask(() => (suggester.cutting = false));
        } else {
            cuts.delete(text);
        }
        if (!content || content.copy === content.whole || plainText(content.copy) !== "" || !event.clipboardData) {
            return false;
        }
        // For an empty result, the editor would ask the next plugin for the plain text, and Tiptap's reads the selection.
        const html = view.serializeForClipboard(content.whole).dom.innerHTML;
        event.preventDefault();
        event.clipboardData.clearData();
        event.clipboardData.setData("text/html", html || '<p data-pm-slice="1 1 []"></p>');
        if (isCut) {
            view.dispatch(tr.deleteSelection().scrollIntoView().setMeta("uiEvent", "cut"));
        }
        return true;
    }

    return {
        transformCopied(slice, view) {
            const content = slice.eq(view.state.selection.content()) ? selected(view.state.selection) : undefined;
            shortened = content && content.copy !== content.whole ? content.copy : undefined;
            return shortened ?? slice;
        },
        // An empty result leaves the work to other plugins.
        clipboardTextSerializer: (slice) => (shortened ? plainText(slice) || " " : ""),
        transformPastedText(pasted) {
            const cut = pendingCut();
            const isMove = cut !== undefined && withoutSpaces(pasted) === withoutSpaces(plainText(cut.copy));
            move = isMove ? cut.source : undefined;
            return isMove && cut.copy !== cut.whole ? plainText(cut.whole) : pasted;
        },
        transformPasted(slice, view, plain) {
            const cut = move || plain || view.dragging ? undefined : pendingCut();
            const isMove =
                cut !== undefined &&
                signature(slice) === signature(cut.copy) &&
                cut.whole.content.firstChild?.type.schema === view.state.schema;
            const source = isMove ? cut.source : move;
            connection()?.expectPaste({ source });
            if (source === cuts.get(text)?.source) {
                cuts.get(text)?.use();
            }
            move = undefined;
            return isMove && cut.copy !== cut.whole ? cut.whole : slice;
        },
        handleDOMEvents: {
            copy,
            cut: copy,
            drop(view, event) {
                const { dragging } = view;
                const content = dragging && selected(draggedNode(view) ?? view.state.selection);
                if (content) {
                    const moves = !dragCopies(view, event);
                    // A program can let the user drag something else than the selection.
                    if (
                        (moves && dragging.move) ||
                        [content.whole, content.copy].some((each) => signature(each) === signature(dragging.slice))
                    ) {
                        move = moves && !suggester.suggesting() ? content.source : undefined;
                        queueMicrotask(() => (move = undefined));
                        if (content.source.tagged.size > 0) {
                            view.dragging = { ...dragging, slice: move ? content.whole : content.copy };
                        }
                    }
                }
                return false;
            },
        },
    };
}
