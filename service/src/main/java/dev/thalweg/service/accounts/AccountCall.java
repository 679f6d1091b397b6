package dev.thalweg.service.accounts;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.http.internal.route.Match;
import dev.thalweg.service.accounts.AccountStore.Tenant;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A request that has the permission of its route, and what the check has found out about its caller.
 *
 * @param known null if anyone can use the route
 * @param member null unless the path has a tenant
 * @param other the role of the member in the path, if the permission depends on it
 */
record AccountCall(Request request, Match<?> match, @Nullable Caller known, @Nullable Membership member,
        @Nullable Role other) {
    /** A tenant and the role of the caller in it. */
    record Membership(Tenant tenant, Role role) {}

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
        return checked(member).role();
    }

    Role roleOfOther() {
        return checked(other);
    }

    private <T> T checked(@Nullable T value) {
        if (value == null) {
            throw new IllegalStateException(match.route().label() + " needs more than " + match.permission());
        }
        return value;
    }
}
