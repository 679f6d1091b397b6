package dev.thalweg.server.internal.http.rest;

import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import java.util.List;

/**
 * Where clients of Levee, another Fluid service, expect other responses than Fluid's own drivers. They send their token
 * as {@code Bearer}, and Levee's driver a content type with every request, even without a body.
 */
public final class LeveeDialect {
    /** The document that the client's tokens name before it creates one. */
    static final String NEW_DOCUMENT = "__new__";

    /* Levee's document tokens for members must not have the scope summary:write, without which nobody can summarize. */
    private static final String SUMMARIZE = "doc:summarize";

    private LeveeDialect() {}

    /** Returns claims in which Levee's scope for summaries is replaced by that of Fluid. */
    public static TokenClaims claims(TokenClaims claims) {
        if (!claims.allows(SUMMARIZE)) {
            return claims;
        }
        List<String> scopes = claims.scopes().stream()
                .map(scope -> scope.equals(SUMMARIZE) ? Scopes.SUMMARY_WRITE : scope).toList();
        return new TokenClaims(claims.documentId(), claims.tenantId(), scopes, claims.user(), claims.issuedAt(),
                claims.expires());
    }

    /** Returns whether a request is from a client of Levee. */
    public static boolean of(RestRequest request) {
        String header = request.header("authorization");
        return header != null && header.regionMatches(true, 0, "Bearer ", 0, 7);
    }

    /** Returns whether the request is from Levee's driver. */
    static boolean ofDriver(RestRequest request) {
        String type = request.header("content-type");
        return of(request) && type != null && type.startsWith("application/json");
    }

    /** Returns an error message in Levee's words, on which its tests depend. */
    static String error(String message) {
        return message.startsWith("Must provide an authorization token") ? "Missing Authorization header. " + message
                : message.startsWith("DocumentId and/or TenantId") ? "Token not valid for this document. " + message
                        : message;
    }
}
