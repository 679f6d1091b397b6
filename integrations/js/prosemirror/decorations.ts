// Changes of the decorations that highlight comments and suggestions.

import type { Node } from "prosemirror-model";
import { DecorationSet, type Decoration } from "prosemirror-view";

/**
 * Returns a set without some of its decorations, each of which has a `spec` of its own. After a split and a join of its block,
 * a decoration can be at the parent in the set's tree, where `remove` misses it if the block has others.
 */
export function withoutDecorations(set: DecorationSet, doc: Node, removed: readonly Decoration[]): DecorationSet {
    const specs = new Set<unknown>(removed.map(({ spec }) => spec as unknown));
    const rest = set.remove([...removed]);
    const [from, to] = removed.reduce(
        ([start, end], each) => [Math.min(start, each.from), Math.max(end, each.to)],
        [Infinity, 0],
    );
    return rest.find(from, to, (spec) => specs.has(spec)).length === 0
        ? rest
        : DecorationSet.create(
              doc,
              rest.find(undefined, undefined, (spec) => !specs.has(spec)),
          );
}
