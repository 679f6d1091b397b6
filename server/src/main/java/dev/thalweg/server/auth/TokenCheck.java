package dev.thalweg.server.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.crypto.MACVerifier;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.auth.internal.Authority;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.auth.internal.OpenConnections;
import dev.thalweg.server.auth.internal.Revocations;
import java.text.ParseException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks document tokens: JSON web tokens with Fluid's claims, signed with HS256 and a key of the tenant. Rejections
 * that Fluid's development service has, too, use its messages, which its clients know. Unlike that service, this class
 * also checks signature and expiry.
 */
public final class TokenCheck {
    private static final JsonLimits CLAIMS = new JsonLimits(16, 16 * 1024);
    /* The clock of the machine that issues tokens may be that many seconds ahead. */
    private static final double CLOCK_SKEW_SECONDS = 60;

    private static final int CREATION_SECONDS = 300;

    private final Tenants tenants;
    private final Revocations revocations;
    private final LongSupplier clock;
    private final Consumer<TokenError> refused;

    /** @param clock returns milliseconds since 1970 */
    public TokenCheck(Tenants tenants, LongSupplier clock) {
        this(tenants, clock, error -> {
        });
    }

    /**
     * @param clock returns milliseconds since 1970
     * @param refused called for each rejected token of a client, but not by {@link #validate}
     */
    public TokenCheck(Tenants tenants, LongSupplier clock, Consumer<TokenError> refused) {
        this.tenants = tenants;
        this.clock = clock;
        this.refused = refused;
        Authority authority = tenants.authority();
        revocations = authority == null ? new Revocations(clock) : authority.revocations();
    }

    /** Checks a token for a request to a given tenant and document. */
    public Access forDocument(@Nullable String token, String tenantId, String documentId) {
        return access(check(token, tenantId, documentId));
    }

    /** Checks a token for a request that contains neither tenant nor document; those of the token apply. */
    public Access forAny(@Nullable String token) {
        return access(check(token, null, null));
    }

    /** Checks a token for a request to a given tenant; the document of the token applies. */
    public Access forTenant(@Nullable String token, String tenantId) {
        return access(check(token, tenantId, null));
    }

    /**
     * Returns a token that proves to other services who has created a document, for 5 minutes. It has no scopes, so it
     * gives no access.
     *
     * @param creator the claims of the valid token that created the document
     */
    public String creationToken(TokenClaims creator, String documentId) {
        double now = Math.floor(clock.getAsLong() / 1000.0);
        return TokenSigner.sign(new TokenClaims(documentId, creator.tenantId(), List.of(), creator.user(), now,
                now + CREATION_SECONDS), tenants.keys(creator.tenantId()).get(0));
    }

    /* A token with a valid signature has a credential. A revoked one has a response that its error lacks. */
    private record Checked(TokenValidation validation, @Nullable Credential credential,
            Access.@Nullable Denied revoked) {
        Checked(TokenError error) {
            this(new TokenValidation.Invalid(error), null, null);
        }
    }

    private Access access(Checked checked) {
        return switch (checked.validation) {
            case TokenValidation.Valid valid -> new Access.Granted(valid.claims());
            case TokenValidation.Invalid invalid -> {
                refused.accept(invalid.error());
                yield checked.revoked == null ? invalid.error().denied() : checked.revoked;
            }
        };
    }

    /** Returns the credential of a token for a tenant that is valid apart from its scopes, or null. Not API. */
    public @Nullable Credential identify(String token, String tenantId) {
        Checked checked = check(token, tenantId, null);
        return checked.validation instanceof TokenValidation.Invalid(TokenError error)
                && !(error instanceof TokenError.MissingScope) ? null : checked.credential;
    }

    /** Returns an empty set of connections whose tokens are checked like these. Not API. */
    public OpenConnections connections() {
        return new OpenConnections(revocations, token -> check(token, null, null).credential, tenants::keys, clock);
    }

    /**
     * Checks a token and returns its claims, or the exact reason for rejecting it. A revoked token counts as one that
     * has just expired.
     *
     * @param token of the request, or null if it has none
     * @param tenantId of the request, or null if that of the token applies
     * @param documentId of the request, or null if that of the token applies
     */
    public TokenValidation validate(@Nullable String token, @Nullable String tenantId, @Nullable String documentId) {
        return check(token, tenantId, documentId).validation;
    }

    private Checked check(@Nullable String token, @Nullable String tenantId, @Nullable String documentId) {
        if (token == null || token.isEmpty()) {
            return new Checked(new TokenError.Missing());
        }
        if (token.length() > CLAIMS.maxLength()) {
            return new Checked(new TokenError.Malformed(token.length() + " characters, the limit is "
                    + CLAIMS.maxLength()));
        }
        JWSObject jws;
        JsonObject payload;
        try {
            jws = JWSObject.parse(token);
            payload = JsonCasts.object(JsonValue.parse(jws.getPayload().toString(), CLAIMS), "claims");
        } catch (ParseException | ProtocolException | IllegalArgumentException e) {
            return new Checked(new TokenError.Malformed(""));
        }
        TokenClaims claims;
        double notBefore;
        try {
            claims = TokenClaims.read(payload);
            notBefore = payload.has("nbf") ? payload.number("nbf") : 0;
        } catch (ProtocolException e) {
            return new Checked(payload.has("exp") ? new TokenError.InvalidClaim(String.valueOf(e.getMessage()))
                    : new TokenError.MissingExpiry());
        }
        List<byte[]> keys = tenants.keys(claims.tenantId());
        if (keys.isEmpty()) {
            return new Checked(new TokenError.UnknownTenant(claims.tenantId()));
        }
        byte[] key = !JWSAlgorithm.HS256.equals(jws.getHeader().getAlgorithm()) ? null
                : keys.stream().filter(each -> signed(jws, each)).findFirst().orElse(null);
        if (key == null) {
            return new Checked(new TokenError.BadSignature(claims.tenantId()));
        }
        Credential credential = Credential.ofToken(claims, payload, key);
        double now = clock.getAsLong() / 1000.0;
        Access.Denied revoked = claims.expires() <= now ? null : revocations.denied(credential);
        TokenError error = revoked != null ? new TokenError.Expired(Math.floor(now))
                : error(claims, now, notBefore, tenantId, documentId);
        return new Checked(error == null ? new TokenValidation.Valid(claims) : new TokenValidation.Invalid(error),
                credential, revoked);
    }

    private static @Nullable TokenError error(TokenClaims claims, double now, double notBefore,
            @Nullable String tenantId, @Nullable String documentId) {
        if (claims.expires() <= now) {
            return new TokenError.Expired(claims.expires());
        }
        if (notBefore > now + CLOCK_SKEW_SECONDS) {
            return new TokenError.NotYetValid(notBefore);
        }
        if (tenantId != null && !claims.tenantId().equals(tenantId)) {
            return new TokenError.WrongTenant(claims.tenantId(), tenantId);
        }
        if (!claims.allows(Scopes.READ)) {
            return new TokenError.MissingScope(Scopes.READ, claims.scopes());
        }
        if (documentId != null && !claims.documentId().equals(documentId)) {
            return new TokenError.WrongDocument(claims.documentId(), documentId);
        }
        return null;
    }

    private static boolean signed(JWSObject jws, byte[] key) {
        try {
            return jws.verify(new MACVerifier(key));
        } catch (JOSEException e) {
            return false;
        }
    }
}
