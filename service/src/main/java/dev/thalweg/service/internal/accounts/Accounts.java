package dev.thalweg.service.internal.accounts;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.auth.internal.TenantsAccess;
import dev.thalweg.server.auth.internal.TokenCheck;
import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.operations.Logs;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Users, sessions, tenants and their members, in a database. Add them to a service before it starts, and close them
 * after it:
 *
 * <pre>{@code
 * Accounts accounts = Accounts.open(database, AccountOptions.DEFAULT.withAdministratorKey(key));
 * ServerSettings settings = accounts.addTo(ServerSettings.of(options.withTenants(Tenants.of(Map.of()))));
 * }</pre>
 *
 * <p>The database is SQLite or PostgreSQL. It can contain other tables: those of accounts begin with {@code account_}.
 */
public final class Accounts implements AutoCloseable {
    /** The prefix of all routes. */
    public static final String PATH = "/api/accounts";
    /** How long a {@linkplain #newCode() one-time code} is valid. */
    public static final Duration CODE_TIME = Duration.ofMinutes(10);
    /* The end of a session is remembered at least that long. */
    private static final Duration LONGEST_TOKEN = Duration.ofDays(1);

    private final AccountOptions options;
    private final AccountStore store;
    private final DocumentMemberStore members;
    private final AccessCache tenants;
    private final AccountAuthority authority;
    private final OneTimeSecrets secrets;
    private final Passwords passwords;
    private final Callers callers;
    private final LoginThrottle throttle;
    private final ProviderRoutes providers;
    private final LongSupplier clock;

