package dev.thalweg.server.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.MACSigner;
import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.auth.internal.Credential;

/** Signs document tokens with HS256. */
public final class TokenSigner {
    private TokenSigner() {}

    /**
     * Returns a signed token.
     *
     * @param key of the tenant, in UTF-8
     */
    public static String sign(TokenClaims claims, byte[] key) {
        return sign(claims.toJson(), key);
    }

    /** Returns a signed token that can be revoked by its session and revision. Not API. */
    public static String signCredential(Credential credential, byte[] key) {
        return sign(credential.claims().toJson().with(Credential.CLAIM, credential.claim()), key);
    }

    private static String sign(JsonObject payload, byte[] key) {
        JWSObject token = new JWSObject(new JWSHeader(JWSAlgorithm.HS256), new Payload(payload.toJson()));
        try {
            token.sign(new MACSigner(Tenants.filled(key)));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
        return token.serialize();
    }
}
