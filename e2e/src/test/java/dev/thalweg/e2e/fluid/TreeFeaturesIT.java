package dev.thalweg.e2e.fluid;

import static dev.thalweg.e2e.fluid.MixedContract.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Platform;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * After each step of {@code tree-features.mjs}, Thalweg reads the trees of Fluid's clients, edits them and writes a
 * summary, which one of Fluid's clients then loads.
 */
@Tag("interop")
class TreeFeaturesIT {
    private static final ContainerSchema OBJECTS = ContainerSchema.builder().object("tree", SharedTree.TYPE)
            .object("map", SharedMap.TYPE).object("matrix", SharedMatrix.TYPE).build();

    private final List<String> attachments = new ArrayList<>();
    private JvmPlatform machine;
    private ContainerServices services;
    private boolean chunks;

    @Test
    @Timeout(600)
    void laterTreesConstraintsChunksDepthAndGarbageCollection() throws Exception {
        List<String> steps = new ArrayList<>();
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                new MemoryStore());
                JvmPlatform jvm = new JvmPlatform();
                ChildProcess fluid = ProcessCommand
                        .of("node", "--max-old-space-size=512", "tree-features.mjs", String.valueOf(server.port()))
                        .folder(NpmProject.install("e2e/stock")).limit(Duration.ofMinutes(5)).startPiped()) {
            machine = jvm;
            Platform platform = jvm.platform();
            services = new ContainerServices(
                    new SocketIoServiceFactory(platform,
                            ServiceEndpoint.at("http://127.0.0.1:" + server.port(), ServiceEndpoint.DEVELOPMENT_TENANT),
                            new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, "Cleo")),
                    platform.timers(), platform.ids(),
                    ChannelTypes.of(SharedTree.TYPE, SharedMap.TYPE, SharedMatrix.TYPE));
            for (String line = fluid.readLine(); line != null; line = fluid.readLine()) {
                JsonObject step = (JsonObject) JsonValue.parse(line);
                steps.add(step.string("name"));
                fluid.writeLine(String.valueOf(readEditAndSummarize(step)));
            }
            assertThat(fluid.awaitExit()).as(fluid.log()).isZero();
        }
        assertThat(steps).containsExactly("attached later", "summarized", "deep", "collected", "attached later",
                "summarized", "constrained", "collected");
        assertThat(chunks).as("a summary had incremental chunks").isTrue();
    }

    /* Returns the sequence number of the edits. */
    private int readEditAndSummarize(JsonObject step) throws Exception {
        String name = step.string("name");
        String id = step.string("id");
        String path = step.string("later");
        SummaryNode.Tree summary = get(
                machine.<StoredSummary>ask(outcome -> services.service().open(id).latestSummary(outcome))).tree();
        chunks |= summary.tree(".channels").tree("A").tree(".channels").entries().values().stream()
                .map(channel -> ((SummaryNode.Tree) channel).tree("indexes"))
                .anyMatch(indexes -> indexes != null && indexes.tree("Forest").tree("0") != null);
        if (name.equals("collected")) {
            assertThat(summary.tree("gc").text("__gc_root")).contains(attachments)
                    .doesNotContain("unreferencedTimestampMs");
            attachments.clear();
        }
        Container container = get(machine.<Container>ask(outcome -> Container.load(services, id, OBJECTS, outcome)));
        SharedTree tree = get(machine.call(() -> container.object("tree", SharedTree.TYPE)));
        SharedTree later = get(machine.call(() -> container.channel(path, SharedTree.TYPE)));
        assertThat(get(machine.call(container::quarantined))).as(name).isEmpty();
        assertThat(get(machine.call(() -> JsonArray.of(tree.snapshot(), later.snapshot())))).as(name)
                .isEqualTo(step.array("trees"));
        if (name.equals("deep") || name.equals("constrained")) {
            // Fluid's last summary has references from before these handles, and its clients see no edit that adds them.
            List<Handle> handles = List.of(upload(container), upload(container), upload(container));
            get(machine.run(() -> {
                tree.root().add(TreeContent.of(handles.get(0)));
                container.object("map", SharedMap.TYPE).set("file", handles.get(1).toJson());
                SharedMatrix matrix = container.object("matrix", SharedMatrix.TYPE);
                matrix.insertRows(0, 1);
                matrix.insertCols(0, 1);
                matrix.setCell(0, 0, handles.get(2).toJson());
            }));
        }
        get(machine.run(() -> {
            later.root().move(0, later.root(), 1, 2);
            later.root().add(TreeContent.of(name));
        }));
        Awaitility.await().atMost(Duration.ofSeconds(120)).until(() -> !get(machine.call(container::dirty)));
        int edited = get(machine.call(container::sequenceNumber));
        get(machine.run(container::dispose));
        if (!name.equals("summarized")) {
            get(machine.<SummaryReport>ask(outcome -> Container.summarize(services, id, outcome)));
        }
        return edited;
    }

    private Handle upload(Container container) {
        byte[] content = {(byte) attachments.size()};
        Handle handle = get(machine.<Handle>ask(outcome -> container.uploadBlob(content, outcome)));
        attachments.add(handle.path());
        return handle;
    }
}
