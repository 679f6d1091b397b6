package dev.thalweg.server.auth.internal;

import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.auth.TokenError;

/** The result of {@link TokenCheck#validate}. */
public sealed interface TokenValidation {
    /** The token is valid. */
    record Valid(TokenClaims claims) implements TokenValidation {}

    /** The token is rejected. */
    record Invalid(TokenError error) implements TokenValidation {}
}
