package dev.thalweg.jvm.comments;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.comments.Quotation.Range;
import org.jspecify.annotations.Nullable;

/**
 * The lengths and checksums of the characters before and after the words of a thread. The characters themselves are not
 * stored, because they may be deleted from the text later.
 */
record Surroundings(int beforeLength, int beforeSum, int afterLength, int afterSum) {
    private static final int MAX_LENGTH = 32;
    /* Fewer equal characters next to equal words can be chance. */
    private static final int MIN_LENGTH = SearchedText.MIN_LENGTH;

    static Surroundings of(String before, String after) {
        return new Surroundings(before.length(), checksum(before), after.length(), checksum(after));
    }

    /**
     * Returns those of a range, or null if they do not identify it. The blocks next to it count only if its own block
     * does not.
     */
    static @Nullable Surroundings at(SearchedText text, Range range) {
        String characters = text.characters;
        String before = before(characters, range, MAX_LENGTH);
        String after = after(characters, range, MAX_LENGTH);
        String ownBefore = before.substring(Math.max(0, before.lastIndexOf('\n')));
        String ownAfter = after.contains("\n") ? after.substring(0, after.indexOf('\n') + 1) : after;
        return isUnique(text, ownBefore) || isUnique(text, ownAfter) ? of(ownBefore, ownAfter)
                : isUnique(text, before) || isUnique(text, after) ? of(before, after) : null;
    }

    /** Returns stored ones, or null if the value has another form. */
    static @Nullable Surroundings read(@Nullable JsonValue value) {
        if (!(value instanceof JsonArray array) || array.size() != 4) {
            return null;
        }
        int[] numbers = new int[4];
        for (int i = 0; i < numbers.length; i++) {
            if (!(array.get(i) instanceof JsonNumber number) || number.value() != (char) number.value()) {
                return null;
            }
            numbers[i] = (int) number.value();
        }
        return new Surroundings(numbers[0], numbers[1], numbers[2], numbers[3]);
    }

    JsonArray toJson() {
        return JsonArray.of(JsonValue.of(beforeLength), JsonValue.of(beforeSum), JsonValue.of(afterLength),
                JsonValue.of(afterSum));
    }

    /** Returns whether they are around a range, and no other place of the text resembles it. */
    boolean identify(String characters, Range range) {
        SearchedText text = new SearchedText(characters);
        return areAround(characters, range) && (isUnique(text, before(characters, range, beforeLength))
                || isUnique(text, after(characters, range, afterLength)));
    }

    boolean areAround(String characters, Range range) {
        return equals(of(before(characters, range, beforeLength), after(characters, range, afterLength)));
    }

    private static String before(String characters, Range range, int length) {
        return characters.substring(Math.max(0, range.from() - length), range.from());
    }

    private static String after(String characters, Range range, int length) {
        return characters.substring(range.to(), Math.min(characters.length(), range.to() + length));
    }

    private static boolean isUnique(SearchedText text, String side) {
        return side.replace("\n", "").length() >= MIN_LENGTH && !text.repeats(side);
    }

    private static int checksum(String side) {
        return side.chars().reduce(0, (sum, unit) -> (sum * 257 + unit) % 65_521);
    }
}
