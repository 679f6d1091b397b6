package dev.thalweg.server.client;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.dds.tasks.TaskManager;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.DocumentVersion;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Earlier versions of documents, at a real server. */
class VersionsTest {
    /** The DDSes whose state refers to sequence numbers or clients, and a map. */
    private record Plan(SharedMap map, SharedDirectory directory, ConsensusRegisterCollection registers,
            SharedClaims claims, PactMap pacts, TaskManager tasks, ConsensusQueue queue, SharedOrMap prices) {
        static final DocumentType<Plan> TYPE = DocumentType.of(parts -> new Plan(parts.object("map", SharedMap.TYPE),
                parts.object("directory", SharedDirectory.TYPE),
                parts.object("registers", ConsensusRegisterCollection.TYPE),
                parts.object("claims", SharedClaims.TYPE), parts.object("pacts", PactMap.TYPE),
                parts.object("tasks", TaskManager.TYPE), parts.object("queue", ConsensusQueue.TYPE),
                parts.object("prices", SharedOrMap.REGISTER)));

        /** Writes a value to all of them. */
        void write(int number) {
            JsonValue value = JsonValue.of(number);
            map.set("key", value);
            var folder = directory.getSubDirectory("folder");
            (folder == null ? directory.createSubDirectory("folder") : folder).set("key", value);
            registers.write("key", value);
            claims.compareAndSet("key", value, outcome -> {
            });
            pacts.set("key", value);
            prices.set("key", value);
        }

        List<JsonValue> values() {
            var folder = directory.getSubDirectory("folder");
            List<JsonValue> values = new ArrayList<>();
            values.add(map.get("key"));
            values.add(folder == null ? null : folder.get("key"));
            values.add(registers.read("key"));
            values.add(claims.holder("key"));
            values.add(pacts.get("key"));
            values.add(prices.register("key"));
            return values;
        }

        List<String> snapshots() {
            return List.of(map.snapshot().toJson(), directory.snapshot().toJson(), registers.snapshot().toJson(),
                    claims.snapshot().toJson(), queue.snapshot().toJson(), prices.snapshot().toJson());
        }
    }

    private static final int ROUNDS = 5;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private ThalwegServer server;

