package dev.thalweg.service.internal.accounts;

import static dev.thalweg.server.internal.http.route.Permission.ADMINISTRATOR;
import static dev.thalweg.server.internal.http.route.Permission.ANYONE;
import static dev.thalweg.server.internal.http.route.Permission.DOCUMENT_LISTER;
import static dev.thalweg.server.internal.http.route.Permission.DOCUMENT_MANAGER;
import static dev.thalweg.server.internal.http.route.Permission.DOCUMENT_MANAGER_OR_SELF;
import static dev.thalweg.server.internal.http.route.Permission.INVITER;
import static dev.thalweg.server.internal.http.route.Permission.REVOKER;
import static dev.thalweg.server.internal.http.route.Permission.ROLE_MANAGER;
import static dev.thalweg.server.internal.http.route.Permission.ROLE_MANAGER_OR_SELF;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_ADMIN;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_GUEST;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_OWNER;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_VIEWER;
import static dev.thalweg.server.internal.http.route.Permission.USER;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.auth.Access;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.auth.internal.TokenCheck;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.service.internal.accounts.AccountCall.Lister;
import dev.thalweg.service.internal.accounts.AccountCall.Membership;
import dev.thalweg.service.internal.accounts.AccountCall.Revision;
import dev.thalweg.service.internal.accounts.AccountStore.Tenant;
import dev.thalweg.service.internal.accounts.AccountStore.User;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Checks the permissions of the routes of accounts. Blocks. */
final class AccountAccess {
    private final AccountStore store;
    private final DocumentMemberStore members;
    private final DocumentRights rights;
    private final RevocationStore revocations;
    private final Callers callers;
    private final TokenCheck tokens;
    private final Predicate<String> configured;
    private final Set<String> endpoints;

    /**
     * @param configured whether a tenant is one of the configuration
     * @param endpoints the names of the routes below a tenant that such a tenant has as well
     */
    AccountAccess(AccountStore store, DocumentMemberStore members, AccountAuthority authority, Callers callers,
            TokenCheck tokens, Predicate<String> configured, Set<String> endpoints) {
        this.endpoints = endpoints;
        this.members = members;
        this.rights = authority.rights();
        this.revocations = authority.store();
        this.tokens = tokens;
        this.configured = configured;
        this.store = store;
        this.callers = callers;
    }

    /** Returns an empty table for routes whose permissions this class checks. */
    static RouteTable<AccountCall.Handler> table() {
        return new RouteTable<>(ANYONE, USER, TENANT_VIEWER, TENANT_ADMIN, TENANT_OWNER, ROLE_MANAGER,
                ROLE_MANAGER_OR_SELF, ADMINISTRATOR, TENANT_GUEST, INVITER, DOCUMENT_MANAGER, DOCUMENT_MANAGER_OR_SELF,
                DOCUMENT_LISTER, REVOKER);
    }

    /** Returns the call if a request has the permission of its route, or throws. */
    AccountCall check(Request request, Match<?> match) throws AccountException, ProtocolException, SQLException {
        if (match.permission() == ANYONE) {
            return new AccountCall(request, match, null, null, null);
        }
        if (match.permission() == DOCUMENT_LISTER || match.permission() == REVOKER) {
            return checkWithTokens(request, match);
        }
        // Read first: a revocation during the check then has a later one, and applies to the token that is issued.
        Revision revision = match.permission() == TENANT_GUEST ? new Revision(revocations.revisions().access()) : null;
        Caller caller = match.permission() == USER ? callers.user(request) : callers.of(request);
        String tenantId = match.parameters().get("tenant");
        Membership member = null;
        if (tenantId != null && caller.administrates() && configured.test(tenantId) && store.tenant(tenantId) == null) {
            member = ofConfiguredTenant(request, tenantId);
        } else if (tenantId != null) {
            member = membership(user(caller), tenantId,
                    match.permission() == TENANT_GUEST || match.permission() == DOCUMENT_MANAGER_OR_SELF);
        }
        AccountCall call = new AccountCall(request, match, caller, member, revision);
        switch (match.permission()) {
            case USER, TENANT_GUEST -> {
                // Checked above.
            }
            case TENANT_VIEWER -> require(call.role(), Role.VIEWER);
            case TENANT_ADMIN -> require(call.role(), Role.ADMIN);
            case TENANT_OWNER -> require(call.role(), Role.OWNER);
            case ROLE_MANAGER -> {
                return changing(call, Role.read(request.json().string("role")));
            }
            case INVITER -> {
                String document = request.json().optionalString("document");
                if (document == null) {
                    return inviting(call, Role.read(request.json().string("role")));
                }
                requireManager(call, document);
            }
            case DOCUMENT_MANAGER -> requireManager(call, match.parameter("document"));
            case DOCUMENT_MANAGER_OR_SELF -> {
                if (!(caller instanceof Caller.LoggedIn && caller.actor().equals(match.parameter("user")))) {
                    requireManager(call, match.parameter("document"));
                }
            }
            case ROLE_MANAGER_OR_SELF -> {
                return changing(call, null);
            }
            case ADMINISTRATOR -> Callers.requireAdministrator(caller);
            default -> throw new IllegalStateException("no account has the permission " + match.permission());
        }
        return call;
    }

