package dev.thalweg.e2e.fluid;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.e2e.support.StockClient;
import dev.thalweg.e2e.support.StockDocument;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Platform;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.session.DocumentTask;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.Caller;
import dev.thalweg.testkit.Models;
import dev.thalweg.testkit.ResultRecorder;
import dev.thalweg.testkit.Rng;
import dev.thalweg.testkit.StructureModel;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Clients edit at random while writes fail, the service restarts, and its replica is discarded. The service must refuse
 * nothing, and its replica must end equal to every client. {@code -Dthalweg.replica.cases} sets the number of seeds.
 */
/* The seed fixes the steps, but not the timing of the sockets. */
class ReplicaRandomIT {
    private static final int STEPS = 400;
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String TREE = "tree";
    private static final String LIST = "thalweg.Tasks";
    private static final String TASK = "thalweg.Task";
    private static final TreeSchema TASKS = new TreeSchema(FieldSchema.required(LIST),
            Map.of(LIST, new NodeSchema.ArrayNode(List.of(TASK)), TASK, new NodeSchema.ObjectNode(Map.of("text",
                    FieldSchema.required(TreeSchema.STRING), "done", FieldSchema.required(TreeSchema.BOOLEAN)))));
    /* The structures that Fluid has, too: the kinds of its client by the names of their models. */
    private static final Map<String, String> FLUID = Map.of("map", "map", "counter", "counter", "directory",
            "directory",
            "cell", "cell", "sharedString", "string", "matrix", "matrix", "registerCollection", "registers",
            "orderedCollection", "queue", "taskManager", "tasks", TREE, TREE);
    /* Beside Fluid's client, Thalweg's only insert text: MixedRun tells Fluid's own defects in these from Thalweg's. */
    private static final List<String> SIMPLE = List.of("sharedString", "matrix", "directory");

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("thalweg.replica.cases", 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theReplicaEqualsThalwegsClientsInAllStructures(int seed) throws Exception {
        try (Run run = new Run(seed, Models.all())) {
            run.play(null);
        }
    }

    @Tag("interop")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theReplicaEqualsFluidsClientsToo(int seed) throws Exception {
        try (Run run = new Run(seed, Models.all().stream().filter(model -> FLUID.containsKey(model.name())).toList());
                StockClient stock = StockClient.start(run.port, "replica")) {
            run.play(stock.open(run.id, FLUID, "2"));
        }
    }

    /** A structure in one of Thalweg's clients. */
    private record Part<C extends SharedObject<?, ?>>(StructureModel<C> model, C channel, Caller caller) {
        static <C extends SharedObject<?, ?>> Part<C> of(StructureModel<C> model, Container container) {
            C channel = container.object(model.name(), model.type());
            return new Part<>(model, channel, model.caller(channel, ResultRecorder.none()));
        }

        void edit(int step, Rng rng) {
            var unused = caller.call(step, model.generate(rng, channel));
        }
    }

    private record Client(Container container, List<Part<?>> parts) {}

    private static final class Run implements AutoCloseable, ServerMonitor {
        final int port;
        final String id;
        private final Rng rng;
        private final List<StructureModel<?>> models;
        private final MemoryStore stored = new MemoryStore();
        private final AtomicBoolean failing = new AtomicBoolean();
        private final List<String> refusals = new CopyOnWriteArrayList<>();
        private final JvmPlatform platform = new JvmPlatform();
        private final List<Client> clients = new ArrayList<>();
        private ThalwegServer server;

        Run(int seed, List<StructureModel<?>> models) throws Exception {
            rng = new Rng(seed);
            this.models = models;
            server = start(0);
            port = server.port();
            ContainerSchema.Builder builder = ContainerSchema.builder().object(TREE, SharedTree.TYPE);
            models.forEach(model -> builder.object(model.name(), model.type()));
            ContainerSchema schema = builder.build();
            id = join(platform.<String>ask(created -> {
                Container first = Container.create(services("first"), schema);
                first.object(TREE, SharedTree.TYPE).initialize(TASKS, new TreeContent.Elements(LIST, List.of()));
                add(first);
                first.attach(created);
            }));
            for (String user : List.of("second", "third")) {
                Container next = join(
                        platform.<Container>ask(loaded -> Container.load(services(user), id, schema, loaded)));
                join(platform.run(() -> add(next)));
            }
        }

        void play(@Nullable StockDocument fluid) throws Exception {
            int restart = rng.between(STEPS / 4, STEPS / 2);
            int failure = rng.between(STEPS / 2 + 1, STEPS - 50);
            for (int step = 1; step <= STEPS; step++) {
                int number = step;
                if (step == restart) {
                    server.close();
                    server = start(port);
                } else if (step == failure || fluid == null && rng.below(60) == 0) {
                    failing.set(true);
                } else if (rng.chance(3)) {
                    // It fails while the document is being restarted.
                    join(onDocument(document -> {
                        document.discardReplica();
                        return true;
                    }).exceptionally(closed -> false));
                } else if (fluid != null && rng.chance(30)) {
                    edit(fluid, step);
                } else {
                    join(platform.run(() -> act(rng.pick(clients), number, fluid != null)));
                }
                if (step % (STEPS / 4) == 0) {
                    compare(fluid);
                }
            }
            assertThat(failing).as("whether a write has still to fail").isFalse();
        }

        private void act(Client client, int step, boolean simply) {
            Container container = client.container();
            Part<?> part = rng.pick(client.parts());
            if (rng.chance(3)) {
                container.disconnect();
            } else if (rng.chance(10)) {
                container.connect();
            } else if (rng.chance(15)) {
                TreeNode tasks = Objects.requireNonNull(container.object(TREE, SharedTree.TYPE).root());
                tasks.insert(rng.below(tasks.size() + 1), List.of(
                        TreeContent.of(JsonObject.of("text", JsonValue.of("t" + step), "done", JsonValue.of(false)))));
            } else if (!simply || !SIMPLE.contains(part.model().name())) {
                part.edit(step, rng);
            } else {
                SharedString string = container.object("sharedString", SharedString.TYPE);
                string.insertText(rng.below(string.getLength() + 1), "t" + step);
            }
        }

        private void edit(StockDocument fluid, int step) {
            fluid.turn(List.of(rng.pick(List.of(StockDocument.line("map", "set", "a", step),
                    StockDocument.line("cell", "set", step), StockDocument.line("directory", "setIn", "/", "k", step),
                    StockDocument.line("directory", "makeFolder", "/", "f" + step % 3),
                    StockDocument.line("matrix", "insertRows", 0, 1), StockDocument.line("matrix", "insertCols", 0, 1),
                    StockDocument.line("sharedString", "insertText", 0, "f" + step),
                    StockDocument.line(TREE, "insert", 0, "f" + step))),
                    StockDocument.line("counter", "increment", 1)));
        }

        private void compare(@Nullable StockDocument fluid) {
            join(platform.run(() -> clients.forEach(client -> {
                client.container().connect();
                // A write for the failure that may be due.
                client.container().object("counter", SharedCounter.TYPE).increment(1);
            })));
            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20)).ignoreExceptions()
                    .failFast(() -> assertThat(refusals).isEmpty()).untilAsserted(() -> {
                        Map<String, JsonValue> replica = join(onDocument(document -> {
                            ContainerReplica state = Objects.requireNonNull(document.replica(), document.unreadable());
                            assertThat(state.container().quarantined()).isEmpty();
                            return state(state.container());
                        }));
                        join(platform.run(() -> clients.forEach(client -> {
                            assertThat(client.container().connectionState()).isEqualTo(ConnectionState.CONNECTED);
                            assertThat(client.container().dirty()).isFalse();
                            assertThat(state(client.container())).isEqualTo(replica);
                        })));
                        if (fluid != null) {
                            compare(fluid, replica);
                        }
                    });
            assertThat(refusals).isEmpty();
        }

