package dev.thalweg.server;

import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ContainerClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** A service whose documents have real structures, with clients that write their operations by hand. */
final class ReplicaService implements AutoCloseable, ServerMonitor {
    /** The ids of the structures in {@link #SCHEMA}. */
    static final String MAP = "_C";
    static final String TEXT = "_E";
    static final String COUNTER = "_G";
    static final String TREE = "_I";
    static final String DIRECTORY = "_K";
    static final ContainerSchema SCHEMA = ContainerSchema.builder().object("map", SharedMap.TYPE)
            .object("text", SharedString.TYPE).object("counter", SharedCounter.TYPE).object("tree", SharedTree.TYPE)
            .object("directory", SharedDirectory.TYPE).build();

    final FaultyStore store = new FaultyStore(new MemoryStore());
    final AtomicInteger loads = new AtomicInteger();
    /** Its permit lets loads of replicas end. */
    final Semaphore loading = new Semaphore(1);
    final List<String> rejections = new CopyOnWriteArrayList<>();
    final List<String> deferrals = new CopyOnWriteArrayList<>();
    final List<Throwable> failures = new CopyOnWriteArrayList<>();
    final TestServer server;
    final ThalwegClient client;
    final ContainerClient containers;
    private final List<Writer> writers = new ArrayList<>();

    /** A connection in write mode. */
    static final class Writer {
        final RawClient socket;
        private int sent;

        Writer(RawClient socket) {
            this.socket = socket;
        }

        /** Sends a message that refers to the latest one, and returns its client sequence number. */
        int send(String contents, String metadata) throws Exception {
            socket.submit(RawClient.message("op", ++sent, -1, JsonValue.of(contents)).with("metadata",
                    JsonValue.parse(metadata)));
            return sent;
        }

        /** Sends a message and waits until it is sequenced. */
        JsonObject accepted(String contents, String metadata) throws Exception {
            int number = send(contents, metadata);
            return socket.op(op -> socket.clientId().equals(RawClient.text(op, "clientId"))
                    && RawClient.number(op, "clientSequenceNumber") == number);
        }

        JsonObject accepted(String contents) throws Exception {
            return accepted(contents, "{}");
        }

        /** Sends a message and returns the code and the text of the nack. */
        String refused(String contents, String metadata) throws Exception {
            send(contents, metadata);
            return nack();
        }

        String refused(String contents) throws Exception {
            return refused(contents, "{}");
        }

        String nack() throws Exception {
            JsonObject nack = socket.nack();
            return RawClient.number(nack, "code") + " " + nack.string("message");
        }
    }

    ReplicaService(ResourceLimits limits) throws Exception {
        server = TestServer.start(store, ServerSettings.of(ServerOptions.DEFAULT).withLimits(limits).withMonitor(this));
        client = ThalwegClient.at(server.started().access(DocumentAccess.writer(TestServer.TENANT, "backend")));
        containers = containers(server, "backend");
    }

    /** Returns a client in the process of a server. */
    static ContainerClient containers(TestServer server, String user) {
        JvmPlatform machine = new JvmPlatform();
        var service = server.started().access(DocumentAccess.writer(TestServer.TENANT, user)).apply(machine.platform());
        return new ContainerClient(machine::ask, machine::close, ContainerClient.services(machine.platform(), service,
                ChannelTypes.of(DataTypes.all().toArray(ChannelType<?>[]::new))));
    }

    /** Returns the envelope of an operation of a structure. */
    static String edit(String channel, String operation) {
        return "{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"type\":\"op\",\"content\":"
                + "{\"address\":\"" + channel + "\",\"contents\":" + operation + "}}}}";
    }

    /** Returns the envelope that sets a key of the map to JSON. */
    static String set(String key, String json) {
        return edit(MAP,
                "{\"type\":\"set\",\"key\":\"" + key + "\",\"value\":{\"type\":\"Plain\",\"value\":" + json + "}}");
    }

    /** Creates a document without clients. */
    String create() {
        Container container = join(containers.createContainer(SCHEMA));
        String id = join(containers.attach(container));
        join(containers.run(container::dispose));
        return id;
    }

    Writer writer(String id, String user) throws Exception {
        return writer(id, user, Scopes.ALL);
    }

    Writer writer(String id, String user, List<String> scopes) throws Exception {
        RawClient socket = RawClient.open(server);
        JsonObject claims = TestTokens.claims(TestServer.TENANT, id, scopes, System.currentTimeMillis() / 1000 + 3600);
        socket.connect(id, "write",
                TestTokens.sign("HS256", claims.with("user", JsonObject.of("id", JsonValue.of(user))), "12345"), true,
                null);
        socket.accepted();
        socket.op(op -> RawClient.isType(op, "join") && op.toJson().contains(socket.clientId()));
        writers.add(new Writer(socket));
        return writers.getLast();
    }

    /** Returns the keys of the map in the service's replica. */
    List<String> keys(String id) {
        return join(server.started().run(new DocumentKey(TestServer.TENANT, id), document -> Objects
                .requireNonNull(document.replica()).container().object("map", SharedMap.TYPE).keys().stream().sorted()
                .toList()));
    }

    /** Returns the operations in the log. */
    List<JsonObject> operations(String id) throws Exception {
        return server.deltas(id, 0, Integer.MAX_VALUE).stream().filter(op -> RawClient.isType(op, "op")).toList();
    }

    @Override
    public void replicaLoaded(DocumentKey document, long nanos) {
        loading.acquireUninterruptibly();
        loading.release();
        loads.incrementAndGet();
    }

    @Override
    public void rejected(DocumentKey document, String reason) {
        rejections.add(reason);
    }

    @Override
    public void deferred(DocumentKey document, String reason) {
        deferrals.add(reason);
    }

    @Override
    public void failed(DocumentKey document, String message, Throwable cause) {
        failures.add(cause);
    }

    @Override
    public void close() throws Exception {
        writers.forEach(writer -> writer.socket.cut());
        containers.close();
        client.close();
        server.close();
    }
}
