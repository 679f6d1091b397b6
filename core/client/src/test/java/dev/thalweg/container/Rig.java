package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.RawJson;
import dev.thalweg.loopback.internal.LoopbackBackup;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.loopback.internal.LoopbackOptions;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An in-memory service and the clients of one document. */
public final class Rig {
    public static final ContainerSchema SCHEMA = ContainerSchema.builder().object("gauges", SharedMap.TYPE)
            .object("sandbags", SharedCounter.TYPE).build();
    public static final Client SUMMARIZER = ContainerServices.SUMMARIZER;

    public final LoopbackTimers timers = new LoopbackTimers(1_795_198_255_354.0);
    public final LoopbackIds ids = new LoopbackIds(7);
    public final LoopbackService service;
    public ContainerOptions options = ContainerOptions.DEFAULT;
    Runnable beforeRestore = () -> {};
    public ChannelTypes types = ChannelTypes.of(SharedMap.TYPE, SharedCounter.TYPE);
    public String documentId = "";
    /** Stands between each client and the service. */
    public UnaryOperator<ServiceFactory> front = link -> link;
    private ContainerSchema schema = SCHEMA;
    private boolean checked;

    public Rig() {
        this(LoopbackOptions.DEFAULT);
    }

    public Rig(LoopbackOptions options) {
        service = new LoopbackService(timers, ids, options);
    }

    /**
     * Creates a document with other initial objects.
     *
     * @param types the channel types of all clients
     */
    public Rig(ContainerSchema schema, ChannelType<?>... types) {
        this();
        this.schema = schema;
        this.types = ChannelTypes.of(types);
    }

    /** Makes the service check the batches of later clients, as the real one does. */
    public Rig checked() {
        checked = true;
        return this;
    }

    public LoopbackLink link() {
        return checked ? service.link(JsonObject.of("id", JsonValue.of("keeper")), List.of(Scopes.READ, Scopes.WRITE))
                : service.link();
    }

    /** Returns a client with a detached document. */
    public Peer detached() {
        LoopbackLink link = link();
        return new Peer(link, Container.create(services(link, ContainerServices.WRITER), schema));
    }

    /** Returns a connected client that has created the document. */
    public Peer create() {
        Peer peer = detached();
        attach(peer);
        return peer;
    }

    public void attach(Peer peer) {
        RecordedOutcome<String> box = new RecordedOutcome<>();
        peer.container.attach(box);
        service.settle();
        documentId = box.get();
    }

    /** Returns another connected client that has loaded the document. */
    public Peer join() {
        return join(ContainerServices.WRITER);
    }

    public Peer join(Client client) {
        Peer peer = load(client, schema);
        assertThat(peer.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
        return peer;
    }

    public Peer load(Client client, ContainerSchema schema) {
        LoopbackLink link = link();
        RecordedOutcome<Container> box = new RecordedOutcome<>();
        Container.load(services(link, client), documentId, schema, box);
        service.settle();
        return new Peer(link, box.get());
    }

    public ContainerServices services(LoopbackLink link, Client client) {
        return new ContainerServices(front.apply(link), timers, ids, types, options, client);
    }

    /** Creates a document with this tree as its first summary. */
    public void found(SummaryNode.Tree tree) {
        RecordedOutcome<String> box = new RecordedOutcome<>();
        service.link().create("", tree, box);
        service.settle();
        documentId = box.get();
    }

    /** Replaces the document by a new one with the same id, to which no client has connected. */
    public void recreate() {
        Peer creator = detached();
        RecordedOutcome<String> id = new RecordedOutcome<>();
        creator.container.attach(Outcome.then(id, created -> {
            creator.container.dispose();
            id.succeeded(created);
        }));
        service.settle();
        restore(LoopbackBackup.of(service, id.get()));
    }

    public LoopbackBackup backup() {
        return LoopbackBackup.of(service, documentId);
    }

    /** Restores the document. This takes time, so that later messages have other timestamps than the lost ones. */
    public void restore(LoopbackBackup backup) {
        service.advance(1);
        beforeRestore.run();
        backup.restore(service, documentId);
    }

    SequencedMessage lastSequenced() {
        List<SequencedMessage> log = service.log(documentId);
        return log.get(log.size() - 1);
    }

    /** Returns the recorded contents of all runtime operations. */
    public List<SequencedMessage> operations() {
        return service.log(documentId).stream().filter(message -> message.type() == MessageType.OP).toList();
    }

    /** A connection without a container, to send invalid messages. */
    public final class Raw implements DeltaListener {
        final LoopbackLink link = service.link();
        public final DeltaConnection connection;
        private int csn;
        @Nullable
        Connected connected;

        public Raw() {
            connection = link.open(documentId).connect(
                    new ConnectionRequest(ContainerServices.WRITER, ConnectionMode.WRITE, false), this);
            service.settle();
        }

        /** Sends runtime operations as one batch, each with its metadata or null. */
        public void submit(String... contentsAndMetadata) {
            List<DocumentMessage> batch = new ArrayList<>();
            for (int i = 0; i < contentsAndMetadata.length; i += 2) {
                String metadata = contentsAndMetadata[i + 1];
                batch.add(new DocumentMessage(++csn, service.sequenceNumber(documentId), MessageType.OP,
                        RawJson.of(new JsonString(contentsAndMetadata[i])),
                        metadata == null ? null : new RawJson(metadata), null));
            }
            connection.submit(batch);
            service.settle();
        }

        public void submit(DocumentMessage message) {
            csn++;
            connection.submit(List.of(message));
            service.settle();
        }

        public int nextCsn() {
            return csn + 1;
        }

        @Override
        public void connected(Connected now) {
            connected = now;
        }

        @Override
        public void operations(List<SequencedMessage> messages) {}

        @Override
        public void nacked(List<Nack> nacks) {
            throw new AssertionError(nacks.toString());
        }

        @Override
        public void signalled(Signal signal) {}

        @Override
        public void disconnected(Failure failure) {}
    }

    /** A container and its events. */
    public static final class Peer {
        public final LoopbackLink link;
        public final Container container;
        final List<ContainerEvent> events = new ArrayList<>();
        public final List<RejectedEdit> rejected = new ArrayList<>();

        public Peer(LoopbackLink link, Container container) {
            this.link = link;
            this.container = container;
            container.subscribe(events::add);
            container.onRejectedEdit(rejected::add);
        }

        public SharedMap gauges() {
            return container.object("gauges", SharedMap.TYPE);
        }

        public SharedCounter sandbags() {
            return container.object("sandbags", SharedCounter.TYPE);
        }

        public void set(String key, int value) {
            gauges().set(key, JsonValue.of(value));
        }

        public @Nullable JsonValue get(String key) {
            return gauges().get(key);
        }

        public <E extends ContainerEvent> List<E> events(Class<E> type) {
            return events.stream().filter(type::isInstance).map(type::cast).toList();
        }

        List<ConnectionState> states() {
            return events(ContainerEvent.ConnectionChanged.class).stream()
                    .map(ContainerEvent.ConnectionChanged::state).toList();
        }
    }

    public static void assertSame(Peer... peers) {
        for (Peer peer : peers) {
            assertThat(peer.gauges().snapshot()).isEqualTo(peers[0].gauges().snapshot());
            assertThat(peer.sandbags().snapshot()).isEqualTo(peers[0].sandbags().snapshot());
            assertThat(peer.container.pendingCount()).isZero();
            assertThat(peer.container.dirty()).isFalse();
            ChannelDriver.of(peer.gauges()).check();
            ChannelDriver.of(peer.sandbags()).check();
        }
    }
}
