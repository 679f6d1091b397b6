// Compares and merges versions of a text by words.

import { commonWords } from "../../internal/diff.js";

/* An amount, a date or an address is one word, because a mixture of two would be a value that nobody has entered. */
const UNIT = /[\p{L}\p{N}\p{M}]+(?:[.,:/'’@-][\p{L}\p{N}\p{M}]+)*|./gsu;

/** Replaces the units from `from` to before `to`. */
interface Change {
    readonly from: number;
    readonly to: number;
    readonly text: string;
}

/* A textarea has only line feeds. */
const unitsOf = (text: string): string[] => text.replace(/\r\n?/g, "\n").match(UNIT) ?? [];

function changesOf(before: readonly string[], after: readonly string[]): Change[] {
    const changes: Change[] = [];
    let from = 0;
    let text = "";
    for (const [index, to] of [...commonWords(before, after), before.length].entries()) {
        if (to < 0) {
            text += after[index]!;
            continue;
        }
        if (to > from || text !== "") {
            changes.push({ from, to, text });
        }
        from = to + 1;
        text = "";
    }
    return changes;
}

/** Returns the changes between two texts without carriage returns. Their positions count characters. */
export function changedWords(before: string, after: string): Change[] {
    const units = unitsOf(before);
    const offsets = [0];
    units.forEach((unit, index) => offsets.push(offsets[index]! + unit.length));
    return changesOf(units, unitsOf(after)).map(({ from, to, text }) => ({
        from: offsets[from]!,
        to: offsets[to]!,
        text,
    }));
}

/** Returns the range of the word that a position is in or beside. */
export function wordAround(text: string, position: number): [number, number] {
    const word = [...text.matchAll(UNIT)].find(
        ({ index, 0: unit }) => index <= position && position <= index + unit.length && /[\p{L}\p{N}]/u.test(unit),
    );
    return word ? [word.index, word.index + word[0].length] : [position, position];
}

/**
 * Returns a text with the changes of both versions, or undefined if two different changes overlap or touch.
 *
 * @param joins whether two insertions at one place follow each other, first theirs. They do not if the user's contains theirs
 */
export function mergeWords(base: string, mine: string, theirs: string, joins = false): string | undefined {
    const units = unitsOf(base);
    const changes = [theirs, mine]
        .flatMap((each) => changesOf(units, unitsOf(each)))
        .sort((one, other) => one.from - other.from);
    let merged = "";
    let last: Change | undefined;
    for (const change of changes) {
        if (!last || change.from > last.to) {
            merged += units.slice(last?.to, change.from).join("") + change.text;
        } else if (change.from !== last.from || change.to !== last.to || change.text !== last.text) {
            if (!joins || change.from !== change.to || last.from !== last.to || change.text.includes(last.text)) {
                return undefined;
            }
            merged += (/\S$/.test(last.text) && /^\S/.test(change.text) ? " " : "") + change.text;
        }
        last = change;
    }
    return merged + units.slice(last?.to).join("");
}
