package dev.thalweg.service.internal.accounts;

import static dev.thalweg.server.internal.http.route.Permission.ADMINISTRATOR;
import static dev.thalweg.server.internal.http.route.Permission.INVITER;
import static dev.thalweg.server.internal.http.route.Permission.ROLE_MANAGER;
import static dev.thalweg.server.internal.http.route.Permission.ROLE_MANAGER_OR_SELF;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_ADMIN;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_GUEST;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_OWNER;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_VIEWER;
import static dev.thalweg.service.internal.accounts.AccountCall.now;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.auth.internal.TenantIds;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.DeclaredRoutes;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.service.internal.accounts.AccountStore.Invitation;
import dev.thalweg.service.internal.accounts.AccountStore.Issuer;
import dev.thalweg.service.internal.accounts.AccountStore.Tenant;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Routes of tenants, their members and invitations, and of document tokens. Blocks. */
final class TenantRoutes {
    /* No slashes: names of documents may contain them, so that two tenants could share documents. */
    static final int MIN_KEY = 16;
    private static final String TENANT = "/tenants/{tenant}";
    private static final int MAX_DOCUMENT = 1000;
    private static final Duration INVITATION_TIME = Duration.ofDays(7);

    private final AccountStore store;
    private final AccountOptions options;
    private final AccessCache cache;
    private final DocumentRights rights;
    private final DocumentMemberRoutes documents;
    private final Predicate<String> reserved;
    private final Map<String, TenantEndpoint> endpoints;
    private final LongSupplier clock;

    /**
     * @param reserved whether the service has a tenant that conflicts with an id, besides those of the store
     * @param endpoints further routes by the first segment after the tenant
     */
    TenantRoutes(AccountStore store, AccountOptions options, AccountAuthority authority, DocumentMemberRoutes documents,
            Predicate<String> reserved, Map<String, TenantEndpoint> endpoints, LongSupplier clock) {
        this.store = store;
        this.options = options;
        this.cache = authority.cache();
        this.rights = authority.rights();
        this.documents = documents;
        this.reserved = reserved;
        this.endpoints = endpoints;
        this.clock = clock;
    }

    void addTo(RouteTable<AccountCall.Handler> table) {
        documents.addTo(table);
        endpoints.forEach((name, endpoint) -> addEndpoint(table, TENANT + "/" + name, endpoint));
        table.add("GET", "/tenants", ADMINISTRATOR, now(call -> list()))
                .addAudited("POST", "/tenants", ADMINISTRATOR, now(call -> create(call.request())))
                .add("GET", TENANT, TENANT_VIEWER, now(TenantRoutes::show))
                .addAudited("PATCH", TENANT, TENANT_OWNER, now(this::rename))
                .addAudited("DELETE", TENANT, TENANT_OWNER, now(call -> delete(call.tenant())))
                .add("GET", TENANT + "/keys", TENANT_OWNER, now(call -> keys(call.tenant().keys())))
                .addAudited("POST", TENANT + "/keys", TENANT_OWNER, now(call -> addKey(call.tenant())))
                .add("POST", TENANT + "/token", TENANT_GUEST, now(this::token))
                .add("GET", TENANT + "/members", TENANT_VIEWER, now(this::members))
                .addAudited("POST", TENANT + "/members", ADMINISTRATOR, now(this::addMember))
                .addAudited("PATCH", TENANT + "/members/{user}", ROLE_MANAGER, now(call -> change(call, role(call))))
                .addAudited("DELETE", TENANT + "/members/{user}", ROLE_MANAGER_OR_SELF, now(call -> change(call, null)))
                .add("GET", TENANT + "/invitations", TENANT_ADMIN, now(call -> invitations(call.tenant())))
                .addAudited("POST", TENANT + "/invitations", INVITER, now(this::invite))
                .addAudited("DELETE", TENANT + "/invitations/{invitation}", TENANT_ADMIN, now(this::withdraw))
                .otherwise(TENANT, TENANT_VIEWER, call -> {
                    throw Responses.noRoute(call.request());
                });
    }

