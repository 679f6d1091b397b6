package dev.thalweg.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Random undos and redos in all DDSes of one document, with unreliable links. All replicas must converge, counters must
 * equal the sum of the increments that were not undone, and undo must not change the value that another client wrote
 * last.
 */
class UndoMixedRandomTest {
    private static final int CASES = Integer.getInteger("thalweg.cases", 200);
    private static final List<String> KEYS = List.of("a", "b");
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("directory", SharedDirectory.TYPE)
            .object("cell", SharedCell.TYPE).object("counter", SharedCounter.TYPE).object("sums", SharedOrMap.TALLY)
            .object("tallies", SharedOrMap.TALLY)
            .object("registers", SharedOrMap.REGISTER).build();

    @Test
    void undoesRandomEditsOfAllTypes() {
        UndoSimulation.each(0, CASES, SCHEMA, simulation -> new Case(simulation).run());
    }

    /** An amount that a step added, and whether it is currently undone. */
    private static final class Added {
        final String what;
        final long amount;
        boolean applied = true;

        Added(String what, long amount) {
            this.what = what;
            this.amount = amount;
        }
    }

    private static final class Case {
        final UndoSimulation simulation;
        final Random random;
        final List<Client> clients = new ArrayList<>();
        /** The expected amounts of the counter, which has an empty name, and of each key. */
        final Map<String, Long> due = new HashMap<>();
        int values;

        Case(UndoSimulation simulation) {
            this.simulation = simulation;
            this.random = simulation.random;
            for (UndoSimulation.Client client : simulation.clients) {
                clients.add(new Client(client));
            }
        }

        void run() {
            for (int i = 0; i < 40; i++) {
                step(clients.get(random.nextInt(clients.size())));
            }
            finish();
        }

        void step(Client client) {
            int choice = random.nextInt(100);
            if (choice < 35) {
                client.edit(1);
            } else if (choice < 42) {
                client.edit(3);
            } else if (choice < 60) {
                client.undo();
            } else if (choice < 68) {
                client.redo();
            } else if (choice < 90) {
                simulation.deliverSome();
            } else if (choice < 94) {
                client.client.cut();
            } else if (choice < 98) {
                client.client.restore();
            } else {
                simulation.service.settle();
            }
        }

        void finish() {
            simulation.reconnectAll();
            for (Client client : clients) {
                assertThat(client.counter.value()).isEqualTo(due.getOrDefault("", 0L));
                for (String key : KEYS) {
                    assertThat(client.sums.count(key)).as("sum of " + key).isEqualTo(due.getOrDefault(key, 0L));
                }
                for (int i = 0; i < client.all.size(); i++) {
                    ChannelDriver.of(client.all.get(i)).check();
                    assertThat(client.all.get(i).snapshot()).isEqualTo(clients.get(0).all.get(i).snapshot());
                }
            }
        }

        void log(String what) {
            simulation.log(what);
        }

        final class Client {
            final int index;
            final UndoSimulation.Client client;
            final SharedDirectory directory;
            final SharedCell cell;
            final SharedCounter counter;
            final SharedOrMap sums;
            final SharedOrMap tallies;
            final SharedOrMap registers;
            final List<SharedObject<?, ?>> all;
            final UndoRedoStackManager manager;
            final ArrayDeque<List<Added>> undo = new ArrayDeque<>();
            final ArrayDeque<List<Added>> redo = new ArrayDeque<>();
            List<Added> added = new ArrayList<>();

            Client(UndoSimulation.Client client) {
                this.index = client.index;
                this.client = client;
                Container container = client.container;
                directory = container.object("directory", SharedDirectory.TYPE);
                cell = container.object("cell", SharedCell.TYPE);
                counter = container.object("counter", SharedCounter.TYPE);
                sums = container.object("sums", SharedOrMap.TALLY);
                tallies = container.object("tallies", SharedOrMap.TALLY);
                registers = container.object("registers", SharedOrMap.REGISTER);
                all = List.of(directory, cell, counter, sums, tallies, registers);
                manager = new UndoRedoStackManager(container);
                manager.track(directory);
                manager.track(cell);
                manager.track(counter);
                manager.track(sums);
                manager.track(tallies);
                manager.track(registers);
            }

