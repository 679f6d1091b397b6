// Translates a change of the editor into edits of the text. Only differences are written, so unknown content stays.

import type { Node } from "prosemirror-model";
import { ReplaceStep, type Step } from "prosemirror-transform";
import {
    blockMarker,
    cleanText,
    isEmbed,
    MARKER,
    NO_ATTRIBUTES,
    NULL_PREFIX,
    type Enclosure,
    type Span,
} from "../internal/blocks.js";
import { withCellKey } from "../internal/cells.js";
import { consumed } from "../internal/edits.js";
import { randomId } from "../internal/hash.js";
import { difference, membersOf, sameJson } from "../internal/json.js";
import { combined, storedChanges, storedLike, TEXT_STYLE } from "../internal/parts.js";
import { existenceTags, formatTags } from "../suggestions/inherited.js";
import type { Attributes, Edit, JsonValue } from "../thalweg-local.js";
import {
    containersOfLines,
    inheritedEntries,
    keptRows,
    mergedCells,
    storedEntries,
    withUnknown,
} from "./containers.js";
import { linkModels, withLinkAt } from "./links.js";
import { markerLength, type Mirror, type Region, type Revision } from "./mirror.js";
import { dropChanceMatches, movedUnits, taggedUnits, type Paste } from "./moves.js";
import { readInline } from "./read.js";
import { storedName, writeAttrs, type Vocabulary } from "./schema.js";
import { spanAt } from "./spans.js";
import {
    deletedRange,
    forEachInline,
    linesOf,
    matchUnits,
    reportUnstorable,
    storedLines,
    storedRange,
    unitsOf,
    untouchedLines,
    type Line,
    type Unit,
} from "./units.js";

/**
 * Translates typing and deleting inside a block, and lets the mirror adopt it.
 *
 * @returns undefined for all other steps
 */
export function writeSimple(mirror: Mirror, step: Step, doc: Node): Edit[] | undefined {
    if (!(step instanceof ReplaceStep) || step.slice.openStart > 0 || step.slice.openEnd > 0) {
        return undefined;
    }
    const {
        from,
        to,
        slice: { content },
    } = step;
    const at = mirror.leafAt(from);
    const leaf = mirror.leaves[at.index]!;
    const index = from - at.position - leaf.lead - 1;
    const growth = content.size - (to - from);
    if (
        index < 0 ||
        index + to - from > leaf.size - 2 ||
        !mirror.isSimple(leaf, growth) ||
        splitsPair(leaf.block!.content, index) ||
        splitsPair(leaf.block!.content, index + to - from)
    ) {
        return undefined;
    }
    const inserted: Span[] = [];
    forEachInline(mirror.vocabulary, content, (text, attributes) => {
        const linked = withLinkAt(
            mirror.vocabulary,
            attributes,
            leaf.block!.content,
            to > from ? [index, index - 1, index + to - from] : [index - 1, index],
        );
        const stored = storedLike(
            withCellKey(linked, leaf.block!.containers),
            spanAt(leaf.block!.content, index - 1)?.attributes,
        );
        inserted.push(
            stored === NO_ATTRIBUTES ? { insert: cleanText(text) } : { insert: cleanText(text), attributes: stored },
        );
    });
    if (
        inserted.some(({ insert }) => insert === "") ||
        !readInline(mirror.vocabulary, leaf.type!, inserted).nodes.eq(content)
    ) {
        return undefined;
    }
    const edits = to > from ? [...inserted, { delete: to - from }] : inserted;
    mirror.commitSimple(at, index, edits, growth);
    mirror.doc = doc;
    return [{ retain: at.offset + markerLength(leaf) + index }, ...edits];
}

function splitsPair(content: readonly Span[], index: number): boolean {
    let rest = index;
    for (const { insert } of content) {
        if (rest < insert.length) {
            return (insert.charCodeAt(rest) & 0xfc00) === 0xdc00;
        }
        rest -= insert.length;
    }
    return false;
}

/** Collects edits at any positions of a text. */
class EditList {
    readonly #placed: { readonly at: number; readonly edit: Edit }[] = [];
    /** Where the next edit applies. */
    offset: number;

