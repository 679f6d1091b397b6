package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a Java program observes when the folder of its service is restored, or its document is deleted. */
class ChangedHistoryClientTest {
    private static final int SECONDS = 60;

    private final List<UnsentEdit> unsent = new CopyOnWriteArrayList<>();
    private final CompletableFuture<List<String>> lostKeys = new CompletableFuture<>();
    @TempDir
    Path folder;
    private SqliteStore store;
    private ThalwegServer server;
    private ThalwegClient client;
    private SharedDocument<SharedMap> roster;

    @BeforeEach
    void open() throws Exception {
        // The system could give a port of its own choice to another process during a restart.
        start("live", ChildProcess.freePort());
        client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"));
        roster = client.open("roster").get(SECONDS, TimeUnit.SECONDS);
        roster.onUnsentEdit(unsent::add);
        roster.onHistoryLost(previous -> lostKeys.complete(previous.keys()));
        store(roster, "monday");
    }

    @AfterEach
    void close() throws Exception {
        client.close();
        stop();
    }

    @Test
    void continuesInARestoredDocument() throws Exception {
        roster.disconnect();
        int port = stop();
        Files.createDirectory(folder.resolve("backup"));
        try (Stream<Path> files = Files.list(folder.resolve("live"))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve("backup").resolve(file.getFileName()));
            }
        }
        start("live", port);
        roster.connect();
        store(roster, "tuesday");
        roster.disconnect();
        stop();
        start("backup", port);
        SharedDocument<SharedMap> other = client.open("roster").get(SECONDS, TimeUnit.SECONDS);
        store(other, "wednesday");

        var submitted = roster.submit(map -> map.set("monday", JsonValue.of(false)));
        roster.connect();
        assertThat(submitted.get(SECONDS, TimeUnit.SECONDS).saved()).isTrue();
        store(roster, "thursday");
        assertThat(lostKeys.get(SECONDS, TimeUnit.SECONDS)).contains("monday", "tuesday").doesNotContain("wednesday");
        assertThat(unsent).extracting(UnsentEdit::path).containsExactly("/");
        for (SharedDocument<SharedMap> document : List.of(roster, other)) {
            await().atMost(Duration.ofSeconds(SECONDS)).untilAsserted(() -> assertThat(keys(document))
                    .containsExactlyInAnyOrder("monday", "wednesday", "thursday"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closesAndReportsItsEditsIfTheDocumentWasDeleted(boolean createdAgain) throws Exception {
        roster.disconnect();
        roster.edit(map -> map.set("monday", JsonValue.of(false)));
        CompletableFuture<?> submitted = roster.submit(map -> map.set("tuesday", JsonValue.of(true)));
        CompletableFuture<?> synced = roster.synced();
        DocumentKey key = new DocumentKey("tinylicious", "roster");
        server.disconnect(key, "deleted").get(SECONDS, TimeUnit.SECONDS);
        assertThat(store.delete(key)).isTrue();
        if (createdAgain) {
            store(client.open("roster").get(SECONDS, TimeUnit.SECONDS), "friday");
        }

        roster.connect();
        assertThatThrownBy(() -> roster.closed().get(SECONDS, TimeUnit.SECONDS)).cause().isInstanceOfSatisfying(
                ServiceException.class, e -> assertThat(e.failure().code()).isEqualTo(createdAgain ? 410 : 404));
        assertThatThrownBy(() -> synced.get(SECONDS, TimeUnit.SECONDS)).hasCauseInstanceOf(ServiceException.class);
        assertThatThrownBy(() -> submitted.get(SECONDS, TimeUnit.SECONDS)).cause().isInstanceOfSatisfying(
                ServiceException.class, e -> assertThat(e.failure().code()).isEqualTo(createdAgain ? 410 : 404));
        assertThat(lostKeys.get(SECONDS, TimeUnit.SECONDS)).containsExactly("monday", "tuesday");
        assertThat(unsent).last().satisfies(edit -> assertThat(edit.operation().toJson()).contains("tuesday"));
        assertThat(keys(client.open("roster").get(SECONDS, TimeUnit.SECONDS)))
                .isEqualTo(createdAgain ? List.of("friday") : List.of());
    }

    private static List<String> keys(SharedDocument<SharedMap> document) {
        return document.read(SharedMap::keys);
    }

    private static void store(SharedDocument<SharedMap> document, String key) throws Exception {
        document.edit(map -> map.set(key, JsonValue.of(true)));
        document.synced().get(SECONDS, TimeUnit.SECONDS);
    }

    private void start(String name, int port) throws Exception {
        store = SqliteStore.open(folder.resolve(name));
        server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", port), store,
                outcomes -> new MemoryJournal());
    }

    /* Returns the port of the service. */
    private int stop() throws Exception {
        int port = server.port();
        server.close();
        store.close();
        return port;
    }
}
