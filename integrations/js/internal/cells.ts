// Keeps content in its cell when concurrent edits have deleted the cell's delimiters, or have divided its row.
// docs/specifications/rich-text.md has the rules.

import type { Attributes } from "../thalweg-local.js";
import { continued, MARKER, NO_ATTRIBUTES, sharedDepth, type Block, type Enclosure, type Span } from "./blocks.js";

type Path = readonly Enclosure[];

/* The ids of a row and a column, for each of at most 16 nested tables. */
const CELL_KEY = /^[^ ]+ [^ ]+(?: [^ ]+ [^ ]+){0,15}$/;

/** Returns the indexes of the entries that are cells. */
const cellDepths = (path: Path): number[] =>
    path.flatMap(({ type }, i) =>
        (type === "tableCell" || type === "tableHeader") &&
        path[i - 1]?.type === "tableRow" &&
        path[i - 2]?.type === "table"
            ? [i]
            : [],
    );

function keyOf(path: Path): string | undefined {
    const ids = cellDepths(path).flatMap((depth) => [path[depth - 1]!.id, path[depth]!.id]);
    return ids.length > 0 && ids.every((id) => id && !id.includes(" ")) ? ids.join(" ") : undefined;
}

/** Returns the attribute `$cell` of some content, if it is valid. */
export function storedKey({ attributes }: Span): string | undefined {
    const key = attributes?.$cell;
    return typeof key === "string" && CELL_KEY.test(key) ? key : undefined;
}

/** Returns the attributes for content that is inserted in an existing block with some containers. */
export function withCellKey(attributes: Attributes, path: Path): Attributes {
    const key = keyOf(path);
    return key === undefined ? attributes : { ...attributes, $cell: key };
}

/** Returns whether a block lacks a delimiter in or after a table, so that it must be read together with its neighbours. */
export function dependsOnNeighbours(block: Block | undefined): boolean {
    return (
        block !== undefined &&
        !(block.closed && typeof block.marker?.$block === "string") &&
        (block.placedBy !== undefined || cellDepths(block.containers).length > 0 || block.content.some(storedKey))
    );
}

/* Returns the containers for a key. Those that the neighbours have are taken from there, with their attributes. */
function pathFor(key: string, previous: Path, next: Path): Path {
    const ids = key.split(" ");
    let path: Path = [];
    let neighbours = [previous, next];
    for (let level = 0; 2 * level < ids.length; level++) {
        const row = ids[2 * level]!;
        const column = ids[2 * level + 1]!;
        const toCell = (each: Path) => each.slice(0, (cellDepths(each)[level] ?? -1) + 1);
        const inTable = neighbours.map(toCell).filter(({ length }) => length > 0);
        const inRow = neighbours.filter((each) => toCell(each).at(-2)?.id === row);
        neighbours = inRow.filter((each) => toCell(each).at(-1)!.id === column);
        const colspan = inRow[0] === previous ? toCell(previous).at(-1)!.attrs?.colspan : undefined;
        if (neighbours[0]) {
            path = toCell(neighbours[0]);
        } else if (typeof colspan === "number" && colspan > 1) {
            // The cell has been merged with the previous one.
            return previous;
        } else if (inRow[0]) {
            const isHeader = inRow.every((each) => toCell(each).at(-1)!.type === "tableHeader");
            path = [...toCell(inRow[0]).slice(0, -1), { type: isHeader ? "tableHeader" : "tableCell", id: column }];
        } else {
            path = [
                ...(inTable[0]?.slice(0, -2) ?? [...path, { type: "table" }]),
                { type: "tableRow", id: row },
                { type: "tableCell", id: column },
            ];
        }
    }
    return path;
}

/* Returns containers without the tables that end before the next block. */
function afterTables(path: Path, next: Path): Path {
    const depth = cellDepths(path).find((each) => each - 2 >= sharedDepth(path, next));
    return depth === undefined ? path : path.slice(0, depth - 2);
}

