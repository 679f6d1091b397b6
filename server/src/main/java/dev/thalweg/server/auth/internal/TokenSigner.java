package dev.thalweg.server.auth.internal;

import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.CompactToken;

/** Signs document tokens with HS256. {@link dev.thalweg.jvm.TokenIssuer} does so without this module. */
public final class TokenSigner {
    private TokenSigner() {}

    /**
     * Returns a signed token.
     *
     * @param key of the tenant, in UTF-8
     */
    public static String sign(TokenClaims claims, byte[] key) {
        return CompactToken.sign(claims.toJson(), key);
    }

    /** Returns a signed token that can be revoked by its session and revision. */
    public static String signCredential(Credential credential, byte[] key) {
        return CompactToken.sign(credential.claims().toJson().with(Credential.CLAIM, credential.claim()), key);
    }
}
