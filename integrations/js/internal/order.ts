// Finds the elements that need not move when a list is reordered.

/**
 * Returns as many children of an element as possible that are in the given order already; of such sets, one with `preferred`.
 *
 * @param always whether `preferred` is among them even if that makes them fewer
 */
export function inOrder(children: readonly Element[], parent: Element, preferred: Element | undefined, always = false): Set<Element> {
    interface Chain { readonly last: Element; readonly before: Chain | undefined }
    const positions = new Map(Array.from(parent.children, (child, i) => [child, i]));
    const longest = (candidates: readonly Element[]) => {
        // For each length, the ascending chain that ends earliest.
        const chains: Chain[] = [];
        for (const last of candidates) {
            let [low, high] = [0, chains.length];
            while (low < high) {
                const middle = (low + high) >> 1;
                [low, high] = positions.get(chains[middle]!.last)! < positions.get(last)! ? [middle + 1, high] : [low, middle];
            }
            chains[low] = { last, before: chains[low - 1] };
        }
        const found = new Set<Element>();
        for (let chain = chains.at(-1); chain; chain = chain.before) {
            found.add(chain.last);
        }
        return found;
    };
    const present = children.filter((child) => positions.has(child));
    const best = longest(present);
    if (!preferred || best.has(preferred)) {
        return best;
    }
    const index = present.indexOf(preferred);
    const around = longest(present.filter((child, i) => i < index === positions.get(child)! < positions.get(preferred)!));
    return !always && around.size < best.size ? best : around;
}
