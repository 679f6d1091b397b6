package dev.thalweg.testkit.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.eventsourcing.EntityOptions;
import dev.thalweg.replication.eventsourcing.EventEnvelope;
import dev.thalweg.replication.eventsourcing.EventSourced;
import dev.thalweg.replication.eventsourcing.ReplicatedEntity;
import dev.thalweg.testkit.Rng;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the guarantees of event-sourced entities one by one, with a counter on two nodes. */
class ReplicatedEntityTest {
    /** Adds numbers. Rejects 0, fails at 13, and cannot encode 14. */
    private record Sum() implements EventSourced<Integer, Integer, Integer> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public List<Integer> handle(Integer state, Integer command) {
            if (command == 0) {
                throw new IllegalArgumentException("0 adds nothing");
            }
            if (command == 13) {
                throw new UnsupportedOperationException("thirteen");
            }
            return command == 14 ? List.of(1, command) : List.of(command);
        }

        @Override
        public Integer apply(Integer state, Integer event) {
            return state + event;
        }

        @Override
        public JsonValue writeEvent(Integer event) {
            if (event == 14) {
                throw new UnsupportedOperationException("fourteen");
            }
            return new JsonNumber(event);
        }

        @Override
        public Integer readEvent(JsonValue json) throws ProtocolException {
            return JsonCasts.integer(json, "event", 1, 1000);
        }

        @Override
        public JsonValue writeState(Integer state) {
            return new JsonNumber(state);
        }

