// Turns the edits of one command into a suggestion.

import { BLOCK_END, NO_ATTRIBUTES, type Span } from "../internal/blocks.js";
import { randomId } from "../internal/hash.js";
import { difference, sameJson } from "../internal/json.js";
import { combined } from "../internal/parts.js";
import { isSuggestionKey, type Translation } from "../internal/suggested.js";
import { changesOf, type Change } from "../prosemirror/spans.js";
import type { Attributes, CollaborativeText, Edit } from "../thalweg-local.js";
import { continuedTag, liftingFormats } from "./continuing.js";
import { cellsOf, crossingsOf, isBlockMarker } from "./crossings.js";
import { keepingCell } from "./direct.js";
import { isStruck } from "./inherited.js";
import {
    declined,
    DELETION,
    FORMAT,
    INSERTION,
    marksOf,
    pendingFormats,
    valueOf,
    wholeKey,
    withChanges,
    withoutTags,
    type Mark,
    type Tag,
} from "./tags.js";

/* How many characters are read at a time in search of the end of a block. */
const WINDOW = 256;

interface Author {
    readonly id: string;
    readonly name: string;
}

const read = (text: CollaborativeText, from: number, to: number) => text.contents(from, to) as Span[];
const isBy = ({ tag }: Mark, author: Author) => tag.author === author.id && tag.name === author.name;
const has = (attributes: Attributes | undefined, kind: Mark["kind"], author: string) =>
    marksOf(attributes).some((mark) => mark.kind === kind && mark.tag.author === author);

/**
 * Returns what to store if a change joins a suggested block to the one before it. Enter has put that block behind a line feed
 * of the base. If this were struck, the editor would go on showing two blocks, so the suggested text moves before it instead.
 */
function rejoined(text: CollaborativeText, { at, length, edits }: Change, author: Author): Edit[] | undefined {
    if (length !== 2 || !edits.every((edit) => "delete" in edit)) {
        return undefined;
    }
    const isOnlyInserted = ({ attributes = NO_ATTRIBUTES }: Span) =>
        Object.keys(attributes).filter(isSuggestionKey).length === 1 &&
        marksOf(attributes).some((mark) => mark.kind === "insertion" && isBy(mark, author));
    const [end, marker] = read(text, at, at + length);
    if (
        end?.insert !== BLOCK_END ||
        marksOf(end.attributes).length > 0 ||
        marker?.attributes?.$block === undefined ||
        !isOnlyInserted(marker)
    ) {
        return undefined;
    }
    for (let size = WINDOW; ; size *= 2) {
        const to = Math.min(text.length, at + length + size);
        const moved: Span[] = [];
        for (const span of read(text, at + length, to)) {
            if (!isOnlyInserted(span) || span.attributes?.$block !== undefined) {
                return undefined;
            }
            moved.push({ ...span, insert: span.insert.split(BLOCK_END, 1)[0]! });
            if (span.insert.includes(BLOCK_END)) {
                return [
                    { retain: at },
                    ...moved,
                    { retain: 1 },
                    { delete: moved.reduce((sum, { insert }) => sum + insert.length, length) },
                ];
            }
        }
        if (to === text.length) {
            return undefined;
        }
    }
}

/** Returns the attributes of a character after a change of its format has been suggested. */
function formatted(stored: Attributes, changes: Attributes, tag: Tag): Attributes {
    const isOwn = has(stored, "insertion", tag.author);
    const pending = pendingFormats(stored);
    const tags = Object.entries(changes).map(([key, after]) => {
        const earlier = pending.find(({ changed }) => changed === key);
        const before = earlier ? earlier.before : valueOf(stored, key);
        return [FORMAT + key, isOwn || sameJson(before, after) ? null : { ...tag, before, after }];
    });
    const result = withChanges(stored, { ...changes, ...(Object.fromEntries(tags) as Attributes) });
    // Parts differ from what they were even if their value is the same again.
    const formats = pendingFormats(result);
    const wanted = combined(result);
    const base = combined(withChanges(result, declined(formats)));
    const keys = Object.keys(changes)
        .map(wholeKey)
        .filter((key) => sameJson(wanted[key], base[key]));
    return withChanges(result, declined(formats.filter(({ changed }) => keys.includes(wholeKey(changed)))));
}

class Translator implements Translation {
    readonly stored: Edit[] = [];
    readonly #correction: Edit[] = [];
    /* A replacement is stored after the struck text, so insertions wait for the deletions at their place. */
    readonly #inserted: { stored: Span | undefined; correction: Edit }[] = [];

