package dev.thalweg.testkit.workload;

/** The random number generator of {@code tools/bench/peers/fluid/bench.mjs}. */
final class Xorshift {
    private int state;

    Xorshift(int seed) {
        state = seed;
    }

    int below(int bound) {
        state ^= state << 13;
        state ^= state >>> 17;
        state ^= state << 5;
        return (state >>> 1) % bound;
    }
}
