// What a direct edit adds to a suggestion shares its fate.
//
// - Characters get the `$insertion` of a suggestion if they are inserted inside it, as the rest of its last word, or in its
//   row or column, unless they are moved. Behind the struck words of a replacement whose new words the user has just
//   deleted, they get the `$insertion` of these.
// - An empty cell of a struck row or column gets its deletions.
// - A character gets `$format:KEY` if it has a value of KEY that its neighbour or the split block has as a suggestion.
// - Characters that are moved within the text, by cut and paste, dragging or merging cells, keep their tags. Once a paste or
//   an undo has put these back, a further paste is a copy, unless that is undone.

import { BLOCK_END, NO_ATTRIBUTES, type Span } from "../internal/blocks.js";
import { consumed, growthOf } from "../internal/edits.js";
import type { Translation } from "../internal/suggested.js";
import { changesOf, type Change } from "../prosemirror/spans.js";
import type { Attributes, CollaborativeText, Edit } from "../thalweg-local.js";
import { cellsOf, crossingsOf, isBlockMarker, isInSuggestedCell } from "./crossings.js";
import { formatTags, markOfKind } from "./inherited.js";
import { completingMoves } from "./merged.js";
import { DELETION, INSERTION, marksOf, type Mark } from "./tags.js";

/* How many characters are read at first in search of the start of a block. */
const WINDOW = 256;
/* In scripts without spaces between words, a word would continue to the end of the sentence. */
const WORD =
    /^(?:(?![\p{sc=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}])[\p{L}\p{M}\p{N}])+$/u;

const read = (text: CollaborativeText, from: number, to: number) =>
    text.contents(Math.max(0, from), Math.min(text.length, to)) as Span[];
const insertionOf = (span: Span | undefined) => markOfKind(span?.attributes, "insertion")?.tag;

/** The marker or the end of a block. */
interface Delimiter {
    readonly position: number;
    readonly attributes: Attributes;
}

function startBefore(text: CollaborativeText, position: number): Delimiter | undefined {
    for (let size = WINDOW; ; size *= 2) {
        const spans = read(text, position - size, position);
        const index = spans.findLastIndex(isBlockMarker);
        if (index >= 0) {
            return { position: position - growthOf(spans.slice(index + 1)) - 1, attributes: spans[index]!.attributes! };
        } else if (size >= position) {
            return undefined;
        }
    }
}

/** Returns the first end of a block at or after a position. */
export function endAfter(text: CollaborativeText, position: number): Delimiter | undefined {
    for (let from = position; from < text.length;) {
        for (const { insert, attributes = NO_ATTRIBUTES } of read(text, from, from + WINDOW)) {
            if (insert.includes(BLOCK_END)) {
                return { position: from + insert.indexOf(BLOCK_END), attributes };
            }
            from += insert.length;
        }
    }
    return undefined;
}

/* Returns the attributes of the last marker of a block before a position. */
const markerBefore = (text: CollaborativeText, position: number) => startBefore(text, position)?.attributes;

/** A delimiter that no longer depends on its suggestions of one kind. */
interface Kept extends Delimiter {
    readonly kind: Mark["kind"];
}

/* Returns edits that also remove these tags. */
function withoutTagsOf(edits: readonly Edit[], delimiters: readonly Kept[]): readonly Edit[] {
    return delimiters.reduce((all, { position, attributes, kind }) => {
        const removal = Object.fromEntries(
            marksOf(attributes)
                .filter((mark) => mark.kind === kind)
                .map(({ key }) => [key, null]),
        );
        const rest = position + 1 - all.reduce((sum, edit) => sum + consumed(edit), 0);
        let passed = 0;
        return [...all, ...(rest > 0 ? [{ retain: rest }] : [])].flatMap((edit: Edit): Edit[] => {
            const offset = position - passed;
            passed += consumed(edit);
            return !("retain" in edit) || offset < 0 || position >= passed
                ? [edit]
                : [
                      { ...edit, retain: offset },
                      { retain: 1, attributes: { ...edit.attributes, ...removal } },
                      { ...edit, retain: passed - position - 1 },
                  ].filter(({ retain }) => retain > 0);
        });
    }, edits);
}

/** Some insertions in place of a range of the text. */
class Replacement {
    readonly #previous: Span | undefined;
    readonly #next: Span | undefined;
    /* Whether it puts whole blocks between others. */
    readonly #isBetweenBlocks: boolean;

