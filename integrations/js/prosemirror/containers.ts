// Computes the attribute `$in` of the blocks of an editor.

import { continued, sharedDepth, type Enclosure } from "../internal/blocks.js";
import type { Place } from "./read.js";
import { storedName, writeAttrs, type Vocabulary } from "./schema.js";
import { columnIndexes, isCell } from "./tables.js";
import type { Line } from "./units.js";

/** Returns the stored entry of each container of the old version. */
export function storedEntries(lines: readonly Line[]): Map<Place, Enclosure | undefined> {
    return new Map(lines.flatMap(({ path, stored }) => path.map((place, depth) => [place, stored!.leaf.entries[depth]] as const)));
}

const kindOf = ({ node }: Place) => (isCell(node.type) ? "cell" : node.type);

/**
 * Returns for each container of the new version the id and the stored attributes of the old one that its blocks were in.
 * Other rows and columns get new ids, also pasted ones.
 */
export function inheritedEntries(lines: readonly Line[], newId: () => string): Map<Place, Enclosure | undefined> {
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
            if (old && !taken.has(old)) {
                taken.add(old);
                entries.set(place, origin.stored!.leaf.entries[origin.path.indexOf(old)]);
            }
        });
    }
    const tables = new Map<Place, Place[]>();
    for (const [place, path] of parents) {
        const entry = entries.get(place);
        if (place.node.type.spec.tableRole === "row" && !entry) {
            entries.set(place, { type: "", id: newId() });
        } else if (place.node.type.spec.tableRole === "table") {
            tables.set(place, []);
        } else if (isCell(place.node.type)) {
            tables.get(path.at(-2)!)?.push(place);
        }
    }
    for (const [table, cells] of tables) {
        const indexes = columnIndexes(table.node, table.position);
        const ids = new Map<number | undefined, string>();
        const used = new Set<string>();
        for (const cell of cells) {
            const id = entries.get(cell)?.id;
            if (id !== undefined && !used.has(id) && !ids.has(indexes.get(cell.position))) {
                used.add(id);
                ids.set(indexes.get(cell.position), id);
            }
        }
        for (const cell of cells) {
            const id = ids.get(indexes.get(cell.position)) ?? newId();
            ids.set(indexes.get(cell.position), id);
            entries.set(cell, { type: "", ...entries.get(cell), id });
        }
    }
    return entries;
}

/** Returns the containers of each of some consecutive blocks, with the ids and unknown attributes of stored entries. */
export function containersOfLines(lines: readonly Line[], stored: ReadonlyMap<Place, Enclosure | undefined>): Map<Line, Enclosure[]> {
    const entries = new Map<Place, Enclosure>();
    const result = new Map<Line, Enclosure[]>();
    let previous: readonly Enclosure[] = [];
    for (const line of lines) {
        const shared = line.path.filter((place) => entries.has(place)).length;
        const containers = line.path.map((place) => {
            const entry = entries.get(place) ?? entryOf(place, stored.get(place));
            entries.set(place, entry);
            return entry;
        });
        const ambiguous = sharedDepth(previous, containers) > shared;
        previous = containers;
        result.set(line, containers.map((entry, depth) => {
            // An item stays one whatever others insert before it. Lists and quotes belong to a group, and merge.
            const { group, tableRole } = line.path[depth]!.node.type.spec;
            return depth === shared && ambiguous || depth >= shared && !group && !tableRole ? { ...entry, first: true } : entry;
        }));
    }
    return result;
}

function entryOf({ node }: Place, stored: Enclosure | undefined): Enclosure {
    const unknown = Object.entries(stored?.attrs ?? {}).filter(([name]) => !Object.hasOwn(node.type.spec.attrs ?? {}, name));
    const attrs = { ...Object.fromEntries(unknown), ...writeAttrs(node) };
    return { type: storedName(node.type), ...(stored?.id !== undefined && { id: stored.id }), ...(Object.keys(attrs).length > 0 && { attrs }) };
}

/**
 * Returns containers together with those of a stored block that the schema does not know, as far as their parents remain.
 *
 * @param own whether they are for that block itself, and not for a new one after it
 */
export function withUnknown(vocabulary: Vocabulary, containers: readonly Enclosure[], stored: readonly Enclosure[], own: boolean): Enclosure[] {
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
