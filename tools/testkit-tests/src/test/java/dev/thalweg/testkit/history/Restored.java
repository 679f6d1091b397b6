package dev.thalweg.testkit.history;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.Replica;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.history.internal.Replay;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.loopback.LoopbackIds;
import dev.thalweg.loopback.LoopbackService;
import dev.thalweg.loopback.LoopbackTimers;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.restore.internal.Lineage;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.schema.DataTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A document in a service that delivers messages on request, and restores it with or without its log. */
final class Restored {
    static final String ID = "restored";
    private static final ChannelTypes TYPES = ChannelTypes.of(DataTypes.all().toArray(new ChannelType<?>[0]));

    final LoopbackService service;
    private final LoopbackTimers timers = new LoopbackTimers(0);
    private final LoopbackIds ids;

    Restored(int seed) {
        ids = new LoopbackIds(seed);
        service = new LoopbackService(timers, ids);
    }

    Container create(ContainerSchema schema, Consumer<Container> content) {
        Container container = Container.create(services(), schema);
        content.accept(container);
        this.<String>await(outcome -> container.attach(ID, outcome));
        return container;
    }

    Container open(ContainerSchema schema) {
        return await(outcome -> Container.load(services(), ID, schema, outcome));
    }

    /** Delivers everything and returns the sequence number. */
    int point() {
        service.settle();
        return service.sequenceNumber(ID);
    }

    Replica at(int point) {
        try {
            Replica replica = Replica.load(TYPES, ID, await(service.open(ID)::latestSummary));
            follow(replica, point);
            return replica;
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
    }

    private void follow(Replica replica, int point) {
        service.log(ID).subList(replica.sequenceNumber(), point).forEach(replica::apply);
    }

    /** Returns the response, or throws an {@link IllegalStateException} with the code and the message. */
    JsonObject restore(int point, boolean withLog, String... parts) {
        return await(outcome -> begin(point, withLog, parts, outcome));
    }

    /** Begins a restore, which goes on as messages are delivered. */
    void begin(int point, boolean withLog, String[] parts, Outcome<JsonObject> outcome) {
        Replica earlier = at(point);
        Replica follower = at(point);
        Lineage lineage = withLog ? Lineage.of(earlier.container(), follower) : Lineage.unknown("of retention");
        Restorer.Log log = sequenceNumber -> {
            follow(follower, sequenceNumber);
            return lineage;
        };
        Restorer.run(services().withClient(Replay.RESTORER),
                new Restorer.Request(ID, earlier, log, parts.length == 0 ? null : List.of(parts)), 60_000,
                Throwable::printStackTrace, outcome);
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
