package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The name of the removed units of which an insertion is a copy.
 *
 * @param removal   the sequence number of their first removal. If that is pending, minus the number of edits that their
 *                  author has sent from the removal on
 * @param position  that of the first one just before the removal
 * @param exchanged -1, or the position of a delimiter of blocks that a restore has kept in the place of the original.
 *                  The inserted unit then stands for that delimiter. {@link #BEHIND} if the insertion is no copy of
 *                  the removed unit, but belongs behind it
 * @param beside    the next name of the same insertion, which has {@link #BEHIND}, or null
 */
public record Original(int removal, int position, int exchanged, @Nullable Original beside) {
    /** The insertion belongs behind the unit. */
    public static final int BEHIND = -2;
    /** The number of names with {@link #BEHIND} that an insertion can have. */
    public static final int MAX_NEIGHBOURS = 32;

    /** The client id for stored edits that are applied as if they were sequenced, and will precede the pending ones. */
    public static final String STORED = "stored";

    /** Returns the names in an encoded insertion. An invalid one is ignored, as other clients ignore all. */
    public static @Nullable Original read(JsonObject insertion) {
        Original found = null;
        if (insertion.get("follows") instanceof JsonArray names) {
            for (int i = Math.min(names.size() / 2, MAX_NEIGHBOURS) * 2 - 2; i >= 0; i -= 2) {
                found = number(names, i + 1) < 0 ? found
                        : new Original(number(names, i), number(names, i + 1), BEHIND, found);
            }
        }
        return insertion.get("revives") instanceof JsonArray name && number(name, 1) >= 0
                ? new Original(number(name, 0), number(name, 1), Math.max(-1, number(name, 2)), found) : found;
    }

    /** Returns some names, or none, followed by another one. */
    public static Original join(@Nullable Original names, Original last) {
        return names == null ? last
                : new Original(names.removal, names.position, names.exchanged, join(names.beside, last));
    }

    /** Returns whether the insertion brings the units back. */
    public boolean isCopy() {
        return exchanged >= -1;
    }

    private static int number(JsonArray name, int index) {
        return index < name.size() && name.get(index) instanceof JsonNumber number
                && Math.abs(number.value()) < Integer.MAX_VALUE ? (int) number.value() : -1;
    }

    /** Adds a name, if there is one, to an encoded insertion, and returns that. */
    public static JsonObject.Builder write(@Nullable Original name, JsonObject.Builder insertion) {
        List<JsonValue> numbers = new ArrayList<>(0);
        for (Original each = name; each != null; each = each.beside) {
            numbers.add(JsonValue.of(each.removal));
            numbers.add(JsonValue.of(each.position));
            if (each.exchanged >= 0) {
                numbers.add(JsonValue.of(each.exchanged));
            }
            if (each.isCopy() || each.beside == null) {
                insertion.put(each.isCopy() ? "revives" : "follows", new JsonArray(numbers));
                numbers = new ArrayList<>();
            }
        }
        return insertion;
    }

    /** Returns whether another name is that of the units directly behind a number of these. */
    public boolean isFollowedBy(@Nullable Original next, int length) {
        return next != null && next.removal == removal && next.position == position + length && exchanged < 0
                && next.exchanged < 0;
    }
}