    /* Routes that an endpoint declares are checked and audited as declared. */
    private static void addEndpoint(RouteTable<AccountCall.Handler> table, String prefix, TenantEndpoint endpoint) {
        AccountCall.Handler handler = now(call -> {
            List<String> path = call.request().path();
            Response response = endpoint.respond(call.request(), call.tenant().id(), path.subList(3, path.size()));
            if (response == null) {
                throw Responses.noRoute(call.request());
            }
            return response;
        });
        if (endpoint instanceof DeclaredRoutes declared) {
            declared.routes().forEach(route -> table.add(route.below(prefix), handler));
        }
        table.addAudited(Route.ANY, prefix + "/{path...}", TENANT_ADMIN, handler);
    }

    // ---- tenants

    private Response list() throws SQLException {
        return Responses.list("tenants", store.tenants(), tenant -> json(tenant).build());
    }

    private static Response show(AccountCall call) {
        return Responses.ok(json(call.tenant()).put("role", call.role().label()));
    }

    private Response rename(AccountCall call) throws ProtocolException, SQLException {
        Tenant tenant = call.tenant();
        String name = UserRoutes.name(call.request().json().string("name"));
        store.renameTenant(tenant.id(), name);
        return Responses.ok(json(new Tenant(tenant.id(), name, tenant.keys(), tenant.created())));
    }

    private Response delete(Tenant tenant) throws SQLException {
        store.removeTenant(tenant.id(), clock.getAsLong());
        cache.awaitNodes();
        return Responses.done();
    }

    private Response addKey(Tenant tenant) throws SQLException {
        String key = Secrets.secret("");
        store.addKey(tenant.id(), key);
        cache.awaitNodes();
        return keys(List.of(key, tenant.keys().get(0)));
    }

    private Response create(Request request) throws AccountException, ProtocolException, SQLException {
        JsonObject body = request.json();
        String id = body.string("id");
        String problem = TenantIds.problem(id);
        if (problem != null) {
            throw new ProtocolException(problem);
        }
        String name = body.optionalString("name");
        List<String> keys = new ArrayList<>(body.optionalArray("keys").strings());
        if (keys.size() > 2 || keys.stream().anyMatch(key -> key.length() < MIN_KEY)) {
            throw new ProtocolException("keys must be at most 2 texts of at least " + MIN_KEY + " characters");
        }
        while (keys.size() < 2) {
            keys.add(Secrets.secret(""));
        }
        Tenant tenant = new Tenant(id, UserRoutes.name(name == null ? id : name), keys, clock.getAsLong());
        if (reserved.test(id) || !store.addTenant(tenant)) {
            throw new AccountException(409, "The id '" + id + "' is or was in use");
        }
        cache.awaitNodes();
        String owner = body.optionalString("owner");
        if (owner != null && !store.addMember(id, owner, Role.OWNER)) {
            throw new AccountException(404,
                    "The tenant was created without an owner: there is no user '" + owner + "'");
        }
        return Response.json(201, json(tenant).put("keys", JsonArray.ofStrings(keys)).build());
    }

    private static JsonObject.Builder json(Tenant tenant) {
        return JsonObject.builder().put("id", tenant.id()).put("name", tenant.name()).put("created", tenant.created());
    }

    private static Response keys(List<String> keys) {
        return Response.json(200, JsonObject.of("keys", JsonArray.ofStrings(keys)));
    }

    private Response token(AccountCall call) throws AccountException, ProtocolException, SQLException {
        JsonObject body = call.request().json();
        String document = body.optionalString("document");
        if (document != null && document.length() > MAX_DOCUMENT) {
            throw new ProtocolException("document has " + document.length() + " characters, the limit is "
                    + MAX_DOCUMENT);
        }
        String id = document == null ? "" : document;
        DocumentTokens.Holder holder = holder(call, body);
        Role granted = call.caller() instanceof Caller.LoggedIn
                ? rights.opening(call.tenant().id(), id, holder.userId(), call.roleIfAny())
                : call.role();
        if (granted == null && !id.isEmpty()) {
            throw new AccountException(403, "You have no access to the document '" + id + "'");
        }
        String wanted = body.optionalString("role");
        Role role = granted == null ? Role.VIEWER : granted;
        if (wanted != null) {
            AccountAccess.require(role, Role.read(wanted));
            role = Role.read(wanted);
        }
        // Without a role in the tenant, a token for no document only tells whose documents are to be listed.
        List<String> scopes = new ArrayList<>(granted == null ? List.of() : role.scopes());
        if (id.isEmpty() && call.caller() instanceof Caller.Administrator && !body.has("user")) {
            scopes.add(DocumentTokens.LIST);
        }
        long now = clock.getAsLong();
        long seconds = options.tokenTime().toSeconds();
        return Responses.ok(JsonObject.builder()
                .put("token", DocumentTokens.sign(call.tenant(), id, scopes, holder, now, seconds))
                .put("expires", (now / 1000 + seconds) * 1000).put("role", role.label()).put("user",
                        JsonObject.of("id", JsonValue.of(holder.userId()), "name", JsonValue.of(holder.userName()))));
    }

