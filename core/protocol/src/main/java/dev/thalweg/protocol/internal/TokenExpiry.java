package dev.thalweg.protocol.internal;

import dev.thalweg.protocol.TokenClaims;
import java.util.Objects;

/** When the client of an open connection is asked for a new token, and which tokens can replace its own. */
public final class TokenExpiry {
    /* A minute is sufficient to fetch a token. A token with a shorter lifetime is renewed in the second half of it. */
    private static final double NOTICE_MILLIS = 60_000;

    private TokenExpiry() {}

    /** Returns the time at which to ask for a new token. Times are in milliseconds since 1970. */
    public static double notice(TokenClaims claims, double now) {
        double expires = claims.expires() * 1000;
        return expires - Math.min(NOTICE_MILLIS, (expires - now) / 2);
    }

    /**
     * Returns whether a token is for the same document and user as the current one, expires later, and has all its
     * permissions: the user and the permissions are determined when a client connects.
     */
    public static boolean replaces(TokenClaims next, TokenClaims current) {
        return next.tenantId().equals(current.tenantId()) && next.documentId().equals(current.documentId())
                && Objects.equals(next.user().get("id"), current.user().get("id"))
                && next.scopes().containsAll(current.scopes()) && next.expires() > current.expires();
    }
}
