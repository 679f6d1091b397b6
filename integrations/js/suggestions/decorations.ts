// What ProseMirror shows for the runs of suggestions.

import type { EditorState } from "prosemirror-state";
import { Decoration } from "prosemirror-view";
import type { TextRange } from "../comments/characters.js";
import { BLOCK_END, MARKER } from "../internal/blocks.js";
import { toEditorPosition } from "../prosemirror/index.js";
import type { Run, Runs } from "./runs.js";
import type { Mark } from "./tags.js";

export interface Spec {
    readonly suggestion: string;
    /** Equal for decorations that look the same. */
    readonly key: string;
}

const COLORS = { insertion: "#1a9850", deletion: "#e03131", format: "#3b82f6" };

/** A mark with the colour of its author, if there is one. */
type Colored = Mark & { readonly color: string | undefined };

export type AuthorColors = (author: { readonly id: string; readonly name: string }) => string | undefined;

const colorOf = ({ kind, color }: Colored) => color ?? `var(--thalweg-${kind}, ${COLORS[kind]})`;

/* An application may take the colour from other users, and it becomes a part of a style. */
function colored(mark: Mark, colors: AuthorColors | undefined): Colored {
    const color = colors?.({ id: mark.tag.author, name: mark.tag.name });
    return {
        ...mark,
        color:
            typeof color === "string" && /^[\w\s#%.,/()-]+$/.test(color) && !/url|image|src/i.test(color)
                ? color
                : undefined,
    };
}

/*
 * Browsers copy `text-decoration`, `background-color` and elements such as `del` to the text that replaces theirs, and the
 * editor would store that as formatting. They leave background images alone. But they drop these on paper and in contrast
 * themes unless told otherwise, and struck words would then look like the agreed text.
 */
function styleOf(mark: Colored): string {
    const { kind, color: own } = mark;
    const layer = (color: string) => `linear-gradient(${color}, ${color})`;
    const tint = layer(`color-mix(in srgb, ${colorOf(mark)} 16%, transparent)`);
    // In one colour, only the line distinguishes an insertion from a format.
    return (
        `background-image: ${layer(colorOf(mark))}, ${tint}; background-size: 100% ${own && kind === "format" ? 0 : 2}px, auto; background-repeat: no-repeat; ` +
        `background-position: 0 ${kind === "deletion" ? 58 : 100}%, 0 0; ` +
        "-webkit-print-color-adjust: exact; print-color-adjust: exact; forced-color-adjust: preserve-parent-color"
    );
}

const labelsOf = ({ tag }: Mark) => ({ "data-suggestion": tag.id, "data-author": tag.name, title: tag.name });
const specOf = ({ kind, tag }: Mark, shape: string): Spec => ({
    suggestion: tag.id,
    key: `${shape} ${kind} ${tag.id} ${tag.name}`,
});

function inline(from: number, to: number, mark: Colored): Decoration {
    const { kind } = mark;
    const attributes = {
        nodeName: "span",
        class: `thalweg-${kind}`,
        style: styleOf(mark),
        role: kind === "format" ? undefined : kind,
        ...labelsOf(mark),
    };
    // Most typing at the end of an insertion continues it, and then needs no new decoration.
    return Decoration.inline(from, to, attributes, { ...specOf(mark, "inline"), inclusiveEnd: kind === "insertion" });
}

/* A decoration of the block itself would be passed for each block that ProseMirror draws. */
function pilcrow(position: number, mark: Colored): Decoration {
    return Decoration.widget(
        position,
        ({ dom }) => {
            const element = dom.ownerDocument.createElement("span");
            Object.entries({ class: `thalweg-block-${mark.kind}`, ...labelsOf(mark) }).forEach(([name, value]) =>
                element.setAttribute(name, value),
            );
            element.style.cssText = `${styleOf(mark)}; user-select: none`;
            element.textContent = "¶";
            return element;
        },
        { ...specOf(mark, "end"), side: 1, marks: [] },
    );
}

function outline(from: number, to: number, mark: Colored): Decoration {
    const style = `outline: 2px ${mark.kind === "deletion" ? "dashed" : "solid"} ${colorOf(mark)}; outline-offset: 2px`;
    return Decoration.node(
        from,
        to,
        { class: `thalweg-block-${mark.kind}`, style, ...labelsOf(mark) },
        specOf(mark, "node"),
    );
}

/** Returns the decorations for the part of a run that is in a range of whole blocks. The state must have the present text. */
export function decorationsOf(
    state: EditorState,
    { from, span, marks: stored }: Run,
    range: TextRange,
    runs: Runs,
    colors: AuthorColors | undefined,
): Decoration[] {
    const marks = stored.map((mark) => colored(mark, colors));
    const decorations: Decoration[] = [];
    const at = (offset: number) => toEditorPosition(state, offset)!;
    for (const { 0: part, index } of span?.insert.matchAll(/[\n\uFFFC]|[^\n\uFFFC]+/g) ?? []) {
        const start = from + index;
        if (start + part.length <= range.from || start >= range.to) {
            continue;
        }
        if (part === MARKER && typeof span!.attributes?.$block === "string") {
            const inside = state.doc.resolve(at(start + 1));
            const leaf = inside.parent.inlineContent ? null : inside.nodeBefore;
            // The line feed before it shows a split or a join. That of a whole block gets an equal pilcrow.
            const [previous] = runs.within(start - 1, start);
            const isShown = ({ kind, tag }: Mark) =>
                kind !== "format" &&
                previous?.span?.insert.endsWith(BLOCK_END) &&
                previous.marks.some((mark) => mark.kind === kind && mark.tag.id === tag.id);
            decorations.push(
                ...(leaf?.isLeaf
                    ? marks.map((mark) => outline(inside.pos - 1, inside.pos, mark))
                    : inside.parent.inlineContent
                      ? marks.filter((mark) => !isShown(mark)).map((mark) => pilcrow(inside.end(), mark))
                      : []),
            );
        } else if (part === BLOCK_END) {
            const end = at(start);
            decorations.push(
                ...(state.doc.resolve(end).parent.inlineContent ? marks.map((mark) => pilcrow(end, mark)) : []),
            );
        } else {
            const first = at(start);
            const last = at(start + part.length);
            let image: number | undefined;
            if (part === MARKER && first < last) {
                // An inline image may be shown as a block.
                state.doc.nodesBetween(
                    first,
                    last,
                    ({ isBlock, isLeaf }, position) => void (image = isBlock && isLeaf ? position : image),
                );
            }
            decorations.push(
                ...(first < last
                    ? marks.map((mark) =>
                          image === undefined ? inline(first, last, mark) : outline(image, image + 1, mark),
                      )
                    : []),
            );
        }
    }
    return decorations;
}
