package dev.thalweg.web.local.editor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralLimits;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.SyncLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Replicas in several browsers with a broadcast channel each, a hub for all and a shared journal. The test controls the
 * time.
 */
final class ReplicaSimulation {
    static final int MAX_RECORDS = 20;

    final Clock clock = new Clock();
    final List<TextReplicaTest.TestReplica> desks = new ArrayList<>();
    /* Whether the journal completes its writes only when the test asks for it. */
    boolean slow;
    private final MemoryJournal journal = new MemoryJournal();
    private final SyncHub hub = hub();
    private final List<Task> writes = new ArrayList<>();
    private final List<Runnable> sent = new ArrayList<>();

    private record Task(TextReplicaTest.TestReplica peer, Runnable run) {}

    TextReplicaTest.TestReplica peer(String agent) {
        return peer(agent, "");
    }

    /**
     * Opens a replica.
     *
     * @param browser replicas of the same browser share a channel; others synchronize through the hub
     */
    TextReplicaTest.TestReplica peer(String agent, String browser) {
        TextReplicaTest.TestReplica peer = new TextReplicaTest.TestReplica(agent, browser);
        ReplicaStorage storage = new ReplicaStorage(new Slowly(peer), "text/t/" + agent, MAX_RECORDS);
        storage.read(new Outcome<>() {
            @Override
            public void succeeded(ReplicaStorage.StoredReplica stored) {
                assertThat(stored.damage()).isEmpty();
                begin(peer, stored, storage);
            }

            @Override
            public void failed(Failure failure) {
                throw new AssertionError(failure.message());
            }
        });
        return peer;
    }

    private void begin(TextReplicaTest.TestReplica peer, ReplicaStorage.StoredReplica stored, ReplicaStorage storage) {
        TextDocument document;
        try {
            document = stored.document(peer.agent);
        } catch (ProtocolException e) {
            throw new AssertionError(e);
        }
        peer.replica = new TextReplica(document, document.graph().size(), stored.sharingState(), storage,
                clock.of(peer),
                new TextReplica.Transport() {
                    @Override
                    public void send(String message) {
                        sent.add(() -> {
                            for (TextReplicaTest.TestReplica each : new ArrayList<>(desks)) {
                                if (each != peer && each.browser.equals(peer.browser)) {
                                    each.replica.receive(message);
                                }
                            }
                        });
                    }

                    @Override
                    public void present(String namespace, String key, EphemeralEntry entry) {}

                    @Override
                    public void peerSeen(String other) {}

                    @Override
                    public void stored() {}
                }, peer);
        peer.client = new SyncClient<>(peer.replica.text(), hub, SyncLimits.DEFAULT, change -> peer.replica.merged());
        peer.client.pushUpTo(() -> peer.replica.stored());
        peer.bind();
        desks.add(peer);
        peer.replica.start();
    }

    private static SyncHub hub() {
        List<SyncHub> opened = new ArrayList<>();
        SyncHub.open(new MemoryJournal(), "hub", SyncLimits.DEFAULT, EphemeralLimits.DEFAULT, new Outcome<>() {
            @Override
            public void succeeded(SyncHub made) {
                opened.add(made);
            }

            @Override
            public void failed(Failure failure) {
                throw new AssertionError(failure.message());
            }
        });
        return opened.get(0);
    }

    /* Simulates a closed page: its timers stop, and pending writes are lost. */
    void close(TextReplicaTest.TestReplica peer) {
        desks.remove(peer);
        clock.tasks.removeIf(task -> task.peer() == peer);
        writes.removeIf(task -> task.peer() == peer);
    }

    int records(String stream) {
        List<JournalEntry> all = new ArrayList<>();
        journal.read(stream, 0, 1_000, new Outcome<>() {
            @Override
            public void succeeded(List<JournalEntry> entries) {
                all.addAll(entries);
            }

            @Override
            public void failed(Failure failure) {
                throw new AssertionError(failure.message());
            }
        });
        return all.size();
    }

    void deliver() {
        while (!sent.isEmpty()) {
            sent.remove(0).run();
        }
    }

    /** Runs all pending work. */
    void settle() {
        for (int i = 0; i < 20; i++) {
            while (!slow && !writes.isEmpty()) {
                writes.remove(0).run().run();
            }
            deliver();
            clock.pass(100);
        }
    }

    void alike(String text) {
        for (TextReplicaTest.TestReplica peer : desks) {
            assertThat(peer.shown).isEqualTo(text);
            assertThat(peer.replica.document().text()).isEqualTo(text);
        }
    }

    /** Deterministic random numbers. */
    static final class Chance implements Ids {
        private final Random random;

        Chance(int seed) {
            random = new Random(seed);
        }

        @Override
        public String uuid() {
            return new UUID(random.nextLong(), random.nextLong()).toString();
        }

        @Override
        public double fraction() {
            return random.nextDouble();
        }
    }

    /** A clock that the test controls. */
    static final class Clock {
        private record Timed(double at, TextReplicaTest.TestReplica peer, Runnable run) {}

        private final List<Timed> tasks = new ArrayList<>();
        private double now;

        Timers of(TextReplicaTest.TestReplica peer) {
            return new Timers() {
                @Override
                public double now() {
                    return now;
                }

                @Override
                public Subscription schedule(double delayMillis, Runnable task) {
                    Timed timed = new Timed(now + delayMillis, peer, task);
                    tasks.add(timed);
                    return () -> tasks.remove(timed);
                }
            };
        }

        void pass(double millis) {
            double end = now + millis;
            while (true) {
                Timed next = tasks.stream().min(Comparator.comparingDouble(Timed::at)).orElse(null);
                if (next == null || next.at() > end) {
                    now = end;
                    return;
                }
                tasks.remove(next);
                now = next.at();
                next.run().run();
            }
        }
    }

    /** The journal of one replica, which writes asynchronously in the order of the calls. */
    private final class Slowly implements Journal {
        private final TextReplicaTest.TestReplica peer;

        Slowly(TextReplicaTest.TestReplica peer) {
            this.peer = peer;
        }

        private void later(Runnable write) {
            writes.add(new Task(peer, write));
        }

        @Override
        public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
            later(() -> journal.append(stream, expected, records, outcome));
        }

        @Override
        public void read(String stream, int after, int limit, Outcome<List<JournalEntry>> outcome) {
            journal.read(stream, after, limit, outcome);
        }

        @Override
        public void extent(String stream, Outcome<StreamExtent> outcome) {
            journal.extent(stream, outcome);
        }

        @Override
        public void truncate(String stream, int upTo, Outcome<StreamExtent> outcome) {
            later(() -> journal.truncate(stream, upTo, outcome));
        }

        @Override
        public void save(String stream, int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
            later(() -> journal.save(stream, version, snapshot, outcome));
        }

        @Override
        public void snapshot(String stream, Outcome<@Nullable JournalEntry> outcome) {
            journal.snapshot(stream, outcome);
        }

        @Override
        public void delete(String stream, Outcome<StreamExtent> outcome) {
            later(() -> journal.delete(stream, outcome));
        }

        @Override
        public void streams(String prefix, Outcome<List<String>> outcome) {
            journal.streams(prefix, outcome);
        }
    }
}