    constructor(private readonly tag: Tag) {}

    get correction(): Edit[] {
        return this.#correction.slice(
            0,
            this.#correction.findLastIndex((edit) => !("retain" in edit) || edit.attributes) + 1,
        );
    }

    insert({ insert, attributes }: Span): void {
        this.insertTagged({ insert, attributes: { ...withoutTags(attributes), [INSERTION]: this.tag } });
    }

    insertTagged(span: Span): void {
        this.#inserted.push({ stored: span, correction: { retain: span.insert.length } });
    }

    /** Leaves out something that the edits insert. */
    omit({ insert }: Span): void {
        this.#inserted.push({ stored: undefined, correction: { delete: insert.length } });
    }

    flush(): void {
        for (const { stored, correction } of this.#inserted.splice(0)) {
            this.stored.push(...(stored ? [stored] : []));
            this.#correction.push(correction);
        }
    }

    delete({ insert, attributes = NO_ATTRIBUTES }: Span): void {
        const { author } = this.tag;
        if (has(attributes, "insertion", author)) {
            this.stored.push({ delete: insert.length });
        } else {
            // A removed item is shown in its list, although Backspace has lifted it first.
            const lifting = liftingFormats(attributes);
            const restored = lifting.every(({ tag }) => tag.id === this.tag.id) ? declined(lifting) : {};
            const changes = has(attributes, "deletion", author)
                ? restored
                : { ...restored, [DELETION + author]: this.tag };
            this.stored.push({
                retain: insert.length,
                ...(Object.keys(changes).length > 0 && { attributes: changes }),
            });
            this.#correction.push({ insert, attributes: withChanges(attributes, restored) });
        }
    }

    retain(length: number, stored: Attributes = NO_ATTRIBUTES, correction: Attributes = NO_ATTRIBUTES): void {
        this.flush();
        const retain = (attributes: Attributes) => ({
            retain: length,
            ...(Object.keys(attributes).length > 0 && { attributes }),
        });
        this.stored.push(retain(stored));
        this.#correction.push(retain(correction));
    }

    format(span: Span, wanted: Attributes): void {
        const { insert, attributes = NO_ATTRIBUTES } = span;
        const shown = withChanges(attributes, wanted);
        const changes = withoutTags(difference(attributes, shown));
        const keys = Object.keys(changes).map(wholeKey);
        const isTaken = pendingFormats(attributes).some(
            ({ tag, changed }) => tag.author !== this.tag.author && keys.includes(wholeKey(changed)),
        );
        if (isTaken && !marksOf(attributes).some(({ kind }) => kind === "deletion")) {
            // An attribute has one suggestion at a time, so the second author suggests a copy.
            this.flush();
            this.delete(span);
            this.insert({ insert, attributes: shown });
            this.flush();
        } else {
            const result = isTaken ? attributes : formatted(attributes, changes, this.tag);
            this.retain(insert.length, difference(attributes, result), difference(shown, result));
        }
    }
}

const newTag = (author: Author): Tag => ({ id: randomId(), author: author.id, name: author.name, time: Date.now() });

/**
 * Returns the insertions for the empty cells where a new row or column crosses another suggestion. Readers add such a cell
 * themselves, if and as long as both its row and its column exist.
 */
function impliedCells(text: CollaborativeText, edits: readonly Edit[], tag: Tag): Set<Edit> {
    const implied = new Set<Edit>();
    for (const [marker, { tags, isNew }] of crossingsOf(text, edits)) {
        const { attributes = NO_ATTRIBUTES } = marker as Span;
        const { cell } = cellsOf(attributes).at(-1)!;
        const end = edits[edits.indexOf(marker) + 1];
        const isDefault =
            attributes.$block === "paragraph" &&
            Object.keys(attributes).length === 2 &&
            cell.type === "tableCell" &&
            !cell.attrs;
        const crosses = marksOf(tags).some((mark) => mark.kind === "deletion" || mark.tag.id !== tag.id);
        if (isNew && isDefault && crosses && end && "insert" in end && end.insert === BLOCK_END) {
            implied.add(marker).add(end);
        }
    }
    // The new row or column itself needs a stored cell.
    return edits.some((edit) => "insert" in edit && isBlockMarker(edit) && !implied.has(edit)) ? implied : new Set();
}

