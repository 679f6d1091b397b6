package dev.thalweg.server.auth;

import dev.thalweg.protocol.internal.TokenProblem;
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
            case Missing() -> denied(TokenProblem.MISSING, "");
            case Malformed(String reason) -> denied(TokenProblem.MALFORMED, reason);
            case InvalidClaim(String reason) -> denied(TokenProblem.INVALID_CLAIM, reason);
            case MissingExpiry() -> denied(TokenProblem.MISSING_EXPIRY, "");
            // Fluid's clients use this tenant in their mode "local", whose users do not know that there are tenants.
            case UnknownTenant(String tenantId) when tenantId.equals("local") -> new Access.Denied(
                    TokenProblem.UNKNOWN_TENANT.status(), TokenProblem.UNKNOWN_TENANT.message()
                            + " local: start the service with --tenant local:KEY, where KEY signs the tokens",
                    TokenProblem.UNKNOWN_TENANT.key());
            case UnknownTenant(String tenantId) -> denied(TokenProblem.UNKNOWN_TENANT, tenantId);
            case BadSignature(String tenantId) -> denied(TokenProblem.BAD_SIGNATURE, tenantId);
            case Expired(double expires) -> denied(TokenProblem.EXPIRED, "");
            case NotYetValid(double notBefore) -> denied(TokenProblem.NOT_YET_VALID, "");
            case WrongTenant(String tenantId, String requested) -> denied(TokenProblem.WRONG_TENANT, tenantId);
            case WrongDocument(String documentId, String requested) -> denied(TokenProblem.WRONG_DOCUMENT, documentId);
            case MissingScope(String required, List<String> scopes) -> denied(
                    scopes.isEmpty() ? TokenProblem.NO_SCOPES : TokenProblem.MISSING_SCOPE, required);
        };
    }

    private static Access.Denied denied(TokenProblem problem, String detail) {
        return new Access.Denied(problem.status(), problem.message(detail), problem.key());
    }
}
