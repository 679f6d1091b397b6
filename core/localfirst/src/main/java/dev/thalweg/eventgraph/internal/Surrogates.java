package dev.thalweg.eventgraph.internal;

/** Checks for UTF-16 surrogate pairs, which must not be split. */
public final class Surrogates {
    private Surrogates() {}

    public static boolean areIn(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    public static boolean areIn(char[] text) {
        // Most texts have no unit that large, which this finds without a branch per unit.
        int all = 0;
        for (char c : text) {
            all |= c;
        }
        if (all < Character.MIN_SURROGATE) {
            return false;
        }
        for (char c : text) {
            if (Character.isSurrogate(c)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the index of the first unpaired surrogate, or -1. */
    public static int findUnpaired(char[] text, int from, int end) {
        for (int i = from; i < end; i++) {
            if (Character.isSurrogate(text[i])) {
                if (Character.isLowSurrogate(text[i]) || i + 1 == end || !Character.isLowSurrogate(text[i + 1])) {
                    return i;
                }
                i++;
            }
        }
        return -1;
    }

    /**
     * Checks a local text.
     *
     * @throws IllegalArgumentException if it has an unpaired surrogate
     */
    public static void requirePaired(String text) {
        if (!arePaired(text)) {
            throw new IllegalArgumentException(
                    "unpaired surrogate at index " + findUnpaired(text.toCharArray(), 0, text.length()));
        }
    }

    /** Returns whether a text has no unpaired surrogate. */
    public static boolean arePaired(String text) {
        return !areIn(text) || findUnpaired(text.toCharArray(), 0, text.length()) < 0;
    }
}
