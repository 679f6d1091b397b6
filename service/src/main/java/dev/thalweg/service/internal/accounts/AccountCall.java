package dev.thalweg.service.internal.accounts;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.service.internal.accounts.AccountStore.Tenant;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A request that has the permission of its route, and what the check has found out about its caller.
 *
 * @param known null if anyone can use the route
 * @param member null unless the path has a tenant
 * @param found what else the permission depends on
 */
record AccountCall(Request request, Match<?> match, @Nullable Caller known, @Nullable Membership member,
        @Nullable Found found) {
    /**
     * A tenant and the role of the caller in it.
     *
     * @param role null for a user who has only single documents
     */
    record Membership(Tenant tenant, @Nullable Role role) {}

    /** What a check has found out for one kind of route. */
    sealed interface Found {}

    /** The role of the member in the path. */
    record Other(Role role) implements Found {}

    /** The revision of the revocations before the caller was checked. */
    record Revision(long value) implements Found {}

    /**
     * Whose documents are listed.
     *
     * @param userId empty if the caller is no user
     * @param role in the tenant; null for a user who has only single documents
     */
    record Lister(String userId, @Nullable Role role) implements Found {}

    /** Responds to a permitted request. */
    interface Handler {
        CompletionStage<Response> respond(AccountCall call) throws AccountException, ProtocolException, SQLException;
    }

    /** The same, with a response when it returns. */
    interface Blocking {
        Response respond(AccountCall call) throws AccountException, ProtocolException, SQLException;
    }

    static Handler now(Blocking handler) {
        return call -> CompletableFuture.completedFuture(handler.respond(call));
    }

    /** Returns a parameter of the path. */
    String parameter(String name) {
        return match.parameter(name);
    }

    Caller caller() {
        return checked(known);
    }

    Caller.LoggedIn user() {
        return checked(known instanceof Caller.LoggedIn user ? user : null);
    }

    Tenant tenant() {
        return checked(member).tenant();
    }

    Role role() {
        return checked(roleIfAny());
    }

    @Nullable
    Role roleIfAny() {
        return checked(member).role();
    }

    long revision() {
        return checked(found instanceof Revision revision ? revision : null).value();
    }

    Lister lister() {
        return checked(found instanceof Lister lister ? lister : null);
    }

    Role roleOfOther() {
        return checked(found instanceof Other other ? other : null).role();
    }

    private <T> T checked(@Nullable T value) {
        if (value == null) {
            throw new IllegalStateException(match.route().label() + " needs more than " + match.permission());
        }
        return value;
    }
}
