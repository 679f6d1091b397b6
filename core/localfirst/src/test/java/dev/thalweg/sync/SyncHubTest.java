package dev.thalweg.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.RowOperation;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TableRun;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.sync.internal.SyncJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Merging and persistence of events in a hub. */
class SyncHubTest {
    private final MemoryJournal journal = new MemoryJournal();
    private final SyncHub hub = HubFixture.open(journal);

    @Test
    void ignoresDuplicates() {
        TableDocument alice = new TableDocument("alice");
        List<EventRun> runs = List.of(HubFixture.write(alice, "r", 1), HubFixture.write(alice, "r", 2));
        assertEquals(1, HubFixture.push(hub, runs).changes());
        SyncState before = HubFixture.state(hub);
        assertEquals(0, HubFixture.push(hub, runs).changes());
        assertEquals(before, HubFixture.state(hub));
        RecordedOutcome<StreamExtent> extent = new RecordedOutcome<>();
        journal.extent("t/d", extent);
        assertEquals(1, extent.get().version());
    }

    @Test
    void mergesEventsAfterTheirDependenciesArrive() {
        TableDocument alice = new TableDocument("alice");
        EventRun first = HubFixture.write(alice, "r", 1);
        EventRun second = HubFixture.write(alice, "r", 2);
        assertEquals(new PushReply(0, 1), HubFixture.push(hub, List.of(second)));
        assertEquals(Map.of(), HubFixture.state(hub).versions());
        assertEquals(new PushReply(1, 0), HubFixture.push(hub, List.of(first)));
        assertEquals(Map.of("alice", 2), HubFixture.state(hub).versions());
        assertEquals(Map.of("alice", 2), HubFixture.state(HubFixture.open(journal)).versions());
    }

    @Test
    void pullsInBatches() {
        TableDocument alice = new TableDocument("alice");
        for (int i = 0; i < 2345; i++) {
            HubFixture.write(alice, "r" + i % 7, i);
        }
        assertEquals(new SyncClient.SyncReport(0, 2345), HubFixture.sync(alice, hub));
        RecordedOutcome<PullReply> reply = new RecordedOutcome<>();
        hub.pull(HubFixture.TABLES, Map.of("alice", 2300), 40, reply);
        assertEquals(40, reply.get().events().get(0).operations().size());
        assertTrue(reply.get().more());
        RecordedOutcome<PullReply> last = new RecordedOutcome<>();
        hub.pull(HubFixture.TABLES, Map.of("alice", 2340), 40, last);
        assertFalse(last.get().more());
        TableDocument bob = new TableDocument("bob");
        assertEquals(new SyncClient.SyncReport(2345, 0), HubFixture.sync(bob, hub));
        assertEquals(alice.rows("t"), bob.rows("t"));
        assertThrows(IllegalArgumentException.class,
                () -> hub.pull(HubFixture.TABLES, Map.of(), 0, new RecordedOutcome<>()));
    }

    @Test
    void rejectsAPushOfAMillionEvents() throws ProtocolException {
        List<RowOperation> million = Collections.nCopies(1_000_000, new RowOperation.Delete("t", "r"));
        EventRun run = EventRun.read(HubFixture.TABLES, TableJson.runs(
                List.of(new TableRun(new EventId("mallory", 0), List.of(), 1, million)))).get(0);
        Failure failure = HubFixture.refused(hub, List.of(run));
        assertNotNull(failure);
        assertEquals(413, failure.code());
        assertEquals("a push must have at most 1000 events; divide it into several", failure.message());
        assertFalse(failure.retryable());
        assertEquals(Map.of(), HubFixture.state(hub).versions());
        JsonObject json = SyncJson.push(HubFixture.TABLES, "mallory", List.of(run));
        assertEquals(1_000_000, SyncJson.readEvents(HubFixture.TABLES, json).get(0).length());
    }

    @Test
    void rejectsAnAgentWithTwoHistories() {
        HubFixture.push(hub, List.of(HubFixture.write(new TableDocument("alice"), "r", 1)));
        Failure failure = HubFixture.refused(hub, List.of(HubFixture.write(new TableDocument("alice"), "r", 2)));
        assertNotNull(failure);
        assertEquals(409, failure.code());
        assertTrue(failure.message().contains("two histories"), failure.message());
        TableDocument bob = new TableDocument("bob");
        HubFixture.sync(bob, hub);
        assertEquals("{\"v\":1}", bob.rows("t").get("r").toJson());
    }

