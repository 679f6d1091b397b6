package dev.thalweg.server.auth;

import java.util.List;

/** Why a token was rejected. Times are in seconds since 1970. */
public sealed interface TokenError {
    /** The request has no token. */
    record Missing() implements TokenError {}

    /**
     * The text is not a JSON web token.
     *
     * @param reason for example its length, or empty
     */
    record Malformed(String reason) implements TokenError {}

    /**
     * A claim is missing or has the wrong type.
     *
     * @param reason names the claim
     */
    record InvalidClaim(String reason) implements TokenError {}

    /** The token has no expiry. Such tokens could never be revoked. */
    record MissingExpiry() implements TokenError {}

    /** The service has no such tenant, or it was deleted. */
    record UnknownTenant(String tenantId) implements TokenError {}

    /** The token was signed with another key or algorithm. */
    record BadSignature(String tenantId) implements TokenError {}

    /** The token has expired, or was revoked. */
    record Expired(double expires) implements TokenError {}

    /** The token becomes valid later. */
    record NotYetValid(double notBefore) implements TokenError {}

    /** The token belongs to another tenant than the request. */
    record WrongTenant(String tenantId, String requested) implements TokenError {}

    /** The token belongs to another document than the request. */
    record WrongDocument(String documentId, String requested) implements TokenError {}

    /**
     * The token lacks a scope.
     *
     * @param required the missing scope
     * @param scopes those of the token
     */
    record MissingScope(String required, List<String> scopes) implements TokenError {
        public MissingScope {
            scopes = List.copyOf(scopes);
        }
    }

    /** Returns the response to the client. Where possible, it is the one of Fluid's development service. */
    default Access.Denied denied() {
        return switch (this) {
            case Missing() -> new Access.Denied(403, "Must provide an authorization token");
            case Malformed(String reason) -> new Access.Denied(401,
                    reason.isEmpty() ? Access.Denied.INVALID : Access.Denied.INVALID + ": " + reason);
            case InvalidClaim(String reason) -> new Access.Denied(401, Access.Denied.INVALID);
            case MissingExpiry() -> new Access.Denied(401, Access.Denied.INVALID);
            case UnknownTenant(String tenantId) -> new Access.Denied(401, Access.Denied.UNKNOWN_TENANT);
            case BadSignature(String tenantId) -> new Access.Denied(401, Access.Denied.INVALID + " signature");
            case Expired(double expires) -> new Access.Denied(401, "Token has expired");
            case NotYetValid(double notBefore) -> new Access.Denied(401, "Token is not valid yet");
            case WrongTenant(String tenantId, String requested) -> new Access.Denied(403, Access.Denied.MISMATCH);
            case WrongDocument(String documentId, String requested) -> new Access.Denied(403, Access.Denied.MISMATCH);
            case MissingScope(String required, List<String> scopes) -> new Access.Denied(403, scopes.isEmpty()
                    ? "Missing scopes in token claims"
                    : "Token missing required scope: " + required);
        };
    }
}
