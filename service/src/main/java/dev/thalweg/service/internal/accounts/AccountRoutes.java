package dev.thalweg.service.internal.accounts;

import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.internal.http.route.DeclaredRoutes;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The endpoint of accounts: finds the route of a request, checks its permission, and records it if it is audited. */
final class AccountRoutes implements HttpEndpoint, DeclaredRoutes {
    private final RouteTable<AccountCall.Handler> table = AccountAccess.table();
    private final AccountAccess access;
    private final AuditedRequests audit;

    AccountRoutes(AccountAccess access, Callers callers, UserRoutes users, TenantRoutes tenants,
            PasswordResets resets) {
        this.access = access;
        audit = new AuditedRequests(callers);
        users.addTo(table);
        resets.addTo(table);
        tenants.addTo(table);
    }

    @Override
    public List<Route> routes() {
        return table.routes();
    }

    @Override
    public CompletionStage<Response> respond(Request request) {
        Match<AccountCall.Handler> match = table.find(request.method(), request.path());
        Supplier<CompletionStage<Response>> route = () -> Responses.attemptLater(() -> {
            if (match == null) {
                throw Responses.noRoute(request);
            }
            return match.handler().respond(access.check(request, match));
        });
        // Routes for any method are audited only when they can change something.
        boolean audited = match != null && match.route().audited() && !request.method().equals("GET");
        return audited ? audit.respond(request, route) : route.get();
    }
}
