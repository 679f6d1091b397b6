package dev.thalweg.service.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.service.internal.ApiDocument;
import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.console.Console;
import dev.thalweg.service.internal.levee.Levee;
import dev.thalweg.service.internal.levee.LeveeAccounts;
import dev.thalweg.service.internal.operations.Metrics;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.webhooks.WebhookOptions;
import dev.thalweg.service.internal.webhooks.Webhooks;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;

/** A service with all parts in this process. */
final class Node implements AutoCloseable {
    /** The administrator key. */
    static final String KEY = "administrator-key-with-32-letters";
    /** A tenant of the configuration, and its key. */
    static final String FIXED = "fixed";
    static final String FIXED_KEY = "key-of-the-fixed-tenant";
    static final Duration LIMIT = Duration.ofSeconds(60);
    static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    final Storage storage;
    final Database tables;
    final ServerSettings settings;
    final ThalwegServer server;
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    /** A response. */
    record Reply(int status, String text) {
        /** Checks the status and returns this. */
        Reply is(int expected) {
            assertThat(status).as(text).isEqualTo(expected);
            return this;
        }

        JsonObject json() throws ProtocolException {
            return JsonCasts.object(JsonValue.parse(text), "body");
        }

        String string(String name) throws ProtocolException {
            return json().string(name);
        }
    }

    static Node inFolder(Path folder) throws Exception {
        Storage storage = Storage.folder(folder);
        // Tests make thousands of requests, and none of them needs to survive a power failure.
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(storage.tables());
        pool.setMaximumPoolSize(4);
        pool.setConnectionInitSql("PRAGMA synchronous = OFF");
        Node node = new Node(storage, pool);
        node.parts.addLast(pool);
        return node;
    }

    static Node inDatabase(PostgresSettings database) throws Exception {
        Storage storage = Storage.database(database);
        return new Node(storage, storage.tables());
    }

    private Node(Storage storage, DataSource source) throws Exception {
        this.storage = part(storage);
        Accounts accounts = part(Accounts.open(source, AccountOptions.DEFAULT.withAdministratorKey(KEY)));
        tables = Database.open(source);
        WebhookOptions usual = WebhookOptions.DEFAULT;
        Webhooks webhooks = part(Webhooks.open(source, storage.documents(), new WebhookOptions(usual.editInterval(),
                usual.idleTime(), usual.retryTime(), usual.disableTime(), true), part(new Metrics())));
        Console console = new Console(accounts, storage.documents(), Set.of(FIXED));
        ServerSettings plain = Levee.addTo(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)
                .withTenants(Tenants.of(Map.of(FIXED, FIXED_KEY))))).withEndpoint(ApiDocument.PATH, new ApiDocument());
        settings = LeveeAccounts.addTo(console.addTo(accounts.addTo(plain, Map.of(Webhooks.PATH, webhooks.endpoint()))),
                accounts, storage.documents(), console.clients());
        BlockingJournal journal = storage.journal();
        server = part(ThalwegServer.start(settings, storage.documents(), outcomes -> {
            QueuedJournal queued = part(new QueuedJournal(journal, outcomes));
            console.read(queued);
            return queued;
        }));
        part(console).observe(server);
    }

    private <T extends AutoCloseable> T part(T part) {
        parts.addFirst(part);
        return part;
    }

    /**
     * Sends a request.
     *
     * @param bearer a session, a token, or empty
     * @param body JSON with apostrophes instead of quotation marks, or empty
     */
    Reply send(String method, String path, String bearer, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(path)).timeout(LIMIT).method(method,
                body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body.replace('\'', '"')));
        HttpResponse<String> response = HTTP.send(
                (bearer.isEmpty() ? request : request.header("Authorization", "Bearer " + bearer)).build(),
                BodyHandlers.ofString());
        return new Reply(response.statusCode(), response.body());
    }

    URI uri(String path) {
        return URI.create("http://127.0.0.1:" + server.port() + path);
    }

    @Override
    public void close() throws Exception {
        while (!parts.isEmpty()) {
            parts.removeFirst().close();
        }
    }
}
