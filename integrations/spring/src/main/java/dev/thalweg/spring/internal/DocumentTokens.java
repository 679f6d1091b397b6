package dev.thalweg.spring.internal;

import dev.thalweg.embedded.Tenant;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.internal.IssuerClaim;
import dev.thalweg.jvm.internal.LoginTokens;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.Authorities;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.sync.internal.SyncRequests;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;

/** Signs the tokens that the application's authorizer permits. */
public final class DocumentTokens {
    private static final AuthenticationTrustResolver TRUST = new AuthenticationTrustResolverImpl();
    /* The service lets tokens with these ids create any document, or read what Levee's clients have uploaded. */
    private static final Set<String> RESERVED = Set.of("", "__new__", "_objects");

    private final TokenIssuer issuer;
    private final @Nullable DocumentAuthorizer authorizers;
    private final @Nullable UserTenants tenants;
    private final String backend;
    private final Duration lifetime;
    private final InstantSource clock;
    /* Only rules use the authorities of a user, so other tokens leave them out. */
    private final BooleanSupplier hasRules;
    private final Preparation preparation;
    final LongAdder issued = new LongAdder();
    final LongAdder refused = new LongAdder();

    DocumentTokens(TokenIssuer issuer, @Nullable DocumentAuthorizer authorizer, String backend, Duration lifetime,
            InstantSource clock, BooleanSupplier hasRules, @Nullable UserTenants tenants, Preparation preparation) {
        this.preparation = preparation;
        this.tenants = tenants;
        this.hasRules = hasRules;
        this.lifetime = lifetime;
        this.issuer = issuer;
        authorizers = authorizer;
        this.backend = backend;
        this.clock = clock;
    }

    /** What a document needs before an authorized user opens it. */
    interface Preparation {
        /**
         * Returns the scopes that the token may have, which can permit less than the requested ones.
         *
         * @param endsRequest whether the caller's request makes no further queries
         * @throws ServiceException if it cannot be opened
         */
        List<String> prepare(@Nullable String tenantId, String documentId, List<String> scopes, boolean endsRequest);

        /** Does the same for the contents that a page requests beside its token. */
        default List<String> prepareContents(@Nullable String tenantId, String documentId, List<String> scopes) {
            return prepare(tenantId, documentId, scopes, true);
        }
    }

    /** What a grant is for. */
    enum Use {
        /** A client in the application, whose request goes on. */
        CLIENT,
        /** The token of a page. */
        TOKEN,
        /** The contents that a page requests beside its token. */
        CONTENTS
    }

    /** Knows the logins whose tokens are revoked at their logout. */
    interface Logins {
        Logins NONE = grant -> null;

        /** Returns what a token says about the login of this thread's request, or null if it has no session. */
        @Nullable
        IssuerClaim of(Grant grant) throws Refusal;
    }

    /** Returns whether a user has logged in. */
    static boolean loggedIn(@Nullable Authentication user) {
        return TRUST.isAuthenticated(user);
    }

    static Authentication requireLogin(@Nullable Authentication user) throws Refusal {
        if (user == null || !loggedIn(user)) {
            throw new Refusal(401, "You are not logged in");
        }
        return user;
    }

    /**
     * Returns the tenant in which a page works, or null if the application has only one.
     *
     * @param requested the one that the page asks for, or null
     */
    public @Nullable String tenant(@Nullable Authentication user, @Nullable String requested) throws Refusal {
        return tenants == null ? null : tenants.select(requireLogin(user), requested, 403).id();
    }

    /** Returns whether the application has a resolver of tenants. */
    public boolean hasTenants() {
        return tenants != null;
    }

    /** Returns what tokens say about a user, in the tenant that {@link #tenant} has returned. */
    public JsonObject user(@Nullable Authentication login, @Nullable String tenantId) throws Refusal {
        Authentication user = requireLogin(login);
        return (tenantId == null ? requireAuthorizer() : requireAuthorizer().forTenant(tenantId)).user(user);
    }

    private DocumentAuthorizer requireAuthorizer() throws Refusal {
        if (authorizers == null) {
            throw new Refusal(403, "The application issues no tokens, because it has no DocumentAuthorizer bean");
        }
        return authorizers;
    }

