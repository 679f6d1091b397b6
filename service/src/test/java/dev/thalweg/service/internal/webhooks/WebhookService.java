package dev.thalweg.service.internal.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.operations.Metrics;
import io.vertx.core.http.HttpClientOptions;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import javax.sql.DataSource;

/** A service with webhooks and the tenant {@code acme}. Every host name has the address of the loopback interface. */
final class WebhookService implements AutoCloseable {
    static final String KEY = "administrator-key-with-32-letters";
    static final WebhookOptions OPTIONS = new WebhookOptions(Duration.ofMillis(1), Duration.ofHours(1),
            Duration.ofHours(1), Duration.ofDays(5), true);

    private static final String TENANT_KEY = "0123456789abcdef";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    final Webhooks webhooks;
    private final AtomicLong ahead = new AtomicLong();
    private volatile LongSupplier time = System::currentTimeMillis;
    private final Database database;
    private final Metrics metrics = new Metrics();
    private final Accounts accounts;
    private final ThalwegServer server;

    WebhookService(DataSource tables, DocumentStore documents, WebhookOptions options) throws Exception {
        this(tables, documents, options, new TargetPolicy(options.internal(),
                host -> new InetAddress[] {InetAddress.getLoopbackAddress()}), new HttpClientOptions());
    }

    WebhookService(DataSource tables, DocumentStore documents, WebhookOptions options, TargetPolicy policy,
            HttpClientOptions client) throws Exception {
        accounts = Accounts.open(tables, AccountOptions.DEFAULT.withAdministratorKey(KEY));
        webhooks = Webhooks.open(tables, documents, options, metrics, policy, client, Duration.ofMillis(20),
                () -> time.getAsLong() + ahead.get());
        database = Database.open(tables);
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)
                .withTenants(Tenants.of(Map.of("configured", TENANT_KEY))));
        server = ThalwegServer.start(webhooks.addTo(accounts.addTo(settings, Map.of(Webhooks.PATH, webhooks.endpoint()))
                .withMonitor(metrics)), documents,
                outcomes -> new MemoryJournal());
        call("POST", "", "{'id':'acme','keys':['" + TENANT_KEY + "','" + TENANT_KEY + "']}");
    }

    /**
     * Sends a request as the administrator and returns the body of the response.
     *
     * @param path below the tenants
     * @param body JSON with apostrophes instead of quotation marks, or empty
     */
    JsonObject call(String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.address() + "api/accounts/tenants" + path))
                .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
                .header("Authorization", "Bearer " + KEY).build();
        HttpResponse<String> response = HTTP.send(request, BodyHandlers.ofString());
        return (JsonObject) JsonValue.parse(response.body());
    }

    /** Registers a webhook and returns its description. */
    JsonObject register(String url) throws Exception {
        JsonObject created = call("POST", "/acme/webhooks", "{'url':'" + url + "'}");
        assertThat(created.has("secret")).as(created.toJson()).isTrue();
        return created;
    }

    /** Lets time pass only with {@link #advance}, so that no failed delivery is repeated before. */
    void stopClock() {
        long now = System.currentTimeMillis();
        time = () -> now;
    }

    /** Waits until the result of an attempt has been stored for each delivery. */
    void awaitResults() {
        await().until(() -> database.run(work -> work.list(row -> row.getString(1),
                "SELECT event_id FROM account_webhook_delivery WHERE next_attempt IS NOT NULL AND error IS NULL"))
                .isEmpty());
    }

    /** Moves the clock. It waits for results first, because a delivery without one is repeated after a minute. */
    void advance(Duration duration) {
        awaitResults();
        ahead.addAndGet(duration.toMillis());
    }

    ThalwegClient client() {
        return client("acme");
    }

    ThalwegClient staff() {
        return ThalwegClient.at(ServiceEndpoint.at(server.address(), "acme"), new TokenIssuer("acme", TENANT_KEY)
                .provider(JsonObject.of("id", JsonValue.of("ada")), List.of("doc:read", "doc:write", "doc:internal")));
    }

    ThalwegClient client(String tenant) {
        return ThalwegClient.at(ServiceEndpoint.at(server.address(), tenant),
                new InsecureTokenProvider(TENANT_KEY, "Ada"));
    }

    @Override
    public void close() throws Exception {
        server.close();
        webhooks.close();
        accounts.close();
        metrics.close();
    }
}
