package dev.thalweg.dds.sequence.internal;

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
 *                  The inserted unit then stands for that delimiter. {@link #NO_COPY} if the insertion is new text that
 *                  was typed before the first of the removed units
 */
public record Original(int removal, int position, int exchanged) {
    /** The member of an encoded insertion. */
    public static final String MEMBER = "revives";
    /** The member of one that is no copy. */
    public static final String PRECEDES = "precedes";
    static final int NO_COPY = -2;

    /** Returns the name in an encoded insertion. An invalid one is ignored, as other clients ignore all. */
    public static @Nullable Original read(JsonObject insertion) {
        boolean copy = insertion.has(MEMBER);
        return insertion.get(copy ? MEMBER : PRECEDES) instanceof JsonArray name && number(name, 1) >= 0
                ? new Original(number(name, 0), number(name, 1), copy ? Math.max(-1, number(name, 2)) : NO_COPY) : null;
    }

    /** Returns the member that has a name. */
    public static String member(@Nullable Original name) {
        return name != null && name.exchanged == NO_COPY ? PRECEDES : MEMBER;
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
