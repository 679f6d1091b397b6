package dev.thalweg.e2e.samples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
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
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two instances of the executable jar of {@code e2e/instances}, on PostgreSQL and behind nginx. It prints how long the
 * clients wait after each failure. The logs are in {@code target/instances}.
 */
@Tag("processes")
@Tag("deep")
class SpringInstancesIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String KEY = "k".repeat(32);
    private static final TokenIssuer TOKENS = new TokenIssuer("acme", KEY).withLifetime(Duration.ofHours(1));
    private static final DocumentType<SharedMap> LIST = DocumentType.of(parts -> parts.object("items", SharedMap.TYPE));
    /* Enough that both instances own some. */
    private static final int LISTS = 6;

    /** A list that two clients have open. The keys of its map are the items. */
    private record Items(String id, SharedDocument<SharedMap> hers, SharedDocument<SharedMap> his,
            Set<String> added) {}

    private final class Instance {
        final int port = ChildProcess.freePort();
        final int clusterPort = ChildProcess.freePort();
        ChildProcess process;
        int starts;

        Instance() throws Exception {}

        void start() throws Exception {
            Path logs = Files.createDirectories(ROOT.resolve("e2e/target/instances"));
            process = closing(ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar",
                    ROOT.resolve("e2e/instances/target/instances.jar").toString(), "--server.port=" + port,
                    "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.getPort()
                            + "/postgres?currentSchema=app",
                    "--spring.datasource.username=postgres", "--thalweg.tenant=acme", "--thalweg.key=" + KEY,
                    "--thalweg.embedded.database.url=${spring.datasource.url}",
                    "--thalweg.embedded.database.username=postgres", "--thalweg.embedded.cluster.port=" + clusterPort))
                    .log(logs.resolve(port + "-" + ++starts + ".log")).limit(LIMIT).start());
        }

        void awaitReady() {
            process.awaitLine("Ready");
        }

        void signal(String name) throws Exception {
            ProcessCommand.of("sh", "-c", "kill -" + name + " " + process.pid()).run();
        }

        int status(String path, String authorization) throws Exception {
            return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(LIMIT)
                    .header("Authorization", authorization).build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }

        void call(String path) throws Exception {
            assertThat(status(path, "Basic " + Base64.getEncoder().encodeToString("ada:secret".getBytes(UTF_8))))
                    .as(path).isEqualTo(200);
        }
    }

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final HttpClient http = closing(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
    private final List<Items> lists = new CopyOnWriteArrayList<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private final AtomicInteger itemNumbers = new AtomicInteger();
    private final AtomicInteger rejections = new AtomicInteger();
    private EmbeddedPostgres postgres;

    private <T extends AutoCloseable> T closing(T resource) {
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
    void clientsContinueWhenEitherInstanceFails(@TempDir Path folder) throws Exception {
        String nginx = InstalledProgram.find("nginx");
        postgres = closing(EmbeddedPostgres.builder().setPort(ChildProcess.freePort()).setPGStartupWait(LIMIT).start());
        // The service has a table of this name, too.
        query("CREATE SCHEMA app; CREATE TABLE app.document (id text PRIMARY KEY, items text)");
        Instance first = new Instance();
        Instance second = new Instance();
        first.start();
        second.start();
        int proxy = startProxy(nginx, folder, first, second);
        first.awaitReady();
        second.awaitReady();
        ThalwegClient ada = client(proxy, "ada");
        ThalwegClient bob = client(proxy, "bob");
        for (int i = 0; i < LISTS; i++) {
            String id = "list-" + i;
            Items list = new Items(id, open(ada, id), open(bob, id), ConcurrentHashMap.newKeySet());
            list.hers.onRejectedEdit(rejected -> rejections.incrementAndGet());
            lists.add(list);
        }

        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        closing(thread::shutdownNow);
        Future<?> typing = thread.scheduleWithFixedDelay(this::edit, 0, 100, TimeUnit.MILLISECONDS);
        awaitProgress();
        for (Instance killed : List.of(first, second)) {
            killed.process.kill();
            long start = System.nanoTime();
            awaitProgress();
            System.out.printf("The clients have continued %.1f s after a kill%n", (System.nanoTime() - start) / 1e9);
            killed.start();
            killed.awaitReady();
            awaitProgress();
        }
        aRemovedInstanceJoinsAgain(first);
        assertThat(typing.cancel(false)).as("the edits went on without an error").isTrue();
        thread.close();

        locksAndRevocationsHoldOnTheOtherInstance(first, second);
        // As in a deployment.
        second.process.terminate();
        awaitProgress();
        assertThat(rejections).hasPositiveValue();
        ThalwegClient newcomer = client(proxy, "cy");
        for (Items list : lists) {
            until(() -> items(list.hers).equals(list.added) && items(list.his).equals(list.added));
            SharedDocument<SharedMap> stored = open(newcomer, list.id);
            until(() -> items(stored).equals(list.added));
            until(() -> Set.of(query("SELECT items FROM app.document WHERE id = '" + list.id + "'").split(" "))
                    .equals(list.added));
        }
    }

    private void aRemovedInstanceJoinsAgain(Instance paused) throws Exception {
        String row = "SELECT count(*) FROM thalweg.cluster_node WHERE address = '127.0.0.1:" + paused.clusterPort + "'";
        int joins = paused.process.log().split("has joined the cluster", -1).length;
        paused.signal("STOP");
        try {
            until(() -> query(row).equals("0"));
        } finally {
            paused.signal("CONT");
        }
        until(() -> paused.process.log().split("has joined the cluster", -1).length > joins);
        awaitProgress();
        // The client of the application has outlived the removal.
        paused.call("/add/list-0/backend");
        lists.getFirst().added.add("backend");
    }

    private void locksAndRevocationsHoldOnTheOtherInstance(Instance one, Instance other) throws Exception {
        // Each instance locks a list for a client of the other one, so one of them does not own it.
        for (List<Instance> pair : List.of(List.of(one, other), List.of(other, one))) {
            SharedDocument<SharedMap> list = open(client(pair.getLast().port, "dan"), "locked");
            pair.getFirst().call("/lock/locked");
            until(list::isReadOnly);
            pair.getLast().call("/unlock/locked");
            until(() -> !list.isReadOnly());
        }
        String token = "Bearer " + TOKENS.sign("locked", user("eve"), Scopes.ALL);
        assertThat(other.status("/thalweg/documents/acme/locked", token)).isEqualTo(200);
        one.call("/revoke/eve");
        until(() -> other.status("/thalweg/documents/acme/locked", token) == 403);
    }

    /* Both users add an item to one of the lists, and now and then Ada tries a forbidden one. */
    private void edit() {
        Items list = lists.get(numbers.incrementAndGet() % LISTS);
        add(list, list.hers);
        add(list, list.his);
        if (numbers.get() % 11 == 0) {
            list.hers.edit(items -> items.set("forbidden" + numbers.get(), JsonValue.of(true)));
        }
    }

    private String add(Items list, SharedDocument<SharedMap> document) {
        String item = "item" + itemNumbers.incrementAndGet();
        list.added.add(item);
        document.edit(items -> items.set(item, JsonValue.of(true)));
        return item;
    }

    /* Waits until an edit that is made now has passed between the clients of every list, in both directions. */
    private void awaitProgress() {
        List<Callable<Boolean>> arrivals = new ArrayList<>();
        for (Items list : lists) {
            String hers = add(list, list.hers);
            String his = add(list, list.his);
            arrivals.add(() -> items(list.his).contains(hers) && items(list.hers).contains(his));
        }
        arrivals.forEach(SpringInstancesIT::until);
        for (Items list : lists) {
            assertThat(items(list.his)).noneMatch(item -> item.startsWith("forbidden"));
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).until(condition);
    }

    private static Set<String> items(SharedDocument<SharedMap> document) {
        return document.read(items -> Set.copyOf(items.keys()));
    }

    private static JsonObject user(String name) {
        return JsonObject.builder().put("id", name).put("name", name).build();
    }

    private ThalwegClient client(int port, String name) {
        return closing(ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port + "/thalweg", "acme"),
                TOKENS.provider(user(name), Scopes.ALL)));
    }

    private static SharedDocument<SharedMap> open(ThalwegClient client, String id) throws Exception {
        return client.open(id, LIST).get(LIMIT.toSeconds(), SECONDS);
    }

    /* Returns the first value of the result, or an empty text. */
    private String query(String sql) throws Exception {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            return rows != null && rows.next() ? rows.getString(1) : "";
        }
    }

    /* Starts nginx with the configuration of the manual, and returns its port. */
    private int startProxy(String nginx, Path folder, Instance first, Instance second) throws Exception {
        int port = ChildProcess.freePort();
        String manual = Files.readString(ROOT.resolve("docs/reference/spring-boot.md"));
        int start = manual.indexOf("upstream application {");
        String site = manual.substring(start, manual.indexOf("```", start))
                .replace("10.0.0.1:8080", "127.0.0.1:" + first.port)
                .replace("10.0.0.2:8080", "127.0.0.1:" + second.port).replace("listen 80", "listen 127.0.0.1:" + port);
        Path file = Files.writeString(folder.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
                http {
                  access_log off; client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;
                  uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                  %s
                }
                """.formatted(site));
        closing(ProcessCommand.of(nginx, "-e", "stderr", "-p", folder.toString(), "-c", file.toString()).start())
                .awaitPort(port);
        return port;
    }
}
