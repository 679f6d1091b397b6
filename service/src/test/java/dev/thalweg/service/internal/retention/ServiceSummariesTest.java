package dev.thalweg.service.internal.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.ChannelType;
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
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The service writes summaries after its clients have left. */
class ServiceSummariesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static DocumentType<SharedCounter> counter(ChannelType<SharedCounter> type) {
        return DocumentType.of(parts -> parts.object("count", type));
    }

    private static void edit(ThalwegClient client, String id, ChannelType<SharedCounter> type) throws Exception {
        try (SharedDocument<SharedCounter> document = client.open(id, counter(type)).get(60, TimeUnit.SECONDS)) {
            document.edit(counter -> counter.increment(3));
            document.synced().get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void writesMissingSummaries() throws Exception {
        ChannelType<SharedCounter> foreign = ChannelType.of("https://example.org/counter", "1",
                SharedCounter.TYPE::create, SharedCounter.TYPE::load);
        MemoryStore store = new MemoryStore();
        try (ServiceSummaries summaries = new ServiceSummaries(new ServiceSummaries.Times(10, 1000, 60_000));
                ThalwegServer server = ThalwegServer.start(ServerSettings
                        .of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)).withMonitor(summaries), store,
                        outcomes -> new MemoryJournal(1_000_000));
                ThalwegClient client = ThalwegClient.at(server.address(),
                        new InsecureTokenProvider("12345", "Ada"))) {
            summaries.start(server, store);
            edit(client, "known", SharedCounter.TYPE);
            edit(client, "foreign", foreign);
            DocumentKey known = new DocumentKey("tinylicious", "known");
            DocumentKey unknown = new DocumentKey("tinylicious", "foreign");
            await().atMost(PATIENCE).until(() -> Version.latest(store, known).sequenceNumber() > 0);
            await().atMost(PATIENCE).until(() -> summaries.waiting().containsKey(unknown));
            assertThat(summaries.waiting()).hasSize(1);
            assertThat(Version.latest(store, unknown).sequenceNumber()).isZero();

            int summarized = Version.latest(store, known).sequenceNumber();
            edit(client, "foreign", foreign);
            edit(client, "known", SharedCounter.TYPE);
            await().atMost(PATIENCE).until(() -> Version.latest(store, known).sequenceNumber() > summarized);
            assertThat(store.page(unknown, 0, Integer.MAX_VALUE, 1000, 1_000_000)).as("joins of the service")
                    .filteredOn(message -> message.json().contains("thalweg-service")).isEmpty();
            try (SharedDocument<SharedCounter> again = client.open("known", counter(SharedCounter.TYPE)).get(60,
                    TimeUnit.SECONDS)) {
                assertThat(again.<Long>read(SharedCounter::value)).isEqualTo(6);
            }
        }
    }
}
