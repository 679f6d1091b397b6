package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.internal.Reason;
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
    private final transient @Nullable Reason known;

    /**
     * Rejects with the words of the application.
     *
     * @param field null for the edited one
     */
    public Rejected(@Nullable String field, String code, String reason) {
        this(field, code, reason, null);
    }

    /** Rejects with a reason that pages can word themselves. */
    public Rejected(@Nullable String field, String code, Reason reason) {
        this(field, code, reason.sentence(), new Reason(reason.sentence(), reason.key(), reason.arguments().stream()
                .limit(MAX_ARGUMENTS).map(argument -> SafeLog.shorten(argument, MAX_CHARACTERS)).toList()));
    }

    private Rejected(@Nullable String field, String code, String sentence, @Nullable Reason known) {
        super(sentence, null, false, false);
        this.field = field;
        this.code = code;
        this.known = known;
    }

    Decision decision(String edited) {
        String at = field == null ? edited : field;
        return new Decision.Reject(new Rejection(SafeLog.shorten(String.valueOf(getMessage()), MAX_CHARACTERS),
                at.isEmpty() ? null : SafeLog.shorten(at, MAX_CHARACTERS), code, known));
    }
}