        @Override
        public Integer readState(JsonValue json) throws ProtocolException {
            return JsonCasts.integer(json, "state", 0, Integer.MAX_VALUE);
        }
    }

    private int largest = Integer.MAX_VALUE;
    private final List<String> refused = new ArrayList<>();
    private final SimulatedNetwork network = new SimulatedNetwork(new Rng(1), new SimulatedNetwork.Faults(5, 0, 0));

    private RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> open(String name, Journal journal) {
        SimulatedNetwork.Node node = network.start(name);
        Messenger limited = new Messenger() {
            @Override
            public String self() {
                return node.self();
            }

            @Override
            public void send(String to, byte[] message) {
                if (message.length > largest) {
                    throw new IllegalArgumentException("at most " + largest + " bytes");
                }
                node.send(to, message);
            }

            @Override
            public Subscription listen(Listener listener) {
                return node.listen(listener);
            }
        };
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> opened = new RecordedOutcome<>();
        ReplicatedEntity.open(new Sum(), new ReplicatedEntity.Parameters("sum", limited,
                Membership.of(List.of("a", "b")), node, node, journal, new EntityOptions(100, 500, 10, 3, 1000),
                (from, what) -> refused.add(from + ": " + what)), opened);
        return opened;
    }

    @Test
    void countsOnBothNodesAndKeepsOldEventsOnlyOnDisk() {
        MemoryJournal disk = new MemoryJournal();
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> a = open("a", disk);
        network.run(1000);
        assertFalse(a.isDone(), "a node without a journal waits for the others");
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> b = open("b", new MemoryJournal());
        network.run(1000);
        List<Integer> seen = new ArrayList<>();
        b.get().subscribe(seen::add);
        RecordedOutcome<Integer> counted = new RecordedOutcome<>();
        a.get().command(5, counted);
        assertEquals(5, counted.get());
        b.get().command(7, new RecordedOutcome<>());
        network.run(1000);
        assertEquals(12, a.get().state());
        assertEquals(List.of(7, 12), seen);
        for (int i = 0; i < 20; i++) {
            a.get().command(1, new RecordedOutcome<>());
            network.run(300);
        }
        assertEquals(32, b.get().state());
        assertTrue(a.get().recent().size() < 10, "old events leave the memory");
        List<Integer> events = new ArrayList<>();
        for (VersionVector read = a.get().deleted(); !read.equals(a.get().seen());) {
            RecordedOutcome<List<EventEnvelope<Integer>>> batch = new RecordedOutcome<>();
            a.get().events(read, batch);
            for (EventEnvelope<Integer> event : batch.get()) {
                events.add(event.event());
                read = read.with(event.dot());
            }
        }
        assertEquals(22, events.size());
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> again = open("a", disk);
        assertEquals(32, again.get().state());
        network.run(1000);
        assertEquals(again.get().digest(), b.get().digest());
        assertEquals(List.of(), refused);
    }

    @Test
    void sendFailuresAreReportedAndDoNotBlockCommands() {
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> a = open("a", new MemoryJournal());
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> b = open("b", new MemoryJournal());
        network.run(1000);
        largest = 10;
        for (int i = 1; i <= 2; i++) {
            RecordedOutcome<Integer> counted = new RecordedOutcome<>();
            a.get().command(5, counted);
            assertEquals(5 * i, counted.get());
        }
        assertEquals("b: a message cannot be sent to it: at most 10 bytes", refused.get(0));
        largest = Integer.MAX_VALUE;
        network.run(1000);
        assertEquals(10, b.get().state());
    }

    @Test
    void exceptionsInHandlersAndListenersAffectOneCommandOnly() {
        DelayedJournal disk = new DelayedJournal(new MemoryJournal());
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> a = open("a", disk);
        open("b", new MemoryJournal());
        for (int i = 0; i < 20; i++) {
            disk.passAll();
            network.run(100);
        }
        RecordedOutcome<Integer> unlucky = new RecordedOutcome<>();
        a.get().command(13, unlucky);
        assertEquals(500, unlucky.failure().code());
        a.get().command(5, new Outcome<>() {
            @Override
            public void succeeded(Integer state) {
                throw new IllegalStateException("this listener's fault");
            }

            @Override
            public void failed(Failure failure) {}
        });
        RecordedOutcome<Integer> next = new RecordedOutcome<>();
        a.get().command(6, next);
        assertThrows(IllegalStateException.class, disk::passAll);
        disk.passAll();
        assertEquals(11, next.get());
        assertEquals(List.of(), refused);
    }

    @Test
    void invalidCommandsFailAndChangeNothing() {
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> a = open("a", new MemoryJournal());
        open("b", new MemoryJournal());
        network.run(1000);
        RecordedOutcome<Integer> answer = new RecordedOutcome<>();
        a.get().command(0, answer);
        assertEquals("0 adds nothing", answer.failure().message());
        assertEquals(0, a.get().state());
        a.get().close();
        assertThrows(IllegalStateException.class, () -> a.get().command(1, new RecordedOutcome<>()));
    }

    @Test
    void closingFailsCommandsWithoutAResult() {
        MemoryJournal disk = new MemoryJournal();
        DelayedJournal journal = new DelayedJournal(disk);
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> a = open("a", journal);
        open("b", new MemoryJournal());
        for (int i = 0; i < 20; i++) {
            journal.passAll();
            network.run(100);
        }
        RecordedOutcome<Integer> writing = new RecordedOutcome<>();
        a.get().command(5, writing);
        RecordedOutcome<Integer> waiting = new RecordedOutcome<>();
        a.get().command(6, waiting);
        RecordedOutcome<Void> flushed = new RecordedOutcome<>();
        a.get().flush(flushed);
        a.get().close();
        assertEquals("entity sum of node a was closed", writing.requireFailure().message());
        assertEquals("entity sum of node a was closed", waiting.requireFailure().message());
        assertEquals("entity sum of node a was closed", flushed.requireFailure().message());
        // The event whose write was in progress is durable, and nobody is notified again.
        journal.passAll();
        assertEquals(5, open("a", disk).get().state());
    }

    @Test
    void flushingWaitsForNodesThatRespond() {
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> a = open("a", new MemoryJournal());
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> b = open("b", new MemoryJournal());
        network.run(1000);
        a.get().command(5, new RecordedOutcome<>());
        RecordedOutcome<Void> flushed = new RecordedOutcome<>();
        a.get().flush(flushed);
        assertFalse(flushed.isDone());
        network.run(50);
        assertTrue(flushed.isDone());
        assertEquals(5, b.get().state());
        network.kill("b");
        a.get().command(6, new RecordedOutcome<>());
        RecordedOutcome<Void> late = new RecordedOutcome<>();
        a.get().flush(late);
        network.run(500);
        assertFalse(late.isDone());
        network.run(1500);
        assertTrue(late.isDone());
        assertNull(late.failure());
    }

    @Test
    void aFailedJournalClosesTheEntity() {
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> a = open("a", new MemoryJournal(1000));
        open("b", new MemoryJournal());
        network.run(1000);
        List<Failure> reasons = new ArrayList<>();
        a.get().subscribe(new ReplicatedEntity.Listener<>() {
            @Override
            public void changed(Integer state) {}

            @Override
            public void closed(Failure reason) {
                reasons.add(reason);
            }
        });
        RecordedOutcome<Integer> last = new RecordedOutcome<>();
        for (int i = 0; i < 100 && last.failure() == null; i++) {
            last = new RecordedOutcome<>();
            a.get().command(1, last);
        }
        assertEquals(507, last.requireFailure().code());
        assertEquals(List.of(last.requireFailure()), reasons);
        assertEquals(1, refused.size());
        IllegalStateException closed = assertThrows(IllegalStateException.class,
                () -> a.get().command(1, new RecordedOutcome<>()));
        assertEquals(last.requireFailure().message(), closed.getMessage());
    }

    @Test
    void anEventThatCannotBeEncodedLeavesNoTrace() {
        MemoryJournal disk = new MemoryJournal();
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> a = open("a", disk);
        open("b", new MemoryJournal());
        network.run(1000);
        RecordedOutcome<Integer> unlucky = new RecordedOutcome<>();
        a.get().command(14, unlucky);
        assertEquals(
                "writeEvent failed for an event of this command in entity sum: "
                        + "java.lang.UnsupportedOperationException: fourteen",
                unlucky.requireFailure().message());
        a.get().command(5, new RecordedOutcome<>());
        assertEquals(5, open("a", disk).get().state());
    }

    @Test
    void aDamagedJournalIsNotUsed() {
        MemoryJournal disk = new MemoryJournal();
        open("a", disk);
        open("b", new MemoryJournal());
        network.run(1000);
        disk.append("events:sum:a", Journal.ANY, List.of(Utf8.encode("?")), new RecordedOutcome<>());
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> again = open("a", disk);
        assertNotNull(again.failure());
        assertTrue(again.failure().message().contains("a new name"), again.failure().message());
    }

    @Test
    void invalidMessagesAreReportedAndIgnored() {
        RecordedOutcome<ReplicatedEntity<Integer, Integer, Integer>> a = open("a", new MemoryJournal());
        open("b", new MemoryJournal());
        network.run(1000);
        SimulatedNetwork.Node b = network.start("b");
        String digest = a.get().digest();
        b.send("a", new byte[0]);
        b.send("a", Utf8.encode("{}"));
        network.start("mallory").send("a", new byte[1]);
        network.run(100);
        assertEquals(3, refused.size());
        assertEquals(digest, a.get().digest());
    }
}
