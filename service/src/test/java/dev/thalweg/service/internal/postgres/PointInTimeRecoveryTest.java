package dev.thalweg.service.internal.postgres;

import static dev.thalweg.service.internal.postgres.TestDatabase.plain;
import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The steps of the manual after PostgreSQL was recovered from its archived log to an earlier point. */
@Tag("processes")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "controls PostgreSQL with the commands of Unix")
class PointInTimeRecoveryTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String KEY = "a key for the recovery of a database";
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));

    private int port;

    @TempDir
    Path folder;

    @Test
    void documentsAndTheirTableContinueFromThePointAndOpenClientsKeepWhatCameLater() throws Exception {
        port = ChildProcess.freePort();
        Path archive = Files.createDirectory(folder.resolve("archive"));
        Path base = folder.resolve("base");
        try (ThalwegClient ada = ThalwegClient.at("http://127.0.0.1:" + port, new InsecureTokenProvider(KEY, "Ada"))) {
            CompletableFuture<String> lost = new CompletableFuture<>();
            SharedDocument<SharedMap> plan;
            try (RestartableServer server = new RestartableServer(folder.resolve("first"))) {
                server.execute("ALTER SYSTEM SET archive_mode = on",
                        "ALTER SYSTEM SET archive_command = 'cp %p " + archive + "/%f'",
                        "CREATE TABLE plan (id INTEGER PRIMARY KEY, keys TEXT)", "INSERT INTO plan VALUES (1, '')");
                server.stopAndCopy(base);
                server.start();
                try (EmbeddedService service = start(server)) {
                    plan = get(ada.open("plan", TYPE));
                    plan.onHistoryLost(previous -> lost.complete(keys(previous)));
                    SharedDocument<RichText> notes = get(ada.openText("notes"));
                    set(plan, "before");
                    awaitRow(server, "before");
                    server.execute("SELECT pg_create_restore_point('chosen')");
                    set(plan, "later");
                    notes.edit(text -> text.insert(0, "later"));
                    get(notes.synced());
                    awaitRow(server, "before later");
                }
                // Stopping archives the rest of the log.
            }

            Files.writeString(base.resolve("recovery.signal"), "");
            Files.writeString(base.resolve("postgresql.auto.conf"), "restore_command = 'cp " + archive + "/%f %p'\n"
                    + "recovery_target_name = 'chosen'\nrecovery_target_action = 'promote'\n");
            try (RestartableServer recovered = new RestartableServer(base)) {
                await().atMost(LIMIT)
                        .until(() -> query(plain(recovered.settings()), "SELECT pg_is_in_recovery()").equals("f"));
                awaitRow(recovered, "before");
                try (EmbeddedService service = start(recovered)) {
                    assertThat(get(lost)).isEqualTo("before later");
                    await().atMost(LIMIT).until(() -> plan.read(PointInTimeRecoveryTest::keys).equals("before"));
                    // It reports the lost edit.
                    get(plan.synced().exceptionally(reported -> null));
                    set(plan, "new");
                    awaitRow(recovered, "before new");
                    SharedDocument<RichText> notes = get(service.client("backend").openText("notes"));
                    await().atMost(LIMIT).until(() -> notes.<String>read(RichText::text).equals("later"));
                }
            }
        }
    }

    private EmbeddedService start(RestartableServer server) throws Exception {
        return EmbeddedService.builder().tenant("tinylicious", KEY).port(port)
                .postgres(server.settings().url(), "postgres", null).cluster("127.0.0.1", ChildProcess.freePort())
                .projection(Projection.of("plans", TYPE, id -> true, state -> server
                        .execute("UPDATE plan SET keys = '" + state.read(PointInTimeRecoveryTest::keys) + "'")))
                .start();
    }

    private static String keys(SharedMap map) {
        return String.join(" ", new TreeSet<>(map.keys()));
    }

    private static void set(SharedDocument<SharedMap> document, String key) throws Exception {
        document.edit(map -> map.set(key, JsonValue.of(true)));
        get(document.synced());
    }

    private static void awaitRow(RestartableServer server, String keys) {
        await().atMost(LIMIT).untilAsserted(
                () -> assertThat(query(plain(server.settings()), "SELECT keys FROM plan")).isEqualTo(keys));
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
