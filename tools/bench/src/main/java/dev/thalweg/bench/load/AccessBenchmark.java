package dev.thalweg.bench.load;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.testkit.async.SocketListener;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench access}: measures pages of the list of documents, and how soon a revocation closes a socket. */
@Command(name = "access", mixinStandardHelpOptions = true, sortOptions = false, description = "Measures pages of the list of documents, and the time until a revocation closes a connection.")
public final class AccessBenchmark implements Callable<Integer> {
    private static final Path WORK = Path.of("tools", "bench", "target", "access");
    private static final String KEY = "administrator-key-of-the-benchmark";
    private static final String TENANT = "/api/accounts/tenants/bench";
    private static final int GROUP = 1000;
    private static final int REVOCATIONS = 20;
    private static final int LIMIT_SECONDS = 60;

    @Option(names = "--documents", paramLabel = "N", defaultValue = "100000", description = "Number of documents of each kind (default ${DEFAULT-VALUE}).")
    private int documents;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "200", description = "How many pages are measured, after as many others (default ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also put the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final Random random = new Random(1);
    private final StringBuilder table = new StringBuilder("""
            | storage | measured | median | range |
            |---|---|--:|--:|
            """);

    @Override
    public Integer call() throws Exception {
        Rounds.check(rounds, page);
        try {
            Storage folder = part(Storage.folder(Files.createDirectories(WORK).resolve(UUID.randomUUID().toString())));
            fillFolder(folder);
            ThalwegServer single = start(folder);
            measure("SQLite", folder, single, single);

            PostgresSettings settings = new PostgresSettings("jdbc:postgresql://127.0.0.1:"
                    + part(EmbeddedPostgres.builder().setServerConfig("fsync", "on")
                            .setServerConfig("synchronous_commit", "on").start()).getPort()
                    + "/postgres", "postgres", null);
            Storage database = part(Storage.database(settings));
            ThalwegServer first = start(database);
            fillDatabase(database);
            measure("PostgreSQL", database, first, start(part(Storage.database(settings))));
        } finally {
            while (!parts.isEmpty()) {
                parts.removeFirst().close();
            }
        }
        System.out.println(table);
        if (page != null) {
            Page.replace(page, "access", "./dev bench access --documents " + documents + " --rounds " + rounds,
                    table.toString());
        }
        return 0;
    }

    private <T extends AutoCloseable> T part(T part) {
        parts.addFirst(part);
        return part;
    }