    private static DocumentTokens.Holder holder(AccountCall call, JsonObject body) throws ProtocolException {
        if (call.caller() instanceof Caller.LoggedIn(AccountStore.User user, AccountStore.Session session)) {
            return new DocumentTokens.Holder(user.id(), user.name(), session.id(), call.revision());
        }
        // Scripts can act for users of another system.
        JsonObject user = body.optionalObject("user");
        return new DocumentTokens.Holder(user == null ? "administrator" : user.string("id"),
                user == null ? "administrator" : UserRoutes.name(user.string("name")), "", call.revision());
    }

    // ---- members

    /* Names need not differ, so those who manage the members also see their addresses. */
    private Response members(AccountCall call) throws SQLException {
        boolean manages = call.role().includes(Role.ADMIN);
        return Responses.list("members", store.members(call.tenant().id()), member -> JsonObject.builder()
                .put("id", member.userId()).put("name", member.userName()).put("role", member.role().label())
                .putIfPresent("email", manages ? member.email() : null)
                .putIfPresent("locked", manages && member.locked() ? JsonValue.of(true) : null).build());
    }

    private static Role role(AccountCall call) throws ProtocolException {
        return Role.read(call.request().json().string("role"));
    }

    private Response addMember(AccountCall call) throws AccountException, ProtocolException, SQLException {
        String user = call.request().json().string("user");
        if (!store.addMember(call.tenant().id(), user, role(call))) {
            throw new AccountException(409, "The user '" + user + "' does not exist or is a member already");
        }
        return Response.json(201, JsonObject.EMPTY);
    }

    /* Changes a role, or removes a member if the new one is null. */
    private Response change(AccountCall call, @Nullable Role next) throws AccountException, SQLException {
        return switch (store.changeMember(call.tenant().id(), call.parameter("user"), call.roleOfOther(), next)) {
            case OK -> Responses.done();
            case MISSING -> throw new AccountException(409, "The role was changed at the same time; try again");
            case LAST_OWNER -> throw new AccountException(409, "The tenant would have no owner; appoint another first");
        };
    }

    // ---- invitations

    static JsonObject.Builder json(Invitation invitation) {
        return JsonObject.builder().put("id", invitation.id()).put("role", invitation.role().label()).put("expires",
                invitation.expires()).putIfPresent("document", invitation.document())
                .putIfPresent("issuer", invitation.issuer() == null ? null : json(invitation.issuer()));
    }

    private static JsonValue json(Issuer issuer) {
        return JsonObject.builder().putIfPresent("id", issuer.userId()).put("name", issuer.name()).build();
    }

    private Response invitations(Tenant tenant) throws SQLException {
        return Responses.list("invitations", store.invitations(tenant.id(), clock.getAsLong()),
                invitation -> json(invitation).build());
    }

    private Response withdraw(AccountCall call) throws AccountException, SQLException {
        String id = call.parameter("invitation");
        if (!store.removeInvitation(call.tenant().id(), id)) {
            throw new AccountException(404, "There is no invitation '" + id + "'");
        }
        return Responses.done();
    }

    private Response invite(AccountCall call) throws AccountException, ProtocolException, SQLException {
        String tenantId = call.tenant().id();
        Role role = role(call);
        String document = call.request().json().optionalString("document");
        String secret = Secrets.secret(Secrets.INVITATION);
        Issuer issuer = call.caller() instanceof Caller.LoggedIn caller
                ? new Issuer(caller.user().id(), caller.user().name())
                : Issuer.KEY;
        Invitation invitation = new Invitation(Secrets.id(), tenantId, role,
                clock.getAsLong() + INVITATION_TIME.toMillis(), document, issuer);
        if (document != null) {
            documents.invite(call, document, invitation, Secrets.hash(secret));
        } else if (!store.addInvitation(invitation, Secrets.hash(secret))) {
            throw new AccountException(409, "Your role was changed at the same time, or the tenant was deleted");
        }
        return Response.json(201, json(invitation).put("invitation", secret).build());
    }
}
