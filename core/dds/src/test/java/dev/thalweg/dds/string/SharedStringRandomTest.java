package dev.thalweg.dds.string;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.string.StringNetwork.Client;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Long random runs with deep trees, a moving window, and clients that load summaries in the middle of traffic. */
class SharedStringRandomTest {
    private static final int SEEDS = Integer.getInteger("thalweg.string.seeds", 12);

    @Test
    void clientsConvergeWithTheDefaultSummaryFormat() {
        runAll();
    }

    @Test
    void clientsConvergeWithVersion1Summaries() {
        runAll(WriteOption.SNAPSHOT_V1);
    }

    private static void runAll(WriteOption... options) {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                run(new Random(seed), seed % 2 == 0, options);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private static void run(Random random, boolean obliterates, WriteOption... options) {
        StringNetwork network = new StringNetwork(options);
        for (int i = 0; i < 3; i++) {
            network.join(options);
        }
        List<Client> clients = network.clients;
        for (int step = 0; step < 2_000; step++) {
            Client client = clients.get(random.nextInt(clients.size()));
            int kind = random.nextInt(100);
            if (kind < 40) {
                edit(random, client, obliterates);
            } else if (kind < 65) {
                client.sequence(1 + random.nextInt(4));
            } else if (kind < 96) {
                client.receive(1 + random.nextInt(16));
            } else if (kind < 98) {
                client.reconnect();
            } else if (kind < 99 && clients.size() < 7) {
                client.copy();
            } else {
                ChannelDriver.of(client.string).check();
            }
            if (step % 400 == 399) {
                network.settle();
                for (Client other : clients) {
                    assertThat(other.string.snapshot()).isEqualTo(client.string.snapshot());
                }
                while (clients.size() > 4) {
                    clients.remove(2);
                }
            }
        }
    }

    private static void edit(Random random, Client client, boolean obliterates) {
        SharedString string = client.string;
        string.enable(WriteOption.SIDED_OBLITERATE);
        int length = string.getLength();
        // Half of the edits are near the start, so that they conflict.
        int start = random.nextInt(random.nextBoolean() ? length + 1 : Math.min(8, length + 1));
        int end = Math.min(length, start + random.nextInt(5));
        JsonObject properties = JsonObject.of("k" + random.nextInt(2), JsonValue.of(random.nextInt(2)));
        int kind = random.nextInt(20);
        if (kind < 2) {
            // Summaries join the second insertion with the first if it follows directly and has equal properties.
            string.groupOperation(List.of(new StringEdit.Insert(start, new Segment.Text("ab", JsonObject.EMPTY)),
                    new StringEdit.Insert(start + 1 + kind, new Segment.Text("c", JsonObject.EMPTY)),
                    new StringEdit.Insert(start + 3, new Segment.Text("d", properties))));
        } else if (kind < 9) {
            string.insertText(start, Integer.toString(random.nextInt(100_000), 36));
        } else if (kind < 14) {
            string.removeText(start, end);
        } else if (kind < 16) {
            string.annotateRange(start, end, properties);
        } else if (kind < 17 && end < length) {
            string.getIntervalCollection("c").add(start, end, properties);
        } else if (kind < 18 && obliterates) {
            string.obliterateRange(start, end);
        } else {
            JsonValue before = string.snapshot();
            Revertible edit = string.revertibleOperation(List.of(new StringEdit.Remove(start, end),
                    new StringEdit.Insert(start, new Segment.Marker(0, properties))));
            if (random.nextBoolean()) {
                client.rollback();
                assertThat(string.snapshot()).isEqualTo(before);
            } else {
                Objects.requireNonNull(edit.revert()).discard();
                edit.discard();
                assertThat(((JsonObject) string.snapshot()).get("segments"))
                        .isEqualTo(((JsonObject) before).get("segments"));
            }
        }
    }
}
