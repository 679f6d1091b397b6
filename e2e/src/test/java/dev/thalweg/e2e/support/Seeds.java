package dev.thalweg.e2e.support;

/** How many seeds the tests with the tag {@code random} play. {@code e2e/editors/seeds.mjs} does the same in Node.js. */
public final class Seeds {
    private static final int FACTOR = Integer.parseInt(System.getenv().getOrDefault("SEED_FACTOR", "1"));

    private Seeds() {}

    /** Returns the count of CI times the environment variable {@code SEED_FACTOR}. */
    public static int scaled(int count) {
        return count * FACTOR;
    }
}
