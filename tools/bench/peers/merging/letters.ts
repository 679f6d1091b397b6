// Each letter of a session is a character of its own, so its place can be found in any version of the document.

import type { Node } from "@tiptap/pm/model";

export const WORD_LENGTH = 4;
const FIRST_LETTER = 0x3400;

/** Positions in the document. */
interface Slot {
    readonly table?: number;
    readonly row?: number;
    readonly cell?: number;
    readonly column?: string;
}

export interface Block extends Slot {
    readonly node: Node;
    readonly parent: Node;
    readonly position: number;
    readonly letters: readonly string[];
}

export interface Survey {
    readonly blocks: readonly Block[];
    /** For each letter, the blocks that have it. */
    readonly places: ReadonlyMap<string, readonly Block[]>;
}

export const wordOf = (letter: string): number => Math.floor((letter.charCodeAt(0) - FIRST_LETTER) / WORD_LENGTH);

export class Words {
    count = 0;

    /** Returns a new word and a space. */
    next(): string {
        const first = FIRST_LETTER + this.count++ * WORD_LENGTH;
        return `${String.fromCharCode(...Array.from({ length: WORD_LENGTH }, (_, index) => first + index))} `;
    }
}

function append<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
    const list = lists.get(key) ?? [];
    list.push(value);
    lists.set(key, list);
}

export function blocksOf(doc: Node): Block[] {
    const blocks: Block[] = [];
    const visit = (parent: Node, start: number, slot: Slot): void =>
        parent.forEach((node, offset, index) => {
            const position = start + offset;
            const role = node.type.spec.tableRole as string | undefined;
            if (node.isTextblock) {
                blocks.push({
                    node,
                    position,
                    parent,
                    ...slot,
                    letters: node.textContent.replaceAll(" ", "").split(""),
                });
            } else if (role === "table" || role === "row") {
                visit(node, position + 1, role === "table" ? { table: position } : { ...slot, row: position });
            } else {
                visit(node, position + 1, role ? { ...slot, cell: position, column: `${slot.table} ${index}` } : slot);
            }
        });
    visit(doc, 0, {});
    return blocks;
}

export function survey(doc: Node): Survey {
    const blocks = blocksOf(doc);
    const places = new Map<string, Block[]>();
    blocks.forEach((block) => block.letters.forEach((letter) => append(places, letter, block)));
    return { blocks, places };
}

function groups(letters: readonly string[], keyOf: (letter: string) => unknown): string[][] {
    const found = new Map<unknown, string[]>();
    letters.forEach((letter) => append(found, keyOf(letter), letter));
    return [...found.values()];
}

/**
 * Returns the letters that a merge has taken to another block, cell, row or column.
 *
 * @param before what a user saw before the merge
 * @param fresh what this user had put into the text since the previous merge
 * @param carried what other users have cut, pasted or restored meanwhile
 */
export function movedLetters(
    before: Survey,
    after: Survey,
    fresh: ReadonlySet<string>,
    carried: ReadonlySet<string>,
): Set<string> {
    const moved = new Set<string>();
    const was = (letter: string) => before.places.get(letter)![0]!;
    const is = (letter: string) => after.places.get(letter)![0]!;
    const together = (one: string, other: string) =>
        after.places.get(one)!.some((block) => after.places.get(other)!.includes(block));
    for (const block of before.blocks.filter(({ letters }) => letters.some((letter) => fresh.has(letter)))) {
        const letters = block.letters.filter((letter) => after.places.has(letter));
        const old = letters.filter((letter) => !fresh.has(letter));
        const anchors = new Set(
            old.some((letter) => !carried.has(letter)) ? old.filter((letter) => !carried.has(letter)) : old,
        );
        const isStranger = (other: string) =>
            before.places.get(other)?.includes(block) === false && !carried.has(other);
        for (const [index, letter] of [...letters.entries()].filter(
            ([, each]) => fresh.has(each) && !carried.has(each),
        )) {
            const neighbours = [
                letters.slice(0, index).findLast((each) => anchors.has(each)),
                letters.slice(index).find((each) => anchors.has(each)),
            ].filter((each) => each !== undefined);
            if (
                neighbours.length > 0
                    ? !neighbours.some((other) => together(letter, other))
                    : is(letter).letters.some(isStranger)
            ) {
                moved.add(letter);
            }
        }
    }
    // No command of these users takes words from one cell to another, except for cut and paste.
    const kept = [...before.places.keys()].filter(
        (letter) =>
            before.places.get(letter)!.length === 1 && after.places.get(letter)?.length === 1 && !carried.has(letter),
    );
    kept.filter((letter) => (was(letter).cell === undefined) !== (is(letter).cell === undefined)).forEach((letter) =>
        moved.add(letter),
    );
    const inCells = kept.filter((letter) => was(letter).cell !== undefined && is(letter).cell !== undefined);
    for (const letters of groups(inCells, (letter) => is(letter).cell)) {
        letters.filter((letter) => was(letter).cell !== was(letters[0]!).cell).forEach((letter) => moved.add(letter));
    }
    // Of a divided cell, row or column, the part with the most old letters counts as the one that has stayed.
    const weight = (part: string[]) => part.reduce((sum, letter) => sum + (fresh.has(letter) ? 0.001 : 1), 0);
    for (const kind of ["cell", "row", "column"] as const) {
        for (const letters of groups(
            inCells.filter((letter) => !moved.has(letter)),
            (letter) => was(letter)[kind],
        )) {
            groups(letters, (letter) => is(letter)[kind])
                .sort((one, other) => weight(other) - weight(one))
                .slice(1)
                .flat()
                .forEach((letter) => moved.add(letter));
        }
    }
    return moved;
}
