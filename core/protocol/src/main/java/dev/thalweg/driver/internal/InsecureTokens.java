package dev.thalweg.driver.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.CompactToken;
import java.util.List;

/**
 * Signs tokens with the key of a tenant. For development only: anyone with the key can open every document of the
 * tenant. The tokens are JWTs signed with HS256 (RFC 7515, RFC 7518) and are valid for one hour. Backends use
 * {@code dev.thalweg.jvm.TokenIssuer}.
 */
public final class InsecureTokens {
    /** The claim that the user's id is random, so that the name tells whose a store is. */
    public static final String RANDOM_ID = "randomUserId";

    private static final int LIFETIME_SECONDS = 3600;

    private final byte[] key;
    private final JsonObject user;
    private final List<String> scopes;

    /** Creates a signer for a user with all scopes. */
    public InsecureTokens(String tenantKey, JsonObject user) {
        this(tenantKey, user, List.of(Scopes.READ, Scopes.WRITE, Scopes.SUMMARY_WRITE));
    }

    /**
     * Creates a signer for a user.
     *
     * @param tenantKey the secret of the tenant, not empty
     * @param user      at least {@code {"id": …}}
     * @param scopes    the scopes of the tokens
     * @throws IllegalArgumentException if the key is empty or the user has no id
     */
    public InsecureTokens(String tenantKey, JsonObject user, List<String> scopes) {
        if (tenantKey.isEmpty()) {
            throw new IllegalArgumentException("tenantKey must not be empty");
        }
        if (!(user.get("id") instanceof JsonString)) {
            throw new IllegalArgumentException("user needs an id, was " + user.toJson());
        }
        this.key = Utf8.encode(tenantKey);
        this.user = user;
        this.scopes = List.copyOf(scopes);
    }

    /**
     * Returns a token for a document.
     *
     * @param documentId empty for a document that is to be created
     * @param nowMillis  the current time in milliseconds since 1970
     */
    public String sign(String tenantId, String documentId, double nowMillis) {
        return sign(tenantId, documentId, nowMillis, JsonObject.EMPTY);
    }

    /** Does the same with further claims. */
    public String sign(String tenantId, String documentId, double nowMillis, JsonObject further) {
        double now = Math.floor(nowMillis / 1000.0);
        JsonObject claims = new TokenClaims(documentId, tenantId, scopes, user, now, now + LIFETIME_SECONDS).toJson();
        for (int i = 0; i < further.size(); i++) {
            claims = claims.with(further.name(i), further.value(i));
        }
        return CompactToken.sign(claims, key);
    }
}
