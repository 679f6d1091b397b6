package dev.thalweg.protocol.internal;

import dev.thalweg.platform.internal.Reason;
import org.jspecify.annotations.Nullable;

/** Why a token is rejected. Where possible, status and message are those of Fluid's development service. */
public enum TokenProblem {
    MISSING(403, "Must provide an authorization token"),
    MALFORMED(401, TokenProblem.INVALID),
    INVALID_CLAIM(401, TokenProblem.INVALID),
    MISSING_EXPIRY(401, TokenProblem.INVALID),
    UNKNOWN_TENANT(401, "Unknown tenant"),
    BAD_SIGNATURE(401, TokenProblem.INVALID + " signature"),
    EXPIRED(401, "Token has expired"),
    NOT_YET_VALID(401, "Token is not valid yet"),
    WRONG_TENANT(403, TokenProblem.MISMATCH),
    WRONG_DOCUMENT(403, TokenProblem.MISMATCH),
    NO_SCOPES(403, "Missing scopes in token claims"),
    MISSING_SCOPE(403, "Token missing required scope");

    private static final String INVALID = "Invalid token";
    private static final String INVALID_KEY = "reasonInvalidToken";
    private static final String MISMATCH = "DocumentId and/or TenantId in token claims do not match requested resource";

    private final int status;
    private final String message;

    TokenProblem(int status, String message) {
        this.status = status;
        this.message = message;
    }

    /** Returns the HTTP status. */
    public int status() {
        return status;
    }

    /** Returns the message for the client. */
    public String message() {
        return message;
    }

    /**
     * Returns the message for the client.
     *
     * @param detail the missing scope, what is malformed, or empty
     */
    public String message(String detail) {
        return detail.isEmpty() || this != MALFORMED && this != MISSING_SCOPE ? message : message + ": " + detail;
    }

    /** Returns that message with its key. */
    public Reason reason(String detail) {
        return Reason.of(message(detail), key());
    }

    /** Returns the name of the elements' text for it. */
    public String key() {
        return status == 403 ? "reasonForbidden"
                : this == EXPIRED || this == NOT_YET_VALID ? "reasonSignedOut" : INVALID_KEY;
    }

    /** Returns whether another token of the same issuer may be accepted after a rejection with this key. */
    public static boolean canRetry(@Nullable String key) {
        return !INVALID_KEY.equals(key);
    }
}
