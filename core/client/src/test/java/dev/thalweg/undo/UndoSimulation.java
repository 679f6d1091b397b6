package dev.thalweg.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Unchecked;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.loopback.internal.LoopbackOptions;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.loopback.internal.LoopbackTimers;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Several clients of one document with unreliable links, random events, and a log of what was done. */
final class UndoSimulation {
    final Random random;
    final LoopbackService service;
    final List<Client> clients = new ArrayList<>();
    private final int seed;
    private final LoopbackTimers timers = new LoopbackTimers();
    private final LoopbackIds ids;
    private final StringBuilder script = new StringBuilder();

    /** A client and its link. */
    final class Client {
        final int index;
        final Container container;
        private final LoopbackLink link;

        private Client(LoopbackLink link, Container container) {
            this.index = clients.size();
            this.link = link;
            this.container = container;
            // Undo must also bring back what a removal has missed.
            Unchecked.removals(container);
        }

        void cut() {
            if (!link.isCut()) {
                log("cut " + index);
                link.cut();
            }
        }

        void restore() {
            if (link.isCut()) {
                log("restore " + index);
                link.restore();
            }
            service.advance(1_000);
        }
    }

    private UndoSimulation(int seed, ContainerSchema schema) {
        this.seed = seed;
        this.random = new Random(seed);
        this.ids = new LoopbackIds(seed);
        this.service = new LoopbackService(timers, ids, LoopbackOptions.DEFAULT);
        LoopbackLink link = service.link();
        Container first = Container.create(services(link), schema);
        RecordedOutcome<String> id = new RecordedOutcome<>();
        first.attach(id);
        service.settle();
        clients.add(new Client(link, first));
        int others = 1 + random.nextInt(2);
        for (int i = 0; i < others; i++) {
            LoopbackLink other = service.link();
            RecordedOutcome<Container> container = new RecordedOutcome<>();
            Container.load(services(other), id.get(), schema, container);
            service.settle();
            clients.add(new Client(other, container.get()));
        }
    }

    /** The actions of a test. */
    interface Body {
        void in(UndoSimulation simulation);
    }

    /** Runs a test for each seed. If it fails, the error contains the log. */
    static void each(int from, int to, ContainerSchema schema, Body body) {
        for (int seed = from; seed < to; seed++) {
            UndoSimulation simulation = new UndoSimulation(seed, schema);
            try {
                body.in(simulation);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + simulation.seed + ":\n" + simulation.script, e);
            }
        }
    }

    void log(String what) {
        script.append(what).append('\n');
    }

    /** Runs some random deliveries. */
    void deliverSome() {
        int deliveries = 1 + random.nextInt(4);
        for (int i = 0; i < deliveries; i++) {
            service.stepAny();
        }
    }

    /** Reconnects all clients and waits until everything has been delivered and acknowledged. */
    void reconnectAll() {
        clients.forEach(Client::restore);
        for (int i = 0; i < 10; i++) {
            service.settle();
            service.advance(20_000);
        }
        service.settle();
        for (Client client : clients) {
            assertThat(client.container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
            assertThat(client.container.pendingCount()).isZero();
            assertThat(client.container.quarantined()).isEmpty();
        }
    }

    private ContainerServices services(LoopbackLink link) {
        return new ContainerServices(link, timers, ids, ChannelTypes.of());
    }
}
