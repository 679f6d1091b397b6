package dev.thalweg.protocol.internal;

import dev.thalweg.bytes.Base64;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decides whether a document token is valid. Thread-safe if its functions are. */
public final class TokenRules {
    /** The maximum number of keys of one tenant. */
    public static final int MAX_KEYS = 2;
    /** The limits for a token and its JSON. */
    static final JsonLimits LIMITS = new JsonLimits(16, 16 * 1024);
    /* The clock of the machine that issues tokens may be that many seconds ahead. */
    private static final double CLOCK_SKEW_SECONDS = 60;

    private final Function<String, @Nullable Signed> parser;
    private final Function<String, List<byte[]>> keys;

    /** A JSON web token whose signature has not been checked yet. */
    public interface Signed {
        /** Returns the claims as JSON. */
        String payload();

        /** Returns whether it was signed with HS256 and this key. */
        boolean isSignedWith(byte[] key);
    }

    /** The result of a check. */
    public sealed interface Verdict {}

    /**
     * The token has a valid signature.
     *
     * @param payload all its claims
     * @param key the one that signed it
     * @param notBefore the claim {@code nbf}, or 0
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Verified(TokenClaims claims, JsonObject payload, byte[] key, double notBefore) implements Verdict {
        /**
         * Returns why the token does not permit reading, or null if it does.
         *
         * @param tenantId of the request, or null if that of the token applies
         * @param documentId of the request, or null if that of the token applies
         * @param now seconds since 1970
         */
        public @Nullable Rejected rejection(@Nullable String tenantId, @Nullable String documentId, double now) {
            if (claims.expires() <= now) {
                return new Rejected(TokenProblem.EXPIRED, "", claims.expires(), List.of());
            }
            if (notBefore > now + CLOCK_SKEW_SECONDS) {
                return new Rejected(TokenProblem.NOT_YET_VALID, "", notBefore, List.of());
            }
            if (tenantId != null && !claims.tenantId().equals(tenantId)) {
                return new Rejected(TokenProblem.WRONG_TENANT, claims.tenantId());
            }
            if (!claims.allows(Scopes.READ)) {
                return new Rejected(claims.scopes().isEmpty() ? TokenProblem.NO_SCOPES : TokenProblem.MISSING_SCOPE,
                        Scopes.READ, 0, claims.scopes());
            }
            if (!ReservedIds.permit(claims.scopes(), claims.documentId())) {
                return new Rejected(TokenProblem.MISSING_SCOPE, ReservedIds.scope(claims.documentId()), 0,
                        claims.scopes());
            }
            if (documentId != null && !claims.documentId().equals(documentId)) {
                return new Rejected(TokenProblem.WRONG_DOCUMENT, claims.documentId());
            }
            return null;
        }
    }

    /**
     * The token is rejected.
     *
     * @param detail the offending value: a tenant, a document, a scope, a description, or empty
     * @param seconds the time of expiry or the start of validity, if that is the problem
     * @param scopes those of the token, if one is missing
     */
    public record Rejected(TokenProblem problem, String detail, double seconds, List<String> scopes)
            implements
                Verdict {
        Rejected(TokenProblem problem, String detail) {
            this(problem, detail, 0, List.of());
        }

        /** Returns the reason for the client. */
        public Reason reason() {
            return problem.reason(detail);
        }
    }

    /**
     * @param parser returns null for a text that is no signed JSON web token
     * @param keys returns the keys of a tenant; none if it is unknown
     */
    public TokenRules(Function<String, @Nullable Signed> parser, Function<String, List<byte[]>> keys) {
        this.parser = parser;
        this.keys = keys;
    }

    /**
     * Requires a valid id and keys of a tenant.
     *
     * @throws IllegalArgumentException if it has no id, an empty key, or a wrong number of keys
     */
    public static void requireKeys(String tenant, List<String> keys) {
        if (tenant.isEmpty() || keys.isEmpty() || keys.contains("")) {
            throw new IllegalArgumentException("a tenant needs an id and a key, was '" + tenant + "'");
        }
        if (keys.size() > MAX_KEYS) {
            throw new IllegalArgumentException("a tenant can have " + MAX_KEYS + " keys, '" + tenant + "' has "
                    + keys.size());
        }
    }

    /**
     * Returns the token of the header {@code Authorization}, or null. Fluid's drivers send {@code Basic <token>} to the
     * orderer and {@code Basic base64(tenant:token)} to the storage; {@code Bearer <token>} is accepted, too.
     */
    public static @Nullable String tokenOf(@Nullable String header) {
        int space = header == null ? -1 : header.indexOf(' ');
        if (header == null || space < 0) {
            return null;
        }
        String scheme = header.substring(0, space);
        String credentials = header.substring(space + 1).trim();
        if (scheme.equalsIgnoreCase("basic")) {
            // A token contains dots, which base64 does not.
            return credentials.indexOf('.') >= 0 ? credentials : password(credentials);
        }
        return scheme.equalsIgnoreCase("bearer") ? credentials : null;
    }

    private static String password(String base64) {
        try {
            // The id of a tenant may contain a colon, a token does not.
            String pair = Utf8.decode(Base64.decode(base64));
            return pair.substring(pair.lastIndexOf(':') + 1);
        } catch (IllegalArgumentException e) {
            return base64;
        }
    }

    /**
     * Checks the form and the signature of a token. {@link Verified#rejection} checks the rest.
     *
     * @param token of the request, or null if it has none
     */
    public Verdict verify(@Nullable String token) {
        if (token == null || token.isEmpty()) {
            return new Rejected(TokenProblem.MISSING, "");
        }
        if (token.length() > LIMITS.maxLength()) {
            return new Rejected(TokenProblem.MALFORMED,
                    token.length() + " characters, the limit is " + LIMITS.maxLength());
        }
        Signed signed = parser.apply(token);
        if (signed == null) {
            return new Rejected(TokenProblem.MALFORMED, "");
        }
        JsonObject payload;
        try {
            payload = JsonCasts.object(JsonValue.parse(signed.payload(), LIMITS), "claims");
        } catch (ProtocolException e) {
            return new Rejected(TokenProblem.MALFORMED, "");
        }
        TokenClaims claims;
        double notBefore;
        try {
            claims = TokenClaims.read(payload);
            notBefore = payload.has("nbf") ? payload.number("nbf") : 0;
        } catch (ProtocolException e) {
            return payload.has("exp") ? new Rejected(TokenProblem.INVALID_CLAIM, String.valueOf(e.getMessage()))
                    : new Rejected(TokenProblem.MISSING_EXPIRY, "");
        }
        List<byte[]> own = keys.apply(claims.tenantId());
        if (own.isEmpty()) {
            return new Rejected(TokenProblem.UNKNOWN_TENANT, claims.tenantId());
        }
        for (byte[] key : own) {
            if (signed.isSignedWith(key)) {
                return new Verified(claims, payload, key, notBefore);
            }
        }
        return new Rejected(TokenProblem.BAD_SIGNATURE, claims.tenantId());
    }
}
