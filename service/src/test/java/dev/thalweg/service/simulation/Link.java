package dev.thalweg.service.simulation;

import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.internal.LocalFirstService;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The network between one program and the service. Each socket and request is in order, or is lost as a whole. */
final class Link implements LocalFirstService, HistoryService {
    private static final Failure LOST = Failure.temporary(0, "no network");

    /** What has restricted a connection when the service rejected one of its edits. */
    record Refusal(Role role, boolean locked, boolean closed) {
        boolean restricts() {
            return role != Role.EDITOR || locked || closed;
        }
    }

    /** The latest rejection with each reason. */
    final Map<String, Refusal> refusals = new HashMap<>();
    /** Whether a role or a lock has restricted one of its connections. */
    boolean restricted;
    /** The last sequence number when the service last listed edits for a projection. */
    int editsAskedAt;
    /** Milliseconds in each direction. */
    int latency = 15;

    private final World world;
    private final Scheduler.Program client;
    private final User user;
    private final Tab tab;
    private final Oracle.Restore restore;
    private final List<Stream> streams = new ArrayList<>();
    private boolean offline;
    private Role token;

    /** The tab and the restore are null unless the program is one. */
    Link(World world, Scheduler.Program client, User user, Tab tab, Oracle.Restore restore) {
        this.world = world;
        this.client = client;
        this.user = user;
        this.tab = tab;
        this.restore = restore;
        token = Role.EDITOR;
        world.links.add(this);
    }

    /** Loses all that is on its way. */
    void cut() {
        List.copyOf(streams).forEach(Stream::lose);
    }

    void cutIfOf(User other) {
        if (user == other) {
            cut();
        }
    }

    /** Returns whether that is a change. */
    boolean setOffline(boolean value) {
        boolean changes = offline != value;
        offline = value;
        if (offline) {
            cut();
        }
        return changes;
    }