    private ThalwegServer start(Storage storage) throws Exception {
        Accounts accounts = part(Accounts.open(storage.tables(), AccountOptions.DEFAULT.withAdministratorKey(KEY)));
        BlockingJournal journal = storage.journal();
        return part(ThalwegServer.start(
                accounts.addTo(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0))),
                storage.documents(), outcomes -> part(new QueuedJournal(journal, outcomes))));
    }

    /* Service documents have even numbers, local-first ones odd numbers. */
    private void fillFolder(Storage storage) throws Exception {
        for (int first = 0; first < documents; first += GROUP) {
            List<StoreWrite> created = new ArrayList<>();
            List<JournalWrite> appended = new ArrayList<>();
            for (int i = first; i < Math.min(documents, first + GROUP); i++) {
                created.add(new StoreWrite.Create(new DocumentKey("bench", "d" + 2 * i), List.of(), "none", 1));
                appended.add(new JournalWrite.Append("bench/d" + (2 * i + 1), 0, List.of(new byte[1])));
            }
            storage.documents().write(created);
            var _ = storage.journal().write(appended);
        }
    }

    private void fillDatabase(Storage storage) throws SQLException {
        Database.open(storage.tables()).run(work -> work.update("INSERT INTO document (tenant, id, created)"
                + " SELECT 'bench', 'd' || 2 * i, 1 FROM generate_series(0, ? - 1) i", documents)
                + work.update("INSERT INTO thalweg_stream (name, truncated, version)"
                        + " SELECT 'bench/d' || 2 * i + 1, 0, 1 FROM generate_series(0, ? - 1) i", documents));
    }

    private void measure(String name, Storage storage, ThalwegServer node, ThalwegServer other) throws Exception {
        send(node, "POST", "/api/accounts/tenants", KEY, "{'id':'bench'}");
        JsonObject viewer = user(node, "viewer");
        JsonObject guest = user(node, "guest");
        String guestId = guest.object("user").string("id");
        send(node, "POST", TENANT + "/members", KEY, "{'user':'" + viewer.object("user").string("id")
                + "','role':'viewer'}");
        Database.open(storage.tables()).write(work -> work.update("WITH RECURSIVE numbers (i) AS (SELECT 0 UNION ALL"
                + " SELECT i + 1 FROM numbers WHERE i + 1 < ?) INSERT INTO account_document (tenant_id, document_id,"
                + " incarnation) SELECT 'bench', 'd' || i, 0 FROM numbers", documents)
                + work.update("INSERT INTO account_document_member (tenant_id, document_id, user_id, role)"
                        + " SELECT tenant_id, document_id, ?, 'member' FROM account_document", guestId)
                + work.update("ANALYZE"));
        row(name, "a page for a viewer of the tenant", pages(node, viewer.string("session")));
        row(name, "a page for a guest", pages(node, guest.string("session")));
        double[] millis = new double[REVOCATIONS];
        for (int i = 0; i < millis.length; i++) {
            millis[i] = revocation(node, other, guestId, guest.string("session"), "shared" + i);
        }
        row(name, "removing a guest until the socket closes" + (node.equals(other) ? "" : " on another node"), millis);
    }

    private JsonObject user(ThalwegServer node, String name) throws Exception {
        String login = "{'email':'" + name + "@example.org','password':'correct horse'}";
        send(node, "POST", "/api/accounts/users", KEY, login);
        return send(node, "POST", "/api/accounts/login", "", login);
    }

    private double[] pages(ThalwegServer node, String session) throws Exception {
        double[] millis = new double[rounds];
        for (int i = -rounds; i < rounds; i++) {
            long start = System.nanoTime();
            JsonObject listed = send(node, "GET", TENANT + "/documents?after=d" + random.nextInt(documents / 2),
                    session,
                    "");
            millis[Math.max(0, i)] = (System.nanoTime() - start) / 1e6;
            if (listed.array("documents").values().isEmpty()) {
                throw new IllegalStateException("a page is empty");
            }
        }
        return millis;
    }

    private double revocation(ThalwegServer node, ThalwegServer other, String user, String session, String document)
            throws Exception {
        String member = TENANT + "/documents/" + document + "/members/" + user;
        send(node, "PUT", member, KEY, "{'role':'member'}");
        String token = send(node, "POST", TENANT + "/token", session, "{'document':'" + document + "'}")
                .string("token");
        CompletableFuture<Long> joined = new CompletableFuture<>();
        CompletableFuture<Long> closed = new CompletableFuture<>();
        http.newWebSocketBuilder().buildAsync(URI.create("ws://127.0.0.1:" + other.port() + "/ws?peer_id=guest"),
                new SocketListener(text -> joined.complete(System.nanoTime()),
                        (status, reason) -> closed.complete(System.nanoTime())))
                .join().sendText("{\"type\":\"join\",\"token\":\"" + token + "\"}", true).join();
        joined.get(LIMIT_SECONDS, TimeUnit.SECONDS);
        // Otherwise each revocation would have the same distance from the node's previous query.
        Thread.sleep(random.nextInt(250));
        long start = System.nanoTime();
        send(node, "DELETE", member, KEY, "");
        return (closed.get(LIMIT_SECONDS, TimeUnit.SECONDS) - start) / 1e6;
    }

    private JsonObject send(ThalwegServer node, String method, String path, String bearer, String body)
            throws Exception {
        HttpResponse<String> response = http.send(HttpRequest.newBuilder(URI.create(node.address() + path.substring(1)))
                .header("Authorization", "Bearer " + bearer).method(method,
                        body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body.replace('\'', '"')))
                .build(), BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException(method + " " + path + ": " + response.body());
        }
        return JsonCasts.object(JsonValue.parse(response.body()), "body");
    }

    private void row(String storage, String what, double[] millis) {
        table.append(String.format(Locale.ROOT, "| %s | %s | %.0f ms | %s |%n", storage, what, Rounds.median(millis),
                Rounds.range("%.0f", millis)));
    }
}
