/** Returns the index of the first item that passes a test, which all later ones pass, too. If none does, that is the length. */
export function firstIndex<T>(items: readonly T[], test: (item: T) => boolean): number {
    let low = 0;
    let high = items.length;
    while (low < high) {
        const middle = (low + high) >>> 1;
        [low, high] = test(items[middle]!) ? [low, middle] : [middle + 1, high];
    }
    return low;
}
