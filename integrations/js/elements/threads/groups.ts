// Suggestions or proposed values that an author has made together, and on which a user can decide at once.

import { h } from "../dom.js";
import type { Item } from "./items.js";

const MAX_LINES = 4;

/** Returns the group that the id of a suggestion names. */
export const groupInId = (id: string): string | undefined => /^([^~]+)~\d+$/.exec(id)?.[1];

/** Returns the members of the group of each open item that has one, in the given order. */
export function groupsOf(items: readonly Item[]): Map<Item, readonly Item[]> {
    const byKey = new Map<string, Item[]>();
    const groups = new Map<Item, Item[]>();
    for (const item of items) {
        const { suggestion, thread, resolved } = item;
        const name = suggestion ? groupInId(suggestion.id) : !resolved && thread?.proposal?.group;
        if (name) {
            // Any user can store the name of a group, but not in the name of another author.
            const key = JSON.stringify([name, !suggestion, (suggestion ?? thread!.comments[0]!).author.id]);
            const members = byKey.get(key) ?? [];
            members.push(item);
            byKey.set(key, members);
            groups.set(item, members);
        }
    }
    return groups;
}

/** Lists the first different changes, each with its number of places, and counts the rest. */
export function tally(changes: readonly HTMLElement[], more: (count: number) => string): HTMLElement[] {
    const lines: HTMLElement[] = [];
    let rest = changes;
    while (rest.length > 0 && lines.length < MAX_LINES) {
        const first = rest[0]!;
        const { length } = rest;
        rest = rest.filter((each) => !each.isEqualNode(first));
        lines.push(h("div", "summary", {}, length - rest.length > 1 && `${length - rest.length} × `, first));
    }
    return rest.length > 0 ? [...lines, h("div", "", {}, more(rest.length))] : lines;
}
