// Computes the attribute `$in` of the blocks of an editor.

import { Mapping, type Step } from "prosemirror-transform";
import { continued, sharedDepth, type Enclosure } from "../internal/blocks.js";
import type { Attributes } from "../thalweg-local.js";
import type { Place } from "./read.js";
import { storedName, writeAttrs, type Vocabulary } from "./schema.js";
import { colspan, isCell, rowspan, slotsOf } from "./tables.js";
import type { Line, Unit } from "./units.js";

/** Returns the stored entry of each container of the old version. */
export function storedEntries(lines: readonly Line[]): Map<Place, Enclosure | undefined> {
    return new Map(
        lines.flatMap(({ path, stored }) => path.map((place, depth) => [place, stored!.leaf.entries[depth]] as const)),
    );
}

const kindOf = ({ node }: Place) => (isCell(node.type) ? "cell" : node.type);

const isRow = ({ node }: Place) => node.type.spec.tableRole === "row";

/** Returns for each row of the new version that steps have left in place the same row of the old one. */
export function keptRows(before: readonly Line[], after: readonly Line[], steps: readonly Step[]): Map<Place, Place> {
    const rowsOf = (lines: readonly Line[]) => [...new Set(lines.flatMap(({ path }) => path.filter(isRow)))];
    const rows = new Map(rowsOf(after).map((row) => [row.position, row]));
    const mapping = new Mapping(steps.map((step) => step.getMap()));
    return new Map(
        rowsOf(before).flatMap((old) => {
            const { pos, deleted } = mapping.mapResult(old.position);
            return !deleted && rows.has(pos) ? [[rows.get(pos)!, old] as const] : [];
        }),
    );
}

/**
 * Returns for each container of the new version the id and the stored attributes of the old one that its blocks were in.
 * Other rows and columns get new ids, also pasted ones.
 *
 * @param newTableId the same for tables, if they get one
 * @param rows the result of {@link keptRows}. Such a row does not inherit from a cell that has moved into it
 */
export function inheritedEntries(
    lines: readonly Line[],
    newId: () => string,
    newTableId?: () => string,
    rows?: ReadonlyMap<Place, Place>,
): Map<Place, Enclosure | undefined> {
    const entries = new Map<Place, Enclosure | undefined>();
    const parents = new Map<Place, readonly Place[]>();
    const taken = new Set<Place>();
    for (const { path, origin } of lines) {
        path.forEach((place, depth) => {
            parents.set(place, path.slice(0, depth));
            if (entries.get(place) || !origin) {
                return;
            }
            // Of nested containers of one kind, the outermost corresponds to the outermost.
            const rank = path.slice(0, depth).filter((other) => kindOf(other) === kindOf(place)).length;
            const old = origin.path.filter((other) => kindOf(other) === kindOf(place))[rank];
            if (old && !taken.has(old) && (rows?.get(place) ?? old) === old) {
                taken.add(old);
                entries.set(place, origin.stored!.leaf.entries[origin.path.indexOf(old)]);
            }
        });
    }
    const tables = new Map<Place, Place[]>();
    for (const [place, path] of parents) {
        const entry = entries.get(place);
        if (isRow(place) && !entry) {
            entries.set(place, { type: "", id: newId() });
        } else if (place.node.type.spec.tableRole === "table") {
            tables.set(place, []);
            if (!entry && newTableId) {
                entries.set(place, { type: "", id: newTableId() });
            }
        } else if (isCell(place.node.type)) {
            tables.get(path.at(-2)!)?.push(place);
        }
    }
    for (const [table, cells] of tables) {
        const slots = slotsOf(table.node, table.position);
        const ids = new Map<number | undefined, string>();
        const used = new Set<string>();
        for (const cell of cells) {
            const id = entries.get(cell)?.id;
            if (id !== undefined && !used.has(id) && !ids.has(slots.get(cell.position)?.x)) {
                used.add(id);
                ids.set(slots.get(cell.position)?.x, id);
            }
        }
        for (const cell of cells) {
            const id = ids.get(slots.get(cell.position)?.x) ?? newId();
            ids.set(slots.get(cell.position)?.x, id);
            entries.set(cell, { type: "", ...entries.get(cell), id });
        }
    }
    return entries;
}

