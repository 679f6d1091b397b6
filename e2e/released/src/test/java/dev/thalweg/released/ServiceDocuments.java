package dev.thalweg.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tasks.TaskManager;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.internal.InsecureTokens;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.EditingPeriod;
import dev.thalweg.jvm.HistoryPage;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.internal.HttpSyncTransport;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Reads the documents that entries of a manifest name from a running service, with clients on the JVM. */
final class ServiceDocuments {
    private static final long LIMIT_SECONDS = 30;
    private static final JsonObject USER = JsonObject.of("id", JsonValue.of("reader"));
    private static final Map<String, ChannelType<?>> TYPES = Map.ofEntries(
            Map.entry("SharedMap", SharedMap.TYPE), Map.entry("SharedDirectory", SharedDirectory.TYPE),
            Map.entry("SharedCell", SharedCell.TYPE), Map.entry("SharedCounter", SharedCounter.TYPE),
            Map.entry("ConsensusRegisterCollection", ConsensusRegisterCollection.TYPE),
            Map.entry("ConsensusQueue", ConsensusQueue.TYPE), Map.entry("TaskManager", TaskManager.TYPE),
            Map.entry("PactMap", PactMap.TYPE), Map.entry("SharedClaims", SharedClaims.TYPE),
            Map.entry("SharedPnCounter", SharedPnCounter.TYPE), Map.entry("SharedOrMap.TALLY", SharedOrMap.TALLY),
            Map.entry("SharedOrMap.REGISTER", SharedOrMap.REGISTER), Map.entry("SharedGCounter", SharedGCounter.TYPE),
            Map.entry("SharedGSet", SharedGSet.TYPE), Map.entry("SharedTwoPhaseSet", SharedTwoPhaseSet.TYPE),
            Map.entry("SharedOrSet", SharedOrSet.TYPE), Map.entry("SharedString", SharedString.TYPE),
            Map.entry("SharedMatrix", SharedMatrix.TYPE), Map.entry("SharedTree", SharedTree.TYPE));

    private ServiceDocuments() {}

    /** Returns the contents of a service document or of a local-first one, or the calls of a projection. */
    static JsonValue read(String address, JsonObject entry) throws Exception {
        return switch (String.valueOf(entry.optionalString("kind"))) {
            case "review" -> StoredReview.read(address, entry);
            case "projection" -> StoredReview.project(address, entry);
            default -> entry.has("structures") ? document(address, entry) : events(address, entry);
        };
    }

    /** Returns a token for the document of an entry. */
    static String token(JsonObject entry) throws ProtocolException {
        return new InsecureTokens(entry.string("key"), USER).sign(entry.string("tenant"), entry.string("id"),
                System.currentTimeMillis());
    }

    private static JsonValue document(String address, JsonObject entry) throws Exception {
        JsonObject structures = entry.object("structures");
        ContainerSchema.Builder schema = ContainerSchema.builder();
        for (int i = 0; i < structures.size(); i++) {
            schema.object(structures.name(i), TYPES.get(structures.string(structures.name(i))));
        }
        try (ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(address, entry.string("tenant")),
                new InsecureTokenProvider(entry.string("key"), "reader"))) {
            SharedDocument<Container> document = client
                    .openExisting(entry.string("id"), DocumentType.of(schema.build()))
                    .get(LIMIT_SECONDS, TimeUnit.SECONDS);
            int sequenceNumber = entry.integer("sequenceNumber", 0, Integer.MAX_VALUE);
            checkHistory(client, entry.string("id"));
            return document.read(container -> {
                assertThat(container.quarantined()).isEmpty();
                assertThat(container.sequenceNumber()).isGreaterThanOrEqualTo(sequenceNumber);
                Map<String, JsonValue> values = new TreeMap<>();
                container.initialObjects().forEach((name, object) -> values.put(name, object.snapshot()));
                return JsonObject.of(values);
            });
        }
    }

    /* Every edit has a user, and every period begins at a point that can be opened. */
    private static void checkHistory(ThalwegClient client, String id) throws Exception {
        HistoryPage page = client.history(id, null, 1000).get(LIMIT_SECONDS, TimeUnit.SECONDS);
        assertThat(page.next()).isNull();
        for (EditingPeriod period : page.periods()) {
            assertThat(period.users()).isNotEmpty().noneMatch(user -> user.id().isEmpty());
            // The creation, at the point 0, has no edits.
            if (period.sequenceNumber() > 0) {
                assertThat(client.changes(id, period.from(), period.sequenceNumber()).get(LIMIT_SECONDS,
                        TimeUnit.SECONDS)).isNotEmpty().allMatch(edit -> period.users().contains(edit.user()));
            }
            try (SharedDocument<Container> earlier = client
                    .openAt(id, period.from(), DocumentType.of(ContainerSchema.builder().build()))
                    .get(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                assertThat(earlier.sequenceNumber()).isEqualTo(period.from());
            }
        }
    }

    private static JsonValue events(String address, JsonObject entry) throws Exception {
        EventDocument<?> document = StoredEvents.empty(DocumentKind.read(entry.string("document")));
        String token = token(entry);
        try (JvmPlatform platform = new JvmPlatform()) {
            HttpSyncTransport hub = new HttpSyncTransport(platform.platform().http(), address, () -> token);
            sync(platform, document, hub);
            return platform.<JsonValue>call(() -> StoredEvents.contents(document)).get(LIMIT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static <C> void sync(JvmPlatform platform, EventDocument<C> document, HttpSyncTransport hub)
            throws Exception {
        platform.<SyncClient.SyncReport>ask(done -> new SyncClient<>(document, hub, SyncLimits.DEFAULT, changes -> {
        }).sync(done)).get(LIMIT_SECONDS, TimeUnit.SECONDS);
    }
}