    constructor(private readonly start: number) {
        this.offset = start;
    }

    /** Returns the edits from the start, with equal ones joined. */
    build(): Edit[] {
        const edits: Edit[] = [];
        let offset = this.start;
        for (const { at, edit } of this.#placed.sort(
            (one, other) => one.at - other.at || consumed(one.edit) - consumed(other.edit),
        )) {
            if (at > offset) {
                edits.push({ retain: at - offset });
            }
            offset = Math.max(offset, at + consumed(edit));
            const last = edits.at(-1);
            const both = last && joined(last, edit);
            edits[edits.length - (both ? 1 : 0)] = both ?? edit;
        }
        return edits;
    }

    add(edit: Edit): void {
        this.#placed.push({ at: this.offset, edit });
        this.offset += consumed(edit);
    }

    deleteTo(offset: number): void {
        if (offset > this.offset) {
            this.add({ delete: offset - this.offset });
        }
    }

    insert(insert: string, attributes: Attributes): void {
        this.add({ insert, attributes });
    }

    /**
     * Inserts a unit. A block needs the attributes of its marker.
     *
     * @param source the stored attributes that a moved unit had, if it was part of a suggestion
     */
    insertUnit({ kind, text, attributes }: Unit, marker: Attributes | undefined, source?: Attributes): void {
        const tagged = (own: Attributes) =>
            source ? { ...own, ...existenceTags(source), ...formatTags(source, own) } : own;
        if (marker) {
            this.insert(MARKER, tagged(withoutNulls(marker)));
        }
        if (kind === "whole") {
            this.insert(text.slice(1), existenceTags(source));
        } else if (kind !== "start") {
            this.insert(text, tagged(text === MARKER ? withoutNulls(attributes) : attributes));
        }
    }
}

function joined(one: Edit, other: Edit): Edit | undefined {
    if ("delete" in one && "delete" in other) {
        return { delete: one.delete + other.delete };
    }
    if ("insert" in one && "insert" in other && sameJson(one.attributes, other.attributes)) {
        return { ...one, insert: one.insert + other.insert };
    }
    return "retain" in one && "retain" in other && sameJson(one.attributes, other.attributes)
        ? { ...one, retain: one.retain + other.retain }
        : undefined;
}

function withoutNulls(attributes: Attributes): Attributes {
    return Object.fromEntries(Object.entries(attributes).filter(([, value]) => value !== null));
}

const hasMarker = ({ kind }: Unit) => kind === "start" || kind === "whole";

/* Whether a block is in exactly the containers of the one before it. */
const continues = ({ shared, path }: Line, previous: Line | undefined) =>
    shared === path.length && shared === (previous?.path.length ?? 0);

function markerOf({ node }: Line, containers?: readonly Enclosure[]): Attributes {
    return blockMarker(storedName(node.type), writeAttrs(node), containers);
}

/** What a write needs to keep suggestions. */
export interface Suggested {
    /** Returns a stored range, or nothing if the text differs from the mirror. */
    contents(from: number, to: number): readonly Span[];
    readonly paste: Paste | undefined;
    readonly suggesting: boolean;
}

/**
 * How a change is stored. A new block goes after the stored characters of the previous one, or to where that is shown. `repair`
 * also stores what the reader has added to or changed in the old version, and copies the blocks that it has moved.
 */
type Strategy = "after stored" | "after shown" | "repair";

/** Two versions of a region, with their units matched. */
class Comparison {
    readonly #vocabulary: Vocabulary;
    readonly #before: readonly Unit[];
    readonly #after: readonly Unit[];
    readonly #containers: ReadonlyMap<Line, Enclosure[]>;
    readonly #merged: ReadonlyMap<Line, Attributes>;
    /** The old blocks that are shown before the place where they are stored. */
    readonly displaced: readonly Line[];
    /* The stored attributes of the old units with tags, and the same for the new units that were these before a move. */
    readonly #tagged: Map<Unit, Attributes>;
    readonly #linkModels: ReadonlyMap<Unit, Unit>;
    /** Whether content has been moved. */
    readonly moves: boolean;