    @Override
    public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        Stream stream = new Stream(outcome::failed);
        stream.up(() -> stream.service().create(documentId, summary, stream.answer(outcome)));
    }

    @Override
    public DocumentService open(String documentId) {
        return this;
    }

    @Override
    public String documentId() {
        return Node.KEY.documentId();
    }

    @Override
    public boolean isReadOnly() {
        return token == Role.VIEWER;
    }

    @Override
    public List<String> scopes() {
        return token.scopes;
    }

    @Override
    public DeltaConnection connect(ConnectionRequest request, DeltaListener listener) {
        return new Socket(request, listener);
    }

    @Override
    public void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome) {
        request(outcome, (service, answer) -> service.deltas(from, to, answer));
    }

    @Override
    public void latestSummary(Outcome<StoredSummary> outcome) {
        request(outcome, DocumentService::latestSummary);
    }

    @Override
    public void summary(String version, Outcome<StoredSummary> outcome) {
        request(outcome, (service, answer) -> service.summary(version, answer));
    }

    @Override
    public void versions(int count, Outcome<List<SummaryVersion>> outcome) {
        request(outcome, (service, answer) -> service.versions(count, answer));
    }

    @Override
    public void history(HistoryRequest request, JsonObject arguments, Outcome<JsonObject> outcome) {
        request(outcome, (service, answer) -> HistoryService.request(service, request, arguments, answer));
    }

    @Override
    public void uploadSummary(SummaryNode.Tree tree, String parent, Outcome<String> outcome) {
        request(outcome, (service, answer) -> service.uploadSummary(tree, parent, answer));
    }

    @Override
    public void createBlob(byte[] bytes, Outcome<String> outcome) {
        request(outcome, (service, answer) -> service.createBlob(bytes, answer));
    }

    @Override
    public void readBlob(String id, Outcome<byte[]> outcome) {
        request(outcome, (service, answer) -> service.readBlob(id, answer));
    }

    @Override
    public void manage(ManagementRequest request, String target, JsonObject arguments, Outcome<JsonObject> outcome) {
        Stream stream = new Stream(outcome::failed);
        stream.up(() -> {
            editsAskedAt = request == ManagementRequest.EDITS ? world.head() : editsAskedAt;
            stream.answer(outcome).succeeded(world.backend.manage(request, target, arguments));
        });
    }

    @Override
    public dev.thalweg.sync.internal.Link.Transport transport(String name) {
        throw new UnsupportedOperationException("local-first documents are not simulated");
    }

    @Override
    public String userName() {
        return user.name;
    }

    private <T> void request(Outcome<T> outcome, BiConsumer<DocumentService, Outcome<T>> call) {
        Stream stream = new Stream(outcome::failed);
        stream.up(() -> call.accept(stream.service().open(documentId()), stream.answer(outcome)));
    }

    /** A TCP connection. */
    private final class Stream {
        final Node node = world.node;
        final Role role = user.role();
        Runnable closeAtService = () -> {};

        private final Consumer<Failure> failed;
        private double lastUp;
        private double lastDown;
        private boolean lost;
        private boolean ended;

        Stream(Consumer<Failure> failed) {
            this.failed = failed;
            streams.add(this);
            if (offline || client.ended()) {
                lose();
            } else {
                token = role;
            }
        }

        ServiceFactory service() {
            return node.access(user, role);
        }

        void up(Runnable task) {
            lastUp = Math.max(lastUp, client.now() + latency);
            node.threads.schedule(lastUp - client.now(), () -> {
                if (!lost) {
                    task.run();
                }
            });
        }

        void down(Runnable task) {
            lastDown = Math.max(lastDown, client.now() + latency);
            client.schedule(lastDown - client.now(), () -> {
                if (!lost && !ended) {
                    task.run();
                }
            });
        }

        void lose() {
            lost = true;
            streams.remove(this);
            node.threads.schedule(latency, () -> closeAtService.run());
            client.schedule(1, () -> fail(LOST));
        }

        void fail(Failure failure) {
            if (!ended) {
                ended = true;
                failed.accept(failure);
            }
        }

        <T> Outcome<T> answer(Outcome<T> outcome) {
            return new Outcome<>() {
                @Override
                public void succeeded(T value) {
                    last(() -> outcome.succeeded(value));
                }

                @Override
                public void failed(Failure failure) {
                    last(() -> fail(failure));
                }
            };
        }

        void last(Runnable task) {
            down(() -> {
                streams.remove(this);
                task.run();
            });
        }
    }

    /** Is the connection for the client, and the listener for the service. */
    private final class Socket implements DeltaConnection, DeltaListener {
        private final Stream stream;
        private final DeltaListener listener;
        private DeltaConnection remote;
        private boolean locked;
        private List<String> lockExcept;

        Socket(ConnectionRequest request, DeltaListener listener) {
            this.listener = listener;
            stream = new Stream(listener::disconnected);
            stream.up(() -> {
                stream.node.expect(new Oracle.Author(user, stream.role, tab, restore, world.head()));
                locked = world.backend.mayBeLocked;
                lockExcept = world.oracle.lockExcept;
                remote = stream.service().open(documentId()).connect(request, this);
                stream.closeAtService = remote::close;
            });
        }

        @Override
        public void submit(List<DocumentMessage> batch) {
            List<DocumentMessage> copy = List.copyOf(batch);
            if (restore != null && copy.getFirst().type() == MessageType.OP) {
                restore.seen = Math.min(restore.seen, copy.getFirst().referenceSequenceNumber());
            }
            stream.up(() -> remote.submit(copy));
        }

        @Override
        public void signal(String content, String targetClientId) {
            stream.up(() -> remote.signal(content, targetClientId));
        }

        @Override
        public void close() {
            stream.up(() -> {
                streams.remove(stream);
                remote.close();
            });
            stream.fail(Failure.temporary(0, "closed by this client"));
        }

        @Override
        public void connected(Connected connected) {
            locked |= world.backend.mayBeLocked;
            restricted |= locked || stream.role != Role.EDITOR;
            if (lockExcept != null && lockExcept == world.oracle.lockExcept) {
                lockExcept.forEach(part -> world.oracle.require(
                        !stream.role.mayEdit(part) || WriteScopes.allow(connected.claims().scopes(), part),
                        Invariant.PERMITTED_IS_ACCEPTED, () -> "a lock does not exempt " + part));
            }
            stream.down(() -> listener.connected(connected));
        }

        @Override
        public void operations(List<SequencedMessage> messages) {
            stream.down(() -> listener.operations(messages));
        }

        @Override
        public void nacked(List<Nack> nacks) {
            Refusal refusal = new Refusal(stream.role, locked, world.oracle.closed);
            stream.down(() -> {
                nacks.forEach(nack -> refusals.put(Rejections.reason(nack), refusal));
                listener.nacked(nacks);
            });
        }

        @Override
        public void signalled(Signal signal) {
            stream.down(() -> listener.signalled(signal));
        }

        @Override
        public void disconnected(Failure failure) {
            stream.last(() -> stream.fail(failure));
        }
    }
}
