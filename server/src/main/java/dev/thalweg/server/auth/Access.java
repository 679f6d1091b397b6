package dev.thalweg.server.auth;

import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.TokenProblem;
import org.jspecify.annotations.Nullable;

/** The result of checking a token. */
public sealed interface Access {
    /**
     * The token is valid.
     *
     * @param claims its content
     */
    record Granted(TokenClaims claims) implements Access {}

    /**
     * The token is rejected.
     *
     * @param code 401 when another token may be accepted, 403 when the token is valid but does not allow the request
     * @param message for people; it does not contain the token
     * @param key the name of the elements' text for it, or null
     */
    record Denied(int code, String message, @Nullable String key) implements Access {
        /** Creates one without a key. */
        public Denied(int code, String message) {
            this(code, message, null);
        }

        /**
         * Returns whether another token of the same issuer may be accepted. That is not the case when the key is wrong
         * or the tenant unknown.
         */
        public boolean canRetry() {
            return TokenProblem.canRetry(key);
        }
    }
}
