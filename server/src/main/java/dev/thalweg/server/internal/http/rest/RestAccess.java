package dev.thalweg.server.internal.http.rest;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.TokenProblem;
import dev.thalweg.protocol.internal.TokenRules;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.TokenError;
import dev.thalweg.server.auth.internal.TokenCheck;
import dev.thalweg.server.auth.internal.TokenValidation;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Permission;
import dev.thalweg.sync.internal.SyncRequests;
import org.jspecify.annotations.Nullable;

/** Finds and checks the token of a request. */
public final class RestAccess {
    private final TokenCheck tokens;

    public RestAccess(TokenCheck tokens) {
        this.tokens = tokens;
    }

    /** Returns the claims of a token that has the permission of a route, or throws with status 401 or 403. */
    TokenClaims check(RestRequest request, Match<?> match) throws Refusal {
        return switch (match.permission()) {
            case DOCUMENT_READER, DOCUMENT_WRITER, DOCUMENT_EDITOR -> {
                TokenClaims claims = forDocument(request, match.parameter("tenant"), match.parameter("document"));
                requireScopes(match.permission(), claims);
                yield claims;
            }
            case DOCUMENT_CREATOR -> writing(forTenant(request, match.parameter("tenant")));
            case OBJECT_READER -> forTenant(request, match.parameter("tenant"));
            case OBJECT_WRITER, BLOB_WRITER -> {
                TokenClaims claims = forTenant(request, match.parameter("tenant"));
                boolean attaches = match.permission() == Permission.BLOB_WRITER && !claims.documentId().isEmpty()
                        && WriteScopes.allowAny(claims.scopes());
                yield attaches || claims.allows(Scopes.SUMMARY_WRITE) ? claims : writing(claims);
            }
            case MANAGING_TOKEN -> managing(forTenant(request, match.parameter("tenant")),
                    match.parameters().get("document"));
            case LOCAL_FIRST_READER -> localFirst(forAny(request), false);
            case LOCAL_FIRST_WRITER -> localFirst(forAny(request), true);
            default -> throw new IllegalStateException("no token has the permission " + match.permission());
        };
    }

    /** Throws with status 403 if a caller who may read a document lacks the scopes of a permission for it. */
    public static void requireScopes(Permission permission, TokenClaims claims) throws Refusal {
        if (permission == Permission.MANAGING_TOKEN) {
            var _ = managing(claims, claims.documentId());
        } else if (permission == Permission.DOCUMENT_WRITER
                || permission == Permission.DOCUMENT_EDITOR && !WriteScopes.allowAny(claims.scopes())) {
            var _ = writing(claims);
        }
    }

    private static TokenClaims writing(TokenClaims claims) throws Refusal {
        if (!claims.allows(Scopes.WRITE)) {
            throw new Refusal(403, TokenProblem.MISSING_SCOPE.reason(Scopes.WRITE));
        }
        return claims;
    }

    /* A token for one document may have been passed on, so it says nothing about the others. */
    private static TokenClaims managing(TokenClaims claims, @Nullable String document) throws Refusal {
        if (!claims.allows(Scopes.MANAGE)) {
            throw new Refusal(403, TokenProblem.MISSING_SCOPE.reason(Scopes.MANAGE));
        }
        if (!claims.documentId().isEmpty() && !claims.documentId().equals(document)) {
            throw new Refusal(403, TokenProblem.WRONG_DOCUMENT.reason(claims.documentId()));
        }
        return claims;
    }

    private static TokenClaims localFirst(TokenClaims claims, boolean writes) throws Refusal {
        Failure refusal = SyncRequests.refusal(claims, writes);
        if (refusal != null) {
            throw new Refusal(refusal.code(), refusal.message(), 0, Reason.in(refusal));
        }
        return claims;
    }

    /** Returns the claims of a valid token for any document. */
    TokenClaims forAny(RestRequest request) throws Refusal {
        return granted(tokens.forAny(requiredToken(request)));
    }

    /** Returns the claims of a valid token for a tenant. */
    private TokenClaims forTenant(RestRequest request, String tenantId) throws Refusal {
        Access access = tokens.forTenant(requiredToken(request), tenantId);
        if (LeveeDialect.of(request) && access instanceof Access.Denied denied && denied.code() == 403
                && tokens.validate(token(request), tenantId,
                        null) instanceof TokenValidation.Invalid(TokenError.WrongTenant wrong)) {
            // Levee verifies the signature with the key of the requested tenant, so this is an invalid token.
            throw new Refusal(401, Reason.of("Invalid token signature: the token is for the tenant " + wrong.tenantId(),
                    TokenProblem.BAD_SIGNATURE.key()));
        }
        return granted(access);
    }

    /** Returns the claims of a valid token for a document. */
    private TokenClaims forDocument(RestRequest request, String tenantId, String documentId) throws Refusal {
        forTenant(request, tenantId);
        return granted(tokens.forDocument(requiredToken(request), tenantId, documentId));
    }

    /** Returns the claims of a token in a body, with the checks of a request that reads an object. */
    TokenClaims forObjects(String token, String tenantId) throws Refusal {
        return granted(tokens.forTenant(token, tenantId));
    }

    /** Returns a token that proves to other services who has created a document. */
    String creationToken(TokenClaims creator, String documentId) {
        return tokens.creationToken(creator, documentId);
    }

    /** Returns the tenant of a valid token, or null. The route rejects an invalid one. */
    public @Nullable String tenant(RestRequest request) {
        return tokens.validate(token(request), null, null) instanceof TokenValidation.Valid valid
                ? valid.claims().tenantId()
                : null;
    }

    /*
     * Returns the token. A request without one gets the status 401, unlike a WebSocket, which gets 403: 401 makes
     * clients fetch a token.
     */
    private static String requiredToken(RestRequest request) throws Refusal {
        String token = token(request);
        if (token == null || token.isEmpty()) {
            throw new Refusal(401, TokenProblem.MISSING.message());
        }
        return token;
    }

    private static TokenClaims granted(Access access) throws Refusal {
        return switch (access) {
            case Access.Granted granted -> granted.claims();
            case Access.Denied denied -> throw new Refusal(denied.code(), Reason.of(denied.message(), denied.key()));
        };
    }

    private static @Nullable String token(RestRequest request) {
        return TokenRules.tokenOf(request.header("authorization"));
    }
}
