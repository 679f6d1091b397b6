package dev.thalweg.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.sync.internal.HubMessages;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What subscribers of a hub receive: new events and presence. */
class HubPresenceTest {
    private final MemoryJournal journal = new MemoryJournal();
    private final SyncHub hub = HubFixture.open(journal);

    @Test
    void revertsPresenceAboveTheLimit() throws ProtocolException {
        RecordedOutcome<SyncHub> opened = new RecordedOutcome<>();
        SyncHub.open(journal, "t/small", HubSettings.DEFAULT.withPresenceSize(1000, 500), opened);
        SyncHub small = opened.get();
        Subscriber bobMessages = new Subscriber();
        Subscriber eveMessages = new Subscriber();
        HubMember bob = small.join("bob", null, bobMessages);
        small.join("eve", null, eveMessages);
        EphemeralStore store = new EphemeralStore("bob");
        EphemeralStore seen = new EphemeralStore("eve");
        bob.received(HubMessages.update("n", Map.of("k", store.set("n", "k", JsonValue.of(1), 5))).toJson(), 5);
        merge(seen, eveMessages);
        for (String key : List.of("k", "other")) {
            EphemeralEntry tooLong = store.set("n", key, JsonValue.of("x".repeat(600)), 6);
            bob.received(HubMessages.update("n", Map.of(key, tooLong)).toJson(), 6);
            merge(store, bobMessages);
            merge(seen, eveMessages);
        }
        assertEquals("", bobMessages.reason);
        for (EphemeralStore each : List.of(store, seen)) {
            assertEquals(List.of("k"), List.copyOf(each.getAll("n").keySet()));
            assertEquals(JsonValue.of(1), Objects.requireNonNull(each.get("n", "k")).value());
        }
    }

    @Test
    void limitsTimestampsToTheCurrentTime() throws ProtocolException {
        Subscriber carol = new Subscriber();
        HubMember bob = hub.join("bob", HubFixture.TABLES, new Subscriber());
        hub.join("carol", HubFixture.TABLES, carol);
        EphemeralEntry entry = new EphemeralStore("bob").set("n", "k", JsonValue.of(1), 1e15);
        bob.received(HubMessages.update("n", Map.of("k", entry)).toJson(), 5);
        EphemeralStore seen = new EphemeralStore("carol");
        merge(seen, carol);
        assertEquals(new EphemeralEntry(JsonValue.of(1), 5, 1, "bob"), seen.get("n", "k"));
    }

    @Test
    void aPeerWithoutPresenceLeavesNoTombstone() throws ProtocolException {
        Subscriber carol = new Subscriber();
        hub.join("carol", HubFixture.TABLES, carol);
        hub.join("bob", HubFixture.TABLES, new Subscriber()).leave();
        assertEquals("{\"type\":\"peer_left\",\"peer_id\":\"bob\",\"clock\":0}", carol.texts.get(1));
        EphemeralStore seen = new EphemeralStore("carol");
        merge(seen, carol);
        assertTrue(seen.state().isEmpty());
        Subscriber late = new Subscriber();
        hub.join("dave", HubFixture.TABLES, late);
        merge(seen, late);
        assertTrue(seen.state().isEmpty());
    }

    @Test
    void subscribersReceiveEventsOfOthersOnce() throws ProtocolException {
        Subscriber bob = new Subscriber();
        Subscriber carol = new Subscriber();
        hub.join("bob", HubFixture.TABLES, bob);
        HubMember member = hub.join("carol", HubFixture.TABLES, carol);
        TableDocument tables = new TableDocument("bob");
        EventRun run = HubFixture.write(tables, "r", 1);
        hub.push(HubFixture.TABLES, "bob", List.of(run), new RecordedOutcome<>());
        hub.push(HubFixture.TABLES, "bob", List.of(run), new RecordedOutcome<>());
        assertEquals(1, bob.texts.size());
        assertEquals(2, carol.texts.size());
        assertEquals(new HubMessages.Told.Events(HubFixture.TABLES, List.of(run)), carol.last());
        member.leave();
        member.leave();
        hub.push(HubFixture.TABLES, "bob", List.of(HubFixture.write(tables, "r", 2)), new RecordedOutcome<>());
        assertEquals(2, carol.texts.size());
        assertEquals(1, hub.members());
    }