    private Accounts(AccountOptions options, Database database, int memoryKib, LongSupplier clock)
            throws SQLException {
        this.options = options;
        RevocationStore revocations = new RevocationStore(database, clock);
        store = new SqlAccountStore(database, revocations);
        members = new DocumentMemberStore(database, revocations);
        secrets = new OneTimeSecrets(database, clock, OneTimeSecrets.MAX_ANONYMOUS);
        this.clock = clock;
        long longest = Math.max(LONGEST_TOKEN.toMillis(), options.tokenTime().toMillis());
        tenants = new AccessCache(store, revocations, clock, () -> clock.getAsLong() - longest);
        authority = new AccountAuthority(tenants, revocations, new DocumentRights(store, members));
        callers = new Callers(store, options, clock);
        throttle = new LoginThrottle(clock);
        providers = new ProviderRoutes(store, secrets, options, callers, throttle, clock);
        passwords = new Passwords(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), memoryKib);
    }

    /**
     * Opens the accounts of a database, and creates their tables if there are none.
     *
     * @param database a pool of connections; closed by the caller, after the accounts
     * @throws SQLException if the database cannot be used, or if a login provider with accounts has another issuer
     */
    public static Accounts open(DataSource database, AccountOptions options) throws SQLException {
        return open(database, options, Passwords.MEMORY_KIB, System::currentTimeMillis);
    }

    static Accounts open(DataSource database, AccountOptions options, int memoryKib, LongSupplier clock)
            throws SQLException {
        Database tables = Database.open(database);
        ProviderIssuers.check(tables, options);
        tables.compact();
        return new Accounts(options, tables, memoryKib, clock);
    }

    /** Returns settings with the routes of accounts and their tenants, in addition to the tenants that it has. */
    public ServerSettings addTo(ServerSettings settings) {
        return addTo(settings, Map.of());
    }

    /**
     * Returns settings with the routes of accounts and their tenants, in addition to the tenants that it has.
     *
     * @param endpoints further routes by their name below a tenant
     */
    public ServerSettings addTo(ServerSettings settings, Map<String, TenantEndpoint> endpoints) {
        Tenants fixed = settings.options().tenants();
        Tenants all = TenantsAccess.withAuthority(fixed.withLookup(tenants), authority);
        return settings.withOptions(settings.options().withTenants(all)).withEndpoint(PATH, endpoint(all, endpoints));
    }

    /**
     * Returns an endpoint for administrators, and for owners and admins of tenants. Others are rejected.
     *
     * @param threads where the routes run, so that long requests do not delay logins
     */
    public HttpEndpoint endpoint(ManagementRoutes routes, Executor threads) {
        return request -> CompletableFuture.supplyAsync(
                () -> Responses.attempt(() -> routes.respond(request, permissions(request))), threads);
    }

    private Permissions permissions(HttpEndpoint.Request request) throws AccountException, SQLException {
        Caller caller = callers.of(request);
        Set<String> managed = new HashSet<>();
        if (caller instanceof Caller.LoggedIn loggedIn) {
            for (AccountStore.Member member : store.memberships(loggedIn.user().id())) {
                if (member.role().includes(Role.ADMIN)) {
                    managed.add(member.tenantId());
                }
            }
        }
        if (!caller.administrates() && managed.isEmpty()) {
            throw new AccountException(403, "This needs an administrator, or an owner or admin of a tenant");
        }
        return new Permissions(caller.actor(), callers.address(request), caller.administrates(), managed);
    }

    /**
     * Returns logins by redirect, in addition to those of the routes.
     *
     * @param path to which {@code /PROVIDER/callback} is appended for the provider
     * @param home path of the page to which users return unless they name another one
     */
    public RedirectLogin redirectLogin(String path, String home) {
        return new RedirectLogin(store, secrets, options, callers, clock, path, home);
    }

    /**
     * A document token.
     *
     * @param token a JWT
     * @param userId whose token it is
     */
    public record IssuedToken(String token, String userId, String userName) {}

    /**
     * Returns a document token for the member of a tenant, or of one document, who sent a request.
     *
     * @param documentId empty for a document that is to be created
     * @param time until it expires. The end of its session revokes it for a day, or for the time of tokens in the options
     *             if that is longer
     * @param memberScopes the scopes of users who can edit, but manage nothing
     * @throws AccountException with status 401 without a session, 404 if there is no such tenant, 403 for others than
     *                          members
     */
    public IssuedToken token(HttpEndpoint.Request request, String tenantId, String documentId, Duration time,
            List<String> memberScopes) throws AccountException, SQLException {
        long revision = authority.store().revisions().access();
        Caller.LoggedIn caller = callers.user(request);
        AccountStore.Tenant tenant = store.tenant(tenantId);
        if (tenant == null) {
            throw new AccountException(404, "Tenant not found");
        }
        AccountStore.User user = caller.user();
        Role role = authority.rights().opening(tenantId, documentId, user.id(), store.role(tenantId, user.id()));
        if (role == null) {
            throw new AccountException(403, "Not a member of this tenant");
        }
        DocumentTokens.Holder holder = new DocumentTokens.Holder(user.id(), user.name(), caller.session().id(),
                revision);
        return new IssuedToken(DocumentTokens.sign(tenant, documentId, role == Role.MEMBER ? memberScopes
                : role.scopes(), holder, clock.getAsLong(), time.toSeconds()), user.id(), user.name());
    }

    /**
     * Replaces one of the two keys of a tenant.
     *
     * @param newer whether it is the newer one, with which the service signs tokens
     * @param key at least {@value TenantRoutes#MIN_KEY} characters
     * @throws AccountException unless an administrator sent the request, if the key is too short, or with status 404 if
     *                          there is no such tenant
     */
    public void replaceKey(HttpEndpoint.Request request, String tenantId, boolean newer, String key)
            throws AccountException, SQLException {
        requireAdministrator(request);
        if (key.length() < TenantRoutes.MIN_KEY) {
            throw new AccountException(400, "A key needs at least " + TenantRoutes.MIN_KEY + " characters, had "
                    + key.length());
        }
        if (!store.setKey(tenantId, newer, key)) {
            throw new AccountException(404, "There is no tenant '" + tenantId + "'");
        }
        tenants.awaitNodes();
        Logs.audit(callers.of(request).actor(), "replace key", Map.of("tenant", tenantId, "address",
                callers.address(request)));
    }

    /**
     * Removes the members and invitations of a document, and revokes their tokens. Call it after deleting a service
     * document from its store; otherwise this happens when a token for its id is requested, or the id is used again.
     */
    public void documentDeleted(String tenantId, String documentId) throws SQLException {
        authority.rights().deleted(new DocumentKey(tenantId, documentId));
    }

    /** Throws unless an administrator sent a request, or a script with the administrator key. */
    public void requireAdministrator(HttpEndpoint.Request request) throws AccountException, SQLException {
        callers.requireAdministrator(request);
    }

    /** Returns whether an administrator can log in. */
    public boolean hasAdministrator() throws SQLException {
        return store.hasAdministrator();
    }

    /** Returns a code with which the operator becomes an administrator, once and within {@link #CODE_TIME}. */
    public String newCode() throws SQLException {
        String code = Secrets.secret("");
        long now = clock.getAsLong();
        store.addCode(Secrets.hash(code), now, now + CODE_TIME.toMillis());
        return code;
    }

    /** Stores the address of the service in browsers, for links with such codes. A failure is only logged. */
    public void saveAddress(String url) {
        try {
            store.setAddress(url);
        } catch (SQLException e) {
            SafeLog.of(Accounts.class).log(System.Logger.Level.WARNING,
                    "The command console-link may print another address than {0}: {1}", url, e.getMessage());
        }
    }

    /** Returns the address that was stored last, or null. */
    public @Nullable String savedAddress() throws SQLException {
        return store.address();
    }

    /** Returns the deleted tenants by id with their names. Their documents remain stored. */
    public Map<String, String> deletedTenants() throws SQLException {
        Map<String, String> names = new TreeMap<>();
        store.deletedTenants().forEach(tenant -> names.put(tenant.id(), tenant.name()));
        return names;
    }

    /** Returns the tenants by id with their names. */
    public Map<String, String> tenants() throws SQLException {
        Map<String, String> names = new TreeMap<>();
        store.tenants().forEach(tenant -> names.put(tenant.id(), tenant.name()));
        return names;
    }

    private HttpEndpoint endpoint(Tenants all, Map<String, TenantEndpoint> endpoints) {
        UserRoutes users = new UserRoutes(store, members, options, callers, passwords, throttle, providers, clock);
        TenantRoutes ofTenants = new TenantRoutes(store, options, authority,
                new DocumentMemberRoutes(store, members, authority, callers, clock), all::conflict, endpoints, clock);
        AccountAccess access = new AccountAccess(store, members, authority, callers,
                new TokenCheck(all, System::currentTimeMillis), all::conflict, endpoints.keySet());
        return new AccountRoutes(access, callers, users, ofTenants,
                new PasswordResets(store, secrets, options, callers, passwords, throttle));
    }

    /** Stops the threads. Does not close the database. */
    @Override
    public void close() {
        tenants.close();
        providers.close();
        passwords.close();
    }
}