    @Test
    void restoresTheDocumentAfterARestart() {
        TableDocument alice = new TableDocument("alice");
        for (int i = 0; i < 23; i++) {
            HubFixture.write(alice, "r" + i % 3, i);
            HubFixture.sync(alice, hub);
            SyncHub again = HubFixture.open(journal);
            assertEquals(HubFixture.state(hub), HubFixture.state(again));
            TableDocument cold = new TableDocument("cold");
            HubFixture.sync(cold, again);
            assertEquals(alice.rows("t"), cold.rows("t"));
        }
        RecordedOutcome<StreamExtent> extent = new RecordedOutcome<>();
        journal.extent("t/d", extent);
        assertEquals(new StreamExtent(20, 23), extent.get());
    }

    @Test
    void replicasRepairADamagedJournal() {
        TableDocument alice = new TableDocument("alice");
        for (int i = 0; i < 3; i++) {
            HubFixture.write(alice, "r" + i, i);
            HubFixture.sync(alice, hub);
        }
        RecordedOutcome<StreamExtent> damaged = new RecordedOutcome<>();
        journal.append("t/d", -1, List.of(new byte[] {1, 2, 3}), damaged);
        HubFixture.write(alice, "r3", 3);
        RecordedOutcome<PushReply> stale = new RecordedOutcome<>();
        hub.push(HubFixture.TABLES, "", alice.eventsFrom(0), stale);
        assertNotNull(stale.failure());
        assertEquals(503, stale.failure().code());
        // The hub has read the document again.
        assertNull(hub.failure());
        assertEquals(Map.of("alice", 3), HubFixture.state(hub).versions());
        SyncHub again = HubFixture.open(journal);
        assertEquals(again.damage(), hub.damage());
        assertEquals(1, again.damage().size());
        assertTrue(again.damage().get(0).startsWith("t/d, record 4: "), again.damage().get(0));
        assertEquals(Map.of("alice", 3), HubFixture.state(again).versions());
        assertEquals(new SyncClient.SyncReport(0, 1), HubFixture.sync(alice, again));
        assertEquals(Map.of("alice", 4), HubFixture.state(HubFixture.open(journal)).versions());
    }

    @Test
    void subscribersReceiveOnlyDurableEvents() {
        DelayedJournal slow = new DelayedJournal();
        SyncHub late = HubFixture.open(slow);
        Subscriber subscriber = new Subscriber();
        late.join("bob", HubFixture.TABLES, subscriber);
        RecordedOutcome<PushReply> pushed = new RecordedOutcome<>();
        late.push(HubFixture.TABLES, "", List.of(HubFixture.write(new TableDocument("alice"), "r", 1)), pushed);
        RecordedOutcome<SyncState> asked = new RecordedOutcome<>();
        late.state(asked);
        assertEquals(0, pushed.times() + asked.times());
        assertEquals(1, subscriber.texts.size());
        slow.finish();
        assertEquals(1, pushed.get().changes());
        assertEquals(Map.of("alice", 1), asked.get().versions());
        assertEquals(2, subscriber.texts.size());
        slow.broken = true;
        TableDocument carol = new TableDocument("carol");
        RecordedOutcome<PushReply> refused = new RecordedOutcome<>();
        late.push(HubFixture.TABLES, "", List.of(HubFixture.write(carol, "r", 1)), refused);
        RecordedOutcome<SyncState> after = new RecordedOutcome<>();
        late.state(after);
        slow.finish();
        assertNotNull(refused.failure());
        assertEquals(503, refused.failure().code());
        assertEquals("the document cannot be stored: disk full", refused.failure().message());
        // The update was rejected and nothing else: the document is as it is stored, and its members stay.
        assertEquals(Map.of("alice", 1), after.get().versions());
        assertEquals("", subscriber.reason);
        assertEquals(2, subscriber.texts.size());
        slow.broken = false;
        late.push(HubFixture.TABLES, "", carol.eventsFrom(0), new RecordedOutcome<>());
        slow.finish();
        assertEquals(Map.of("alice", 1, "carol", 1), HubFixture.state(late).versions());
        assertEquals(3, subscriber.texts.size());
    }

    @Test
    void aFullJournalRejectsOnlyThePush() {
        SyncHub full = HubFixture.open(new MemoryJournal(200));
        Subscriber subscriber = new Subscriber();
        full.join("bob", HubFixture.TABLES, subscriber);
        TableDocument alice = new TableDocument("alice");
        HubFixture.push(full, List.of(HubFixture.write(alice, "r", 1)));
        TableDocument carol = new TableDocument("carol");
        StringBuilder noise = new StringBuilder();
        for (int i = 0; i < 500; i++) {
            noise.append((char) ('a' + i * i * 7919 % 8191 % 26));
        }
        carol.insert("t", "long", JsonObject.of("v", JsonValue.of(noise.toString())));
        Failure refused = HubFixture.refused(full, carol.eventsFrom(0));
        assertNotNull(refused);
        assertTrue(refused.retryable());
        assertEquals("the document cannot be stored: the memory for documents is full, the limit is 200 bytes",
                refused.message());
        HubFixture.push(full, List.of(HubFixture.write(alice, "r", 2)));
        assertEquals(Map.of("alice", 2), HubFixture.state(full).versions());
        assertEquals("", subscriber.reason);
    }

