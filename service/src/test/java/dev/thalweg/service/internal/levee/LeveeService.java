package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.accounts.LoginProvider;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.sqlite.SQLiteDataSource;

/** A service with the tenant that Levee's tests use. */
final class LeveeService implements AutoCloseable {
    static final String TENANT = "fluid";
    static final String KEY = "dev-tenant-secret-key";
    static final List<String> SCOPES = List.of("doc:read", "doc:write", "summary:write");

    static final String ADMINISTRATOR = "administrator-key-with-32-letters";

    private final Accounts accounts;
    private final MemoryStore store = new MemoryStore();
    private ServerSettings complete;
    private ThalwegServer server;

    /** @param folder for the accounts */
    LeveeService(Path folder) throws Exception {
        this(folder, List.of(TENANT, "other"));
    }

    /** @param tenants those of the configuration */
    LeveeService(Path folder, List<String> tenants) throws Exception {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + folder.resolve("accounts.db"));
        accounts = Accounts.open(database, AccountOptions.DEFAULT.withAdministratorKey(ADMINISTRATOR)
                .withRegistration(true).withProxies(URI.create("http://localhost"), 0)
                .withProviders(List.of(new LoginProvider.GitHub("client", "secret")), Set.of()));
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)
                .withTenants(Tenants.of(tenants.stream().collect(Collectors.toMap(UnaryOperator.identity(),
                        tenant -> tenant.equals(TENANT) ? KEY : "another-tenant-key")))));
        // The cases list all messages, so the service must not add a noop when a client is late.
        settings = settings.withLimits(settings.limits().with(Limit.NOOP_TIME, 3_600_000));
        complete = LeveeAccounts.addTo(Levee.addTo(accounts.addTo(settings)), accounts, store, null);
        server = start();
    }

    private ThalwegServer start() throws Exception {
        return ThalwegServer.start(complete, store, outcomes -> new MemoryJournal());
    }

    /** Starts again with the same documents, at another address. */
    void restart() throws Exception {
        server.close();
        server = start();
    }

    /** Starts again with responses for Levee's scripts. */
    void useLeveeResponses() throws Exception {
        complete = complete.withLeveeResponses();
        restart();
    }

    String address() {
        return server.address();
    }

    /** Creates the tenant with an owner, and returns a session of that user. */
    String member(String email, String name) throws Exception {
        JsonObject registered = call("auth/register", "", JsonObject.builder().put("email", email + "@example.org")
                .put("password", "correct horse").put("display_name", name).build());
        call("tenants", ADMINISTRATOR, JsonObject.of("id", JsonValue.of(TENANT), "secret", JsonValue.of(KEY)));
        call("accounts/tenants/" + TENANT + "/members", ADMINISTRATOR, JsonObject.of("user",
                registered.object("user").require("id"), "role", JsonValue.of("owner")));
        return registered.string("token");
    }

    private JsonObject call(String path, String token, JsonObject body) throws Exception {
        HttpResponse<String> response = HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create(address()
                + "api/" + path)).header("Authorization", "Bearer " + token)
                .POST(BodyPublishers.ofString(body.toJson())).build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return (JsonObject) JsonValue.parse(response.body());
    }

    /** Returns a token that expires after some seconds. */
    static String token(String tenantId, String documentId, List<String> scopes, int seconds, String key)
            throws Exception {
        return token(tenantId, documentId, scopes, seconds, key,
                JsonObject.of("id", JsonValue.of("ada"), "name", JsonValue.of("Ada")));
    }

    static String token(String tenantId, String documentId, List<String> scopes, int seconds, String key,
            JsonObject user) throws Exception {
        long now = System.currentTimeMillis() / 1000;
        JsonObject claims = JsonObject.builder().put("documentId", documentId).put("tenantId", tenantId)
                .put("scopes", JsonArray.ofStrings(scopes))
                .put("user", user).put("ver", "1.0")
                .put("iat", now).put("exp", now + seconds).build();
        String text = base64("{\"alg\":\"HS256\"}") + "." + base64(claims.toJson());
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        return text + "." + Base64.getUrlEncoder().withoutPadding()
                .encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static String base64(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws Exception {
        server.close();
        accounts.close();
    }
}
