package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.Version;
import dev.thalweg.service.internal.retention.ServiceSummaries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service is killed while it deletes old data. */
@Tag("processes")
@Tag("deep")
class KilledRetentionTest {
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));
    private static final List<String> IDS = IntStream.range(0, 10).mapToObj(i -> "poll-" + i).toList();
    private static final int EDITS = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private static DocumentKey key(String id) {
        return new DocumentKey("tinylicious", id);
    }

    private void write() throws Exception {
        SqliteStore store = SqliteStore.open(folder);
        try (ServiceSummaries summaries = new ServiceSummaries(new ServiceSummaries.Times(10, 1000, 60_000));
                ThalwegServer server = ThalwegServer.start(ServerSettings
                        .of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)).withMonitor(summaries), store,
                        outcomes -> new MemoryJournal(1_000_000));
                ThalwegClient client = ThalwegClient.at(server.address(),
                        new InsecureTokenProvider("12345", "Ada"))) {
            summaries.start(server, store);
            for (String id : IDS) {
                try (SharedDocument<SharedCounter> poll = client.open(id, TYPE).get(60, TimeUnit.SECONDS)) {
                    for (int i = 0; i < EDITS; i++) {
                        poll.edit(counter -> counter.increment(1));
                    }
                    poll.synced().get(60, TimeUnit.SECONDS);
                }
            }
            for (String id : IDS) {
                await().atMost(PATIENCE).until(() -> Version.latest(store, key(id)).sequenceNumber() > 0);
            }
        }
    }

    private static boolean isCut(SqliteStore store, String id) throws Exception {
        return store.messages(key(id), -1, 9999, 1).get(0).sequenceNumber() > 1;
    }

    @Test
    void keepsAllDocuments() throws Exception {
        write();
        String[] arguments = {"--port", "0", "--metrics", "off", "--data", folder.toString(), "--retention", "1s"};
        try (ServiceProcess service = ServiceProcess.start(Map.of(), arguments);
                SqliteStore store = SqliteStore.openForReading(folder)) {
            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1)).until(() -> isCut(store, IDS.get(0)));
            service.process().kill();
        }
        try (ServiceProcess service = ServiceProcess.start(Map.of(), arguments);
                SqliteStore store = SqliteStore.openForReading(folder);
                ThalwegClient client = ThalwegClient.at(service.address(),
                        new InsecureTokenProvider("12345", "Ben"))) {
            for (String id : IDS) {
                await().atMost(PATIENCE).until(() -> isCut(store, id));
                SharedDocument<SharedCounter> poll = client.open(id, TYPE).get(60, TimeUnit.SECONDS);
                assertThat(poll.<Long>read(SharedCounter::value)).isEqualTo(EDITS);
            }
        }
    }
}
