package dev.thalweg.e2e.samples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.e2e.support.ResettingProxy;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deploys the three releases in the package {@code org.example.releases} of {@code e2e/instances} in turn on two instances.
 * Java clients play the pages, with tokens from the application. The log is in {@code target/instances}.
 */
@Tag("processes")
class SpringReleasesIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String KEY = "k".repeat(32);
    private static final String DRAFT = "request-draft";
    private static final String APPROVED = "request-approved";
    private static final String LOCKED = "request-locked";
    /* Locked except for its comments. */
    private static final String DISCUSSED = "request-discussed";
    private static final List<String> REQUESTS = List.of(DRAFT, APPROVED, LOCKED, DISCUSSED);
    private static final JsonValue YES = JsonValue.of(true);

    /** A page. The parts that its release lacks are null. */
    private record Page(SharedTree header, SharedMap fields, SharedMap comments, SharedMap labels) {
        static DocumentType<Page> of(int release) {
            return DocumentType.of(parts -> new Page(parts.object("header", SharedTree.TYPE),
                    parts.object("fields", SharedMap.TYPE),
                    release < 2 ? null : parts.object("comments", SharedMap.TYPE),
                    release < 3 ? null : parts.object("labels", SharedMap.TYPE))).release(release);
        }

        String get(String field) {
            return header.root().value(field).toJson();
        }

        void set(String field, String value) {
            header.root().set(field, TreeContent.of(JsonValue.of(value)));
        }
    }

    private record Instance(int port, int clusterPort) {}

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final HttpClient http = closing(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
    private final List<Instance> serving = new CopyOnWriteArrayList<>();
    private final Map<String, ThalwegClient> clients = new ConcurrentHashMap<>();
    private final List<Object> losses = new CopyOnWriteArrayList<>();
    private final Set<String> typed = ConcurrentHashMap.newKeySet();
    private EmbeddedPostgres postgres;
    private ChildProcess application;
    private ResettingProxy balancer;

    private synchronized <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : open) {
            resource.close();
        }
    }

    @Test
    void nothingIsLostAndEverybodyOpensEveryDocument(@TempDir Path store) throws Exception {
        Instance one = new Instance(ChildProcess.freePort(), ChildProcess.freePort());
        Instance other = new Instance(ChildProcess.freePort(), ChildProcess.freePort());
        start();
        deploy(1, one);
        deploy(1, other);
        ThalwegClient operator = createRequests();
        editOffline(store);

        // A page of the first release stays open and types, and a viewer opens documents, whatever happens.
        SharedDocument<Page> typist = open("ada", DRAFT, 1);
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
        closing(threads::shutdownNow);
        AtomicInteger visits = new AtomicInteger();
        List<Future<?>> users = List.of(threads.scheduleWithFixedDelay(() -> type(typist), 0, 250, MILLISECONDS),
                threads.scheduleWithFixedDelay(() -> visit("vic", REQUESTS.get(visits.incrementAndGet() % 4), 3).join(),
                        0, 500, MILLISECONDS));

        deploy(2, one);
        SharedDocument<Page> viewer = open("vic", LOCKED, 2);
        SharedDocument<Page> commenter = open("cal", DISCUSSED, 2);
        assertThat(commenter.canEdit("comments")).isFalse();
        everybodyOpensEverything(2);
        // Whether the owner is of the first release or not, the new constant arrives.
        SharedDocument<Page> approver = open("grace", APPROVED, 2);
        approver.edit(page -> page.set("status", "WITHDRAWN"));
        deploy(2, other);
        get(approver.synced());
        // A commenter cannot add the part, and the editors who tried have left.
        get(visit("ada", DISCUSSED, 2));
        until(() -> commenter.canEdit("comments"));
        commenter.edit(page -> page.comments().set("why", YES));
        get(commenter.synced());
        assertRows("410 DRAFT 0", "410 WITHDRAWN 0", "410 APPROVED 0", "410 APPROVED 1");

        deploy(3, one);
        everybodyOpensEverything(3);
        deploy(3, other);
        // On a slow machine, the typist can overtake all attempts of one call.
        until(() -> call("/migrate").equals("{}"));
        until(() -> viewer.read(page -> page.fields().has("account")));
        assertThat(viewer.isLocked()).isTrue();
        everybodyOpensEverything(1);

        for (Future<?> user : users) {
            if (!user.cancel(false)) {
                user.get();
            }
        }
        threads.close();
        get(typist.synced());
        try (ThalwegClient returning = connect("ada")) {
            get(watched(get(returning.openExisting(DRAFT, Page.of(1), store))).synced());
        }
        assertThat(call("/migrate")).isEqualTo("{}");
        assertRows("520 DRAFT 0", "410 WITHDRAWN 0", "410 APPROVED 0", "410 APPROVED 1");
        get(operator.read(DRAFT, Page.of(3), page -> {
            assertThat(page.get("title")).isEqualTo("\"Pumps and hoses\"");
            assertThat(page.fields().get("account")).isEqualTo(JsonValue.of(520));
            return assertThat(page.fields().keys()).containsAll(typed).hasSize(typed.size() + 1);
        }));
        assertThat(losses).isEmpty();

        // The rule and the lock still hold.
        typist.edit(page -> page.set("status", "APPROVED"));
        until(() -> !losses.isEmpty());
        assertThat(losses.toString()).contains("Only Grace changes the status");
        SharedDocument<Page> locked = open("ada", LOCKED, 3);
        until(locked::isLocked);
        assertThatThrownBy(() -> locked.edit(page -> page.labels().set("late", YES))).hasMessageContaining("locked");
    }

    private void start() throws Exception {
        postgres = closing(EmbeddedPostgres.builder().setPort(ChildProcess.freePort()).setPGStartupWait(LIMIT).start());
        query("CREATE TABLE request (id text PRIMARY KEY, account text, state text)");
        application = closing(ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar",
                ROOT.resolve("e2e/instances/target/instances.jar").toString(), "releases",
                "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres",
                "--spring.datasource.username=postgres", "--thalweg.tenant=acme", "--thalweg.key=" + KEY,
                "--thalweg.embedded.database.url=${spring.datasource.url}",
                "--thalweg.embedded.database.username=postgres"))
                .log(Files.createDirectories(ROOT.resolve("e2e/target/instances")).resolve("releases.log")).limit(LIMIT)
                .start());
        AtomicInteger turn = new AtomicInteger();
        balancer = closing(new ResettingProxy(() -> {
            List<Instance> now = List.copyOf(serving);
            return now.get(turn.incrementAndGet() % now.size()).port();
        }));
    }

    private void deploy(int release, Instance instance) throws Exception {
        serving.remove(instance);
        String line = release + " " + instance.port() + " " + instance.clusterPort();
        application.writeLine(line);
        application.awaitLine("Deployed " + line);
        serving.add(instance);
    }

    /* Returns a client that manages documents. */
    private ThalwegClient createRequests() throws Exception {
        for (String id : REQUESTS) {
            call("/create/" + id + (id.equals(DRAFT) ? "/DRAFT" : "/APPROVED"));
        }
        ThalwegClient operator = closing(ThalwegClient.at(endpoint(), new TokenIssuer("acme", KEY)
                .provider(JsonObject.of("id", JsonValue.of("operator")), List.of(Scopes.READ, Scopes.MANAGE))));
        get(operator.lock(LOCKED));
        get(operator.lockExcept(DISCUSSED, List.of("comments")));
        return operator;
    }

    private void editOffline(Path store) throws Exception {
        try (ThalwegClient leaving = connect("ada")) {
            SharedDocument<Page> draft = get(leaving.openExisting(DRAFT, Page.of(1), store));
            draft.disconnect();
            draft.edit(page -> {
                page.set("title", "Pumps and hoses");
                page.fields().set("centre", JsonValue.of(520));
            });
            get(draft.stored());
        }
    }

    private void type(SharedDocument<Page> document) {
        String key = "line " + typed.size();
        typed.add(key);
        document.edit(page -> page.fields().set(key, YES));
    }

    private void everybodyOpensEverything(int release) throws Exception {
        List<CompletableFuture<?>> visits = new ArrayList<>();
        // Those who cannot add parts come first.
        for (String user : List.of("vic", "cal", "ada")) {
            REQUESTS.forEach(id -> visits.add(visit(user, id, release)));
            get(CompletableFuture.allOf(visits.toArray(CompletableFuture[]::new)));
        }
    }

    private CompletableFuture<?> visit(String user, String id, int release) {
        return client(user).openExisting(id, Page.of(release)).thenAccept(document -> {
            try (document) {
                assertThat(document.<String>read(page -> page.get("title"))).isEqualTo("\"Pumps\"");
            }
        });
    }

    private void assertRows(String... rows) {
        await().atMost(LIMIT).untilAsserted(() -> {
            for (int i = 0; i < rows.length; i++) {
                assertThat(query("SELECT account || ' ' || state FROM request WHERE id = '" + REQUESTS.get(i) + "'"))
                        .as(REQUESTS.get(i)).isEqualTo(rows[i]);
            }
        });
    }

    private SharedDocument<Page> open(String user, String id, int release) throws Exception {
        return watched(get(client(user).openExisting(id, Page.of(release))));
    }

    private SharedDocument<Page> watched(SharedDocument<Page> document) {
        document.onRejectedEdit(losses::add);
        document.onUnsentEdit(losses::add);
        return document;
    }

    private ThalwegClient client(String user) {
        return clients.computeIfAbsent(user, name -> closing(connect(name)));
    }

    private ThalwegClient connect(String user) {
        return ThalwegClient.at(endpoint(), (request, outcome) -> send(user,
                "/thalweg/token?document=" + request.documentId()).whenComplete((response, error) -> {
                    try {
                        if (error == null && response.statusCode() == 200) {
                            outcome.succeeded(((JsonObject) JsonValue.parse(response.body())).string("token"));
                        } else {
                            outcome.failed(Failure.temporary(0, "no token: " + (error == null ? response : error)));
                        }
                    } catch (ProtocolException e) {
                        outcome.failed(Failure.permanent(0, e.getMessage()));
                    }
                }));
    }

    private ServiceEndpoint endpoint() {
        return ServiceEndpoint.at(balancer.url() + "/thalweg", "acme");
    }

    private CompletableFuture<HttpResponse<String>> send(String user, String path) {
        String login = Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8));
        return http.sendAsync(HttpRequest.newBuilder(URI.create(balancer.url() + path)).timeout(LIMIT)
                .header("Authorization", "Basic " + login).build(), HttpResponse.BodyHandlers.ofString());
    }

    private String call(String path) throws Exception {
        HttpResponse<String> response = get(send("ada", path));
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return response.body();
    }

    /* Returns the first value of the result, or null. */
    private String query(String sql) throws Exception {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            return rows != null && rows.next() ? rows.getString(1) : null;
        }
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT.toSeconds(), SECONDS);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).until(condition);
    }
}
