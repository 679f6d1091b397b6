// Finds the suggestion that an edit continues, so that what a user does in one go is one suggestion.
//
// Besides an edit next to a suggestion of its author, these continue it: a format of a block whose content the author has
// struck, and the deletion of a block that the author has lifted out of a list or quote. That deletion withdraws the
// lifting.

import { BLOCK_END, containersOf, NO_ATTRIBUTES, type Span } from "../internal/blocks.js";
import { combined } from "../internal/parts.js";
import type { Change } from "../prosemirror/spans.js";
import type { Attributes, CollaborativeText } from "../thalweg-local.js";
import { cellsOf, isBlockMarker } from "./crossings.js";
import { endAfter } from "./direct.js";
import { isStruck } from "./inherited.js";
import { baseAttributes, marksOf, pendingFormats, wholeKey, type Mark, type Tag } from "./tags.js";

const read = (text: CollaborativeText, from: number, to: number) =>
    text.contents(Math.max(0, from), Math.min(text.length, to)) as Span[];
const marksIn = (spans: readonly Span[]) => spans.flatMap(({ attributes }) => marksOf(attributes));
const depthOf = (marker: Attributes) => containersOf(combined(marker)).length;

/** Returns the formats that lift the block of a marker out of a list or a quote. Backspace does that before it removes the block. */
export function liftingFormats(marker: Attributes = NO_ATTRIBUTES): Mark[] {
    const formats = pendingFormats(marker).filter(({ changed }) => wholeKey(changed) === "$in");
    return formats.length > 0 && depthOf(marker) < depthOf(baseAttributes(marker)) ? formats : [];
}

/* Returns the tags of the content after a marker if all of it is struck. */
function emptying(text: CollaborativeText, marker: number): Mark[] {
    const [start, first] = read(text, marker, marker + 2);
    const content =
        isBlockMarker(start) && isStruck(first?.attributes)
            ? read(text, marker + 1, endAfter(text, marker)?.position ?? text.length)
            : [];
    return content.every(({ attributes }) => isStruck(attributes))
        ? marksIn(content).filter(({ kind }) => kind === "deletion")
        : [];
}

/* Returns the deletions of the line feed at a position and of the marker after it. Deleting goes on beyond a block that it has removed. */
function struckBoundary(text: CollaborativeText, position: number): Mark[] {
    const [end, marker] = read(text, position, position + 2);
    return end?.insert === BLOCK_END && isBlockMarker(marker) && cellsOf(marker!.attributes).length === 0
        ? marksIn([end, marker!]).filter(({ kind }) => kind === "deletion")
        : [];
}

/* Returns the tags that a change can continue, the best first. */
function candidates(text: CollaborativeText, { at, length, edits }: Change): Mark[] {
    if (edits.every((edit) => "retain" in edit)) {
        return [...marksIn(read(text, at, at + length)).filter(({ kind }) => kind === "format"), ...emptying(text, at)];
    }
    // Enter at the edge of a block inserts a whole block beside it, beyond its line feed or its marker.
    const reach = edits.some((edit) => "insert" in edit && isBlockMarker(edit)) ? 2 : 1;
    return [
        ...(length > 0 ? read(text, at, at + length).flatMap(({ attributes }) => liftingFormats(attributes)) : []),
        ...marksIn(read(text, at - reach, at + length + reach)).filter(({ kind }) => kind !== "format"),
        ...(edits.every((edit) => "delete" in edit)
            ? [at - 2, at + length].flatMap((position) => struckBoundary(text, position))
            : []),
    ];
}

/** Returns the tag of a suggestion that the changes of one command continue. */
export function continuedTag(
    text: CollaborativeText,
    changes: readonly Change[],
    isOwn: (mark: Mark) => boolean,
): Tag | undefined {
    return changes.reduce<Tag | undefined>(
        (found, change) => found ?? candidates(text, change).find((mark) => mark.pending && isOwn(mark))?.tag,
        undefined,
    );
}
