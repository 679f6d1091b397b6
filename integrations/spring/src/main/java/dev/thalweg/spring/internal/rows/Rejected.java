package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Rejection;
import org.jspecify.annotations.Nullable;

/** Rejects an edit, with a message that its author may see. */
public final class Rejected extends RuntimeException {
    public static final String INVALID = "row-invalid-value";
    /** Another column than the edited ones is invalid, or the row as a whole. Forms send the value again with the next. */
    public static final String INVALID_ROW = "row-invalid";
    public static final String READ_ONLY = "row-read-only";
    public static final String DENIED = "row-access-denied";
    public static final String CONFLICT = "row-changed";
    public static final String MISSING = "row-missing";
    public static final String EXISTS = "row-exists";
    public static final String UNREADABLE = "row-unreadable";
    public static final String NOT_STORED = "row-not-stored";

    private static final long serialVersionUID = 1L;
    private static final int MAX_CHARACTERS = 1000;
    private static final int MAX_ARGUMENTS = 100;

    private final @Nullable String field;
    private final String code;
    private final transient Reason reason;

    /**
     * Rejects with the words of the application.
     *
     * @param field null for the edited one
     */
    public Rejected(@Nullable String field, String code, String reason) {
        this(field, code, Reason.of(reason, null));
    }

    /** Rejects with a reason that pages can word themselves. */
    public Rejected(@Nullable String field, String code, Reason reason) {
        super(reason.sentence(), null, false, false);
        this.field = field;
        this.code = code;
        this.reason = reason;
    }

    /** Returns its sentence and its labels, within the limits of a message. */
    public Reason reason() {
        String[] arguments = reason.labels().get("arguments") instanceof JsonArray all
                ? all.values().stream().limit(MAX_ARGUMENTS)
                        .map(each -> SafeLog.shorten(((JsonString) each).value(), MAX_CHARACTERS))
                        .toArray(String[]::new)
                : new String[0];
        return Reason.of(SafeLog.shorten(reason.sentence(), MAX_CHARACTERS), reason.key(), arguments);
    }

    Decision decision(String edited) {
        String at = field == null ? edited : field;
        return new Decision.Reject(
                new Rejection(reason(), at.isEmpty() ? null : SafeLog.shorten(at, MAX_CHARACTERS), code));
    }
}
