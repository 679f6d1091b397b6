package dev.thalweg.service.internal.levee;

import static dev.thalweg.server.internal.http.route.Permission.ANYONE;
import static dev.thalweg.server.internal.http.route.Permission.USER;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.console.ConnectedClients;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Levee's routes for users and sessions, and those of its tenants and login providers. */
public final class LeveeAccounts {
    private static final int MIN_PASSWORD = 10;

    private final AccountRequests accounts;

    private LeveeAccounts(AccountRequests accounts) {
        this.accounts = accounts;
    }

    /**
     * Returns settings with these routes.
     *
     * @param settings to which the accounts have been added
     * @param store the service documents
     * @param clients those that the service observes already, or null
     */
    public static ServerSettings addTo(ServerSettings settings, Accounts accounts, ManagedStore store,
            @Nullable ConnectedClients clients) {
        HttpEndpoint endpoint = settings.endpoints().get(Accounts.PATH);
        if (endpoint == null) {
            throw new IllegalArgumentException("the settings have no accounts");
        }
        ConnectedClients connected = clients == null ? new ConnectedClients() : clients;
        AccountRequests requests = new AccountRequests(endpoint);
        HttpEndpoint tenants = new LeveeRoutes(accounts, requests,
                new TenantAdministration(accounts, requests, new DocumentAdministration(store, connected))::addTo);
        ServerSettings complete = settings
                .withEndpoint("/api/auth", new LeveeRoutes(accounts, requests, new LeveeAccounts(requests)::addRoutes))
                .withEndpoint("/api/tenants", tenants).withEndpoint("/api/admin/tenants", tenants)
                .withEndpoint(ProviderLogins.PATH,
                        new LeveeRoutes(accounts, requests, new ProviderLogins(accounts)::addTo));
        return clients != null ? complete
                : complete.withMonitor(ServerMonitor.of(List.of(complete.monitor(), connected)));
    }

    private void addRoutes(RouteTable<LeveeRoutes.Handler> table) {
        table.add("POST", "/register", ANYONE, call -> register(call.request()))
                .add("POST", "/login", ANYONE, call -> login(call.request()))
                .add("GET", "/me", USER, call -> CompletableFuture
                        .completedFuture(Response.json(200, JsonObject.of("user", user(call.caller())))))
                .add("POST", "/logout", USER, call -> logout(call.request()));
    }

    private CompletionStage<Response> register(Request request) throws ProtocolException {
        JsonObject body = request.json();
        String email = Answers.text(body, "email");
        if (email.indexOf('@') < 1) {
            return error("invalid_email", "Invalid email address");
        }
        if (Answers.text(body, "password").length() < MIN_PASSWORD) {
            return error("password_too_short", "Password must have at least " + MIN_PASSWORD + " characters");
        }
        return accounts.send(request, "POST", List.of("register"), JsonObject.builder().put("email", email)
                .put("password", Answers.text(body, "password")).putIfPresent("name", body.get("display_name"))
                .putIfPresent("invitation", body.get("invitation")).build(), LeveeAccounts::session,
                status -> status == 403 ? "forbidden" : "registration_failed");
    }

    private CompletionStage<Response> login(Request request) throws ProtocolException {
        JsonObject body = request.json();
        return accounts.send(request, "POST", List.of("login"), JsonObject.builder()
                .put("email", Answers.text(body, "email")).put("password", Answers.text(body, "password")).build(),
                LeveeAccounts::session, status -> "invalid_credentials");
    }

    private CompletionStage<Response> logout(Request request) throws ProtocolException {
        return accounts.send(request, "POST", List.of("logout"), null,
                body -> JsonObject.of("message", new JsonString("logged out")), Answers::code);
    }

    private static CompletionStage<Response> error(String code, String message) {
        return CompletableFuture.completedFuture(Answers.error(422, code, message));
    }

    private static JsonObject session(JsonObject body) {
        return JsonObject.of("user", user(body), "token", Answers.member(body, "session"));
    }

    private static JsonObject user(JsonObject body) {
        JsonObject user = body.get("user") instanceof JsonObject object ? object : JsonObject.EMPTY;
        double created = user.get("created") instanceof JsonNumber millis ? Math.floor(millis.value() / 1000) : 0;
        return JsonObject.builder().put("id", Answers.member(user, "id")).put("email", Answers.text(user, "email"))
                .put("display_name", Answers.member(user, "name")).put("github_id", JsonNull.NULL)
                .put("is_admin", Answers.member(user, "administrator")).put("created_at", created).build();
    }
}
