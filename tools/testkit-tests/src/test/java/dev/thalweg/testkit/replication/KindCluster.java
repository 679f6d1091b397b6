package dev.thalweg.testkit.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.Topics;
import dev.thalweg.replication.eventsourcing.EntityKind;
import dev.thalweg.replication.eventsourcing.EntityOptions;
import dev.thalweg.replication.eventsourcing.EventPage;
import dev.thalweg.replication.eventsourcing.StoredEvent;
import dev.thalweg.testkit.Rng;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Three simulated nodes with the kind {@code cart-}. Their journals can be slow, and lose waiting calls in a crash. */
final class KindCluster {
    static final List<String> NODES = List.of("a", "b", "c");
    static final int SNAPSHOT_EVERY = 5;

    final SimulatedNetwork network;
    final Map<String, RecordingJournal> disks = new HashMap<>();
    final List<String> reports = new ArrayList<>();
    TextEntity behaviour;
    int messages;
    private final Rng rng;
    private final int diskMillis;
    private final Map<String, DelayedJournal> journals = new HashMap<>();
    private final Map<String, RecordedOutcome<EntityKind<String, String, String>>> kinds = new HashMap<>();

    KindCluster(Rng rng, SimulatedNetwork.Faults faults, int diskMillis, boolean deletesEvents) {
        this.rng = rng;
        this.diskMillis = diskMillis;
        network = new SimulatedNetwork(rng, faults);
        behaviour = new TextEntity(deletesEvents);
    }

    /** Starts all nodes with empty journals. */
    void start() {
        NODES.forEach(name -> start(name, new RecordingJournal(), true));
        NODES.forEach(this::kind);
    }

    /** Starts a node, after a crash if it is running. */
    RecordedOutcome<EntityKind<String, String, String>> start(String name, RecordingJournal disk, boolean joins) {
        kill(name);
        SimulatedNetwork.Node node = network.start(name);
        var unused = node.listen((from, message) -> messages++);
        DelayedJournal journal = new DelayedJournal(disk.journal());
        disks.put(name, disk);
        journals.put(name, journal);
        kinds.put(name, new RecordedOutcome<>());
        turn(node, journal);
        EntityKind.open(behaviour,
                new EntityKind.Parameters("cart-", new Topics(node), Membership.of(NODES), node, node,
                        journal, options(), (from, what) -> reports.add(name + ", " + from + ": " + what)),
                joins,
                kinds.get(name));
        return kinds.get(name);
    }

    static EntityOptions options() {
        return new EntityOptions(1000, 2000, 1000, SNAPSHOT_EVERY, 60_000);
    }

    void restart(String name) {
        start(name, disks.get(name), false);
        kind(name);
    }

    private void turn(SimulatedNetwork.Node node, DelayedJournal journal) {
        node.schedule(1 + rng.below(diskMillis), () -> {
            journal.pass(journal.waiting());
            turn(node, journal);
        });
    }

    void kill(String name) {
        DelayedJournal journal = journals.remove(name);
        if (journal != null) {
            journal.die(rng.below(journal.waiting() + 1));
        }
        network.kill(name);
    }

    boolean isOpen(String name) {
        return journals.containsKey(name) && kinds.get(name).isDone();
    }

    EntityKind<String, String, String> kind(String name) {
        return await(kinds.get(name)).get();
    }

    <T> RecordedOutcome<T> await(RecordedOutcome<T> outcome) {
        for (int i = 0; i < 20_000 && !outcome.isDone(); i++) {
            network.run(5);
        }
        assertThat(outcome.isDone()).as("done, with the reports %s", reports).isTrue();
        return outcome;
    }

    <T> RecordedOutcome<T> ask(String node, BiConsumer<EntityKind<String, String, String>, Outcome<T>> question) {
        RecordedOutcome<T> outcome = new RecordedOutcome<>();
        question.accept(kind(node), outcome);
        return await(outcome);
    }

    RecordedOutcome<String> write(String node, String id, String text) {
        return ask(node, (kind, outcome) -> kind.command(id, text, outcome));
    }

    String state(String node, String id) {
        return this.<String>ask(node, (kind, outcome) -> kind.state(id, outcome)).get();
    }

    RecordedOutcome<EventPage<String>> page(String node, String offset, int limit) {
        return ask(node, (kind, outcome) -> kind.events(offset, limit, outcome));
    }

    List<StoredEvent<String>> events(String node) {
        List<StoredEvent<String>> events = new ArrayList<>();
        EventPage<String> page = new EventPage<>(List.of(), List.of(), kind(node).firstOffset(), true);
        while (page.more()) {
            page = page(node, page.next(), 7).get();
            events.addAll(page.events());
        }
        return events;
    }

    void heal() {
        network.cut(Set.of());
        network.run(5000);
    }
}
