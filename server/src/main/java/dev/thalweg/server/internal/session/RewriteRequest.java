package dev.thalweg.server.internal.session;

import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.server.storage.DocumentKey;
import java.util.List;

/**
 * Asks the owner of a document to close it, and to change its stored history before it is loaded again.
 *
 * @param arguments say what is changed. Doing that twice must have the same effect, because a cluster may deliver a
 *                  request twice
 */
/* It travels like a LockRequest, and its response is the refusal of a connection, too. */
public record RewriteRequest(JsonObject arguments) {
    /** The history is changed. The message is the result, as JSON. */
    public static final int DONE = 200;
    private static final List<String> SCOPES = List.of("service:rewrite");

    /** Performs requests on the owner. */
    @FunctionalInterface
    public interface Handler {
        /** Returns the response. Nothing is sequenced meanwhile, and the quorum is empty. Blocks. */
        ConnectError rewrite(DocumentKey document, JsonObject arguments);
    }

    /** Returns the claims that stand for this request. */
    public TokenClaims claims(DocumentKey document) {
        return new TokenClaims(document.documentId(), document.tenantId(), SCOPES, arguments, 0, 1);
    }

    /** Returns whether claims stand for a request. Its arguments are their user. */
    public static boolean is(TokenClaims claims) {
        return claims.scopes().equals(SCOPES);
    }
}
