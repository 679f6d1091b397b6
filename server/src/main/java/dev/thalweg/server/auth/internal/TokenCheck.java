package dev.thalweg.server.auth.internal;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.crypto.MACVerifier;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.TokenRules;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.auth.TokenError;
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
    private static final int CREATION_SECONDS = 300;

    private final Tenants tenants;
    private final TokenRules rules;
    private final Revocations revocations;
    private final LongSupplier clock;
    private final Consumer<TokenError> refused;
    private volatile Consumer<TokenClaims> granted = claims -> {};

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
        rules = new TokenRules(Jws::parse, tenants::keys);
        Authority authority = TenantsAccess.authority(tenants);
        revocations = authority == null ? new Revocations(clock) : authority.revocations();
    }

    /** Sets what is called for each accepted token of a client, but not by {@link #validate}. */
    public void onGranted(Consumer<TokenClaims> listener) {
        granted = listener;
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
            case TokenValidation.Valid valid -> {
                granted.accept(valid.claims());
                yield new Access.Granted(valid.claims());
            }
            case TokenValidation.Invalid invalid -> {
                refused.accept(invalid.error());
                yield checked.revoked == null ? invalid.error().denied() : checked.revoked;
            }
        };
    }

    /** Returns the credential of a token for a tenant that is valid apart from its scopes, or null. */
    public @Nullable Credential identify(String token, String tenantId) {
        Checked checked = check(token, tenantId, null);
        return checked.validation instanceof TokenValidation.Invalid(TokenError error)
                && !(error instanceof TokenError.MissingScope) ? null : checked.credential;
    }

    /** Returns an empty set of connections whose tokens are checked like these. */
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
        return switch (rules.verify(token)) {
            case TokenRules.Rejected rejected -> new Checked(error(rejected, tenantId, documentId));
            case TokenRules.Verified verified -> checkClaims(verified, tenantId, documentId);
        };
    }

    private Checked checkClaims(TokenRules.Verified token, @Nullable String tenantId, @Nullable String documentId) {
        TokenClaims claims = token.claims();
        Credential credential = Credential.ofToken(claims, token.payload(), token.key());
        double now = clock.getAsLong() / 1000.0;
        Access.Denied revoked = claims.expires() <= now ? null : revocations.denied(credential);
        TokenRules.Rejected rejected = token.rejection(tenantId, documentId, now);
        TokenError error = revoked != null ? new TokenError.Expired(Math.floor(now))
                : rejected == null ? null : error(rejected, tenantId, documentId);
        return new Checked(error == null ? new TokenValidation.Valid(claims) : new TokenValidation.Invalid(error),
                credential, revoked);
    }

    private static TokenError error(TokenRules.Rejected rejected, @Nullable String tenantId,
            @Nullable String documentId) {
        String detail = rejected.detail();
        return switch (rejected.problem()) {
            case MISSING -> new TokenError.Missing();
            case MALFORMED -> new TokenError.Malformed(detail);
            case INVALID_CLAIM -> new TokenError.InvalidClaim(detail);
            case MISSING_EXPIRY -> new TokenError.MissingExpiry();
            case UNKNOWN_TENANT -> new TokenError.UnknownTenant(detail);
            case BAD_SIGNATURE -> new TokenError.BadSignature(detail);
            case EXPIRED -> new TokenError.Expired(rejected.seconds());
            case NOT_YET_VALID -> new TokenError.NotYetValid(rejected.seconds());
            case WRONG_TENANT -> new TokenError.WrongTenant(detail, String.valueOf(tenantId));
            case WRONG_DOCUMENT -> new TokenError.WrongDocument(detail, String.valueOf(documentId));
            case NO_SCOPES, MISSING_SCOPE -> new TokenError.MissingScope(detail, rejected.scopes());
        };
    }

    private record Jws(JWSObject jws) implements TokenRules.Signed {
        static @Nullable Jws parse(String token) {
            try {
                return new Jws(JWSObject.parse(token));
            } catch (ParseException | IllegalArgumentException e) {
                return null;
            }
        }

        @Override
        public String payload() {
            return jws.getPayload().toString();
        }

        @Override
        public boolean isSignedWith(byte[] key) {
            try {
                return JWSAlgorithm.HS256.equals(jws.getHeader().getAlgorithm()) && jws.verify(new MACVerifier(key));
            } catch (JOSEException e) {
                return false;
            }
        }
    }
}
