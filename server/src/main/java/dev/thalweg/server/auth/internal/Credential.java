package dev.thalweg.server.auth.internal;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.TokenClaims;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A verified token, or the access of a program in this process, with all that can end it before it expires.
 *
 * @param key signed the token; null for a program in this process
 * @param session id of the session for which the accounts issued the token, or empty
 * @param revision that of the accounts when they issued the token, or {@link #NO_REVISION}
 */
public record Credential(TokenClaims claims, @Nullable ByteBuffer key, String session, long revision) {
    /** The revision of tokens that the accounts did not issue. */
    public static final long NO_REVISION = -1;
    /** The claim whose members are the session and the revision. */
    public static final String CLAIM = "thalweg";

    /* The last second of the year 9999. */
    private static final double NEVER = 253_402_300_799.0;

    /** Returns the credential of a token whose signature is valid. */
    public static Credential ofToken(TokenClaims claims, JsonObject payload, byte[] key) {
        JsonObject issuer = payload.get(CLAIM) instanceof JsonObject object ? object : JsonObject.EMPTY;
        return new Credential(claims, ByteBuffer.wrap(key),
                issuer.get("session") instanceof JsonString id ? id.value() : "",
                issuer.get("revision") instanceof JsonNumber number ? (long) number.value() : NO_REVISION);
    }

    /**
     * Returns the credential of a program in this process, which does not expire.
     *
     * @param granted milliseconds since 1970
     */
    public static Credential inProcess(String tenantId, String documentId, List<String> scopes, JsonObject user,
            long granted) {
        return new Credential(new TokenClaims(documentId, tenantId, scopes, user, Math.floor(granted / 1000.0), NEVER),
                null, "", NO_REVISION);
    }

    /** Returns whether claims have the expiry of {@link #inProcess}. */
    public static boolean isInProcess(TokenClaims claims) {
        return claims.expires() == NEVER;
    }

    /** Returns the value of {@link #CLAIM}. */
    public JsonObject claim() {
        return JsonObject.builder().put("session", session).put("revision", revision).build();
    }

    /** Returns the id of the user of a token. An id that is a number is returned as in JSON. */
    public static String user(TokenClaims claims) {
        return user(claims.user());
    }

    /** Returns the id in the claim {@code user}. */
    public static String user(JsonObject user) {
        JsonValue id = user.get("id");
        return id == null ? "" : id instanceof JsonString text ? text.value() : id.toJson();
    }

    /** Returns the id of the user. */
    public String user() {
        return user(claims);
    }
}
