package dev.thalweg.e2e.fluid;

import static dev.thalweg.e2e.fluid.MixedContract.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeHistory;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Platform;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Edits and upgrades that Thalweg makes again, after Fluid's rule has dropped them, reach Fluid's client once. */
@Tag("interop")
@Tag("deep")
class TreeUpgradesIT {
    private static final ContainerSchema OBJECTS = ContainerSchema.builder().object("tree", SharedTree.TYPE).build();

    private JvmPlatform machine;
    private ChildProcess fluid;
    private Container container;
    private SharedTree tree;

    @Test
    @Timeout(600)
    void bothClientsEndWithAllEdits() throws Exception {
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                new MemoryStore());
                JvmPlatform jvm = new JvmPlatform();
                ChildProcess process = ProcessCommand.of("node", "tree-upgrades.mjs", String.valueOf(server.port()))
                        .folder(NpmProject.install("e2e/stock")).limit(Duration.ofMinutes(5)).startPiped()) {
            machine = jvm;
            fluid = process;
            Platform platform = jvm.platform();
            ContainerServices services = new ContainerServices(
                    new SocketIoServiceFactory(platform,
                            ServiceEndpoint.at("http://127.0.0.1:" + server.port(), ServiceEndpoint.DEVELOPMENT_TENANT),
                            new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, "Cleo")),
                    platform.timers(), platform.ids(), ChannelTypes.of(SharedTree.TYPE));
            String id = fluid.readLine();
            container = get(machine.<Container>ask(outcome -> Container.load(services, id, OBJECTS, outcome)));
            tree = get(machine.call(() -> container.object("tree", SharedTree.TYPE)));
            Awaitility.await().atMost(Duration.ofSeconds(120))
                    .until(() -> get(machine.call(container::connectionState)) == ConnectionState.CONNECTED);
            TreeHistory history = get(machine.call(() -> tree.history(9)));

            concurrently("upgrade 1", 1, "[['b','a']]", () -> {
                TreeNode list = tree.root().add(new TreeContent.Elements("upgrades.List", List.of()));
                list.add(TreeContent.of("a"));
                container.flush();
                list.add(TreeContent.of("b"));
                list.move(0, list, 1, 2);
            });
            concurrently("add c", 2, "[['a','c']]", () -> {
                upgrade(2);
                tree.root().get(0).remove(0, 1);
            });
            concurrently("upgrade 3", 3, "[['b','a','c'],'d']", () -> {
                upgrade(3);
                history.undo();
                tree.root().add(TreeContent.of("d"));
            });
            assertThat(get(machine.call(container::unsentEdits))).isEmpty();
            fluid.writeLine("end");
            assertThat(fluid.awaitExit()).as(fluid.log()).isZero();
        }
    }

    /* The client's thread waits for Fluid's command, so the edits are sent without its operation having been read. */
    private void concurrently(String command, int fields, String expected, Runnable edits) throws Exception {
        get(machine.run(() -> {
            ask(command);
            edits.run();
            container.flush();
        }));
        Awaitility.await().atMost(Duration.ofSeconds(120)).until(() -> !get(machine.call(container::dirty)));
        assertThat(ask("wait " + get(machine.call(container::sequenceNumber)) + " " + fields)).as(fluid::log)
                .isEqualTo(get(machine.call(() -> tree.snapshot().toJson()))).isEqualTo(expected.replace('\'', '"'));
    }

    private String ask(String command) {
        try {
            fluid.writeLine(command);
            return fluid.readLine();
        } catch (Exception e) {
            throw new IllegalStateException(fluid.log(), e);
        }
    }

    private void upgrade(int count) {
        Map<String, FieldSchema> fields = new HashMap<>();
        for (int i = 0; i < count; i++) {
            fields.put("f" + i, FieldSchema.optional(TreeSchema.STRING));
        }
        Map<String, NodeSchema> nodes = new HashMap<>(tree.schema().nodes());
        nodes.put("upgrades.Card", new NodeSchema.ObjectNode(fields));
        tree.upgradeSchema(new TreeSchema(tree.schema().root(), nodes));
    }
}
