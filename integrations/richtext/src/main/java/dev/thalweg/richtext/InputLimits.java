package dev.thalweg.richtext;

/** Bounds the work and the stored size that HTML or Markdown can cause. */
enum InputLimits {
    STANDARD,
    /** For what is stored already. */
    NONE;

    private static final int MAX_LENGTH = 1_000_000;
    private static final int MAX_BLOCKS = 100_000;
    static final int MAX_ELEMENT_DEPTH = 256;
    /** Links are repeated for each run of text, and containers for each block. */
    private static final int MAX_EXPANDED_LENGTH = 16_000_000;

    /** Checks the length, and returns the input without a byte order mark and with {@code \n} between lines. */
    String clean(String input) {
        check(input.length(), MAX_LENGTH, "characters");
        String text = input.replace("\r\n", "\n").replace('\r', '\n');
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    void checkBlocks(long count) {
        check(count, MAX_BLOCKS, "blocks");
    }

    void checkDepth(int depth) {
        check(depth, Schema.MAX_DEPTH, "levels of containers (a quote is one, a list two, a table three)");
    }

    void checkElementDepth(int depth) {
        check(depth, MAX_ELEMENT_DEPTH, "levels of elements");
    }

    void checkExpandedLength(long length) {
        check(length, MAX_EXPANDED_LENGTH, "characters with its links and containers repeated");
    }

    private void check(long value, int limit, String unit) {
        if (this == STANDARD && value > limit) {
            throw new IllegalArgumentException(
                    "the input has at least " + value + " " + unit + ", and the limit is " + limit);
        }
    }

    /** Replaces NUL and halves of surrogate pairs by U+FFFD. */
    static String wellFormed(String text) {
        StringBuilder result = new StringBuilder(text.length());
        text.codePoints().forEach(point -> result
                .appendCodePoint(point == 0 || Character.getType(point) == Character.SURROGATE ? 0xFFFD : point));
        return result.toString();
    }
}
