package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.e2e.support.StockClient;
import dev.thalweg.e2e.support.StockDocument;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.retention.CollectionScan;
import dev.thalweg.service.internal.retention.ServiceSummaries;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An unmodified Fluid client with a service that deletes old operations, or parts that nothing refers to. */
@Tag("interop")
@Tag("deep")
class RetentionIT {
    private static final Duration PATIENCE = Duration.ofSeconds(25);

    @Test
    void fluidClosesTheContainerAndLoadsItAgain() throws Exception {
        MemoryStore store = new MemoryStore();
        try (ServiceSummaries summaries = new ServiceSummaries(new ServiceSummaries.Times(10, 1000, 60_000));
                ThalwegServer server = ThalwegServer.start(ServerSettings
                        .of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)).withMonitor(summaries)
                        // The service would otherwise still have the deleted operations in memory.
                        .withLimits(ResourceLimits.DEFAULT.with(Limit.RECENT_OPERATIONS, 1)), store,
                        outcomes -> new MemoryJournal(1_000_000));
                StockClient ada = StockClient.start(server.port(), "retention");
                ThalwegClient ben = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ben"))) {
            StockDocument hers = ada.create(Map.of("map", "map"), "2");
            String id = hers.attach();
            hers.call("map", "set", "k", 1);
            hers.saved();
            hers.disconnect();

            SharedDocument<Container> his = ben
                    .openExisting(id, DocumentType.of(ContainerSchema.builder().build())).get(60, TimeUnit.SECONDS);
            his.edit(container -> container.object("map", SharedMap.TYPE).set("k", JsonValue.of(2)));
            his.synced().get(60, TimeUnit.SECONDS);
            DocumentKey key = new DocumentKey("tinylicious", id);
            int edited = store.header(key).headSequenceNumber();
            summaries.start(server, store);
            his.close();
            await().atMost(PATIENCE).until(() -> Version.latest(store, key).sequenceNumber() >= edited);
            assertThat(store.deleteMessages(key, Version.latest(store, key).sequenceNumber(), 9999)).isPositive();

            hers.connect();
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(hers.connection().toJson()).contains("\"closed\":true", "410"));
            StockDocument again = ada.open(id, Map.of("map", "map"), "2");
            await().atMost(PATIENCE).until(() -> again.call("map", "get", "k").toJson().equals("2"));
        }
    }

    @Test
    @SuppressWarnings("try")
    void fluidOpensEditsAndSummarizesADocumentFromWhichPartsWereRemoved() throws Exception {
        MemoryStore store = new MemoryStore();
        try (ServiceSummaries summaries = new ServiceSummaries(new ServiceSummaries.Times(10, 1000, 60_000));
                ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), store,
                        outcomes -> new MemoryJournal(1_000_000));
                StockClient ada = StockClient.start(server.port(), "collection")) {
            summaries.start(server, store);
            StockDocument hers = ada.create(Map.of("map", "map"), "2");
            DocumentKey key = new DocumentKey("tinylicious", hers.attach());
            for (String name : List.of("kept", "deleted")) {
                hers.make("map", name, "map", name);
                hers.upload("image of " + name, name, "image");
            }
            hers.call("map", "delete", "deleted");
            hers.saved();
            hers.dispose();
            try (CollectionScan unused = CollectionScan.start(server, store, Duration.ofSeconds(1))) {
                await().atMost(PATIENCE.multipliedBy(3)).until(() -> removed(store, key).contains("/_blobs/"));
            }
            ServerAccess.replicas(server).summaries().stop();
            String removed = removed(store, key);
            // The map, and the local id and storage id of its image.
            assertThat(removed.split(",", -1)).hasSize(3);

            StockDocument again = ada.open(key.documentId(), Map.of("map", "map"), "2");
            again.find("map", "kept", "map", "kept");
            assertThat(again.download("kept", "image")).isEqualTo("image of kept");
            String latest = Version.latest(store, key).id();
            await().pollInterval(Duration.ofMillis(20)).atMost(PATIENCE.multipliedBy(3)).until(() -> {
                again.call("kept", "set", "k", store.header(key).headSequenceNumber());
                return !Version.latest(store, key).id().equals(latest);
            });
            assertThat(removed(store, key).split("[\\[\\],]", -1))
                    .containsExactlyInAnyOrder(removed.split("[\\[\\],]", -1));
        }
    }

    private static String removed(MemoryStore store, DocumentKey key) throws Exception {
        SummaryNode.Tree state = new SummaryStore(new StagedObjects(store, key))
                .readWithoutAttachments(Version.latest(store, key).commit().tree()).tree("gc");
        return String.valueOf(state == null ? null : state.text("__deletedNodes"));
    }
}