        private static void compare(StockDocument fluid, Map<String, JsonValue> replica) throws Exception {
            assertThat(fluid.connection().get("dirty")).isEqualTo(JsonValue.of(false));
            JsonObject state = fluid.state();
            assertThat(state.get("counter")).isEqualTo(replica.get("counter"));
            assertThat(state.object("sharedString").get("text")).isEqualTo(replica.get("text"));
            assertThat(texts(state.array(TREE))).isEqualTo(texts((JsonArray) replica.get(TREE)));
            JsonObject map = state.object("map");
            JsonObject expected = (JsonObject) replica.get("entries");
            assertThat(map.size()).isEqualTo(expected.size());
            for (int i = 0; i < map.size(); i++) {
                assertThat(map.value(i)).isEqualTo(expected.get(map.name(i)));
            }
        }

        private static List<JsonValue> texts(JsonArray tasks) {
            return tasks.values().stream().map(task -> ((JsonObject) task).get("text")).toList();
        }

        private Map<String, JsonValue> state(Container container) {
            Map<String, JsonValue> state = new LinkedHashMap<>();
            models.forEach(model -> state.put(model.name(), shared(model, container)));
            state.put(TREE, container.object(TREE, SharedTree.TYPE).snapshot());
            state.put("text", JsonValue.of(container.object("sharedString", SharedString.TYPE).getText()));
            state.put("entries", container.object("map", SharedMap.TYPE).snapshot());
            return state;
        }

