package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Bounds the work and the stored size that an import can cause.
 *
 * @param length         of the input without embedded images
 * @param images         the length of all embedded images
 * @param expandedLength with marks repeated for each run of text, and containers for each block
 * @param memory         the estimated bytes for editing and storing the blocks
 */
public record InputLimits(long length, long images, long blocks, long expandedLength, long memory) {
    public static final InputLimits STANDARD = new InputLimits(1_000_000, 64_000_000, 100_000, 16_000_000,
            Runtime.getRuntime().maxMemory());
    /** For what is stored already. */
    public static final InputLimits NONE = new InputLimits(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE,
            Long.MAX_VALUE, Long.MAX_VALUE);

    public static final int MAX_ELEMENT_DEPTH = 256;
    private static final int MAX_MEMBERS = 1_000;
    /** About the stored length of an entry of {@code $in}. */
    public static final int ENTRY_LENGTH = 32;
    /* Bytes of the heap, with an embedded service that applies and stores the edit. */
    private static final int PER_BLOCK = 2_000;
    private static final int PER_RUN = 3_500;
    private static final int PER_CONTAINER = 1_000;
    private static final int MEGABYTE = 1 << 20;
    private static final Pattern IMAGE = Pattern.compile("data:image/[\\w.+-]{1,20};base64,[A-Za-z0-9+/=]*+");

    /** Returns limits under which a text can be set to its export, and can grow to twice that size. */
    public InputLimits atLeastTwice(String export, List<Block> stored) {
        long embedded = imageLength(export);
        long expanded = stored.stream().mapToLong(InputLimits::expandedLength).sum();
        // Markdown becomes HTML first, which is longer.
        return new InputLimits(Math.max(length, 2 * (export.length() - embedded)), Math.max(images, 2 * embedded),
                Math.max(blocks, 2L * stored.size()),
                Math.max(expandedLength, Math.max(2 * expanded, 16 * (export.length() - embedded))),
                Math.max(memory, stored.stream().mapToLong(InputLimits::memory).sum()));
    }

    public static long imageLength(String input) {
        long length = 0;
        for (var image = IMAGE.matcher(input); image.find();) {
            length += image.end() - image.start();
        }
        return length;
    }

    public static long expandedLength(Block block) {
        long length = 0;
        for (Container container : block.path) {
            length += ENTRY_LENGTH + length(Attributes.object(container.entry, "attrs"));
        }
        for (Run run : block.runs) {
            length += run.text().length() + length(run.marks());
        }
        return length;
    }

    public static long memory(Block block) {
        return PER_BLOCK + (long) PER_RUN * block.runs.size() + (long) PER_CONTAINER * block.path.size();
    }

    private static long length(JsonValue value) {
        if (!(value instanceof JsonObject object)) {
            return value instanceof JsonString string ? string.value().length() : value.toJson().length();
        }
        long length = 0;
        for (int i = 0; i < object.size(); i++) {
            length += object.name(i).length() + length(object.value(i));
        }
        return length;
    }

    public void checkLength(long count) {
        check(count, length, "characters");
    }

    public void checkImages(long count) {
        check(count, images, "characters in embedded images");
    }

    public void checkBlocks(long count) {
        check(count, blocks, "blocks");
    }

    public void checkExpandedLength(long count) {
        check(count, expandedLength, "characters with its links and containers repeated");
    }

    public void checkMemory(long bytes) {
        check(Math.ceilDiv(bytes, MEGABYTE), Math.ceilDiv(memory, MEGABYTE), "MB of blocks in memory");
    }

    public static void checkDepth(int depth) {
        check(depth, Schema.MAX_DEPTH, "levels of containers (a quote is one, a list two, a table three)");
    }

    public static void checkElementDepth(int depth) {
        check(depth, MAX_ELEMENT_DEPTH, "levels of elements");
    }

    public static void checkMembers(int count) {
        check(count, MAX_MEMBERS, "marks or attributes of one node");
    }

    private static void check(long value, long limit, String unit) {
        if (value > limit) {
            throw new IllegalArgumentException(
                    "the input has at least " + value + " " + unit + ", and the limit is " + limit);
        }
    }

    /** Replaces NUL and halves of surrogate pairs by U+FFFD. */
    public static String wellFormed(String text) {
        StringBuilder result = new StringBuilder(text.length());
        text.codePoints().forEach(point -> result
                .appendCodePoint(point == 0 || Character.getType(point) == Character.SURROGATE ? 0xFFFD : point));
        return result.toString();
    }
}
