package dev.thalweg.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.sync.internal.Hubs;
import dev.thalweg.sync.internal.SocketJoin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How a hub combines the presence of a busy document. */
class PresenceBroadcastTest {
    private final SyncHub hub = HubFixture.open(new MemoryJournal());
    private final List<Runnable> timers = new ArrayList<>();
    private double now = 1000;

    private final class Client implements HubConnection.Client {
        final List<String> texts = new ArrayList<>();
        final EphemeralStore store;
        final HubConnection connection;

        Client(String peer) {
            store = new EphemeralStore(peer);
            connection = Hubs.connect(hub, new SocketJoin(peer, null, true, false, null), "", this, now);
        }

        void set(String namespace, String key, String value) {
            connection.received(HubMessages
                    .update(namespace, Map.of(key, store.set(namespace, key, JsonValue.of(value), now))).toJson(), now);
        }

        @Override
        public void told(String text) {
            texts.add(text);
            try {
                if (HubMessages.read(JsonValue.parse(text)) instanceof HubMessages.Told.Presence presence) {
                    store.merge(presence.state());
                }
            } catch (ProtocolException e) {
                throw new AssertionError(text, e);
            }
        }

        @Override
        public void told(byte[] frame) {
            throw new AssertionError("a binary message");
        }

        @Override
        public void schedule(int millis, Runnable task) {
            timers.add(task);
        }

        @Override
        public void closed(Failure why) {
            throw new AssertionError(why.message());
        }
    }

    private final Client ada = new Client("ada");
    private final Client bob = new Client("bob");
    private final Client cy = new Client("cy");

    private void runTimers() {
        while (!timers.isEmpty()) {
            timers.removeFirst().run();
        }
    }

    private void makeBusy() {
        for (int i = 0; i < PresenceBroadcast.IMMEDIATE / 2; i++) {
            ada.set("n", "ada", "" + i);
        }
        assertThat(timers).isEmpty();
        List.of(ada, bob, cy).forEach(client -> client.texts.clear());
    }

    @Test
    void sendsEachChangeImmediatelyWhileThereAreFew() {
        makeBusy();
        for (int i = 1; i <= 1000; i++) {
            now += 10;
            ada.set("n", "ada", "" + i);
            assertThat(bob.texts).hasSize(i);
        }
        assertThat(timers).isEmpty();
    }

    @Test
    void sendsOneMessageWithTheLatestEntriesOfTheOthers() {
        makeBusy();
        ada.set("a", "\"", "old");
        bob.set("b", "bob", "only");
        ada.set("a", "\"", "new");
        assertThat(cy.texts).isEmpty();
        assertThat(timers).hasSize(1);
        runTimers();
        assertThat(cy.texts).containsExactly(diff(Map.of("a", ada, "b", bob)));
        assertThat(ada.texts).containsExactly(diff(Map.of("b", bob)));
        assertThat(bob.texts).containsExactly(diff(Map.of("a", ada)));
    }

    private static String diff(Map<String, Client> writers) {
        Map<String, Map<String, EphemeralEntry>> entries = new TreeMap<>();
        writers.forEach((namespace, writer) -> entries.put(namespace, writer.store.getAll(namespace)));
        return HubMessages.diff(new EphemeralState(entries, Map.of())).toJson();
    }

    @Test
    void eventsAndDeparturesDoNotOvertakePresence() {
        makeBusy();
        ada.set("n", "ada", "first");
        HubFixture.push(hub, List.of(HubFixture.write(new TableDocument("bob"), "r", 1)));
        ada.set("n", "ada", "last");
        ada.connection.leave();
        runTimers();
        assertThat(cy.texts).satisfiesExactly(text -> assertThat(text).contains("first"),
                text -> assertThat(text).contains("events"), text -> assertThat(text).contains("last"),
                text -> assertThat(text).contains("peer_left"));
    }

    @Test
    void limitsWhatWaits() {
        makeBusy();
        for (int i = 0; i < 20; i++) {
            ada.set("n", "key" + i, "x".repeat(10_000));
        }
        assertThat(cy.texts).hasSize(6).allMatch(text -> text.length() < PresenceBroadcast.MAX_WAITING);
    }

    @Test
    void allClientsEndWithThePresenceOfTheHub() {
        Random random = new Random(1);
        List<Client> clients = new ArrayList<>(List.of(ada, bob, cy));
        for (int step = 0; step < 5000; step++) {
            now += random.nextInt(2);
            clients.get(random.nextInt(clients.size())).set("n" + random.nextInt(2), "k" + random.nextInt(4),
                    "" + step);
            if (random.nextInt(50) == 0) {
                clients.add(new Client("peer" + step));
                clients.remove(random.nextInt(clients.size())).connection.leave();
            }
            if (random.nextInt(20) == 0) {
                runTimers();
                EphemeralStore late = new Client("late").store;
                for (Client client : clients) {
                    assertThat(client.store.getAll("n0")).isEqualTo(late.getAll("n0"));
                    assertThat(client.store.getAll("n1")).isEqualTo(late.getAll("n1"));
                }
            }
        }
    }
}