/* Returns whether a change inserts or replaces words within one block. */
function isTyping(text: CollaborativeText, { at, length, edits }: Change): boolean {
    const inserted = edits.filter((edit) => "insert" in edit);
    return (
        inserted.length > 0 &&
        ![...inserted, ...(length > 0 ? read(text, at, at + length) : [])].some(
            (span) => isBlockMarker(span) || span.insert.includes(BLOCK_END),
        )
    );
}

/** Returns what to store instead of some edits, and the id of the suggestion. */
export function translate(
    text: CollaborativeText,
    edits: readonly Edit[],
    author: Author,
): Translation & { readonly id: string } {
    const changes = changesOf(edits, Infinity);
    const tag = continuedTag(text, changes, (mark) => isBy(mark, author)) ?? newTag(author);
    const stored = changes.length === 1 ? rejoined(text, changes[0]!, author) : undefined;
    if (stored) {
        return { id: tag.id, stored, correction: [] };
    }
    const translator = new Translator(tag);
    const implied = impliedCells(text, edits, tag);
    let position = 0;
    for (const edit of edits) {
        if ("insert" in edit) {
            // Moved text comes with its tags.
            translator[implied.has(edit) || isStruck(edit.attributes) ? "omit" : "insert"](edit);
        } else if ("delete" in edit) {
            read(text, position, (position += edit.delete)).forEach((span) => translator.delete(span));
        } else if (edit.attributes) {
            read(text, position, (position += edit.retain)).forEach((span) =>
                translator.format(span, edit.attributes!),
            );
        } else if (edit.retain !== 0) {
            translator.retain(edit.retain);
            position += edit.retain;
        }
    }
    translator.flush();
    const all =
        changes.length === 1 && isTyping(text, changes[0]!)
            ? keepingCell(text, translator.stored, changes[0]!, author.id)
            : translator.stored;
    return { id: tag.id, stored: all, correction: translator.correction };
}

/** Returns whether a change of attributes only makes, changes or withdraws suggestions of an author. */
function isSuggested(before: Attributes, after: Attributes, author: string): boolean {
    const keys = Object.keys(difference(before, after));
    const marks = [before, after]
        .flatMap((each) => marksOf(each))
        .filter(({ key, changed }) => keys.includes(key) || keys.includes(changed));
    const base = (attributes: Attributes) => withoutTags(withChanges(attributes, declined(pendingFormats(attributes))));
    return (
        !keys.includes(INSERTION) &&
        marks.every(({ tag, pending }) => tag.author === author && pending) &&
        (has(before, "insertion", author) || sameJson(base(before), base(after)))
    );
}

/**
 * Returns what to store for an undo or redo. What is no pending suggestion of the author is reverted by a new one.
 *
 * @param canEdit whether the author may write the tags of others again
 */
export function translateReversal(
    text: CollaborativeText,
    edits: readonly Edit[],
    author: Author,
    canEdit: boolean,
): Translation {
    const translator = new Translator(newTag(author));
    const retagged = (attributes: Attributes = NO_ATTRIBUTES): Attributes => ({
        ...attributes,
        ...Object.fromEntries(
            marksOf(attributes).map(({ key, tag }) => [
                key,
                tag.author === author.id
                    ? { ...(attributes[key] as Attributes), name: author.name }
                    : canEdit
                      ? attributes[key]!
                      : null,
            ]),
        ),
    });
    let position = 0;
    for (const edit of edits) {
        if ("insert" in edit) {
            if (has(edit.attributes, "insertion", author.id)) {
                translator.insertTagged({
                    insert: edit.insert,
                    attributes: withChanges({}, retagged(edit.attributes)),
                });
            } else {
                translator[isStruck(edit.attributes) ? "omit" : "insert"](edit);
            }
        } else if ("delete" in edit) {
            read(text, position, (position += edit.delete)).forEach((span) => translator.delete(span));
        } else if (Object.keys(edit.attributes ?? {}).length > 0) {
            const changes = retagged(edit.attributes);
            for (const span of read(text, position, (position += edit.retain))) {
                const { insert, attributes = NO_ATTRIBUTES } = span;
                if (isSuggested(attributes, withChanges(attributes, changes), author.id)) {
                    translator.retain(insert.length, changes);
                } else {
                    translator.format(span, withoutTags(changes));
                }
            }
        } else {
            translator.retain(edit.retain);
            position += edit.retain;
        }
    }
    translator.flush();
    return { stored: translator.stored, correction: translator.correction };
}
