package dev.thalweg.e2e.fluid;

import static dev.thalweg.e2e.fluid.MixedContract.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.internal.TreeRebuild;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.jvm.tree.TypeName;
import dev.thalweg.platform.Platform;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fluid's client and the ES module follow a rebuild, and load it from the log and from a summary. */
@Tag("interop")
class RebuiltTreeIT {
    private static final Path MODULE = Path.of(System.getProperty("thalweg.root"), "web/target/module/thalweg-full.js");
    private static final ContainerSchema OBJECTS = ContainerSchema.builder().object("form", SharedTree.TYPE).build();

    record Part(@Identifier String id, String label) {}

    @TypeName("Product")
    record First(String name, int weight, String note, List<Part> parts) {}

    record Item(@Identifier String id, String label) {}

    @TypeName("Product")
    record Second(String name, String weight, boolean featured, List<Item> parts) {}

    private JvmPlatform machine;
    private ContainerServices services;
    private Container container;
    private ChildProcess clients;

    @Test
    void allClientsReadAndEditIt() throws Exception {
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                new MemoryStore()); JvmPlatform jvm = new JvmPlatform()) {
            String id = create(jvm, server.port());
            try (ChildProcess process = ProcessCommand.of("node", "rebuilt-tree.mjs", String.valueOf(server.port()), id,
                    MODULE.toString())
                    .folder(NpmProject.install("e2e/stock")).limit(Duration.ofMinutes(2)).startPiped()) {
                clients = process;
                ask("read 1 Pump 7 Seal Valve", "read");
                ask("edit 1", "edited");
                rebuild(Second.class,
                        new Second("Pump", "7.5", true, List.of(new Item("a", "Seal"), new Item("b", "Valve"))));
                ask("read 2 Pump \"7.5\" Seal Valve", "read");
                summarize(id);
                ask("read 2 Pump \"7.5\" Seal Valve", "read");
                ask("send 2", "2");
                ask("read 2 Offline1 \"7.5\" Seal Valve Fluid", "read");

                ask("edit 2", "edited");
                until(() -> container.object("form", SharedTree.TYPE).root().get("parts").size() == 3);
                rebuild(First.class, new First("Hose", 8, "long", List.of(new Part("a", "Clip"))));
                summarize(id);
                ask("read 1 Hose 8 Clip", "read");
                ask("send 1", "2");
                summarize(id);
                ask("read 1 Offline2 8 Clip Fluid", "read");
            }
        }
    }

    private String create(JvmPlatform jvm, int port) throws Exception {
        machine = jvm;
        Platform platform = jvm.platform();
        // Without noops, this client keeps each rebuild and its removed nodes in the summaries.
        services = new ContainerServices(
                new SocketIoServiceFactory(platform,
                        ServiceEndpoint.at("http://127.0.0.1:" + port, ServiceEndpoint.DEVELOPMENT_TENANT),
                        new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, "Cleo")),
                platform.timers(), platform.ids(), ChannelTypes.of(SharedTree.TYPE),
                ContainerOptions.DEFAULT.withNoop(Integer.MAX_VALUE, Integer.MAX_VALUE), ContainerServices.WRITER);
        return get(machine.<String>ask(outcome -> {
            container = Container.create(services, OBJECTS);
            TypedTree.over(container.object("form", SharedTree.TYPE), TreeTypes.of("shop", First.class))
                    .initialize(
                            new First("Pump", 7, "fragile", List.of(new Part("a", "Seal"), new Part("b", "Valve"))));
            container.attach(outcome);
        }));
    }

    private <R> void rebuild(Class<R> record, R value) throws Exception {
        TreeType<R> type = TreeTypes.of("shop", record);
        get(machine.run(() -> {
            SharedTree tree = container.object("form", SharedTree.TYPE);
            TreeRebuild.apply(tree, type.schema(), type.content(value));
            TypedTree.over(tree, type).root().update(old -> value);
            container.flush();
        }));
        until(() -> !container.dirty());
    }

    private void summarize(String id) throws Exception {
        get(machine.<SummaryReport>ask(outcome -> Container.summarize(services, id, outcome)));
    }

    private void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2)).until(() -> get(machine.call(condition)));
    }

    private void ask(String command, String answer) throws Exception {
        clients.writeLine(command);
        assertThat(clients.readLine()).as(() -> command + "\n" + clients.log()).isEqualTo(answer);
    }
}
