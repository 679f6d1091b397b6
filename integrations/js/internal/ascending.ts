/** Returns a longest subsequence of some items whose ranks ascend. */
export function longestAscending<T>(items: readonly T[], rankOf: (item: T) => number): T[] {
    interface Chain {
        readonly last: T;
        readonly before: Chain | undefined;
    }
    // For each length, the chain that ends earliest.
    const chains: Chain[] = [];
    for (const last of items) {
        let low = 0;
        for (let high = chains.length; low < high;) {
            const middle = (low + high) >> 1;
            if (rankOf(chains[middle]!.last) < rankOf(last)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        chains[low] = { last, before: chains[low - 1] };
    }
    const found = [];
    for (let chain = chains.at(-1); chain; chain = chain.before) {
        found.push(chain.last);
    }
    return found.toReversed();
}