    /**
     * Returns a token of a user for a document.
     *
     * @param tenantId null for that of the user; ignored if the application has only one
     * @throws Refusal if the user gets none
     */
    public String issue(@Nullable Authentication user, @Nullable String tenantId, String documentId) throws Refusal {
        return issue(user, tenantId, documentId, List.of(), null, Logins.NONE);
    }

    /**
     * Returns such a token for a page. It ends with the login of this thread's request.
     *
     * @param stated         the scopes in which the page describes itself, and which permit nothing
     * @param sessionTimeout that of the request's session, or null
     */
    String issue(@Nullable Authentication user, @Nullable String tenantId, String documentId, List<String> stated,
            @Nullable Duration sessionTimeout, Logins logins) throws Refusal {
        try {
            Grant grant = grant(user, tenantId, documentId, Use.TOKEN);
            List<String> scopes = new ArrayList<>(grant.scopes());
            scopes.addAll(stated);
            // A longer token would outlast the session, which would then end while its user types.
            TokenIssuer signer = sessionTimeout != null && sessionTimeout.compareTo(lifetime) < 0
                    && BearerTokens.expiry(requireLogin(user)) == null
                            ? grant.signer().withLifetime(sessionTimeout) : grant.signer();
            String token = LoginTokens.sign(signer, documentId, grant.user(), scopes,
                    Objects.requireNonNullElse(logins.of(grant), IssuerClaim.NONE));
            issued.increment();
            return token;
        } catch (Refusal refusal) {
            refused.increment();
            throw refusal;
        }
    }

    /**
     * What a token would say.
     *
     * @param tenantId null if the application has only one
     */
    record Grant(@Nullable String tenantId, JsonObject user, List<String> scopes, TokenIssuer signer) {}

    /** Decides like {@link #issue}. */
    Grant grant(@Nullable Authentication login, @Nullable String tenantId, String requested) throws Refusal {
        return grant(login, tenantId, requested, Use.CLIENT);
    }

    /**
     * The decision that a user may open a document.
     *
     * @param tenantId null if the application has only one
     * @param user     what tokens say about the user
     */
    public record Access(@Nullable String tenantId, JsonObject user, DocumentRole role, DocumentAuthorizer authorizer,
            TokenIssuer signer) {}

    /**
     * Decides whether a user would get a token. It prepares no document, so it does not notice that a row is missing.
     *
     * @param tenantId  null for that of the user; ignored if the application has only one
     * @param requested the id of a shared or an internal document
     * @throws Refusal if the user would get none
     */
    public Access decide(@Nullable Authentication login, @Nullable String tenantId, String requested) throws Refusal {
        Authentication user = requireLogin(login);
        boolean internal = requested.startsWith(ReservedIds.INTERNAL);
        // The application is asked only about the ids that it knows.
        String documentId = internal ? ReservedIds.shared(requested) : requested;
        DocumentAuthorizer common = requireAuthorizer();
        if (RESERVED.contains(documentId) || ReservedIds.isReserved(documentId)) {
            throw new Refusal(403, "Tokens are issued for one document, and '" + documentId + "' is not the id of one."
                    + " To create a document, open it with an id that the application permits");
        }
        if (documentId.length() > ThalwegProperties.MAX_ID) {
            throw new Refusal(403, "The id of the document has " + documentId.length() + " characters, the limit is "
                    + ThalwegProperties.MAX_ID);
        }
        // Read first: a revocation while the authorizer runs then applies to this token, too.
        Instant now = clock.instant();
        Instant end = BearerTokens.expiry(user);
        long seconds = end == null ? lifetime.toSeconds()
                : Math.min(lifetime.toSeconds(), end.getEpochSecond() - now.getEpochSecond());
        if (seconds < 1) {
            // Spring Security still accepts it for a minute, in case clocks differ.
            throw new Refusal(401, "Your bearer token has expired");
        }
        // After 403, a device gives up its unsent edits. It must keep them until the user or the tenant is back.
        Tenant tenant = tenants == null ? null : tenants.select(user, tenantId, 401);
        if (tenant != null && tenant.isSuspended()) {
            throw new Refusal(Reasons.suspended().temporary(503));
        }
        TokenIssuer signer = tenant == null ? issuer : tenant.tokenIssuer();
        DocumentAuthorizer authorizer = tenant == null ? common : common.forTenant(tenant.id());
        DocumentRole role = authorizer.roleOf(user, documentId)
                .flatMap(shared -> internal ? authorizer.internalRoleOf(user, documentId) : Optional.of(shared))
                .orElseThrow(() -> new Refusal(403, "You have no access to this document"));
        JsonObject claim = authorizer.user(user);
        if (!(claim.get("id") instanceof JsonString id) || id.value().isEmpty()
                || id.value().length() > ThalwegProperties.MAX_ID) {
            throw new IllegalStateException("DocumentAuthorizer.user must return an id of 1 to "
                    + ThalwegProperties.MAX_ID + " characters, was " + claim.get("id"));
        }
        if (id.value().equals(backend)) {
            throw new Refusal(403, "The user id '" + backend + "' is that of the backend; see thalweg.user");
        }
        return new Access(tenant == null ? null : tenant.id(), claim, role, authorizer,
                signer.withClock(InstantSource.fixed(now)).withLifetime(Duration.ofSeconds(seconds)));
    }

