package dev.thalweg.service;

import static dev.thalweg.service.internal.postgres.TestDatabase.plain;
import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.service.internal.postgres.RestartableServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The database of a cluster fails over to a standby server that lags behind. Part of {@code ./dev cluster}. */
@Tag("processes")
@EnabledIfSystemProperty(named = "thalweg.cluster", matches = "\\d+")
class ClusterFailoverTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int DOCUMENTS = 20;

    @TempDir
    Path folder;

    private final List<ThalwegClient> clients = new ArrayList<>();

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    /* All documents get the same number of messages, so that only their names differ. */
    private List<SharedDocument<SharedMap>> create(String prefix) throws Exception {
        List<SharedDocument<SharedMap>> documents = new ArrayList<>();
        for (int i = 0; i < DOCUMENTS; i++) {
            ThalwegClient client = clients.get(i % clients.size());
            String id = prefix + i;
            SharedDocument<SharedMap> document = await().atMost(LIMIT).ignoreExceptions()
                    .until(() -> get(client.open(id)), opened -> true);
            document.edit(map -> map.set(id, JsonValue.of(1)));
            get(document.synced());
            documents.add(document);
        }
        return documents;
    }

    @Test
    void editsOfLostDocumentsReachNoOthers() throws Exception {
        try (RestartableServer primary = new RestartableServer(folder.resolve("primary"));
                RestartableServer standby = primary.standby(folder.resolve("standby"));
                TestCluster cluster = TestCluster.on(primary.settingsWith(standby), 3)) {
            cluster.balancers().forEach(
                    url -> clients.add(ThalwegClient.at(url, new InsecureTokenProvider("12345", "Ada"))));
            SharedDocument<RichText> notes = get(clients.get(0).openText("notes"));
            standby.awaitReplicationOf(primary);
            standby.stopReplication();
            List<SharedDocument<SharedMap>> lost = create("lost");
            notes.edit(text -> text.insert(0, "sent again"));
            get(notes.synced());
            primary.stop();
            standby.execute("SELECT pg_promote()");

            List<SharedDocument<SharedMap>> created = create("new");
            for (SharedDocument<SharedMap> document : lost) {
                // It is closed already if the service has tried to write something else.
                assertThatThrownBy(() -> {
                    document.edit(map -> map.set("misplaced", JsonValue.of(1)));
                    get(document.synced());
                }, document.id()).isInstanceOfAny(ExecutionException.class, IllegalStateException.class);
            }
            for (SharedDocument<SharedMap> document : created) {
                document.edit(map -> map.set(document.id(), JsonValue.of(2)));
                get(document.synced());
            }
            assertThat(query(plain(standby.settings()), "SELECT count(*) FROM thalweg.op WHERE message ~ 'misplaced'"))
                    .isEqualTo("0");
            SharedDocument<RichText> read = get(clients.get(1).openText("notes"));
            await().atMost(LIMIT).until(() -> read.<String>read(RichText::text).equals("sent again"));
        } finally {
            clients.forEach(ThalwegClient::close);
        }
    }
}
