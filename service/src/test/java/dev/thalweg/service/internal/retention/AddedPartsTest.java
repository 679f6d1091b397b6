package dev.thalweg.service.internal.retention;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.DocumentVersion;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.copy.DocumentObject;
import dev.thalweg.service.internal.copy.DocumentValues;
import dev.thalweg.service.internal.copy.StoredDocument;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A part that a client has added is in the service's summaries, in versions, in the console and in the export. */
class AddedPartsTest {
    private static final DocumentType<SharedCounter> SECOND = DocumentType.of(parts -> {
        var unused = parts.object("root", SharedMap.TYPE);
        return parts.object("likes", SharedCounter.TYPE);
    });
    private static final DocumentKey KEY = new DocumentKey("tinylicious", "board");

    @Test
    void theServiceKeepsAndShowsAnAddedPart() throws Exception {
        MemoryStore store = new MemoryStore();
        try (ServiceSummaries summaries = new ServiceSummaries(new ServiceSummaries.Times(10, 1000, 60_000));
                ThalwegServer server = ThalwegServer.start(ServerSettings
                        .of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)).withMonitor(summaries), store,
                        outcomes -> new MemoryJournal(1_000_000));
                ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"))) {
            client.open("board").get(60, SECONDS).close();
            summaries.start(server, store);
            try (SharedDocument<SharedCounter> board = client.open("board", SECOND).get(60, SECONDS)) {
                for (int i = 0; i < 100; i++) {
                    board.edit(likes -> likes.increment(1));
                }
                board.synced().get(60, SECONDS);
                assertThat(DocumentValues.read(store, KEY, -1).get("likes")).isEqualTo(JsonValue.of(100));
            }
            await().atMost(Duration.ofSeconds(60)).until(() -> Version.latest(store, KEY).sequenceNumber() > 100);
            try (StoredDocument stored = StoredDocument.open(store, KEY)) {
                assertThat(stored.values().get("likes")).isEqualTo(JsonValue.of(100));
                assertThat(stored.objects()).extracting(DocumentObject::name).containsExactly("root", "likes");
            }

            List<DocumentVersion> versions = client.versions("board").get(60, SECONDS);
            long likes = client.openVersion("board", versions.getFirst().id(), SECOND).get(60, SECONDS)
                    .read(SharedCounter::value);
            assertThat(likes).isPositive();
            assertThat(client.openVersion("board", versions.getLast().id(), SECOND).get(60, SECONDS)
                    .<Long>read(SharedCounter::value)).isZero();
            client.copy("board", versions.getFirst().id(), "copy").get(60, SECONDS);
            assertThat(client.open("copy", SECOND).get(60, SECONDS).<Long>read(SharedCounter::value)).isPositive();
        }
    }
}
