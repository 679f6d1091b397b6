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
 *                  The inserted unit then stands for that delimiter. {@link #BEFORE} or {@link #BEHIND} if the
 *                  insertion is no copy, and was made next to the removed unit
 * @param beside    for a copy, a neighbour of the original that another client has removed later, or null
 */
public record Original(int removal, int position, int exchanged, @Nullable Original beside) {
    /** The insertion was made before the unit. */
    public static final int BEFORE = -2;
    /** It was made behind the unit. */
    public static final int BEHIND = -3;
    /* The members of an encoded insertion for the values -1, BEFORE and BEHIND. */
    private static final String[] MEMBERS = {"revives", "precedes", "follows"};

    /** Returns the name in an encoded insertion. An invalid one is ignored, as other clients ignore all. */
    public static @Nullable Original read(JsonObject insertion) {
        Original found = null;
        for (int i = MEMBERS.length - 1; i >= 0; i--) {
            if (insertion.get(MEMBERS[i]) instanceof JsonArray name && number(name, 1) >= 0) {
                found = new Original(number(name, 0), number(name, 1), i > 0 ? -1 - i : Math.max(-1, number(name, 2)),
                        found);
            }
        }
        return found;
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
        for (Original each = name; each != null; each = each.beside) {
            List<JsonValue> numbers = new ArrayList<>();
            numbers.add(JsonValue.of(each.removal));
            numbers.add(JsonValue.of(each.position));
            if (each.exchanged >= 0) {
                numbers.add(JsonValue.of(each.exchanged));
            }
            insertion.put(MEMBERS[Math.max(0, -1 - each.exchanged)], new JsonArray(numbers));
        }
        return insertion;
    }

    /** Returns whether another name is that of the units directly behind a number of these. */
    public boolean isFollowedBy(@Nullable Original next, int length) {
        return next != null && next.removal == removal && next.position == position + length && exchanged < 0
                && next.exchanged < 0;
    }
}