    @BeforeEach
    void start() throws Exception {
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)),
                new MemoryStore(), outcomes -> new MemoryJournal());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
        server.close();
    }

    private ThalwegClient client(String user) {
        ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", user));
        opened.add(client);
        return client;
    }

    private static void soon(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(20)).until(condition);
    }

    private static List<JsonValue> all(int number) {
        return Collections.nCopies(6, JsonValue.of(number));
    }

    private void summarize(String id) throws Exception {
        try (ThalwegClient summarizer = ThalwegClient.at(
                ServiceEndpoint.at(server.address(), ServiceEndpoint.DEVELOPMENT_TENANT),
                new InsecureTokenProvider("12345", "Summarizer"),
                ChannelTypes.of(DataTypes.all().toArray(ChannelType<?>[]::new)), ContainerServices.SUMMARIZER)) {
            SharedDocument<Container> document = get(summarizer.openExisting(id, DocumentType.of(Plan.TYPE.schema())));
            await().until(() -> document.connectionState() == ConnectionState.CONNECTED);
            get(document.<SummaryReport>ask(Container::summarize));
        }
    }

    @Test
    void anEarlierVersionCanBeReadAndCopied() throws Exception {
        Instant begin = Instant.now().minusSeconds(2);
        ThalwegClient ada = client("Ada");
        SharedDocument<Plan> plan = get(ada.open("plan", Plan.TYPE));
        for (int round = 1; round <= ROUNDS; round++) {
            int value = round;
            plan.edit(now -> now.write(value));
            get(plan.synced());
            soon(() -> plan.read(now -> now.values().equals(all(value))));
        }
        plan.edit(now -> {
            now.tasks().subscribe("pump");
            now.queue().add(JsonValue.of("first"));
            now.queue().add(JsonValue.of("second"));
        });
        get(plan.synced());
        plan.edit(now -> now.queue().acquire(job -> {
        }));
        soon(() -> plan.read(now -> now.tasks().assigned("pump") && now.queue().size() == 1));
        SharedDocument<Container> whole = get(client("Bob").open("plan", DocumentType.of(Plan.TYPE.schema())));
        byte[] photo = {1, 2, 3, -4};
        Handle handle = get(whole.<Handle>ask((container, answer) -> container.uploadBlob(photo, answer)));
        summarize("plan");
        plan.edit(now -> now.write(99));
        get(plan.synced());
        // The pact also needs Bob's consent.
        soon(() -> plan.read(now -> now.values().equals(all(99))));

        List<DocumentVersion> versions = get(ada.versions("plan"));
        assertThat(versions).hasSize(2);
        assertThat(versions.get(0).sequenceNumber()).isGreaterThan(ROUNDS);
        assertThat(versions.get(1).sequenceNumber()).isZero();
        assertThat(versions.get(0).time()).isBetween(begin, Instant.now().plusSeconds(1));

        String latest = versions.get(0).id();
        SharedDocument<Plan> earlier = get(ada.openVersion("plan", latest, Plan.TYPE));
        assertThat(earlier.<List<JsonValue>>read(Plan::values)).isEqualTo(all(ROUNDS));
        assertThat(earlier.<Integer>read(now -> now.queue().jobs().size())).isEqualTo(1);
        assertThat(earlier.connectionState()).isEqualTo(ConnectionState.DISCONNECTED);
        assertThatThrownBy(() -> earlier.edit(now -> now.write(0))).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("read-only");
        SharedDocument<Plan> initial = get(ada.openVersion("plan", versions.get(1).id(), Plan.TYPE));
        assertThat(initial.<JsonValue>read(now -> now.map().get("key"))).isNull();

        assertThat(get(ada.copy("plan", latest, "copy"))).isEqualTo("copy");
        SharedDocument<Plan> adas = get(ada.open("copy", Plan.TYPE));
        SharedDocument<Plan> bobs = get(client("Cy").open("copy", Plan.TYPE));
        assertThat(adas.<List<JsonValue>>read(Plan::values)).isEqualTo(all(ROUNDS));
        assertThat(adas.<Integer>read(now -> now.queue().size())).isEqualTo(2);
        assertThat(adas.<List<String>>read(now -> now.tasks().queue("pump"))).isEmpty();
        adas.edit(now -> now.write(7));
        get(adas.synced());
        soon(() -> bobs.read(now -> now.values().equals(all(7))));
        bobs.edit(now -> now.write(8));
        get(bobs.synced());
        soon(() -> adas.read(now -> now.values().equals(all(8))));
        assertThat(adas.<List<String>>read(Plan::snapshots)).isEqualTo(bobs.<List<String>>read(Plan::snapshots));
        SharedDocument<Container> copy = get(client("Dan").open("copy", DocumentType.of(Plan.TYPE.schema())));
        assertThat(get(copy.<byte[]>ask((container, answer) -> container.readBlob(handle, answer)))).isEqualTo(photo);
        summarize("copy");
        assertThat(get(ada.versions("copy"))).hasSize(2);
        assertThat(plan.<List<JsonValue>>read(Plan::values)).isEqualTo(all(99));
    }

    @Test
    void errorsNameTheDocumentOrVersion() throws Exception {
        ThalwegClient ada = client("Ada");
        get(ada.open("plan", Plan.TYPE));
        String initial = get(ada.versions("plan")).get(0).id();
        String other = "0".repeat(40);
        assertThatThrownBy(() -> get(ada.openVersion("plan", other, Plan.TYPE))).cause()
                .isInstanceOf(ServiceException.class).hasMessageContaining("document plan has no version " + other);
        assertThatThrownBy(() -> get(ada.copy("plan", initial, "plan"))).cause().isInstanceOf(ServiceException.class)
                .hasMessageContaining("409");
        assertThatThrownBy(() -> get(ada.versions("nothing"))).cause().isInstanceOf(ServiceException.class)
                .hasMessageContaining("404");
        assertThat(get(ada.open(get(ada.copy("plan", initial)), Plan.TYPE)).id()).isNotEqualTo("plan");
    }
}
