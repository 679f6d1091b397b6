package dev.thalweg.dds.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.RecordingHost;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Three properties of a map, each in 1,000 seeded cases. In a case, up to four clients edit, submit and receive in any
 * order. The oracle applies the same edits to a {@link HashMap}.
 */
class SharedMapPropertiesTest {
    private static final int CASES = 1000;

    @Test
    void allClientsConvergeOnTheEditsInTheirSequencedOrder() throws Exception {
        for (int seed = 1; seed <= CASES; seed++) {
            Session session = new Session(seed);
            session.play(step -> {});
            Map<String, JsonValue> expected = applied(session.log.stream());
            assertThat(session.clients).as("seed %s", seed).extracting(Client::visible).containsOnly(expected);
        }
    }

    @Test
    void anAcknowledgementChangesNoVisibleValueAndEmitsNoEvent() throws Exception {
        for (int seed = 1; seed <= CASES; seed++) {
            String name = "seed " + seed;
            new Session(seed).play(step -> {
                if (step.acknowledges()) {
                    assertThat(step.client().visible()).as(name).isEqualTo(step.before());
                    assertThat(step.client().events).as(name).isEmpty();
                }
            });
        }
    }

    @Test
    void aClientShowsTheSequencedEditsFollowedByItsPendingOnes() throws Exception {
        for (int seed = 1; seed <= CASES; seed++) {
            Session session = new Session(seed);
            String name = "seed " + seed;
            session.play(step -> {
                Client client = step.client();
                Stream<Edit> edits = Stream.concat(session.log.stream().limit(client.received),
                        client.pending.stream());
                assertThat(client.visible()).as(name).isEqualTo(applied(edits));
            });
        }
    }

    private static Map<String, JsonValue> applied(Stream<Edit> edits) {
        Map<String, JsonValue> values = new HashMap<>();
        edits.forEach(edit -> edit.effect().accept(values));
        return values;
    }

    private record Edit(Client author, String contents, Consumer<Map<String, JsonValue>> effect) {}

    /** @param before what the client showed before the step */
    private record Step(Client client, Map<String, JsonValue> before, boolean acknowledges) {}

    private static final class Session {
        final List<Client> clients;
        final List<Edit> log = new ArrayList<>();
        private final Random random;

        Session(int seed) {
            // Consecutive seeds would begin with nearly the same number.
            random = new Random(new Random(seed).nextLong());
            clients = Stream.generate(Client::new).limit(random.nextInt(2, 5)).toList();
        }

        /** Edits for a while, and then continues until every client has received all edits. */
        void play(Consumer<Step> check) throws Exception {
            int edits = random.nextInt(1, 30);
            while (edits > 0
                    || clients.stream().anyMatch(each -> each.received < log.size() || !each.pending.isEmpty())) {
                Client client = clients.get(random.nextInt(clients.size()));
                Map<String, JsonValue> before = client.visible();
                boolean acknowledges = false;
                client.events.clear();
                int action = random.nextInt(4);
                if (action == 0 && edits > 0) {
                    client.edit(random, edits--);
                } else if (action == 1 && !client.unsent.isEmpty()) {
                    log.add(client.unsent.remove());
                } else if (action > 1 && client.received < log.size()) {
                    acknowledges = client.receive(log.get(client.received));
                }
                check.accept(new Step(client, before, acknowledges));
            }
        }
    }

    private static final class Client {
        final List<MapEvent> events = new ArrayList<>();
        /** The edits that have not been acknowledged, and those of them that have not been sequenced. */
        final ArrayDeque<Edit> pending = new ArrayDeque<>();
        final ArrayDeque<Edit> unsent = new ArrayDeque<>();
        int received;
        private final RecordingHost host = new RecordingHost();
        private final SharedMap map = SharedMap.TYPE.create("map", "r");

        Client() {
            ChannelDriver.of(map).bind(host);
            map.subscribe(events::add);
        }

        void edit(Random random, int number) {
            String key = "key " + random.nextInt(3);
            int kind = random.nextInt(10);
            Consumer<Map<String, JsonValue>> effect;
            if (kind == 0) {
                map.clear();
                effect = Map::clear;
            } else if (kind < 4) {
                map.delete(key);
                effect = values -> values.remove(key);
            } else {
                map.set(key, JsonValue.of(number));
                effect = values -> values.put(key, JsonValue.of(number));
            }
            Edit edit = new Edit(this, host.sent.removeLast(), effect);
            pending.add(edit);
            unsent.add(edit);
        }

        /** Returns whether the edit is its own. */
        boolean receive(Edit edit) throws Exception {
            received++;
            if (edit.author() != this) {
                host.remote(map, edit.contents());
                return false;
            }
            pending.remove();
            host.acknowledge(map);
            return true;
        }

        Map<String, JsonValue> visible() {
            Map<String, JsonValue> values = new HashMap<>();
            map.forEach(values::put);
            return values;
        }
    }
}
