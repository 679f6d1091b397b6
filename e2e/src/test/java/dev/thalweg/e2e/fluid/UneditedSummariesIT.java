package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.e2e.support.StockClient;
import dev.thalweg.e2e.support.StockDocument;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.UneditedSummary;
import dev.thalweg.service.internal.retention.ServiceSummaries;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An unmodified Fluid client with the summaries that the service writes after many views, and marks as unedited. */
@Tag("interop")
class UneditedSummariesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(75);
    private static final Map<String, String> OBJECTS = Map.of("map", "map");
    private static final DocumentType<Container> ANY = DocumentType.of(ContainerSchema.builder().build());
    /* A summary is due after about 100. */
    private static final int MAX_VIEWS = 150;

    private final MemoryStore store = new MemoryStore();

    @Test
    void fluidReturnsEditsAndSummarizesAfterThem() throws Exception {
        try (ServiceSummaries summaries = new ServiceSummaries(new ServiceSummaries.Times(10, 1000, 60_000));
                ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), store,
                        outcomes -> new MemoryJournal(1_000_000));
                StockClient ada = StockClient.start(server.port(), "unedited");
                ThalwegClient ben = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ben"))) {
            summaries.start(server, store);
            StockDocument absent = ada.create(OBJECTS, "2");
            DocumentKey key = new DocumentKey("tinylicious", absent.attach());
            absent.call("map", "set", "before", 1);
            absent.saved();
            int edited = store.header(key).headSequenceNumber();
            absent.disconnect();
            await().atMost(PATIENCE).until(() -> Version.latest(store, key).sequenceNumber() >= edited);
            absent.call("map", "set", "offline", 2);

            viewUntilSummary(ben, key);
            String marked = viewUntilSummary(ben, key);
            ServerAccess.replicas(server).summaries().stop();

            StockDocument loaded = ada.open(key.documentId(), OBJECTS, "2");
            assertThat(loaded.call("map", "get", "before").toJson()).isEqualTo("1");
            absent.connect();
            absent.saved();
            await().atMost(PATIENCE).until(() -> loaded.call("map", "get", "offline").toJson().equals("2"));
            await().pollInterval(Duration.ofMillis(20)).atMost(PATIENCE).until(() -> {
                loaded.call("map", "set", "after", store.header(key).headSequenceNumber());
                return !Version.latest(store, key).id().equals(marked);
            });
            loaded.call("map", "set", "after", 3);
            loaded.saved();

            assertThat(UneditedSummary.marks(Version.latest(store, key).commit())).isFalse();
            String values = ben.read(key.documentId(), ANY, container -> {
                SharedMap map = container.object("map", SharedMap.TYPE);
                return map.get("before").toJson() + map.get("offline").toJson() + map.get("after").toJson();
            }).get(60, TimeUnit.SECONDS);
            assertThat(values).isEqualTo("123");
        }
    }

    /* Returns the id of the new summary. */
    private String viewUntilSummary(ThalwegClient viewer, DocumentKey key) throws Exception {
        String before = Version.latest(store, key).id();
        for (int views = 0; Version.latest(store, key).id().equals(before)
                || !UneditedSummary.marks(Version.latest(store, key).commit()); views++) {
            assertThat(views).as("views without a marked summary").isLessThan(MAX_VIEWS);
            try (SharedDocument<Container> view = viewer.openExisting(key.documentId(), ANY).get(60,
                    TimeUnit.SECONDS)) {
                await().pollInterval(Duration.ofMillis(2)).atMost(PATIENCE)
                        .until(() -> view.connectionState() == ConnectionState.CONNECTED);
            }
        }
        return Version.latest(store, key).id();
    }
}