    @Test
    void closesAnUnreadableDocumentAfterAFailedWrite() {
        boolean[] broken = {false};
        DelegatingJournal failing = new DelegatingJournal() {
            @Override
            public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
                outcome.failed(Failure.temporary(0, "disk gone"));
            }

            @Override
            public void snapshot(String stream, Outcome<@Nullable JournalEntry> outcome) {
                if (broken[0]) {
                    outcome.failed(Failure.temporary(0, "disk gone"));
                } else {
                    super.snapshot(stream, outcome);
                }
            }
        };
        SyncHub late = HubFixture.open(failing);
        Subscriber subscriber = new Subscriber();
        late.join("bob", HubFixture.TABLES, subscriber);
        broken[0] = true;
        assertNotNull(HubFixture.refused(late, List.of(HubFixture.write(new TableDocument("carol"), "r", 1))));
        assertEquals("the document cannot be read: disk gone", subscriber.reason);
        assertNotNull(late.failure());
    }

    /** A journal whose writes finish when the test calls {@link #finish}. */
    private static final class DelayedJournal extends DelegatingJournal {
        private final List<Runnable> late = new ArrayList<>();
        private boolean broken;

        @Override
        public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
            late.add(() -> {
                if (broken) {
                    outcome.failed(Failure.temporary(0, "disk full"));
                } else {
                    super.append(stream, expected, records, outcome);
                }
            });
        }

        void finish() {
            List<Runnable> now = new ArrayList<>(late);
            late.clear();
            now.forEach(Runnable::run);
        }
    }

    /** Only the pushing client receives an error; subscribers stay connected. */
    @Test
    void rejectsAPushAboveTheRecordLimit() {
        DelegatingJournal small = new DelegatingJournal() {
            @Override
            public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
                if (records.get(0).length > 1000) {
                    throw new IllegalArgumentException("a record has at most 1000 bytes");
                }
                super.append(stream, expected, records, outcome);
            }
        };
        SyncHub first = HubFixture.open(small);
        TableDocument tables = new TableDocument("alice");
        HubFixture.push(first, List.of(HubFixture.write(tables, "r", 1)));
        Subscriber bob = new Subscriber();
        first.join("bob", HubFixture.TABLES, bob);
        int before = tables.graph().size();
        StringBuilder noise = new StringBuilder();
        for (int i = 0; i < 2000; i++) {
            noise.append((char) ('a' + i * i * 7919 % 8191 % 26));
        }
        tables.insert("t", "long", JsonObject.of("v", JsonValue.of(noise.toString())));
        Failure refused = HubFixture.refused(first, tables.eventsFrom(before));
        assertNotNull(refused);
        assertEquals("a record has at most 1000 bytes", refused.message());
        assertFalse(refused.retryable());
        assertNull(first.failure());
        assertEquals("", bob.reason);
        assertEquals(Map.of("alice", 1), HubFixture.state(first).versions());
        HubFixture.push(first, List.of(HubFixture.write(new TableDocument("bob"), "s", 2)));
    }

    @Test
    void aThrowingCallerDoesNotBlockOthers() {
        DelayedJournal slow = new DelayedJournal();
        SyncHub late = HubFixture.open(slow);
        RecordedOutcome<PushReply> pushed = new RecordedOutcome<>();
        late.push(HubFixture.TABLES, "", List.of(HubFixture.write(new TableDocument("alice"), "r", 1)), pushed);
        late.state(new Broken());
        RecordedOutcome<SyncState> behind = new RecordedOutcome<>();
        late.state(behind);
        assertThrows(IllegalStateException.class, slow::finish);
        assertEquals(Map.of("alice", 1), behind.get().versions());
        assertThrows(IllegalStateException.class, () -> late.state(new Broken()));
        assertEquals(Map.of("alice", 1), HubFixture.state(late).versions());
    }

    private static final class Broken implements Outcome<SyncState> {
        @Override
        public void succeeded(SyncState state) {
            throw new IllegalStateException("cannot listen");
        }

        @Override
        public void failed(Failure failure) {}
    }
}
