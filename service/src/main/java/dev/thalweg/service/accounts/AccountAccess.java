package dev.thalweg.service.accounts;

import static dev.thalweg.server.http.internal.route.Permission.ADMINISTRATOR;
import static dev.thalweg.server.http.internal.route.Permission.ANYONE;
import static dev.thalweg.server.http.internal.route.Permission.ROLE_MANAGER;
import static dev.thalweg.server.http.internal.route.Permission.ROLE_MANAGER_OR_SELF;
import static dev.thalweg.server.http.internal.route.Permission.TENANT_ADMIN;
import static dev.thalweg.server.http.internal.route.Permission.TENANT_OWNER;
import static dev.thalweg.server.http.internal.route.Permission.TENANT_VIEWER;
import static dev.thalweg.server.http.internal.route.Permission.USER;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.internal.route.Match;
import dev.thalweg.server.http.internal.route.RouteTable;
import dev.thalweg.service.accounts.AccountCall.Membership;
import dev.thalweg.service.accounts.AccountStore.Tenant;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Checks the permissions of the routes of accounts. Blocks. */
final class AccountAccess {
    private final AccountStore store;
    private final Callers callers;

    AccountAccess(AccountStore store, Callers callers) {
        this.store = store;
        this.callers = callers;
    }

    /** Returns an empty table for routes whose permissions this class checks. */
    static RouteTable<AccountCall.Handler> table() {
        return new RouteTable<>(ANYONE, USER, TENANT_VIEWER, TENANT_ADMIN, TENANT_OWNER, ROLE_MANAGER,
                ROLE_MANAGER_OR_SELF, ADMINISTRATOR);
    }

    /** Returns the call if a request has the permission of its route, or throws. */
    AccountCall check(Request request, Match<?> match) throws AccountException, ProtocolException, SQLException {
        if (match.permission() == ANYONE) {
            return new AccountCall(request, match, null, null, null);
        }
        Caller caller = match.permission() == USER ? callers.user(request) : callers.of(request);
        String tenantId = match.parameters().get("tenant");
        Membership member = tenantId == null ? null : membership(caller, tenantId);
        AccountCall call = new AccountCall(request, match, caller, member, null);
        switch (match.permission()) {
            case USER -> {
                // Checked above.
            }
            case TENANT_VIEWER -> require(call.role(), Role.VIEWER);
            case TENANT_ADMIN -> require(call.role(), Role.ADMIN);
            case TENANT_OWNER -> require(call.role(), Role.OWNER);
            case ROLE_MANAGER -> {
                Role next = Role.read(request.json().string("role"));
                return match.parameters().containsKey("user") ? changing(call, next) : inviting(call, next);
            }
            case ROLE_MANAGER_OR_SELF -> {
                return changing(call, null);
            }
            case ADMINISTRATOR -> Callers.requireAdministrator(caller);
            default -> throw new IllegalStateException("no account has the permission " + match.permission());
        }
        return call;
    }

    private Membership membership(Caller caller, String tenantId) throws AccountException, SQLException {
        Role role = switch (caller) {
            case Caller.Administrator administrator -> Role.OWNER;
            case Caller.LoggedIn user -> caller.administrates() ? Role.OWNER : store.role(tenantId, user.user().id());
        };
        Tenant tenant = role == null ? null : store.tenant(tenantId);
        if (role == null || tenant == null) {
            // Someone who is not a member must not learn which tenants exist.
            throw new AccountException(404, "There is no tenant '" + tenantId + "', or you are not a member");
        }
        return new Membership(tenant, role);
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
        return new AccountCall(call.request(), call.match(), call.caller(), call.member(), before);
    }
}
