package dev.thalweg.testkit.history;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.history.internal.HistoryReplicas;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.restore.internal.Lineage;
import dev.thalweg.restore.internal.RestoreMemory;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.schema.internal.DataTypes;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A document in a service that delivers messages on request, and restores it with or without its log. */
final class Restored {
    static final String ID = "restored";
    static final int LIMIT_MILLIS = 60_000;
    private static final ChannelTypes TYPES = ChannelTypes.of(DataTypes.all().toArray(new ChannelType<?>[0]));

    /** A restore, which has a response or a failure when it has ended. */
    static final class Running implements Outcome<JsonObject> {
        final LoopbackLink link;
        final List<Exception> errors = new ArrayList<>();
        JsonObject response;
        Failure failure;

        Running(LoopbackLink link) {
            this.link = link;
        }

        @Override
        public void succeeded(JsonObject result) {
            response = result;
        }

        @Override
        public void failed(Failure reason) {
            failure = reason;
        }
    }

    final LoopbackService service;
    final LoopbackTimers timers = new LoopbackTimers(0);
    RestoreMemory memory = RestoreMemory.unlimited();
    private final LoopbackIds ids;
    private StoredSummary first;

    Restored(int seed) {
        ids = new LoopbackIds(seed);
        service = new LoopbackService(timers, ids);
    }

    Container create(ContainerSchema schema, Consumer<Container> content) {
        Container container = Container.create(services(), schema);
        content.accept(container);
        this.<String>await(outcome -> container.attach(ID, outcome));
        first = await(service.open(ID)::latestSummary);
        return container;
    }

    Container open(ContainerSchema schema) {
        return await(outcome -> Container.load(services(), ID, schema, outcome));
    }

    Container open(ContainerSchema schema, LoopbackLink link) {
        return await(outcome -> Container.load(new ContainerServices(link, timers, ids, TYPES), ID, schema, outcome));
    }

    /** Opens a client whose operations are changed on their way, like those of a program with other abilities. */
    Container open(ContainerSchema schema, UnaryOperator<String> change) {
        ServiceFactory changing = changing(ServiceFactory.class, service.link(), change);
        return await(
                outcome -> Container.load(new ContainerServices(changing, timers, ids, TYPES), ID, schema, outcome));
    }

    private static <T> T changing(Class<T> type, Object target, UnaryOperator<String> change) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            if (method.getName().equals("submit")) {
                args[0] = ((List<?>) args[0]).stream().map(sent -> changed((DocumentMessage) sent, change)).toList();
            }
            Object result = method.invoke(target, args);
            return result instanceof DocumentService || result instanceof DeltaConnection
                    ? changing(method.getReturnType(), result, change)
                    : result;
        }));
    }

    private static DocumentMessage changed(DocumentMessage message, UnaryOperator<String> change) {
        return message.contents() == null ? message
                : new DocumentMessage(message.clientSequenceNumber(), message.referenceSequenceNumber(), message.type(),
                        new RawJson(change.apply(message.contents().text())), message.metadata(),
                        message.compression());
    }

    /** Delivers everything and returns the sequence number. */
    int point() {
        service.settle();
        return service.sequenceNumber(ID);
    }

    ContainerReplica at(int point) {
        try {
            ContainerReplica replica = ContainerReplica.load(TYPES, ID, first);
            follow(replica, point);
            return replica;
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    private void follow(ContainerReplica replica, int point) {
        service.log(ID).subList(replica.sequenceNumber(), point).forEach(replica::apply);
    }

    /** Returns the response, or throws an {@link IllegalStateException} with the code and the message. */
    JsonObject restore(int point, boolean withLog, String... parts) {
        Running restore = begin(point, withLog, () -> {}, parts);
        service.settle();
        if (restore.failure != null) {
            throw new IllegalStateException(restore.failure.code() + " " + restore.failure.message());
        }
        return Objects.requireNonNull(restore.response, "the restore has not ended");
    }

    /**
     * Begins a restore, which goes on as messages are delivered.
     *
     * @param meanwhile runs when the restore has chosen the state that it edits, before it sends the edit
     */
    Running begin(int point, boolean withLog, Runnable meanwhile, String... parts) {
        ContainerReplica earlier = at(point);
        earlier.companion(RestoreMemory.class, _ -> memory);
        ContainerReplica follower = at(point);
        Lineage lineage = withLog ? Lineage.of(earlier.container(), follower) : Lineage.unknown("of retention");
        Restorer.Log log = sequenceNumber -> {
            follow(follower, sequenceNumber);
            meanwhile.run();
            return lineage;
        };
        Running restore = new Running(service.link());
        Restorer.run(new ContainerServices(restore.link, timers, ids, TYPES).withClient(HistoryReplicas.RESTORER),
                new Restorer.Request(ID, earlier, log, parts.length == 0 ? null : List.of(parts)), LIMIT_MILLIS,
                restore.errors::add, restore);
        return restore;
    }

    /** Returns the number of messages with operations after a point. */
    long editsAfter(int point) {
        return service.log(ID).stream().skip(point).filter(message -> message.type() == MessageType.OP).count();
    }

    private ContainerServices services() {
        return new ContainerServices(service.link(), timers, ids, TYPES);
    }

    private <R> R await(Consumer<Outcome<R>> call) {
        List<R> results = new ArrayList<>();
        List<Failure> failures = new ArrayList<>();
        call.accept(new Outcome<>() {
            @Override
            public void succeeded(R result) {
                results.add(result);
            }

            @Override
            public void failed(Failure failure) {
                failures.add(failure);
            }
        });
        service.settle();
        if (!failures.isEmpty()) {
            throw new IllegalStateException(failures.get(0).code() + " " + failures.get(0).message());
        }
        return results.get(0);
    }
}