    @Test
    void presenceReachesOthersAndEndsWithItsPeer() throws ProtocolException {
        Subscriber bob = new Subscriber();
        Subscriber carol = new Subscriber();
        HubMember first = hub.join("bob", HubFixture.TABLES, bob);
        HubMember second = hub.join("bob", HubFixture.TABLES, new Subscriber());
        hub.join("carol", HubFixture.TABLES, carol);
        EphemeralStore store = new EphemeralStore("bob");
        EphemeralStore seen = new EphemeralStore("carol");
        EphemeralEntry entry = store.set("type", "cursor", JsonValue.of(7), 5);
        first.received(HubMessages.update("type", Map.of("cursor", entry)).toJson(), 5);
        assertEquals(1, bob.texts.size());
        assertEquals(2, carol.texts.size());
        merge(seen, carol);
        assertEquals(entry, seen.get("type", "cursor"));
        Subscriber late = new Subscriber();
        hub.join("dave", null, late);
        EphemeralStore cold = new EphemeralStore("dave");
        merge(cold, late);
        assertEquals(entry, cold.get("type", "cursor"));
        first.leave();
        assertEquals(2, carol.texts.size());
        second.leave();
        merge(seen, carol);
        merge(cold, late);
        assertNull(seen.get("type", "cursor"));
        assertNull(cold.get("type", "cursor"));
        Subscriber last = new Subscriber();
        hub.join("eve", null, last);
        EphemeralStore eve = new EphemeralStore("eve");
        merge(eve, last);
        assertNull(eve.get("type", "cursor"));
        assertEquals("{\"type\":\"peer_left\",\"peer_id\":\"bob\",\"clock\":1}", carol.texts.get(2));
    }

    private static void merge(EphemeralStore store, Subscriber subscriber) throws ProtocolException {
        if (subscriber.last() instanceof HubMessages.Told.Presence update) {
            store.merge(update.state());
        }
    }

    @Test
    void encodesABroadcastOnce() throws ProtocolException {
        Subscriber carol = new Subscriber();
        Subscriber dave = new Subscriber();
        HubMember bob = hub.join("bob", HubFixture.TABLES, new Subscriber());
        hub.join("carol", HubFixture.TABLES, carol);
        hub.join("dave", null, dave);
        EphemeralEntry entry = new EphemeralStore("bob").set("n", "k", JsonValue.of(1), 5);
        bob.received(HubMessages.update("n", Map.of("k", entry)).toJson(), 5);
        assertEquals(2, carol.texts.size());
        assertSame(carol.texts.get(1), dave.texts.get(1));
    }

    @Test
    void rejectsPresenceOfOtherPeers() {
        Subscriber carol = new Subscriber();
        HubMember bob = hub.join("bob", HubFixture.TABLES, new Subscriber());
        hub.join("carol", HubFixture.TABLES, carol);
        EphemeralEntry forged = new EphemeralStore("carol").set("n", "k", JsonValue.of(1), 0);
        for (String text : List.of("", "{", "[]", "{\"type\":\"snapshot\"}", "{\"type\":\"ephemeral_update\"}",
                "{\"type\":\"ephemeral_update\",\"ns\":1,\"entries\":{}}",
                "{\"type\":\"ephemeral_update\",\"ns\":\"\",\"entries\":{\"k\":{\"value\":1,\"timestamp\":1,"
                        + "\"peer\":\"bob\"}}}",
                HubMessages.update("n", Map.of("k", forged)).toJson())) {
            assertThrows(ProtocolException.class, () -> bob.received(text, 0), text);
        }
        assertEquals(1, carol.texts.size());
    }
}