    Grant grant(@Nullable Authentication login, @Nullable String tenantId, String requested, Use use) throws Refusal {
        Access access = decide(login, tenantId, requested);
        Authentication user = requireLogin(login);
        DocumentAuthorizer authorizer = access.authorizer();
        boolean internal = requested.startsWith(ReservedIds.INTERNAL);
        String documentId = internal ? ReservedIds.shared(requested) : requested;
        List<String> scopes = new ArrayList<>(switch (access.role()) {
            case VIEWER -> internal ? List.of(Scopes.READ) : viewerScopes(authorizer, user, documentId);
            case EDITOR -> Scopes.ALL;
        });
        if (internal) {
            scopes.add(Scopes.INTERNAL);
        }
        authorizer.historySince(user, documentId)
                .ifPresent(since -> scopes.add(Scopes.historySince(since.getEpochSecond())));
        if (hasRules.getAsBoolean()) {
            scopes.addAll(Authorities.scopes(authorizer.authorities(user, documentId)));
        }
        if (access.tenantId() != null && tenantId == null) {
            // The page may still show the tenant from which its user has switched.
            scopes.add(SyncRequests.SERVICE_ONLY);
        }
        try {
            // Last, because the authorizer may need the connection that this releases.
            List<String> permitted = use == Use.CONTENTS
                    ? preparation.prepareContents(access.tenantId(), documentId, scopes)
                    : preparation.prepare(access.tenantId(), documentId, scopes, use == Use.TOKEN);
            return new Grant(access.tenantId(), access.user(), internal ? scopes : permitted, access.signer());
        } catch (ServiceException e) {
            throw new Refusal(e.failure());
        }
    }

    private static List<String> viewerScopes(DocumentAuthorizer authorizer, Authentication user, String documentId) {
        List<String> scopes = new ArrayList<>(List.of(Scopes.READ));
        new TreeSet<>(authorizer.writableParts(user, documentId)).forEach(part -> scopes.add(WriteScopes.PART + part));
        new TreeSet<>(authorizer.suggestibleParts(user, documentId))
                .forEach(part -> scopes.add(WriteScopes.SUGGEST + part));
        return scopes;
    }

    /** The reason why a user gets no token. Other exceptions, such as those of the authorizer, are no refusals. */
    public static final class Refusal extends Exception {
        private static final long serialVersionUID = 1L;

        private final int status;
        private final transient @Nullable Reason reason;

        /** Creates one with an HTTP status. */
        public Refusal(int status, String message) {
            this(Failure.permanent(status, message));
        }

        Refusal(Failure cause) {
            super(cause.message(), null, false, false);
            status = cause.code();
            reason = Reason.in(cause);
        }

        /** Returns it with the code 401 or 403, or with 503 if the client should try again. */
        public Failure failure() {
            return new Failure(status, String.valueOf(getMessage()), status == 503, 0, Reason.details(reason));
        }
    }
}
