package dev.thalweg.container.internal.edits;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The reasons for which the client itself gives an edit back. Stores of 0.1.0 have only their sentences. */
public final class ReturnReasons {
    /** The codes of late edits. */
    public static final String LATE_REMOVAL = "late-removal";
    public static final String LATE_MOVE = "late-move";
    public static final String LATE_WRITE = "late-write";
    public static final String LATE_COMMENT = "late-comment";

    public static final Rejection PLACE_DELETED = new Rejection(Reasons.placeDeleted(), null, "place-deleted");
    public static final Rejection DEPENDENT = of("it needs an edit that was rejected", "reasonDependent", null);
    /** For an edit that is still pending. */
    public static final Rejection PENDING = new Rejection("not acknowledged", null, "pending");
    public static final Rejection OUTDATED = outdated("The document had to be loaded again before this edit was saved");

    private ReturnReasons() {}

    /** Returns the reason for a late edit with one of the four codes. */
    public static Rejection late(String code) {
        return switch (code) {
            case LATE_COMMENT -> new Rejection(Reasons.placeDeleted(), null, code);
            case LATE_WRITE -> of("Another user has changed this value in the meantime", "reasonLateWrite", code);
            case LATE_MOVE ->
                    of("Another user has moved or removed this element or its destination", "reasonLateMove", code);
            default -> of("Another user has edited what this change would remove", "reasonLateRemoval", code);
        };
    }

    /** Returns one for an edit that cannot be sent, with a sentence for developers. */
    public static Rejection unsendable(String sentence) {
        return of(sentence, "reasonUnsendable", null);
    }

    /** Does the same for one that a container has left out which replaces another. */
    public static Rejection outdated(String sentence) {
        return of(sentence, "reasonOutdated", null);
    }

    public static Rejection of(String sentence, String key, @Nullable String code) {
        return new Rejection(Reason.of(sentence, key), null, code);
    }

    /** Returns whether an edit has the key of one of these reasons. */
    public static boolean is(Rejection reason, UnsentEdit edit) {
        return Objects.equals(reason.labels().get("key"), edit.labels().get("key"));
    }

    /** Returns the labels for a sentence that 0.1.0 has stored. Pages know those of the service. */
    static JsonObject labelsOf(String sentence) {
        for (Rejection known : List.of(PLACE_DELETED, DEPENDENT, late(LATE_WRITE), late(LATE_REMOVAL),
                of("Another user has moved or removed the destination of this move", "reasonLateMove",
                        LATE_MOVE))) {
            if (known.reason().equals(sentence)) {
                return known.labels();
            }
        }
        return JsonObject.of("unlabelled", JsonValue.of(true));
    }
}
