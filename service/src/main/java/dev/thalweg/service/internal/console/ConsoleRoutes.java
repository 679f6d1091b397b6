package dev.thalweg.service.internal.console;

import static dev.thalweg.server.internal.http.route.Permission.ADMINISTRATOR;
import static dev.thalweg.server.internal.http.route.Permission.ADMIN_OF_ANY_TENANT;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_ADMIN;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.DeclaredRoutes;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.AccountException;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.accounts.ManagementRoutes;
import dev.thalweg.service.internal.accounts.Permissions;
import dev.thalweg.service.internal.operations.Logs;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The routes of the console. Everyone sees only the tenants that they manage. */
final class ConsoleRoutes implements ManagementRoutes, DeclaredRoutes {
    private static final System.Logger LOG = SafeLog.of(ConsoleRoutes.class);
    private static final int RETRY_SECONDS = 5;

    private final RouteTable<ConsoleCall.Handler> table = new RouteTable<>(ADMIN_OF_ANY_TENANT, TENANT_ADMIN,
            ADMINISTRATOR);
    private final Accounts accounts;
    private final ManagedStore store;
    private final Set<String> configured;
    private final Activity activity;
    private final Connections connections;
    private final DocumentSearch search;
    private final LocalFirstDocuments localFirst;
    private volatile boolean developmentKey;

    ConsoleRoutes(Accounts accounts, ManagedStore store, Set<String> configured, Activity activity,
            ConnectedClients clients, Connections connections, DocumentRoutes documents,
            LocalFirstDocuments localFirst) {
        this.connections = connections;
        this.accounts = accounts;
        this.store = store;
        this.configured = configured;
        this.activity = activity;
        this.localFirst = localFirst;
        search = new DocumentSearch(store, clients);
        table.add("GET", "/activity", ADMINISTRATOR, call -> activity(call.request()))
                .add("GET", "/tenants", ADMIN_OF_ANY_TENANT, call -> tenants(call.permissions()))
                .add("GET", "/tenants/{tenant}/usage", TENANT_ADMIN, call -> usage(call.match().parameter("tenant")))
                .add("GET", "/clients", ADMIN_OF_ANY_TENANT, call -> clients(call.permissions()))
                .add("GET", "/documents", ADMIN_OF_ANY_TENANT,
                        call -> search.respond(call.request(), call.permissions()))
                .add("GET", "/local-first", ADMIN_OF_ANY_TENANT, this::findLocalFirst)
                .add("GET", "/local-first/{tenant}/{document}", TENANT_ADMIN, this::showLocalFirst);
        documents.addTo(table);
    }

    /** Sets whether the service accepts tokens that are signed with the public key of the development tenant. */
    void developmentKey(boolean valid) {
        developmentKey = valid;
    }

    @Override
    public List<Route> routes() {
        return table.routes();
    }

    @Override
    public Response respond(Request request, Permissions permissions)
            throws AccountException, ProtocolException, SQLException {
        Match<ConsoleCall.Handler> match = table.find(request.method(), request.path());
        if (match == null) {
            throw new AccountException(404, "There is no route " + request.method() + " /api/console/"
                    + String.join("/", request.path()));
        }
        check(permissions, match);
        try {
            Response response = match.handler().respond(new ConsoleCall(request, permissions, match));
            if (match.route().audited()) {
                Map<String, String> details = new LinkedHashMap<>(match.parameters());
                details.put("address", permissions.address());
                Logs.audit(permissions.actor(), details.containsKey("client") ? "close connection" : "delete", details);
            }
            return response;
        } catch (StoreException e) {
            LOG.log(System.Logger.Level.ERROR, "The console cannot read documents", e);
            throw new AccountException(503, "The documents cannot be read at the moment; try again in " + RETRY_SECONDS
                    + " s", RETRY_SECONDS);
        }
    }