/** Returns the containers of each of some consecutive blocks, with the ids and unknown attributes of stored entries. */
export function containersOfLines(
    lines: readonly Line[],
    stored: ReadonlyMap<Place, Enclosure | undefined>,
): Map<Line, Enclosure[]> {
    const entries = new Map<Place, Enclosure>();
    const result = new Map<Line, Enclosure[]>();
    let previous: readonly Enclosure[] = [];
    for (const line of lines) {
        const { shared } = line;
        const containers = line.path.map((place) => {
            const entry = entries.get(place) ?? entryOf(place, stored.get(place));
            entries.set(place, entry);
            return entry;
        });
        // The block before the first one is unknown, so that one keeps what is stored.
        const ambiguous =
            line === lines[0] ? stored.get(line.path[0]!)?.first === true : sharedDepth(previous, containers) > shared;
        previous = containers;
        result.set(
            line,
            containers.map((entry, depth) => {
                // An item stays one whatever others insert before it. Lists and quotes belong to a group, and merge.
                const { group, tableRole } = line.path[depth]!.node.type.spec;
                return (depth === shared && ambiguous) || (depth >= shared && !group && !tableRole)
                    ? { ...entry, first: true }
                    : entry;
            }),
        );
    }
    return result;
}

/**
 * Returns the attribute `$merged` for each block of the new version after which cells are gone that a merged cell now covers.
 *
 * @param before the units of the old version, matched with those of the new one
 */
export function mergedCells(
    before: readonly Unit[],
    after: readonly Line[],
    entries: ReadonlyMap<Place, Enclosure | undefined>,
): Map<Line, Attributes> {
    const merged = new Map<Line, Attributes>();
    const tall = new Map(
        after.flatMap(({ path }) =>
            path.flatMap((cell, depth) =>
                isCell(cell.node.type) && rowspan(cell.node) > 1
                    ? [[cell, { table: path[depth - 2], row: path[depth - 1]! }] as const]
                    : [],
            ),
        ),
    );
    const shape = ({ node }: Place) =>
        `${node.childCount} ${node.firstChild?.content.content.reduce((sum, cell) => sum + colspan(cell), 0)}`;
    const slots = new Map<Place, ReturnType<typeof slotsOf>>();
    const slotOf = (table: Place, cell: Place) => {
        slots.set(table, slots.get(table) ?? slotsOf(table.node, table.position));
        return slots.get(table)!.get(cell.position)!;
    };
    let kept: Line | undefined;
    for (const { line, match } of tall.size > 0
        ? before.filter(({ kind }) => kind === "start" || kind === "whole")
        : []) {
        const depth = line.path.findLastIndex(({ node }) => isCell(node.type));
        const old = line.path[depth - 2];
        const table = kept?.path[depth - 2];
        if (match) {
            kept = line.stored!.leaf.block?.marker ? match.line : kept;
        } else if (old && table && !merged.has(kept!) && shape(old) === shape(table)) {
            const { x, y } = slotOf(old, line.path[depth]!);
            for (const [cell, { table: parent, row }] of tall) {
                const slot = parent === table && !kept!.path.includes(cell) ? slotOf(table, cell) : undefined;
                const rowId = entries.get(row)?.id;
                const column = entries.get(cell)?.id;
                if (
                    slot &&
                    rowId &&
                    column &&
                    y > slot.y &&
                    y < slot.y + rowspan(cell.node) &&
                    x >= slot.x &&
                    x < slot.x + colspan(cell.node)
                ) {
                    merged.set(kept!, { row: rowId, column });
                }
            }
        }
    }
    return merged;
}

function entryOf({ node }: Place, stored: Enclosure | undefined): Enclosure {
    const unknown = Object.entries(stored?.attrs ?? {}).filter(
        ([name]) => !Object.hasOwn(node.type.spec.attrs ?? {}, name),
    );
    const attrs = { ...Object.fromEntries(unknown), ...writeAttrs(node) };
    return {
        type: storedName(node.type),
        ...(stored?.id !== undefined && { id: stored.id }),
        ...(Object.keys(attrs).length > 0 && { attrs }),
    };
}

/**
 * Returns containers together with those of a stored block that the schema does not know, as far as their parents remain.
 *
 * @param own whether they are for that block itself, and not for a new one after it
 */
export function withUnknown(
    vocabulary: Vocabulary,
    containers: readonly Enclosure[],
    stored: readonly Enclosure[],
    own: boolean,
): Enclosure[] {
    const result: Enclosure[] = [];
    let depth = 0;
    for (const entry of own ? stored : continued(stored)) {
        if (!vocabulary.nodes.has(entry.type)) {
            result.push(entry);
        } else if (containers[depth]?.type === entry.type) {
            result.push(containers[depth++]!);
        } else {
            break;
        }
    }
    return [...result, ...containers.slice(depth)];
}