    constructor(
        mirror: Mirror,
        private readonly region: Region,
        doc: Node,
        end: number,
        steps: readonly Step[],
        { contents, paste, suggesting }: Suggested,
    ) {
        const { start } = region;
        this.#vocabulary = mirror.vocabulary;
        const oldLines = storedLines(mirror, region);
        const newLines = linesOf(doc.content.cut(start.position, end), start.position);
        const untouched = untouchedLines(oldLines, newLines, steps);
        const before = { lines: oldLines, units: unitsOf(mirror.vocabulary, oldLines, untouched, deletedRange(steps)) };
        const after = { lines: newLines, units: unitsOf(mirror.vocabulary, newLines, untouched) };
        this.displaced = before.lines.filter(({ stored }) => stored!.leaf.moved);
        const tagged = (this.#tagged = taggedUnits(region, before.units, contents(start.offset, region.end.offset)));
        matchUnits(before.units, after.units, steps, suggesting, (replaced, origins) =>
            dropChanceMatches(replaced, origins, tagged, paste),
        );
        const moved = movedUnits({ units: before.units, tagged }, after.units, paste);
        for (const [unit, old] of moved) {
            const stored = (paste?.source?.tagged ?? tagged).get(old);
            if (stored) {
                tagged.set(unit, stored);
            }
        }
        this.moves = moved.size > 0;
        this.#before = before.units;
        this.#after = after.units;
        this.#linkModels = linkModels(before.units, after.units);
        const entries = inheritedEntries(after.lines, randomId, randomId, keptRows(before.lines, after.lines, steps));
        this.#containers = new Map([
            ...containersOfLines(before.lines, storedEntries(before.lines)),
            ...containersOfLines(after.lines, entries),
        ]);
        this.#merged = mergedCells(before.units, after.lines, entries);
    }

    /** Returns the edits from the start of the region. */
    edits(strategy: Strategy): Edit[] {
        const edits = new EditList(this.region.start.offset);
        const before = this.#before;
        const repair = strategy === "repair";
        const isOrdered = this.displaced.length === 0;
        let next = 0;
        let previous: Line | undefined;
        /* The last block whose marker was inserted. Nobody can delete that without knowing its content. */
        let begun: Line | undefined;
        const rangeOf = (unit: Unit): readonly [number, number] => {
            const { leaf, shownAt } = unit.line.stored!;
            if (strategy === "after stored" && !isOrdered && !leaf.block) {
                return [edits.offset, edits.offset];
            }
            // A paragraph that is shown in a merged cell moves there with its first change.
            return leaf.moved && (repair || leaf.moved.placedBy === "$merged") ? [shownAt, shownAt] : storedRange(unit);
        };
        const insert = (unit: Unit, like: Line | undefined, old?: Unit) => {
            begun = hasMarker(unit) ? unit.line : begun;
            const linked = this.#withStoredLink(unit, unit.attributes);
            const attributes =
                unit.kind === "inline" && unit.line !== begun
                    ? withCellKey(linked, this.#containers.get(unit.line)!)
                    : linked;
            edits.insertUnit(
                { ...unit, attributes },
                hasMarker(unit) ? this.#marker(unit.line, like, old !== undefined) : undefined,
                this.#tagged.get(old ?? unit),
            );
        };
        const deleteUntil = (match: Unit | undefined) => {
            for (const first = next; next < before.length && before[next] !== match; next++) {
                const [from, to] = rangeOf(before[next]!);
                // Hidden characters between deleted ones are deleted, too.
                if (next === first || (!isOrdered && hasMarker(before[next]!))) {
                    edits.offset = from;
                }
                edits.deleteTo(to);
            }
            next++;
        };
        for (const [index, unit] of this.#after.entries()) {
            const old = unit.match;
            if (!old) {
                insert(unit, previous ?? unit.line.origin);
                continue;
            }
            deleteUntil(old);
            previous = old.line;
            const { leaf, shownAt } = old.line.stored!;
            const [from, to] = rangeOf(old);
            edits.offset = from;
            if (repair && isEmbed(leaf.block) && !continues(unit.line, this.#after[index - 1]?.line)) {
                // An inline image is in the containers of the block before it, and can only leave them as a block.
                edits.deleteTo(to);
                insert(unit, old.line, old);
            } else if (from < to) {
                const changed = hasMarker(unit)
                    ? this.#changedMarker(old.line, unit.line, repair)
                    : this.#changedInline(old, unit);
                if (changed && Object.keys(changed).length > 0) {
                    edits.add({ retain: hasMarker(unit) ? 1 : to - from, attributes: changed });
                }
                edits.offset = to;
            } else if (repair || !this.#remainsImplied(old, unit)) {
                insert(unit, old.line, old);
            }
            if (strategy === "after shown" && leaf.moved && (unit.kind === "end" || unit.kind === "whole")) {
                edits.offset = shownAt;
            }
        }
        deleteUntil(undefined);
        for (const { stored } of repair ? this.displaced : []) {
            edits.offset = stored!.offset;
            edits.add({ delete: stored!.leaf.block!.length });
        }
        return edits.build();
    }

    /* Whether a unit that is only shown can stay so. */
    #remainsImplied(old: Unit, { kind, line }: Unit): boolean {
        const { node, stored } = old.line;
        const sameMarker =
            node.sameMarkup(line.node) && sameJson(this.#containers.get(old.line), this.#containers.get(line));
        return stored!.leaf.block ? kind === "end" || sameMarker : sameMarker && node.content.eq(line.node.content);
    }

    #marker(line: Line, old: Line | undefined, own: boolean): Attributes {
        const stored = old?.stored!.leaf.block?.containers ?? [];
        return markerOf(line, withUnknown(this.#vocabulary, this.#containers.get(line)!, stored, own));
    }

    #changedMarker(old: Line, line: Line, repair: boolean): Attributes {
        const stored = old.stored!.leaf.block!.marker!;
        const wanted = this.#marker(line, old, true);
        const changed = old.node === line.node ? {} : difference(markerOf(old), markerOf(line));
        // A null that another writer's value has hidden must not appear when that value is removed.
        for (const name of Object.keys(stored).filter((key) => key.startsWith(NULL_PREFIX) && !(key in wanted))) {
            if (`$.${name.slice(NULL_PREFIX.length)}` in changed) {
                changed[name] = null;
            }
        }
        if (old.node.type !== line.node.type) {
            // Attributes that were hidden must not appear in the new type.
            for (const name of Object.keys(line.node.type.spec.attrs ?? {}).flatMap((attr) => [
                `$.${attr}`,
                NULL_PREFIX + attr,
            ])) {
                if (name in stored && !(name in wanted)) {
                    changed[name] = null;
                }
            }
            // Nor may declining a suggested default value bring back an attribute that the new type lacks.
            for (const attr of Object.keys(old.node.attrs).filter(
                (name) => !(name in line.node.attrs) && `$format:$.${name}` in stored,
            )) {
                changed[`$.${attr}`] = null;
            }
        }
        if (
            !isEmbed(old.stored!.leaf.block) &&
            (repair || !sameJson(this.#containers.get(old), this.#containers.get(line))) &&
            !sameJson(combined(stored).$in, wanted.$in)
        ) {
            changed.$in = wanted.$in ?? null;
        }
        if (this.#merged.has(line)) {
            changed.$merged = this.#merged.get(line)!;
        }
        return storedChanges(stored, changed, line.shared);
    }

    #changedInline(old: Unit, unit: Unit): Attributes | undefined {
        if (sameJson(old.attributes, unit.attributes)) {
            return undefined;
        }
        const changed = difference(old.attributes, unit.attributes);
        const raw = storedAttributes(old);
        const stored = combined(raw);
        for (const name of Object.keys(changed).filter((key) => !key.startsWith("$") && key in old.attributes)) {
            changed[name] = withHidden(name, changed[name]!, membersOf(old.attributes[name]), membersOf(stored[name]));
        }
        // Another program may have stored a removed mark under another key.
        for (const name of Object.keys(stored).filter((key) => !key.startsWith("$") && !(key in unit.attributes))) {
            const mark = this.#vocabulary.readMark(name, stored[name]);
            if (
                mark &&
                Object.keys(changed).some(
                    (key) => changed[key] === null && this.#vocabulary.readMark(key, old.attributes[key])?.eq(mark),
                )
            ) {
                changed[name] = null;
            }
        }
        return storedChanges(raw, this.#withStoredLink(unit, changed));
    }

    #withStoredLink(unit: Unit, attributes: Attributes): Attributes {
        const model = attributes.link && this.#linkModels.get(unit);
        const link = model && combined(storedAttributes(model)).link;
        return link ? { ...attributes, link } : attributes;
    }
}

function storedAttributes(old: Unit): Attributes {
    const { leaf, offset } = old.line.stored!;
    return (
        spanAt(leaf.block?.content ?? [], storedRange(old)[0] - offset - markerLength(leaf))?.attributes ??
        NO_ATTRIBUTES
    );
}

/** Returns a changed mark with the stored attributes that the editor has not shown. Only styles outlive their mark. */
function withHidden(name: string, mark: JsonValue, shown: Attributes, stored: Attributes): JsonValue {
    const hidden = Object.entries(stored).filter(([attr]) => !Object.hasOwn(shown, attr));
    return hidden.length === 0 || (mark === null && name !== TEXT_STYLE)
        ? mark
        : { ...Object.fromEntries(hidden), ...membersOf(mark) };
}

/**
 * Translates any steps that lead from the mirror's document to another one.
 *
 * @returns the edits, and what the mirror reads after them, which `exact` tells to be the editor's document
 */
export function write(
    mirror: Mirror,
    steps: readonly Step[],
    doc: Node,
    suggested: Suggested,
): { edits: Edit[]; revision: Revision; exact: boolean; moves: boolean } {
    const old = mirror.doc;
    const common = Math.min(old.childCount, doc.childCount);
    let first = 0;
    let from = 0;
    let last = 0;
    let to = old.content.size;
    while (first < common && old.child(first) === doc.child(first)) {
        from += old.child(first++).nodeSize;
    }
    while (first + last < common && old.child(old.childCount - 1 - last) === doc.child(doc.childCount - 1 - last)) {
        to -= old.child(old.childCount - 1 - last++).nodeSize;
    }
    const region = mirror.around(mirror.leafAt(from), mirror.leafAt(Math.max(from, to - 1)));
    const growth = doc.content.size - old.content.size;
    const comparison = new Comparison(mirror, region, doc, region.end.position + growth, steps, suggested);
    const attempt = (strategy: Strategy) => {
        const edits = comparison.edits(strategy);
        const revision = mirror.revise(region, region.start.offset, edits);
        const exact = revision.nodes.eq(doc.content.cut(revision.start.position, revision.end.position + growth));
        return { edits: [{ retain: region.start.offset }, ...edits], revision, exact, moves: comparison.moves };
    };
    const stored = attempt("after stored");
    const plain = stored.exact || comparison.displaced.length === 0 ? stored : attempt("after shown");
    if (plain.exact) {
        return plain;
    }
    reportUnstorable(mirror.vocabulary, doc.content.cut(from, to + growth));
    return attempt("repair");
}

/** Returns the insertions for a whole document. Except for null attributes, they are the same for equal documents in all releases. */
export function contentsOf(vocabulary: Vocabulary, doc: Node): Edit[] {
    const lines = linesOf(doc.content, 0);
    const units = unitsOf(vocabulary, lines);
    reportUnstorable(vocabulary, doc.content);
    let ids = 0;
    const containers = containersOfLines(
        lines,
        inheritedEntries(lines, () => `i${++ids}`),
    );
    const edits = new EditList(0);
    units.forEach((unit) =>
        edits.insertUnit(unit, hasMarker(unit) ? markerOf(unit.line, containers.get(unit.line)) : undefined),
    );
    return edits.build();
}
