/** The seeds of a random test: RUNS of them from SEED on. RUNS defaults to the count of CI times SEED_FACTOR. */
export function seeds(count) {
    const first = Number(process.env.SEED ?? 1);
    const length = Number(process.env.RUNS ?? count * Number(process.env.SEED_FACTOR ?? 1));
    return Array.from({ length }, (_, index) => first + index);
}
