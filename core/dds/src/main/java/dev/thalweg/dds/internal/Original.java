package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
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
 */
public record Original(int removal, int position, int exchanged) {
    /** The insertion was made before the unit. */
    public static final int BEFORE = -2;
    /** It was made behind the unit. */
    public static final int BEHIND = -3;
    /* The members of an encoded insertion for the values -1, BEFORE and BEHIND. */
    private static final String[] MEMBERS = {"revives", "precedes", "follows"};

    /** Returns the name in an encoded insertion. An invalid one is ignored, as other clients ignore all. */
    public static @Nullable Original read(JsonObject insertion) {
        for (int i = 0; i < MEMBERS.length; i++) {
            if (insertion.get(MEMBERS[i]) instanceof JsonArray name && number(name, 1) >= 0) {
                return new Original(number(name, 0), number(name, 1), i > 0 ? -1 - i : Math.max(-1, number(name, 2)));
            }
        }
        return null;
    }

    /** Returns the member that has a name. */
    public static String member(@Nullable Original name) {
        return MEMBERS[name == null || name.isCopy() ? 0 : -1 - name.exchanged];
    }

    /** Returns whether the insertion brings the units back. */
    public boolean isCopy() {
        return exchanged >= -1;
    }

    private static int number(JsonArray name, int index) {
        return index < name.size() && name.get(index) instanceof JsonNumber number
                && Math.abs(number.value()) < Integer.MAX_VALUE ? (int) number.value() : -1;
    }

    /** Returns the value of the member, or null without a name. */
    public static @Nullable JsonValue write(@Nullable Original name) {
        return name == null ? null
                : name.exchanged < 0 ? JsonArray.of(JsonValue.of(name.removal), JsonValue.of(name.position))
                : JsonArray.of(JsonValue.of(name.removal), JsonValue.of(name.position), JsonValue.of(name.exchanged));
    }

    /** Returns whether another name is that of the units directly behind a number of these. */
    public boolean isFollowedBy(@Nullable Original next, int length) {
        return next != null && next.removal == removal && next.position == position + length && exchanged < 0
                && next.exchanged < 0;
    }
}