/* Divides a block that lacks a delimiter wherever its content belongs to another cell. */
function divided(block: Block, previous: Path, next: Path, following: Block | undefined): Block[] {
    const { marker, content, closed } = block;
    const placedBy = "$cell" as const;
    // A split in a deleted block leaves a line without a marker, and then a marker without a line feed.
    const isSplit = following?.marker !== undefined && !following.closed;
    const lastIndexes = new Map(content.map((span, i) => [storedKey(span), i]));
    const start = (path: Path) => ({
        type: "paragraph",
        attrs: NO_ATTRIBUTES,
        containers: continued(path),
        marker: undefined,
        content: [] as Span[],
        closed: false,
        length: 0,
        placedBy,
    });
    const parts = [marker ? { ...block, content: [] as Span[], length: 1, placedBy } : start(previous)];
    for (const [i, span] of content.entries()) {
        const part = parts.at(-1)!;
        const key = storedKey(span);
        const present = keyOf(part.containers);
        // Writers leave out the marker before an inline image that is shown as a block.
        const isInside =
            part.marker !== undefined ||
            (closed && (i > 0 || !isSplit)) ||
            span.insert === MARKER ||
            present === undefined ||
            (lastIndexes.get(present) ?? -1) > i;
        const path = key
            ? pathFor(key, part.containers, next)
            : isInside
              ? part.containers
              : afterTables(part.containers, next);
        if (keyOf(path) !== present) {
            parts.push(start(path));
        }
        parts.at(-1)!.content.push(span);
        parts.at(-1)!.length += span.insert.length;
    }
    Object.assign(parts.at(-1)!, { closed, length: parts.at(-1)!.length + Number(closed) });
    return parts.filter(({ length }) => length > 0);
}

/** Returns the result of `readBlocks` with the content of blocks that lack a delimiter in its own cells. */
export function inOwnCells(blocks: readonly Block[]): Block[] {
    const result: Block[] = [];
    let next = 0;
    let isMerged = false;
    for (const [i, block] of blocks.entries()) {
        isMerged = block.marker ? block.marker.$merged !== undefined : isMerged;
        if (!isMerged && (dependsOnNeighbours(block) || (!block.marker && result.at(-1)?.placedBy))) {
            while (next <= i || (blocks[next] && !blocks[next]!.marker)) {
                next++;
            }
            divided(block, (result.at(-1) ?? block).containers, blocks[next]?.containers ?? [], blocks[i + 1]).forEach(
                (part) => result.push(part),
            );
        } else {
            result.push(isMerged && !block.marker ? { ...block, placedBy: "$merged" } : block);
        }
    }
    return result;
}

/* Divides blocks into the runs that share their container at a depth. */
function runsOf(blocks: readonly Block[], depth: number): Block[][] {
    const runs: Block[][] = [];
    for (const [i, block] of blocks.entries()) {
        if (i > 0 && sharedDepth(blocks[i - 1]!.containers, block.containers) > depth) {
            runs.at(-1)!.push(block);
        } else {
            runs.push([block]);
        }
    }
    return runs;
}

/* Joins the runs that are parts of one row or of one cell. */
function joined(runs: readonly Block[][], depth: number): Block[][] {
    const columnsOf = (index: number) => [...new Set(runs[index]!.map(({ containers }) => containers[depth + 1]?.id))];
    const latest = new Map<string, number[]>();
    const groups: number[][] = [];
    const isAt = (index: number, cellDepth: number) =>
        runs[index]!.every(({ containers }) => cellDepths(containers).includes(cellDepth));
    runs.forEach(([block], index) => {
        const { type, id, first } = block!.containers[depth] ?? {};
        const name = `${type} ${id}`;
        const group = !id || first ? undefined : latest.get(name);
        const columns = group
            ? [...columnsOf(group.at(-1)!), ...columnsOf(index)].filter(
                  (each, i, all) => i === 0 || each !== all[i - 1],
              )
            : [];
        // Rows that repeat each other's columns are copies.
        if (group && (isAt(index, depth) || (isAt(index, depth + 1) && new Set(columns).size === columns.length))) {
            group.push(index);
        } else {
            groups.push([index]);
            latest.set(name, groups.at(-1)!);
        }
        // A block outside of all cells ends its table.
        if (!isAt(index, depth) && !isAt(index, depth + 1)) {
            latest.clear();
        }
    });
    // A new row has the columns that the divided row had before, and the part with these is in the right place.
    const placeOf = (group: number[]) => {
        const known = new Set(group.length > 1 && isAt(group[0]!, depth + 1) ? columnsOf(group[0]! + 1) : []);
        const weight = (index: number) => columnsOf(index).filter((id) => known.has(id)).length;
        return group.reduce((best, index) => (weight(index) > weight(best) ? index : best));
    };
    return groups
        .map((group) => ({ group, place: placeOf(group) }))
        .sort((one, other) => one.place - other.place)
        .map(({ group }) => group.flatMap((index) => runs[index]!));
}

/** Returns blocks in the order in which they are shown: the parts of a row or a cell are together. */
export function inShownOrder(blocks: readonly Block[], depth = 0): readonly Block[] {
    if (blocks.length < 3 || !blocks.some(({ containers }) => containers.some(({ type }) => type === "tableRow"))) {
        return blocks;
    }
    return joined(runsOf(blocks, depth), depth).flatMap((run) => inShownOrder(run, depth + 1));
}
