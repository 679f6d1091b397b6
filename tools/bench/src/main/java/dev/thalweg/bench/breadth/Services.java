package dev.thalweg.bench.breadth;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.server.ServerException;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The production service in a process of its own, and two embedded ones. Each starts when it is needed. */
final class Services implements AutoCloseable {
    /** The key of all tenants, and the administrator key. */
    static final String KEY = UUID.randomUUID().toString();

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path folder = Files.createTempDirectory(Path.of("tools", "bench", "target"), "breadth-");
    private final int port = ChildProcess.freePort();
    private @Nullable ChildProcess production;
    private @Nullable EmbeddedService sqlite;
    private @Nullable EmbeddedService postgres;

    Services() throws IOException {}

    private ChildProcess production() throws IOException {
        if (production == null) {
            production = keep(ProcessCommand.java(List.of("--enable-native-access=ALL-UNNAMED", "-cp",
                    System.getProperty("java.class.path"), "dev.thalweg.service.Main", "--port", String.valueOf(port),
                    "--metrics", "off", "--data", newFolder().toString()))
                    .environment(Map.of("THALWEG_ADMINISTRATOR_KEY", KEY)).start());
            production.awaitHttp(port);
        }
        return production;
    }

    private <T extends AutoCloseable> T keep(T service) {
        started.push(service);
        return service;
    }

    private static EmbeddedService.Builder embedded() {
        return EmbeddedService.builder().port(0).multiTenant().tenant("first", KEY);
    }

    /** Returns a new name for a tenant or a document. */
    static String newId() {
        return UUID.randomUUID().toString();
    }

    Path newFolder() {
        return folder.resolve(newId());
    }

    /** Returns the address of the production service. */
    String url() throws IOException {
        production();
        return "http://127.0.0.1:" + port;
    }

    ProcessHandle productionProcess() throws IOException {
        return ProcessHandle.of(production().pid()).orElseThrow();
    }

    /** Returns the id of a new tenant of the production service. */
    String productionTenant() throws IOException, InterruptedException {
        String id = newId();
        send("POST", "/api/accounts/tenants", KEY, "{\"id\":\"" + id + "\",\"keys\":[\"" + KEY + "\"]}");
        return id;
    }

    /** Returns a new tenant of the embedded service with SQLite. */
    Tenant sqliteTenant() throws ServerException {
        if (sqlite == null) {
            sqlite = keep(embedded().folder(newFolder()).start());
        }
        return sqlite.tenants().create(newId());
    }

    /** Returns a new tenant of the embedded service with PostgreSQL, and lets the run count the database's time. */
    Tenant postgresTenant(Run run) throws IOException, ServerException {
        Path data = folder.resolve("postgres");
        if (postgres == null) {
            int databasePort = keep(EmbeddedPostgres.builder().setDataDirectory(data).start()).getPort();
            postgres = keep(embedded()
                    .postgres("jdbc:postgresql://127.0.0.1:" + databasePort + "/postgres", "postgres", null).start());
        }
        String pid = Files.readAllLines(data.resolve("postmaster.pid")).getFirst();
        run.count(ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
        return postgres.tenants().create(newId());
    }

    /** Sends a request to the production service, and returns the body of its response. */
    String send(String method, String path, String token, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(HttpRequest.newBuilder(URI.create(url() + path))
                .header("Authorization", "Bearer " + token).header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IOException(path + " has answered " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }

    static void close(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            throw new IllegalStateException("cannot close " + resource, e);
        }
    }

    @Override
    public void close() throws IOException {
        started.forEach(Services::close);
        http.close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
