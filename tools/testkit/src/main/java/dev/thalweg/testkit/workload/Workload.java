package dev.thalweg.testkit.workload;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.queue.AcquireOutcome;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Benchmark workloads for two channels of a structure, and their expected results.
 * {@code tools/bench/peers/fluid/bench.mjs} performs the same edits with Fluid's structures. The caller measures the
 * time.
 */
public enum Workload {
    MAP("map", "set and acknowledge on SharedMap") {
        @Override
        public Round prepare(int operations) {
            return new Prepared<>(SharedMap.TYPE, clients -> {
                SharedMap map = clients.channel(0);
                for (int i = 0; i < operations; i++) {
                    map.set(key(i), JsonValue.of(i));
                    clients.deliver();
                }
            }, map -> map.size() + " " + text(map.get(PROBE)));
        }
    },
    DIRECTORY("directory", "random edits of a SharedDirectory by two clients") {
        @Override
        public Round prepare(int operations) {
            return new Prepared<>(SharedDirectory.TYPE, clients -> edit(clients, operations), root -> {
                List<String> sizes = new ArrayList<>();
                for (String name : NAMES) {
                    Directory directory = root.getSubDirectory(name);
                    sizes.add(String.valueOf(directory == null ? 0 : directory.size()));
                }
                return String.join(" ", sizes);
            });
        }
    },
    REGISTER("register", "write and win on ConsensusRegisterCollection") {
        @Override
        public Round prepare(int operations) {
            return new Prepared<>(ConsensusRegisterCollection.TYPE, clients -> {
                ConsensusRegisterCollection registers = clients.channel(0);
                for (int i = 0; i < operations; i++) {
                    registers.write(key(i), JsonValue.of(i), outcome -> {
                    });
                    clients.deliver();
                }
            }, registers -> registers.keys().size() + " " + text(registers.read(PROBE)));
        }
    },
    QUEUE("queue", "add, acquire and complete on ConsensusQueue") {
        @Override
        public Round prepare(int operations) {
            return new Prepared<>(ConsensusQueue.TYPE, clients -> {
                ConsensusQueue queue = clients.channel(0);
                for (int i = 0; i < operations; i += 3) {
                    queue.add(JsonValue.of(i));
                    clients.deliver();
                    queue.acquire(Workload::complete);
                    clients.deliver();
                }
            }, queue -> queue.jobs().size() + " " + queue.items().size());
        }
    };

    private static final int KEYS = 1000;
    private static final String PROBE = "gauge-7";
    private static final List<String> NAMES = List.of("a", "b", "c", "d");

    /** The name in {@code bench.mjs}. */
    public final String peerName;
    /** The name in tables. */
    public final String title;

    Workload(String peerName, String title) {
        this.peerName = peerName;
        this.title = title;
    }

    /** New channels with prepared edits. */
    public interface Round {
        /** Performs the edits, once. Only this call is measured. */
        void play();

        /**
         * Returns a short description of the final state, which is equal in both implementations.
         *
         * @throws IllegalStateException when the channels differ
         */
        String end();
    }

    /**
     * Prepares a round.
     *
     * @param operations the approximate number; the structure sends as many as its edits need
     */
    public abstract Round prepare(int operations);

    /**
     * Returns the workload with a name.
     *
     * @throws IllegalArgumentException when there is none
     */
    public static Workload of(String peerName) {
        for (Workload workload : values()) {
            if (workload.peerName.equals(peerName)) {
                return workload;
            }
        }
        throw new IllegalArgumentException("unknown workload " + peerName);
    }

    private interface Edits<C extends SharedObject<?, ?>> {
        void on(Clients<C> clients);
    }

    private static final class Prepared<C extends SharedObject<?, ?>> implements Round {
        private final Clients<C> clients;
        private final Edits<C> edits;
        private final Function<C, String> end;

        Prepared(ChannelType<C> type, Edits<C> edits, Function<C, String> end) {
            this.clients = new Clients<>(type);
            this.edits = edits;
            this.end = end;
        }

        @Override
        public void play() {
            edits.on(clients);
        }

        @Override
        public String end() {
            String here = end.apply(clients.channel(0));
            String there = end.apply(clients.channel(1));
            if (!here.equals(there)) {
                throw new IllegalStateException("the channels differ: " + here + " and " + there);
            }
            return here;
        }
    }

    private static void edit(Clients<SharedDirectory> clients, int operations) {
        Xorshift chance = new Xorshift(17);
        for (int i = 0; i < operations; i++) {
            SharedDirectory root = clients.channel(chance.below(2));
            String name = NAMES.get(chance.below(NAMES.size()));
            String key = "k" + chance.below(KEYS);
            Directory directory = root.getSubDirectory(name);
            int what = chance.below(100);
            if (directory == null) {
                root.createSubDirectory(name);
            } else if (what < 80) {
                directory.set(key, JsonValue.of(i));
            } else if (what < 99) {
                directory.delete(key);
            } else {
                root.deleteSubDirectory(name);
            }
            clients.deliver();
        }
    }

    private static void complete(AcquireOutcome outcome) {
        if (!(outcome instanceof AcquireOutcome.Acquired acquired)) {
            throw new IllegalStateException("no item was acquired: " + outcome);
        }
        acquired.acquisition().complete();
    }

    private static String key(int i) {
        return "gauge-" + i % KEYS;
    }

    private static String text(@Nullable JsonValue value) {
        return value == null ? "nothing" : value.toJson();
    }
}