    constructor(
        private readonly text: CollaborativeText,
        private readonly from: number,
        private readonly to: number,
        private readonly inserted: readonly Span[],
    ) {
        this.#previous = read(text, from - 1, from)[0];
        this.#next = read(text, to, to + 1)[0];
        this.#isBetweenBlocks = isBlockMarker(inserted[0]) && (this.#previous?.insert ?? BLOCK_END) === BLOCK_END;
    }

    /** Returns a character of the suggested insertion that it is in. */
    host(moved: boolean, recomposes: boolean): Span | undefined {
        const previous = this.#previous;
        const next = this.#next;
        const before = insertionOf(previous);
        const after = insertionOf(next);
        if (this.#isBetweenBlocks) {
            // In a table, the row and the column decide.
            return !moved && before && before.id === after?.id && cellsOf(this.inserted[0]!.attributes).length === 0
                ? previous
                : undefined;
        }
        if (moved) {
            // Moved words must outlive the suggestion around them.
            const marker =
                before && after && !this.#outlives("insertion") ? markerBefore(this.text, this.from) : undefined;
            return markOfKind(marker, "insertion") && cellsOf(marker).length > 0 ? previous : undefined;
        }
        const replaced = read(this.text, this.from, this.to);
        const words = this.inserted.map(({ insert }) => insert).join("");
        // The Latin draft of a Chinese word has only seemed to continue the word before it.
        const isOwnWord = recomposes && before && !WORD.test(words);
        if (replaced.length > 0 && replaced.every(insertionOf) && !isOwnWord) {
            return replaced[0];
        }
        if (before && (after || WORD.test(previous!.insert + words))) {
            return previous;
        }
        // Between the struck and the new words of a replacement.
        return after &&
            !isBlockMarker(next) &&
            marksOf(previous?.attributes).some(({ kind, tag }) => kind === "deletion" && tag.id === after.id)
            ? next
            : undefined;
    }

    /** Whether it puts words directly behind those that a suggestion has struck. */
    followsStruck(offer: Span | undefined): boolean {
        return (
            this.inserted.every((span) => !isBlockMarker(span) && !span.insert.includes(BLOCK_END)) &&
            this.#previous?.insert !== BLOCK_END &&
            marksOf(this.#previous?.attributes).some(
                ({ kind, tag }) => kind === "deletion" && tag.id === insertionOf(offer)?.id,
            )
        );
    }

    /* Whether it has words without a tag of a kind. */
    #outlives(kind: Mark["kind"]): boolean {
        return this.inserted.some(
            (span) => !isBlockMarker(span) && span.insert !== BLOCK_END && !markOfKind(span.attributes, kind),
        );
    }

    /**
     * Returns the delimiters of the block if it puts words into a cell that a decision could remove without them. They would then end
     * up in another cell.
     */
    keptDelimiters(kind: Mark["kind"]): Kept[] {
        const has = (attributes: Attributes | undefined) => markOfKind(attributes, kind) !== undefined;
        const isInside = !this.#isBetweenBlocks && (has(this.#previous?.attributes) || has(this.#next?.attributes));
        const start = isInside && this.#outlives(kind) ? startBefore(this.text, this.from) : undefined;
        if (!start || !isInSuggestedCell(this.text, start.position, start.attributes, kind)) {
            return [];
        }
        const end = endAfter(this.text, this.to);
        return (end && has(end.attributes) ? [start, end] : [start]).map((delimiter) => ({ ...delimiter, kind }));
    }

    /** Returns the tags for the attributes that an insertion has from a suggested format. */
    formats(span: Span): Attributes {
        const { insert, attributes = NO_ATTRIBUTES } = span;
        if (!isBlockMarker(span)) {
            const isStart = !this.#previous || isBlockMarker(this.#previous);
            const source =
                this.from < this.to
                    ? read(this.text, this.from, this.from + 1)[0]
                    : isStart
                      ? this.#next
                      : this.#previous;
            return insert === BLOCK_END ||
                source?.attributes?.$block !== undefined ||
                source?.attributes?.$embed !== undefined
                ? {}
                : formatTags(source?.attributes, attributes);
        }
        if (!this.#isBetweenBlocks) {
            return this.inserted.findLast(isBlockMarker) === span
                ? formatTags(markerBefore(this.text, this.from), attributes)
                : {};
        }
        // Enter at the edge of a block.
        const isEmpty = this.inserted.length === 2 && this.inserted[1]!.insert === BLOCK_END;
        return isEmpty
            ? {
                  ...formatTags(this.#next?.attributes, attributes),
                  ...formatTags(markerBefore(this.text, this.from), attributes),
              }
            : {};
    }
}

