// Suggestions are only decorations of an editor, so its steps move their words as plain text. This gives them their tags again.

import type { Span } from "../internal/blocks.js";
import { commonUnits } from "../internal/diff.js";
import { hasSuggestionKeys } from "../internal/suggested.js";
import { isStruck, markOfKind } from "../suggestions/inherited.js";
import type { Attributes } from "../thalweg-local.js";
import type { Region } from "./mirror.js";
import { storedRange, type Line, type Unit } from "./units.js";

/* Fewer equal units in a row can be chance. */
const MIN_AGREEMENT = 3;

/** Units of a document, with the stored attributes of those that have tags. */
export interface Excerpt {
    readonly units: readonly Unit[];
    readonly tagged: ReadonlyMap<Unit, Attributes>;
}

/** A paste or a drop that is being handled. */
export interface Paste {
    /** What was cut or is dragged, if the user moves it within the text. */
    readonly source?: Excerpt | undefined;
}

/** Returns the stored attributes of the units with tags. The mirror lacks most tags that its own editor has written. */
export function taggedUnits(
    { start, end }: Region,
    units: readonly Unit[],
    contents: readonly Span[],
): Map<Unit, Attributes> {
    const tagged = new Map<Unit, Attributes>();
    if (hasSuggestionKeys(contents)) {
        const characters = Array<Attributes | undefined>(end.offset - start.offset);
        let offset = 0;
        for (const span of contents) {
            if (hasSuggestionKeys([span])) {
                characters.fill(span.attributes, offset, offset + span.insert.length);
            }
            offset += span.insert.length;
        }
        for (const unit of units) {
            const [from, to] = storedRange(unit);
            const attributes = from < to && characters[from - start.offset];
            if (attributes) {
                tagged.set(unit, attributes);
            }
        }
    }
    return tagged;
}

const isInline = ({ kind }: Unit) => kind === "inline";

/**
 * Takes back the matches by which new characters would become part of a suggestion, only because they equal replaced ones.
 *
 * @param origins for each new unit, the index of the replaced one that it matches, or -1
 */
export function dropChanceMatches(
    replaced: readonly Unit[],
    origins: Int32Array,
    tagged: Excerpt["tagged"],
    paste: Paste | undefined,
): void {
    if (tagged.size === 0 && !paste?.source) {
        return;
    }
    const isStruckAt = (i: number) => replaced[i]?.kind === "inline" && isStruck(tagged.get(replaced[i]));
    const dropped: number[] = [];
    for (let start = 0, end = 1; start < origins.length; start = end++) {
        const first = origins[start]!;
        while (first >= 0 && origins[end] === first + end - start) {
            end++;
        }
        const last = first + end - start - 1;
        // Struck words stay only as a whole.
        let from = first;
        let to = last;
        while (from <= last && isStruckAt(from) && isStruckAt(from - 1)) {
            from++;
        }
        while (to >= first && isStruckAt(to) && isStruckAt(to + 1)) {
            to--;
        }
        for (let i = first; first >= 0 && i <= last; i++) {
            const isSuggested = isStruckAt(i) || markOfKind(tagged.get(replaced[i]!), "insertion") !== undefined;
            if (
                isInline(replaced[i]!) &&
                (paste?.source || (isSuggested && (paste || end - start < MIN_AGREEMENT || i < from || i > to)))
            ) {
                dropped.push(start + i - first);
            }
        }
    }
    dropped.forEach((j) => (origins[j] = -1));
}

function byLine(units: readonly Unit[]): Unit[][] {
    const lines = new Map<Line, Unit[]>();
    units.forEach((unit) => lines.get(unit.line)?.push(unit) ?? lines.set(unit.line, [unit]));
    return [...lines.values()];
}

const wordsOf = (units: readonly Unit[]) =>
    units
        .filter(isInline)
        .map(({ key }) => key)
        .join("");
const isChanged = (units: readonly Unit[]) => units.some((unit) => isInline(unit) && !unit.match);

function unmatch(unit: Unit): void {
    if (unit.match) {
        unit.match = unit.match.match = undefined;
    }
}

/** Returns the old unit for each new one that has been moved: by a paste or a drop, or with its block, as by merging cells. */
export function movedUnits(before: Excerpt, after: readonly Unit[], paste: Paste | undefined): Map<Unit, Unit> {
    const source = paste?.source;
    const moved = new Map<Unit, Unit>();
    if (paste && !source) {
        return moved;
    }
    const targets = source ? after.filter(({ match }) => !match) : after;
    const lines = new Map<string, Unit[][]>();
    for (const line of source ? byLine(source.units) : byLine(before.units).filter(isChanged)) {
        const words = wordsOf(line);
        lines
            .set(words, lines.get(words) ?? [])
            .get(words)!
            .push(line);
    }
    for (const line of lines.size > 0 ? byLine(targets).filter(isChanged) : []) {
        const equal = lines.get(wordsOf(line)) ?? [];
        // A paste repeats cells to fill the selected ones.
        const old = source && equal.length === 1 ? equal[0] : equal.shift();
        if (old) {
            const inline = old.filter(isInline);
            if (!source && old.some((unit) => before.tagged.has(unit))) {
                [...inline, ...line.filter(isInline)].forEach(unmatch);
            }
            line.filter(isInline).forEach((unit, i) => moved.set(unit, inline[i]!));
            line.filter((unit) => !isInline(unit)).forEach((unit) =>
                old.forEach((each) => each.kind === unit.kind && moved.set(unit, each)),
            );
        }
    }
    if (source) {
        // The editor has fitted the rest to its new place.
        const found = new Set(moved.values());
        const old = source.units.filter((unit) => !found.has(unit));
        const rest = targets.filter((unit) => !moved.has(unit));
        commonUnits(
            old.map(({ key }) => key),
            rest.map(({ key }) => key),
        ).forEach((origin, j) => origin >= 0 && moved.set(rest[j]!, old[origin]!));
    }
    return moved;
}
