package dev.thalweg.bench;

/** The heap of this JVM. */
public final class Heap {
    private Heap() {}

    /** Returns the bytes in use after garbage collections. */
    public static long used() {
        Runtime runtime = Runtime.getRuntime();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            System.gc();
            least = Math.min(least, runtime.totalMemory() - runtime.freeMemory());
        }
        return least;
    }
}