/** Returns the stored edits for words that an author suggests in one block. If the author has struck their cell, it stays now. */
export function keepingCell(
    text: CollaborativeText,
    stored: readonly Edit[],
    { at, length, edits }: Change,
    author: string,
): readonly Edit[] {
    const key = DELETION + author;
    return withoutTagsOf(
        stored,
        new Replacement(
            text,
            at,
            at + length,
            edits.filter((edit) => "insert" in edit),
        )
            .keptDelimiters("deletion")
            .filter(({ attributes }) => key in attributes)
            .map((each) => ({ ...each, attributes: { [key]: each.attributes[key]! } })),
    );
}

/** Returns the first of the suggested characters that some edits delete, if they change nothing else. */
export function deletedOffer(text: CollaborativeText, edits: readonly Edit[]): Span | undefined {
    const [change, ...further] = changesOf(edits, Infinity);
    const deleted =
        change?.edits.every((edit) => "delete" in edit) && further.length === 0
            ? read(text, change.at, change.at + change.length)
            : [];
    return deleted.every(insertionOf) ? deleted[0] : undefined;
}

/**
 * Returns what to store for direct edits of a text that has suggestions.
 *
 * @param moved whether they insert what was deleted elsewhere, with the tags that it had there
 * @param recomposes whether they change the draft of an input method
 * @param offer the {@link deletedOffer} of the edits before. Words in its place replace it, or they would join the struck ones, as in "3060"
 */
export function direct(
    text: CollaborativeText,
    edits: readonly Edit[],
    moved: boolean,
    recomposes: boolean,
    offer?: Span,
): Translation {
    const crossings = moved ? undefined : crossingsOf(text, edits);
    const added = new Map<Edit, { existence: Attributes; formats: Attributes }>();
    const kept: Kept[] = [];
    let from = 0;
    let to = 0;
    let inserted: Span[] = [];
    for (const edit of [...edits, { retain: 0 }]) {
        if ("insert" in edit) {
            inserted.push(edit);
        } else if ("retain" in edit && inserted.length > 0) {
            const replacement = new Replacement(text, from, to, inserted);
            const host =
                replacement.host(moved, recomposes) ?? (!moved && replacement.followsStruck(offer) ? offer : undefined);
            const inside: Attributes = host ? { [INSERTION]: host.attributes![INSERTION]! } : {};
            kept.push(
                ...replacement.keptDelimiters("deletion"),
                ...(moved ? replacement.keptDelimiters("insertion") : []),
            );
            let ofCell: Attributes = {};
            for (const [i, span] of inserted.entries()) {
                if (isBlockMarker(span)) {
                    const { tags = {}, isNew = false } = crossings?.get(span) ?? {};
                    // New words are never struck.
                    ofCell =
                        isNew && inserted[i + 1]?.insert === BLOCK_END
                            ? tags
                            : INSERTION in tags
                              ? { [INSERTION]: tags[INSERTION]! }
                              : {};
                }
                const existence = { ...ofCell, ...inside };
                added.set(span, { existence, formats: moved ? {} : replacement.formats(span) });
            }
            inserted = [];
        }
        to += consumed(edit);
        from = "retain" in edit ? to : from;
    }
    const stored = edits.map((edit) => {
        const tags = added.get(edit);
        return tags
            ? { ...edit, attributes: { ...tags.existence, ...tags.formats, ...(edit as Span).attributes } }
            : edit;
    });
    // The editor needs the tags of formats, to remove them with the next change of their attributes.
    const hasFormats = [...added.values()].some(({ formats }) => Object.keys(formats).length > 0);
    const correction = !hasFormats
        ? []
        : edits.flatMap((edit): Edit[] =>
              "insert" in edit
                  ? [{ retain: edit.insert.length, attributes: added.get(edit)!.formats }]
                  : "retain" in edit
                    ? [{ retain: edit.retain }]
                    : [],
          );
    return { stored: completingMoves(text, withoutTagsOf(stored, kept)), correction };
}
