package dev.thalweg.topology.internal;

/** Marsaglia's xorshift generator with shifts of 13, 17 and 5. The right shift is signed, as in mizchi/converge. */
final class Xorshift {
    private int state;

    Xorshift(int seed) {
        state = seed == 0 ? 1 : seed;
    }

    /** Returns a random number from 0 to before {@code bound}. */
    int below(int bound) {
        int x = state;
        x ^= x << 13;
        x ^= x >> 17;
        x ^= x << 5;
        // With the signed shift, one state leads to 0, from which the generator would not recover.
        state = x == 0 ? 1 : x;
        return Math.abs(x % bound);
    }
}