        private static <C extends SharedObject<?, ?>> JsonValue shared(StructureModel<C> model, Container container) {
            return model.shared(model.settled(model.state(container.object(model.name(), model.type()))));
        }

        private void add(Container container) {
            clients.add(
                    new Client(container, models.stream().<Part<?>>map(model -> Part.of(model, container)).toList()));
        }

        private <T> CompletableFuture<T> onDocument(DocumentTask<T> task) {
            return ServerAccess.run(server, new DocumentKey(ServiceEndpoint.DEVELOPMENT_TENANT, id), task);
        }

        private ContainerServices services(String user) {
            Platform real = platform.platform();
            return new ContainerServices(
                    new SocketIoServiceFactory(real,
                            ServiceEndpoint.at("http://127.0.0.1:" + port, ServiceEndpoint.DEVELOPMENT_TENANT),
                            new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, user)),
                    real.timers(), real.ids(), Replicas.TYPES, ContainerOptions.DEFAULT.withBackoff(5, 50),
                    ContainerServices.WRITER);
        }

        /* The store outlives the service, and fails to append when it is told to. */
        private ThalwegServer start(int on) throws Exception {
            DocumentStore store = (DocumentStore) Proxy.newProxyInstance(DocumentStore.class.getClassLoader(),
                    new Class<?>[] {DocumentStore.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("write")
                                && ((List<?>) arguments[0]).getFirst() instanceof StoreWrite.Append
                                && failing.getAndSet(false)) {
                            throw new StoreException("the disk has failed");
                        }
                        try {
                            return method.getName().equals("close") ? null : method.invoke(stored, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
            return ThalwegServer.start(
                    ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", on)).withMonitor(this), store,
                    outcomes -> new MemoryJournal());
        }

        @Override
        public void rejected(DocumentKey document, String reason) {
            refusals.add(reason);
        }

        @Override
        public void deferred(DocumentKey document, String reason) {
            // A replica that was loaded again asks clients to rebase what is concurrent to its summary.
            if (!reason.equals(Reasons.outdated().sentence())) {
                refusals.add(reason);
            }
        }

        /* Writes fail on purpose. */
        @Override
        public void failed(DocumentKey document, String message, Throwable cause) {}

        @Override
        public void close() throws Exception {
            platform.close();
            server.close();
        }
    }
}
