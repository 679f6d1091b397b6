// Finds the elements that need not move when a list is reordered.

import { longestAscending } from "./ascending.js";

/**
 * Returns as many children of an element as possible that are in the given order already; of such sets, one with `preferred`.
 *
 * @param always whether `preferred` is among them even if that makes them fewer
 */
export function inOrder(
    children: readonly Element[],
    parent: Element,
    preferred: Element | undefined,
    always = false,
): Set<Element> {
    const positions = new Map(Array.from(parent.children, (child, i) => [child, i]));
    const longest = (candidates: readonly Element[]) =>
        new Set(longestAscending(candidates, (child) => positions.get(child)!));
    const present = children.filter((child) => positions.has(child));
    const best = longest(present);
    if (!preferred || best.has(preferred)) {
        return best;
    }
    const index = present.indexOf(preferred);
    const around = longest(
        present.filter((child, i) => i < index === positions.get(child)! < positions.get(preferred)!),
    );
    return !always && around.size < best.size ? best : around;
}
