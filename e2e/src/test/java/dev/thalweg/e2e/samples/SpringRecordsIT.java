package dev.thalweg.e2e.samples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.e2e.support.ResettingProxy;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.platform.Failure;
import dev.thalweg.rules.Change;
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
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Adds a field to a linked record on two instances, changes a type, and rolls both back, while two users type and a third
 * is offline. Java clients play pages that are reloaded in time. The application is {@code org.example.products} of
 * {@code e2e/instances}, and its log is in {@code target/instances}.
 */
@Tag("processes")
class SpringRecordsIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String PRODUCT = "product-1";
    private static final DocumentType<Page> TYPE = DocumentType
            .of(parts -> new Page(parts.object("form", SharedTree.TYPE), Comments.in(parts, "comments")));

    private record Page(SharedTree form, Comments comments) {
        Optional<FieldSchema> field(String name) {
            return Optional
                    .ofNullable(((NodeSchema.ObjectNode) form.schema().nodes().get("shop.Product")).fields().get(name));
        }
    }

    private record Instance(int port, int clusterPort) {}

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<Instance> serving = new CopyOnWriteArrayList<>();
    /* Each value is typed once. Its digits occur nowhere else in an operation. */
    private final AtomicInteger values = new AtomicInteger(700_000_000);
    private final Map<Integer, String> typedInto = new ConcurrentHashMap<>();
    private final List<UnsentEdit> returned = new CopyOnWriteArrayList<>();
    private EmbeddedPostgres postgres;
    private ChildProcess application;
    private ResettingProxy balancer;
    private int deployments;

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
    @Timeout(600)
    void eachValueIsSavedOrReturnedAndAllCommentsRemain() throws Exception {
        List<Instance> instances = List.of(new Instance(ChildProcess.freePort(), ChildProcess.freePort()),
                new Instance(ChildProcess.freePort(), ChildProcess.freePort()));
        start();
        for (Instance instance : instances) {
            deploy(1, instance);
        }
        SharedDocument<Page> ada = open("ada");
        SharedDocument<Page> bob = open("bob");
        SharedDocument<Page> cy = open("cy");
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
        closing(threads::shutdownNow);
        List<Future<?>> typists = List.of(keepTyping(threads, ada, "name", "sku"), keepTyping(threads, bob, "weight"));

        List<Integer> releases = List.of(2, 3, 2, 1);
        for (int release : releases) {
            cy.disconnect();
            type(cy, "note");
            type(cy, "height");
            cy.edit(page -> page.comments().add(Target.of("form", "", "weight"), "", new Author("cy", "cy"), "Net?"));
            for (Instance instance : instances) {
                deploy(release, instance);
                // Both instances are asked for tokens, and so try to give the tree their record.
                for (int i = 0; i < 4; i++) {
                    int before = values.get();
                    until(() -> get(token("dee")).statusCode() == 200);
                    until(() -> values.get() > before + 1);
                }
            }
            cy.connect();
            until(() -> !cy.isDirty());
            String weight = release == 3 ? TreeSchema.STRING : TreeSchema.NUMBER;
            until(() -> cy.read(page -> page.field("weight").orElseThrow().types().equals(List.of(weight))));
        }
        for (Future<?> typist : typists) {
            if (!typist.cancel(false)) {
                typist.get();
            }
        }
        threads.close();
        until(() -> !ada.isDirty() && !bob.isDirty());

        await().atMost(LIMIT).untilAsserted(this::checkValues);
        assertThat(returned).extracting(UnsentEdit::reason).anyMatch(reason -> reason.contains("changed the schema"))
                .anyMatch(reason -> reason.contains("no column"));
        assertThat(application.log()).as("no instance has committed an edit that it could not store")
                .doesNotContain("has taken over the document");
        assertThat(returned).as("the returned comments").noneMatch(edit -> edit.operation().toJson().contains("Net?"));
        SharedDocument<Page> dee = open("dee");
        assertThat(dee.<Integer>read(page -> page.comments().threads(Target.of("form", "", "weight")).size()))
                .as("the threads at %d; their author is at %d", dee.sequenceNumber(), cy.sequenceNumber())
                .isEqualTo(releases.size());
        for (String field : List.of("name", "note", "weight", "height")) {
            assertThat(dee.<String>read(page -> page.form().root().value(field).toJson()).replace("\"", ""))
                    .isEqualTo(query("SELECT " + field + " FROM product"));
        }
        assertThat(get(connect("dee").changes(PRODUCT, 0, dee.sequenceNumber()))).flatExtracting(edit -> edit.changes())
                .filteredOn(change -> change.kind() == Change.Kind.SCHEMA)
                .as("the added field, the changed type, and the roll-backs of both").hasSize(4);
    }

    private void checkValues() throws Exception {
        for (Map.Entry<Integer, String> typed : typedInto.entrySet()) {
            String field = typed.getValue();
            boolean saved = query("SELECT 1 FROM written WHERE " + field + " = '" + typed.getKey() + "'") != null;
            Pattern value = Pattern.compile("\\b" + typed.getKey() + "\\b");
            assertThat(returned.stream().anyMatch(edit -> value.matcher(edit.operation().toJson()).find()))
                    .as("whether %s is returned", typed).isEqualTo(!saved);
            assertThat(saved || !List.of("name", "note").contains(field)).as("whether %s is saved", typed).isTrue();
        }
    }

    /* A later value of the same batch would hide an earlier one, so the user waits for each. */
    private Future<?> keepTyping(ScheduledExecutorService threads, SharedDocument<Page> user, String... fields) {
        AtomicInteger turn = new AtomicInteger();
        return threads.scheduleWithFixedDelay(() -> {
            if (!user.isDirty()) {
                type(user, fields[turn.incrementAndGet() % fields.length]);
            }
        }, 0, 250, MILLISECONDS);
    }

    private void type(SharedDocument<Page> user, String name) {
        user.edit(page -> page.field(name).ifPresent(field -> {
            int value = values.incrementAndGet();
            typedInto.put(value, name);
            page.form().root().set(name, TreeContent.of(field.types().contains(TreeSchema.NUMBER) ? JsonValue.of(value)
                    : JsonValue.of(Integer.toString(value))));
        }));
    }

    private void start() throws Exception {
        postgres = closing(EmbeddedPostgres.builder().setPort(ChildProcess.freePort()).setPGStartupWait(LIMIT).start());
        query("CREATE TABLE product (name text, note text, weight numeric, height numeric, sku text)");
        query("CREATE TABLE written (LIKE product)");
        query("INSERT INTO product VALUES ('Pump', 'fragile', 7, 30)");
        application = closing(ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar",
                ROOT.resolve("e2e/instances/target/instances.jar").toString(), "products",
                "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres",
                "--spring.datasource.username=postgres", "--thalweg.tenant=acme", "--thalweg.key=" + "k".repeat(32),
                "--thalweg.embedded.database.url=${spring.datasource.url}",
                "--thalweg.embedded.database.username=postgres"))
                .log(Files.createDirectories(ROOT.resolve("e2e/target/instances")).resolve("products.log")).limit(LIMIT)
                .start());
        AtomicInteger turn = new AtomicInteger();
        balancer = closing(new ResettingProxy(() -> {
            List<Instance> now = List.copyOf(serving);
            return now.get(turn.incrementAndGet() % now.size()).port();
        }));
    }

    private void deploy(int release, Instance instance) throws Exception {
        serving.remove(instance);
        // The log still has the answer to the first deployment of a release.
        String line = release + " " + instance.port() + " " + instance.clusterPort() + " #" + ++deployments;
        application.writeLine(line);
        application.awaitLine("Deployed " + line);
        serving.add(instance);
    }

    private SharedDocument<Page> open(String user) throws Exception {
        SharedDocument<Page> document = get(connect(user).openExisting(PRODUCT, TYPE));
        document.onRejectedEdit(rejected -> returned.addAll(rejected.edits()));
        document.onUnsentEdit(returned::add);
        return document;
    }

    private ThalwegClient connect(String user) {
        return closing(ThalwegClient.at(ServiceEndpoint.at(balancer.url() + "/thalweg", "acme"),
                (request, outcome) -> token(user).whenComplete((response, error) -> {
                    try {
                        if (error == null && response.statusCode() == 200) {
                            outcome.succeeded(((JsonObject) JsonValue.parse(response.body())).string("token"));
                        } else if (error == null && response.statusCode() == 403) {
                            outcome.failed(Failure.permanent(403, response.body()));
                        } else {
                            outcome.failed(Failure.temporary(0, "no token: " + (error == null ? response : error)));
                        }
                    } catch (ProtocolException e) {
                        outcome.failed(Failure.permanent(0, e.getMessage()));
                    }
                })));
    }

    /* The balancer chooses an instance for each connection, so a request must not use an earlier one. */
    private CompletableFuture<HttpResponse<String>> token(String user) {
        String login = Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8));
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        return http.sendAsync(HttpRequest.newBuilder(URI.create(balancer.url() + "/thalweg/token?document=" + PRODUCT))
                .timeout(LIMIT).header("Authorization", "Basic " + login).build(), HttpResponse.BodyHandlers.ofString())
                .whenComplete((response, error) -> http.shutdown());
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
