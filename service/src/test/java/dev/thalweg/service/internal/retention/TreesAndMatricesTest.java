package dev.thalweg.service.internal.retention;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.copy.DocumentObject;
import dev.thalweg.service.internal.copy.DocumentValues;
import dev.thalweg.service.internal.copy.StoredDocument;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Trees and matrices in documents of the JVM: undo, summaries of the service, versions, copies and exports. */
class TreesAndMatricesTest {
    private record Plan(SharedTree tree, SharedMatrix table) {
        TreeNode stops() {
            return Objects.requireNonNull(tree.root());
        }

        String text() {
            return stops().toJson().toJson() + " " + table.rowCount();
        }
    }

    private static final DocumentType<Plan> TYPE = DocumentType
            .of(parts -> new Plan(parts.object("stops", SharedTree.TYPE), parts.object("table", SharedMatrix.TYPE)));
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("ferry.Stops"),
            Map.of("ferry.Stops", new NodeSchema.ArrayNode(List.of(TreeSchema.STRING))));
    private static final DocumentKey KEY = new DocumentKey("tinylicious", "ferry");

    private final MemoryStore store = new MemoryStore();
    private ThalwegServer server;
    private ThalwegClient client;
    private SharedDocument<Plan> ferry;

    @BeforeEach
    void start() throws Exception {
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)), store,
                outcomes -> new MemoryJournal(1_000_000));
        client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"));
        ferry = get(client.open("ferry", TYPE,
                plan -> plan.tree.initialize(SCHEMA, TreeContent.of(JsonArray.ofStrings(List.of("north"))))));
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    @Test
    void anEditOfBothIsOneStep() {
        ferry.edit(plan -> {
            plan.stops().add(TreeContent.of("south"));
            plan.table.insertRows(0, 2);
            plan.stops().move(0, plan.stops(), 1, 2);
        });
        assertThatThrownBy(() -> ferry.edit(plan -> {
            plan.stops().remove(0, 1);
            plan.stops().add(TreeContent.of(7));
        })).isInstanceOf(IllegalArgumentException.class);

        for (int i = 0; i < 2; i++) {
            assertThat(ferry.undo()).isTrue();
            assertThat(ferry.<String>read(Plan::text)).isEqualTo("[\"north\"] 0");
            assertThat(ferry.undo()).isFalse();
            assertThat(ferry.redo()).isTrue();
            assertThat(ferry.<String>read(Plan::text)).isEqualTo("[\"south\",\"north\"] 2");
        }
    }

    @Test
    void theServiceSummarizesExportsAndCopiesThem() throws Exception {
        ferry.edit(plan -> {
            plan.stops().add(TreeContent.of("south"));
            plan.table.insertRows(0, 2);
            plan.table.insertCols(0, 1);
            plan.table.setCell(1, 0, JsonValue.of(6));
        });
        get(ferry.synced());
        get(ServerAccess.run(server, KEY, OpenDocument::summarize));
        await().atMost(Duration.ofSeconds(60)).until(() -> Version.latest(store, KEY).sequenceNumber() > 0);
        String version = get(client.versions("ferry")).get(0).id();
        ferry.edit(plan -> plan.stops().remove(0, 1));
        get(ferry.synced());

        assertThat(DocumentValues.read(store, KEY, -1)).isEqualTo(JsonValue.parse("""
                {"stops":["south"],"table":{"rowCount":2,"colCount":1,"cells":[[1,0,6]]}}"""));
        try (StoredDocument stored = StoredDocument.open(store, KEY)) {
            assertThat(stored.objects()).as("what the console shows").filteredOn(DocumentObject::known)
                    .extracting(DocumentObject::name).containsExactlyInAnyOrder("stops", "table");
        }
        assertThat(get(client.openVersion("ferry", version, TYPE)).<String>read(Plan::text))
                .isEqualTo("[\"north\",\"south\"] 2");

        SharedDocument<Plan> copy = get(client.openExisting(get(client.copy("ferry", version)), TYPE));
        copy.edit(plan -> {
            plan.stops().move(0, plan.stops(), 1, 2);
            plan.table.removeRows(0, 1);
        });
        get(copy.synced());
        assertThat(DocumentValues.read(store, new DocumentKey("tinylicious", copy.id()), -1)).isEqualTo(JsonValue.parse("""
                {"stops":["south","north"],"table":{"rowCount":1,"colCount":1,"cells":[[0,0,6]]}}"""));
    }
}
