package dev.thalweg.protocol;

import dev.thalweg.protocol.internal.HistoryRequest;
import java.util.List;

/** The scopes (permissions) of a token. Unknown scopes are preserved and passed on. */
public final class Scopes {
    /** Allows reading the document. */
    public static final String READ = "doc:read";
    /** Allows submitting operations. */
    public static final String WRITE = "doc:write";
    /** Allows uploading summaries. */
    public static final String SUMMARY_WRITE = "summary:write";
    /** Allows a backend to lock, delete and list documents, and to run projections. It is not part of {@link #ALL}. */
    public static final String MANAGE = "doc:manage";
    /** Allows what the other scopes allow in an internal document, too. It is not part of {@link #ALL}. */
    public static final String INTERNAL = "doc:internal";

    /** The scopes of an editor. */
    public static final List<String> ALL = List.of(READ, WRITE, SUMMARY_WRITE);

    private Scopes() {}

    /**
     * Returns the scope that limits a token to the history of a service document since a time.
     *
     * @param epochSeconds seconds since 1970, not negative
     */
    public static String historySince(long epochSeconds) {
        if (epochSeconds < 0) {
            throw new IllegalArgumentException("epochSeconds must not be negative, was " + epochSeconds);
        }
        return HistoryRequest.SINCE + epochSeconds;
    }

    /** Returns whether a list of scopes contains a scope. */
    public static boolean contain(List<String> given, String scope) {
        for (String each : given) {
            if (each.equals(scope)) {
                return true;
            }
        }
        return false;
    }
}
