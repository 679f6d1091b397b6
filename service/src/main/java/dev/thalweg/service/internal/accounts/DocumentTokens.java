package dev.thalweg.service.internal.accounts;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.auth.internal.TokenSigner;
import java.util.List;

/**
 * Signs document tokens.
 *
 * <p>A request for a token can name a {@code role} below that of its user. With the administrator key, it names a
 * {@code user} of another system. A token has the user's name at that time, so others see a new name when the user's
 * clients connect with new tokens.
 */
final class DocumentTokens {
    /** The scope with which a token lists all documents of its tenant. */
    static final String LIST = "tenant:list";
    /** The scope with which a token revokes the users of its tenant. */
    static final String REVOKE = "tenant:revoke";

    private DocumentTokens() {}

    /**
     * For whom a token is issued.
     *
     * @param session its id, or empty for the administrator key
     * @param revision that of the revocations, read before anything that the token's scopes depend on
     */
    record Holder(String userId, String userName, String session, long revision) {}

    /**
     * Returns a token for one document.
     *
     * @param documentId empty for a document that is to be created
     * @param scopes what the user may do
     * @param seconds time until it expires
     * @throws AccountException with status 403 for a reserved id, because no role says who belongs to the staff
     */
    static String sign(AccountStore.Tenant tenant, String documentId, List<String> scopes, Holder holder,
            long nowMillis, long seconds) throws AccountException {
        if (ReservedIds.isReserved(documentId)) {
            throw new AccountException(403, "You have no access to the document '" + documentId + "'");
        }
        JsonObject user = JsonObject.builder().put("id", holder.userId()).put("name", holder.userName()).build();
        double now = Math.floor(nowMillis / 1000.0);
        TokenClaims claims = new TokenClaims(documentId, tenant.id(), scopes, user, now, now + seconds);
        return TokenSigner.signCredential(new Credential(claims, null, holder.session(), holder.revision()),
                Utf8.encode(tenant.keys().get(0)));
    }
}