            void edit(int edits) {
                added = new ArrayList<>();
                boolean[] made = {false};
                client.container.runTransaction(() -> {
                    for (int i = 0; i < edits; i++) {
                        made[0] |= edit();
                    }
                });
                if (made[0]) {
                    undo.addLast(added);
                    redo.clear();
                    added.forEach(one -> due.merge(one.what, one.amount, Long::sum));
                }
                assertThat(manager.canUndo()).isEqualTo(!undo.isEmpty());
            }

            /** @return whether there is something to undo */
            boolean edit() {
                String key = KEYS.get(random.nextInt(KEYS.size()));
                JsonValue value = JsonValue.of(index + "-" + ++values);
                int choice = random.nextInt(14);
                log(index + ": edit " + choice + " " + key + " " + value);
                switch (choice) {
                    case 0, 1 -> cell.set(value);
                    case 2 -> cell.delete();
                    case 3 -> {
                        long amount = random.nextInt(9) - 4;
                        counter.increment(amount);
                        added.add(new Added("", amount));
                    }
                    case 4 -> tallies.increment(key, 1 + random.nextInt(5));
                    case 5 -> {
                        return tallies.remove(key);
                    }
                    case 6 -> registers.set(key, value);
                    case 7 -> {
                        return registers.remove(key);
                    }
                    case 8 -> directory.set(key, value);
                    case 9, 10 -> {
                        long amount = 1 + random.nextInt(9);
                        sums.increment(key, amount);
                        added.add(new Added(key, amount));
                    }
                    case 11 -> {
                        if (random.nextBoolean()) {
                            directory.clear();
                        } else {
                            return directory.deleteSubDirectory(key);
                        }
                    }
                    default -> {
                        Directory sub = directory.getSubDirectory(key);
                        if (sub == null) {
                            sub = directory.createSubDirectory(key);
                        }
                        if (!sub.disposed()) {
                            sub.set("k", value);
                        }
                    }
                }
                return true;
            }

            void undo() {
                JsonValue before = cell.get();
                UndoOutcome outcome = manager.undoOperation();
                log(index + ": undo " + outcome);
                leaves(before);
                move(undo, redo, outcome, false);
            }

            void redo() {
                JsonValue before = cell.get();
                UndoOutcome outcome = manager.redoOperation();
                log(index + ": redo " + outcome);
                if (before != null) {
                    leavesOnRedo(before);
                }
                move(redo, undo, outcome, true);
            }

            /* Skipped parts remain as they were. */
            private void move(ArrayDeque<List<Added>> from, ArrayDeque<List<Added>> to, UndoOutcome outcome,
                    boolean applied) {
                List<Added> step = from.pollLast();
                if (step == null) {
                    return;
                }
                if (outcome.done() > 0) {
                    to.addLast(step);
                }
                for (Added one : step) {
                    boolean left = outcome.skipped().stream().anyMatch(
                            skipped -> skipped.channelId().equals(sums.id()) && skipped.what().equals(one.what));
                    if (one.applied != applied && !left) {
                        one.applied = applied;
                        due.merge(one.what, applied ? one.amount : -one.amount, Long::sum);
                    }
                }
            }

            /** An undo must not change another client's value. */
            void leaves(@Nullable JsonValue before) {
                if (before != null && !before.toJson().startsWith("\"" + index + "-")) {
                    assertThat(cell.get()).isEqualTo(before);
                }
            }

            /* A redo may only replace another client's value if the undo had restored it. */
            private void leavesOnRedo(JsonValue before) {
                JsonValue now = cell.get();
                if (!before.equals(now) && now != null) {
                    assertThat(now.toJson()).startsWith("\"" + index + "-");
                }
            }
        }
    }
}