    private Membership ofConfiguredTenant(Request request, String tenantId) throws AccountException, SQLException {
        if (request.path().size() < 3 || !endpoints.contains(request.path().get(2))) {
            throw new AccountException(404, "There is no tenant '" + tenantId + "' with members and stored keys,"
                    + " because the setting --tenant defines it");
        }
        if (request.method().equals("POST")) {
            store.addConfiguredTenant(tenantId);
        }
        return new Membership(new Tenant(tenantId, tenantId, List.of(), 0), Role.OWNER);
    }

    /**
     * @param guests whether a role in one document is enough
     * @param user null for the administrator key
     */
    private Membership membership(@Nullable User user, String tenantId, boolean guests)
            throws AccountException, SQLException {
        Role role = user == null || user.administrator() ? Role.OWNER : store.role(tenantId, user.id());
        boolean known = role != null
                || guests && user != null && !members.documents(tenantId, user.id(), "", 1).isEmpty();
        Tenant tenant = known ? store.tenant(tenantId) : null;
        if (tenant == null) {
            // Someone who is not a member must not learn which tenants exist.
            throw new AccountException(404, "There is no tenant '" + tenantId + "', or you are not a member");
        }
        return new Membership(tenant, role);
    }

    private static @Nullable User user(Caller caller) {
        return caller instanceof Caller.LoggedIn loggedIn ? loggedIn.user() : null;
    }

    private void requireManager(AccountCall call, String document)
            throws AccountException, ProtocolException, SQLException {
        DocumentMemberStore.Known known = rights.current(DocumentRights.key(call.tenant().id(), document));
        Role role = call.roleIfAny();
        boolean created = known != null && call.caller().actor().equals(known.creator());
        if (role == null || !role.includes(created ? Role.MEMBER : Role.ADMIN)) {
            throw new AccountException(403, "This needs an admin or owner of the tenant, or the member who created '"
                    + document + "'");
        }
    }

    /* Checks the routes that also accept tokens, and tenants of the configuration. */
    private AccountCall checkWithTokens(Request request, Match<?> match) throws AccountException, SQLException {
        String tenantId = match.parameter("tenant");
        boolean lists = match.permission() == DOCUMENT_LISTER;
        String token = callers.documentToken(request);
        if (token != null) {
            return new AccountCall(request, match, null, null, checkToken(token, tenantId, lists));
        }
        Caller caller = callers.of(request);
        Role role = caller.administrates() && configured.test(tenantId) ? Role.OWNER
                : membership(user(caller), tenantId, lists).role();
        if (!lists) {
            require(role == null ? Role.VIEWER : role, Role.ADMIN);
        }
        return new AccountCall(request, match, caller, null, new Lister(caller.actor(), role));
    }

    private Lister checkToken(String token, String tenantId, boolean lists) throws AccountException, SQLException {
        Credential credential = tokens.identify(token, tenantId);
        if (credential == null) {
            throw tokens.forTenant(token, tenantId) instanceof Access.Denied denied
                    ? new AccountException(denied.code(), denied.message())
                    : new AccountException(401, "Token is not valid yet");
        }
        TokenClaims claims = credential.claims();
        String scope = lists ? DocumentTokens.LIST : DocumentTokens.REVOKE;
        if (claims.allows(scope)) {
            return new Lister("", claims.allows(Scopes.WRITE) ? Role.MEMBER : Role.VIEWER);
        }
        // A token for one document may have been passed on, so it does not show the others.
        User user = lists && claims.documentId().isEmpty() && !credential.session().isEmpty()
                ? store.user(credential.user())
                : null;
        if (user == null) {
            throw new AccountException(403, "Token missing required scope: " + scope);
        }
        return new Lister(user.id(), membership(user, tenantId, true).role());
    }

    static void require(Role role, Role required) throws AccountException {
        if (!role.includes(required)) {
            throw new AccountException(403, "This needs the role " + required.label() + ", yours is " + role.label());
        }
    }

    private static AccountCall inviting(AccountCall call, Role role) throws AccountException {
        if (!call.role().manages(role)) {
            throw new AccountException(403, "The role " + call.role().label() + " cannot invite " + role.label());
        }
        return call;
    }

    /* Checks the change of a role, or the removal of a member if the new one is null. */
    private AccountCall changing(AccountCall call, @Nullable Role next) throws AccountException, SQLException {
        String userId = call.parameter("user");
        Role own = call.role();
        Role before = store.role(call.tenant().id(), userId);
        if (before == null) {
            throw new AccountException(404, "There is no member '" + userId + "'");
        }
        boolean leaves = next == null && call.caller() instanceof Caller.LoggedIn loggedIn
                && loggedIn.user().id().equals(userId);
        if (!leaves && (!own.manages(before) || next != null && !own.manages(next))) {
            throw new AccountException(403, "The role " + own.label() + " cannot change " + before.label()
                    + (next == null ? "" : " to " + next.label()));
        }
        return new AccountCall(call.request(), call.match(), call.caller(), call.member(),
                new AccountCall.Other(before));
    }
}
