package dev.thalweg.e2e.fluid;

import static dev.thalweg.e2e.fluid.MixedContract.get;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Thalweg's client in a {@link MixedRun}. */
final class JavaMember<E> implements RunMember<E> {
    /** The messages that it has processed since it was loaded. */
    final List<SequencedMessage> log = new CopyOnWriteArrayList<>();

    /** Called when the service refuses a batch while messages are held back. They are then no longer held back. */
    volatile Runnable whenDeferred = () -> {};

    private final JvmPlatform machine;
    private final RunSubject<E> subject;
    private final ContainerSchema schema;
    private final ContainerServices services;
    private final ArrayDeque<Runnable> delayed = new ArrayDeque<>();
    private boolean held;
    /* The number of operations that it has written to its sockets. */
    private int sent;
    private @Nullable Container container;
    private @Nullable Consumer<E> editor;
    private @Nullable String failure;
    private @Nullable Runnable waiting;

    JavaMember(JvmPlatform machine, String url, RunSubject<E> subject, boolean writes) {
        this.machine = machine;
        this.subject = subject;
        schema = ContainerSchema.builder().object(RunSubject.KEY, subject.type()).build();
        Platform real = machine.platform();
        Platform delaying = new Platform(real.timers(), real.ids(),
                (address, listener) -> new Counting(real.sockets().open(address, new Delaying(listener))), real.http());
        ContainerOptions options = MixedRuns.NOOPS ? ContainerOptions.DEFAULT
                : ContainerOptions.DEFAULT.withNoop(Integer.MAX_VALUE, Integer.MAX_VALUE);
        services = new ContainerServices(
                new SocketIoServiceFactory(delaying, ServiceEndpoint.at(url, ServiceEndpoint.DEVELOPMENT_TENANT),
                        new InsecureTokenProvider(InsecureTokenProvider.DEVELOPMENT_KEY, "Ada")),
                real.timers(), real.ids(), ChannelTypes.of(subject.type()), options,
                writes ? ContainerServices.WRITER : ContainerServices.READER);
    }

    @Override
    public String create() {
        return get(machine.<String>ask(outcome -> {
            keep(Container.create(services, schema));
            subject.initialize(container());
            container().attach(outcome);
        }));
    }

    @Override
    public void open(String id, int summarized) {
        Container loaded = get(machine.<Container>ask(outcome -> Container.load(services, id, schema, outcome)));
        get(machine.run(() -> keep(loaded)));
    }

    @Override
    public void summarize(String id) {
        get(machine.<SummaryReport>ask(outcome -> Container.summarize(services, id, outcome)));
    }

    @Override
    public int edit(List<E> turn) {
        return get(machine.call(() -> {
            if (editor == null) {
                editor = subject.editor(container());
            }
            int before = sent;
            turn.forEach(editor);
            container().flush();
            return sent - before;
        }));
    }

    @Override
    public JsonValue state(int sequenceNumber) {
        until(() -> container().sequenceNumber() >= sequenceNumber);
        return get(machine.call(() -> subject.state(container())));
    }

    @Override
    public void hold() {
        get(machine.run(() -> held = true));
    }

    @Override
    public void disconnect() {
        get(machine.run(() -> container().disconnect()));
    }

    @Override
    public String resume() {
        get(machine.run(() -> {
            release();
            container().connect();
        }));
        until(() -> container().connectionState() == ConnectionState.CONNECTED && !container().dirty());
        return get(machine.call(() -> Objects.requireNonNull(container().clientId())));
    }

    private void release() {
        held = false;
        while (!delayed.isEmpty()) {
            delayed.removeFirst().run();
        }
    }

    @Override
    public int sequenceNumber() {
        return get(machine.call(() -> container().sequenceNumber()));
    }

    @Override
    public void dispose() {
        get(machine.run(() -> {
            if (container != null) {
                container.dispose();
            }
        }));
    }

    /** Runs a function on the client's thread. */
    void use(Consumer<Container> work) {
        get(machine.run(() -> work.accept(container())));
    }

    /** Waits until its log has some messages, also if it has quarantined the channel. */
    void awaitLog(int count, Predicate<SequencedMessage> matches) {
        awaitLog(() -> log.stream().filter(matches).count() >= count);
    }

    void awaitLog(BooleanSupplier reached) {
        await(reached, () -> failure != null);
    }

    private void until(BooleanSupplier reached) {
        await(reached, () -> failure != null || !container().quarantined().isEmpty());
    }

    /* The conditions are checked after each event of the container. */
    private void await(BooleanSupplier reached, BooleanSupplier failed) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        get(machine.run(() -> {
            waiting = () -> {
                if (failed.getAsBoolean()) {
                    done.completeExceptionally(new AssertionError(failure + " " + container().quarantined()));
                } else if (!done.isDone() && reached.getAsBoolean()) {
                    done.complete(true);
                }
            };
            waiting.run();
        }));
        get(done);
    }

    private void keep(Container kept) {
        container = kept;
        kept.subscribe(event -> {
            if (event instanceof ContainerEvent.Sequenced sequenced) {
                log.add(sequenced.message());
            } else if (event instanceof ContainerEvent.Closed closed) {
                failure = closed.failure().message();
            }
            if (waiting != null) {
                machine.executor().execute(waiting);
            }
        });
    }

    private Container container() {
        return Objects.requireNonNull(container, "it has not been loaded");
    }

    private final class Counting implements TextSocket {
        private final TextSocket socket;

        Counting(TextSocket socket) {
            this.socket = socket;
        }

        @Override
        public void send(String text) {
            // The contents of operations are strings, so their quotes are escaped.
            sent += text.split("\"type\":\"op\"", -1).length - 1;
            socket.send(text);
        }

        @Override
        public int buffered() {
            return socket.buffered();
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    private final class Delaying implements TextSocket.Listener {
        private final TextSocket.Listener listener;

        Delaying(TextSocket.Listener listener) {
            this.listener = listener;
        }

        @Override
        public void opened() {
            listener.opened();
        }

        @Override
        public void received(String text) {
            // Without the service's pings and the answers to its own, a client gives up its connection after some seconds.
            if (held && !text.equals("2") && !text.startsWith("43")) {
                delayed.add(() -> listener.received(text));
                if (text.startsWith("42[\"nack\"")) {
                    whenDeferred.run();
                    release();
                }
            } else {
                listener.received(text);
            }
        }

        @Override
        public void closed(int code, String reason) {
            listener.closed(code, reason);
        }
    }
}