    private static void check(Permissions permissions, Match<?> match) throws AccountException {
        switch (match.permission()) {
            case ADMIN_OF_ANY_TENANT -> {
                // The accounts pass no other callers to management routes.
            }
            case TENANT_ADMIN -> requireManaged(permissions, match.parameter("tenant"));
            case ADMINISTRATOR -> {
                if (!permissions.administrator()) {
                    throw new AccountException(403, "This needs an administrator");
                }
            }
            default -> throw new IllegalStateException("the console has no permission " + match.permission());
        }
    }

    private static void requireManaged(Permissions permissions, String tenantId) throws AccountException {
        if (!permissions.manages(tenantId)) {
            // The same response as for a tenant that does not exist.
            throw new AccountException(404, "There is no tenant '" + tenantId + "', or you do not manage it");
        }
    }

    private Response activity(Request request) throws ProtocolException {
        return Bodies.ok(activity.since(number(request, "after", 0)));
    }

    private Response usage(String tenantId) throws ProtocolException, StoreException {
        ManagedStore.Usage service = store.usage(tenantId);
        ManagedStore.Usage local;
        try {
            local = localFirst.usage(tenantId);
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("No tenant can have this id: " + e.getMessage());
        }
        return Bodies.ok(
                new ManagedStore.Usage(service.documents() + local.documents(), service.bytes() + local.bytes()));
    }

    private Response clients(Permissions permissions) throws SQLException, ProtocolException {
        return Response.json(200,
                connections.ofTenants(permissions.administrator() ? null : names(permissions).keySet()));
    }

    private Response findLocalFirst(ConsoleCall call) throws ProtocolException, StoreException {
        Map<String, String> query = call.request().query();
        String tenant = query.getOrDefault("tenant", "");
        List<String> tenants = DocumentSearch.tenants(tenant, call.permissions());
        String after = query.get("after");
        try {
            return Response.json(200, localFirst.find(tenants, configured, query.getOrDefault("text", "").strip(),
                    after == null ? null : new DocumentKey(query.getOrDefault("in", ""), after),
                    connections.byLocalFirstDocument()));
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("in and after must be from the member 'next' of a page: " + e.getMessage());
        }
    }

    private Response showLocalFirst(ConsoleCall call) throws AccountException, ProtocolException, StoreException {
        JsonObject contents = localFirst.contents(call.document(), (int) number(call.request(), "known", -1),
                DocumentRoutes.whole(call));
        if (contents == null) {
            throw new AccountException(404, "There is no document '" + call.document().documentId() + "'");
        }
        return Response.json(200, contents);
    }

    /** Returns a number among the query parameters. */
    static double number(Request request, String name, double absent) throws ProtocolException {
        String text = request.query().get(name);
        try {
            return text == null ? absent : Double.parseDouble(text);
        } catch (NumberFormatException e) {
            throw new ProtocolException(name + " must be a number, was '" + text + "'");
        }
    }

    /* Returns the names of the tenants that the caller manages, by id. */
    private Map<String, String> names(Permissions permissions) throws SQLException {
        Map<String, String> names = new TreeMap<>(accounts.tenants());
        configured.forEach(id -> names.put(id, id));
        names.keySet().removeIf(id -> !permissions.manages(id));
        return names;
    }

    private record Tenant(String id, String name, boolean configured, int clients) {}

    private record Deleted(String id, String name) {}

    /** @param deleted only for administrators */
    private record Tenants(List<Tenant> tenants, @Nullable List<Deleted> deleted, boolean developmentKey) {}

    private Response tenants(Permissions permissions) throws ProtocolException, SQLException {
        Map<String, Integer> clients = connections.byTenant();
        List<Tenant> visible = new ArrayList<>();
        names(permissions).forEach(
                (id, name) -> visible.add(new Tenant(id, name, configured.contains(id), clients.getOrDefault(id, 0))));
        return Bodies.ok(new Tenants(visible, permissions.administrator() ? deleted() : null, developmentKey));
    }

    private List<Deleted> deleted() throws SQLException {
        return accounts.deletedTenants().entrySet().stream().filter(tenant -> !configured.contains(tenant.getKey()))
                .map(tenant -> new Deleted(tenant.getKey(), tenant.getValue())).toList();
    }
}
