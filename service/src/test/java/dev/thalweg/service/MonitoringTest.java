package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the metrics of a running service with their documentation, and reads its logs. */
class MonitoringTest {
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));
    private static final Pattern NAME = Pattern.compile("(thalweg|jvm|process|system)_\\w+");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    Path folder;

    private static Set<String> names(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String get(int port, String path) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
                BodyHandlers.ofString()).body();
    }

    @Test
    void documentsEveryMetric() throws Exception {
        int port = ChildProcess.freePort();
        try (ServiceProcess service = ServiceProcess.start(Map.of("THALWEG_METRICS", "127.0.0.1:" + port,
                "THALWEG_MEMORY", "true", "THALWEG_PORT", "0"));
                ThalwegClient client = ThalwegClient.at(service.address(), new InsecureTokenProvider("12345", "Ada"));
                ThalwegClient wrong = ThalwegClient.at(service.address(), new InsecureTokenProvider("1", "Eve"))) {
            assertThat(get(port, "/ready")).isEqualTo("ok\n");
            SharedDocument<SharedCounter> document = client.open("poll", TYPE).get(60, TimeUnit.SECONDS);
            document.edit(counter -> counter.increment(1));
            document.synced().get(60, TimeUnit.SECONDS);
            var unused = wrong.open("poll", TYPE);
            // Operations are counted after they were sent.
            await().untilAsserted(() -> assertThat(get(port, "/metrics")).contains("thalweg_tokens_refused_total")
                    .containsPattern("\nthalweg_operations_total [1-9]"));
            String metrics = get(port, "/metrics");
            assertThat(metrics).contains("\nthalweg_documents 1.0\n", "{reason=\"signature\"}")
                    .containsPattern("\nthalweg_clients [1-9]");
            assertThat(metrics.lines().filter(line -> line.startsWith("# TYPE thalweg_"))).isNotEmpty().allSatisfy(
                    type -> assertThat(metrics).containsPattern("# HELP " + type.split(" ", -1)[2] + " [A-Z0-9]"));
            Set<String> existing = names(metrics);
            // Exist after the first garbage collection.
            existing.addAll(Set.of("jvm_gc_pause_seconds", "jvm_gc_pause_seconds_sum"));
            // Exist in a cluster.
            existing.addAll(Set.of("thalweg_cluster_nodes", "thalweg_cluster_documents",
                    "thalweg_cluster_handovers_total", "thalweg_cluster_disagreements"));
            // Exist with PostgreSQL.
            existing.addAll(Set.of("thalweg_pool_connections", "thalweg_pool_waiting", "thalweg_pool_limit"));
            // Exist in an application with projections.
            existing.addAll(Set.of("thalweg_projection_backlog", "thalweg_projection_failures_total",
                    "thalweg_projection_stalled"));
            String page = Files.readString(Path.of("../docs/monitoring.md"));
            Set<String> described = names(page);
            assertThat(existing).containsAll(described);
            assertThat(existing.stream().filter(name -> name.startsWith("thalweg_"))
                    .map(name -> name.replaceAll("_(bucket|count|sum|max)$", ""))).isSubsetOf(described);
            for (String file : List.of("dashboard.json", "alerts.yml")) {
                assertThat(existing).as(file)
                        .containsAll(names(Files.readString(Path.of("deployment/monitoring", file))));
            }
        }
    }

    @Test
    @Tag("processes")
    void logsAFailureOnceWithItsDateAndDocument() throws Exception {
        PostgresSettings database = TestDatabase.create();
        try (ChildProcess service = ServiceProcess.launch(Map.of("THALWEG_DATABASE_USER", database.user(),
                "THALWEG_METRICS", "off"), "--port", "0", "--database", database.url(), "--log-level", "error");
                ThalwegClient client = ThalwegClient.at("http://" + service.awaitLine("http://"),
                        new InsecureTokenProvider("12345", "Ada"))) {
            SharedDocument<SharedCounter> document = client.open("poll", TYPE).get(60, TimeUnit.SECONDS);
            document.edit(counter -> counter.increment(1));
            document.synced().get(60, TimeUnit.SECONDS);
            // The service warns when it loses its connections.
            TestDatabase.query(TestDatabase.plain(database), "DELETE FROM thalweg.document;"
                    + " SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity"
                    + " WHERE datname = current_database() AND pid <> pg_backend_pid()");
            document.edit(counter -> counter.increment(1));
            assertThat(document.synced()).failsWithin(60, TimeUnit.SECONDS);
            assertThat(service.log()).doesNotContain(" WARN ", " INFO ");
            assertThat(service.log().lines().filter(line -> line.contains(" ERROR "))).singleElement().asString()
                    .matches("\\d{4}-\\d\\d-\\d\\dT.* cannot write to .*document=\"poll\".*");
        }
    }

    @Test
    void recordsAdministrativeActions() throws Exception {
        String key = "0123456789abcdef0123456789abcdef";
        Path audit = folder.resolve("audit.log");
        String data = folder.resolve("data").toString();
        Map<String, String> environment = Map.of("THALWEG_ADMINISTRATOR_KEY", key, "THALWEG_AUDIT_LOG",
                audit.toString(), "THALWEG_METRICS", "off");
        try (ServiceProcess service = ServiceProcess.start(environment, "--port", "0", "--data", data, "--log-format",
                "json")) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(service.address() + "api/accounts/tenants"))
                    .header("Authorization", "Bearer " + key)
                    .POST(BodyPublishers.ofString("{\"id\":\"acme\",\"name\":\"A\"}")).build();
            assertThat(HTTP.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(201);
        }
        try (ChildProcess copy = ServiceProcess.launch(environment, "copy", data, folder.resolve("b").toString())) {
            assertThat(copy.awaitExit()).as(copy.log()).isZero();
        }
        List<String> lines = Files.readAllLines(audit);
        assertThat(lines).hasSize(2);
        JsonObject created = JsonCasts.object(JsonValue.parse(lines.get(0)), "line");
        assertThat(List.of(created.string("actor"), created.string("message"), created.string("status"),
                created.string("id"))).containsExactly("administrator", "POST /api/accounts/tenants", "201", "acme");
        assertThat(JsonCasts.object(JsonValue.parse(lines.get(1)), "line").string("source")).isEqualTo(data);
        assertThat(Files.readString(audit)).doesNotContain(key);
    }
}
