package dev.thalweg.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.OperationObserver;
import dev.thalweg.dds.internal.WithdrawalObserver;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs random writes, undos and redos of several clients with unreliable links, and compares the result with the
 * sequenced operations.
 *
 * <p>Every write has a unique value. Remove the undone writes from the sequence, and move those that were pending at their
 * redo to its position: the last remaining write is then the expected final value, unless its client has redone a later one.
 * This holds exactly while only one client uses undo. If several do, one client may restore what another one removes at the
 * same time, but never a value older than the last remaining write. In an OR-map of registers, the greatest timestamp wins.
 * The same rule applies if each client has processed all previous writes before it writes. Otherwise, the test only verifies
 * that undo does not replace another client's value and that all replicas converge.
 */
@Tag("slow")
class UndoRandomTest {
    private static final int CASES = Integer.getInteger("thalweg.cases", 1_000);
    private static final int FEWER = Integer.getInteger("thalweg.cases", 400);

    /** Determines who uses undo, and the expected result. */
    private enum Mode {
        ONE_UNDOES, ALL_UNDO, IN_TURN, BY_STAMPS
    }

    @Test
    void oneClientUndoesMapEdits() {
        run(TrackedValues.MAP, 0, CASES / 2, Mode.ONE_UNDOES);
    }

    @Test
    void allClientsUndoMapEdits() {
        run(TrackedValues.MAP, CASES / 2, CASES, Mode.ALL_UNDO);
    }

    @Test
    void oneClientUndoesDirectoryEdits() {
        run(TrackedValues.DIRECTORY, 0, FEWER, Mode.ONE_UNDOES);
    }

    @Test
    void allClientsUndoDirectoryEdits() {
        run(TrackedValues.DIRECTORY, FEWER, 2 * FEWER, Mode.ALL_UNDO);
    }

    @Test
    void oneClientUndoesCellEdits() {
        run(TrackedValues.CELL, 0, FEWER, Mode.ONE_UNDOES);
    }

    @Test
    void allClientsUndoCellEdits() {
        run(TrackedValues.CELL, FEWER, 2 * FEWER, Mode.ALL_UNDO);
    }

    @Test
    void redoesAnAcknowledgedWriteAfterAPendingOne() {
        run(TrackedValues.DIRECTORY, 12_381, 12_382, Mode.ONE_UNDOES);
        run(TrackedValues.CELL, 85_119, 85_120, Mode.ONE_UNDOES);
    }

    @Test
    void redoesAPendingClearAfterAFailedTransactionHasWrittenANewKey() {
        run(TrackedValues.DIRECTORY, 49_199, 49_200, Mode.ONE_UNDOES);
    }

    @Test
    void undoesSequentialOrMapWrites() {
        run(TrackedValues.REGISTERS, 0, FEWER, Mode.IN_TURN);
    }

    @Test
    void undoesConcurrentOrMapWrites() {
        run(TrackedValues.REGISTERS, FEWER, 2 * FEWER, Mode.BY_STAMPS);
    }

    private static void run(TrackedValues.Kind kind, int from, int to, Mode mode) {
        UndoSimulation.each(from, to, kind.schema(), simulation -> {
            List<TrackedValues<?>> structures = new ArrayList<>();
            for (UndoSimulation.Client client : simulation.clients) {
                structures.add(kind.in(client.container));
                simulation.service.settle();
            }
            new Case(simulation, structures, mode).run();
        });
    }

    private enum Kind {
        USER, UNDO, REDO, REPAIR
    }

    /** A write. */
    private static final class Entry {
        final Kind kind;
        final int client;
        /** The number of operations its client had processed. */
        final int known;
        final Map<String, @Nullable JsonValue> writes = new HashMap<>();
        /** The pending writes that it redoes, by place. */
        final Map<String, Entry> again = new HashMap<>();
        boolean acknowledged;
        /** Its index among the sequenced operations. */
        int position;
        /** The number of operations its client had processed at its last redo. */
        int knownAtRedo;

        Entry(Kind kind, int client, int known) {
            this.kind = kind;
            this.client = client;
            this.known = known;
        }
    }

    private record OnPlace(Entry entry, String place) {}

    private static final class Case {
        final UndoSimulation simulation;
        final Random random;
        final Mode mode;
        final List<Client<?>> clients = new ArrayList<>();
        final Map<Integer, Entry> line = new HashMap<>();
        final Set<OnPlace> undone = new HashSet<>();
        int values;

        Case(UndoSimulation simulation, List<TrackedValues<?>> structures, Mode mode) {
            this.simulation = simulation;
            this.random = simulation.random;
            this.mode = mode;
            for (UndoSimulation.Client client : simulation.clients) {
                clients.add(new Client<>(client, structures.get(client.index)));
            }
        }

        void run() {
            int steps = 20 + random.nextInt(40);
            for (int i = 0; i < steps; i++) {
                step();
                if (mode == Mode.IN_TURN) {
                    simulation.service.settle();
                }
            }
            finish();
        }

        void step() {
            Client<?> client = clients.get(random.nextInt(clients.size()));
            int choice = random.nextInt(100);
            boolean undoes = mode != Mode.ONE_UNDOES || client.index == 0;
            if (choice < 30) {
                client.edit(client::write);
            } else if (choice < 35) {
                client.edit(() -> client.client.container.runTransaction(() -> {
                    client.write();
                    client.write();
                    if (random.nextBoolean()) {
                        client.write();
                    }
                }));
            } else if (choice < 38) {
                client.failingTransaction();
            } else if (choice < 55) {
                if (undoes) {
                    client.undo();
                }
            } else if (choice < 65) {
                if (undoes) {
                    client.redo();
                }
            } else if (choice < 90) {
                simulation.deliverSome();
                client.client.container.flush();
            } else if (choice < 94) {
                client.client.cut();
            } else if (choice < 98) {
                client.client.restore();
            } else {
                log("settle");
                simulation.service.settle();
            }
            if (mode == Mode.IN_TURN) {
                client.client.restore();
            }
        }

        void finish() {
            simulation.reconnectAll();
            for (Client<?> client : clients) {
                ChannelDriver.of(client.it.object()).check();
                assertThat(client.it.seen()).as("replicas").isEqualTo(clients.get(0).it.seen());
            }
            if (mode != Mode.BY_STAMPS) {
                isDue();
            }
        }

        void isDue() {
            Map<OnPlace, Integer> places = new HashMap<>();
            for (int i = 0; i < line.size(); i++) {
                Entry entry = Objects.requireNonNull(line.get(i), "a place of the line is nobody's");
                for (String place : entry.writes.keySet()) {
                    if (entry.kind == Kind.USER) {
                        places.put(new OnPlace(entry, place), i);
                    } else if (entry.again.containsKey(place)) {
                        places.put(new OnPlace(Objects.requireNonNull(entry.again.get(place)), place), i);
                    }
                }
            }
            for (String place : clients.get(0).it.places()) {
                OnPlace last = null;
                for (OnPlace write : places.keySet()) {
                    if (write.place.equals(place) && !undone.contains(write)
                            && (last == null || places.get(write) > places.get(last))) {
                        last = write;
                    }
                }
                JsonValue due = last == null ? null : winner(last, places).writes.get(place);
                JsonValue seen = clients.get(0).it.get(place);
                log(place + " is " + seen + ", due " + due);
                if (mode != Mode.ALL_UNDO) {
                    assertThat(seen).as(place).isEqualTo(due);
                }
                putsBackNothingOlder(place, seen, places);
            }
        }

        /** Returns the last write, or a later one of its client that was redone, or one that this redo has not seen. */
        Entry winner(OnPlace last, Map<OnPlace, Integer> writes) {
            List<Entry> remaining = writes.keySet().stream()
                    .filter(write -> write.place.equals(last.place) && !undone.contains(write)).map(OnPlace::entry)
                    .sorted(Comparator.comparingInt(entry -> entry.position)).toList();
            Entry own = remaining.stream().filter(entry -> entry.client == last.entry.client).toList().getLast();
            Entry latest = remaining.getLast();
            return own != last.entry && latest.position >= own.knownAtRedo ? latest : own;
        }

        /** An undo must not restore a value that is older than another client's write that preceded it. */
        void putsBackNothingOlder(String place, @Nullable JsonValue seen, Map<OnPlace, Integer> writes) {
            Entry last = null;
            int theirs = -1;
            for (int i = line.size() - 1; i >= 0 && theirs < 0; i--) {
                Entry entry = Objects.requireNonNull(line.get(i));
                if (entry.writes.containsKey(place)) {
                    last = last == null ? entry : last;
                    theirs = entry.client == last.client ? -1 : i;
                }
            }
            if (last == null || theirs < last.known || last.kind == Kind.USER || last.again.containsKey(place)) {
                return;
            }
            int client = last.client;
            int newest = theirs;
            boolean own = writes.entrySet().stream().anyMatch(write -> write.getKey().place.equals(place)
                    && write.getKey().entry.client == client && write.getValue() > newest
                    && !undone.contains(write.getKey())
                    && Objects.equals(write.getKey().entry.writes.get(place), seen));
            if (!own) {
                assertThat(seen).as(place + " after an undo").isEqualTo(line.get(newest).writes.get(place));
            }
        }

        void log(String what) {
            simulation.log(what);
        }

        final class Client<O> implements OperationObserver<O>, WithdrawalObserver {
            final int index;
            final UndoSimulation.Client client;
            final TrackedValues<O> it;
            final UndoRedoStackManager manager;
            final Tracker<O> tracker;
            final Map<O, Entry> made = new IdentityHashMap<>();
            final ArrayDeque<List<Entry>> undo = new ArrayDeque<>();
            final ArrayDeque<List<Entry>> redo = new ArrayDeque<>();
            final Set<String> theirs = new HashSet<>();
            List<Entry> current = new ArrayList<>();
            Kind kind = Kind.REPAIR;
            int processed;

            Client(UndoSimulation.Client client, TrackedValues<O> it) {
                this.index = client.index;
                this.client = client;
                this.it = it;
                this.manager = new UndoRedoStackManager(client.container);
                this.tracker = it.tracker(manager);
                ChannelDriver.observe(it.object(), this);
                it.subscribe((place, local) -> {
                    if (local) {
                        theirs.remove(place);
                    } else {
                        theirs.add(place);
                    }
                });
            }

            void write() {
                String place = it.places().get(random.nextInt(it.places().size()));
                int choice = random.nextInt(10);
                if (choice < 7) {
                    JsonValue value = JsonValue.of(index + "-" + ++values);
                    log(index + ": " + place + " = " + value);
                    it.set(place, value);
                } else if (choice < 9) {
                    log(index + ": delete " + place);
                    it.delete(place);
                } else {
                    log(index + ": clear " + place);
                    it.clear(place);
                }
            }

            void edit(Runnable edits) {
                kind = Kind.USER;
                current = new ArrayList<>();
                edits.run();
                kind = Kind.REPAIR;
                // Removing a missing key from an OR-map is not an edit.
                if (!current.isEmpty()) {
                    undo.addLast(current);
                    redo.clear();
                }
            }

            void failingTransaction() {
                Map<String, JsonValue> before = it.seen();
                Set<String> theirsBefore = Set.copyOf(theirs);
                log(index + ": fail");
                kind = Kind.USER;
                current = new ArrayList<>();
                try {
                    client.container.runTransaction((Runnable) () -> {
                        write();
                        write();
                        throw new IllegalStateException("meant");
                    });
                } catch (IllegalStateException meant) {
                    assertThat(meant).hasMessage("meant");
                }
                kind = Kind.REPAIR;
                theirs.clear();
                theirs.addAll(theirsBefore);
                assertThat(it.seen()).isEqualTo(before);
                assertThat(manager.canUndo()).isEqualTo(!undo.isEmpty());
                assertThat(manager.canRedo()).isEqualTo(!redo.isEmpty());
            }

            void undo() {
                go(undo, redo, Kind.UNDO);
            }

            void redo() {
                go(redo, undo, Kind.REDO);
            }

            void go(ArrayDeque<List<Entry>> from, ArrayDeque<List<Entry>> to, Kind which) {
                Map<String, JsonValue> before = it.seen();
                Set<String> theirsBefore = Set.copyOf(theirs);
                kind = which;
                current = from.isEmpty() ? List.of() : from.removeLast();
                UndoOutcome outcome = which == Kind.UNDO ? manager.undoOperation() : manager.redoOperation();
                kind = Kind.REPAIR;
                Set<String> skipped = outcome.skipped().stream().map(UndoOutcome.Skipped::what)
                        .collect(Collectors.toSet());
                log(index + ": " + which + " skips " + skipped + " sees " + it.seen());
                for (String place : theirsBefore) {
                    JsonValue now = it.get(place);
                    // A remote value that this client's undo had hidden because of its timestamp.
                    boolean anothers = mode == Mode.BY_STAMPS && now != null
                            && !now.toJson().startsWith("\"" + index + "-");
                    if (!anothers) {
                        assertThat(now).as("undid another's").isEqualTo(before.get(place));
                    }
                }
                // A step of which all is skipped leaves the stacks.
                if (!current.isEmpty() && (outcome.done() > 0 || skipped.isEmpty())) {
                    to.addLast(current);
                }
                for (Entry entry : current) {
                    for (String place : entry.writes.keySet()) {
                        if (!skipped.contains(place)) {
                            OnPlace write = new OnPlace(entry, place);
                            if (which == Kind.UNDO) {
                                undone.add(write);
                            } else {
                                undone.remove(write);
                                entry.knownAtRedo = processed;
                            }
                        }
                    }
                }
                assertThat(manager.canUndo()).isEqualTo(!undo.isEmpty());
                assertThat(manager.canRedo()).isEqualTo(!redo.isEmpty());
            }

            @Override
            public void making(O operation) {
                Entry entry = new Entry(kind, index, processed);
                entry.writes.putAll(it.writes(operation));
                if (kind == Kind.USER) {
                    theirs.removeAll(entry.writes.keySet());
                    current.add(entry);
                } else if (kind == Kind.REDO) {
                    for (Entry done : current) {
                        for (String place : done.writes.keySet()) {
                            if (entry.writes.containsKey(place) && isPending(done, place)) {
                                entry.again.put(place, done);
                            }
                        }
                    }
                } else if (kind == Kind.REPAIR) {
                    log(index + ": mends " + operation);
                }
                made.put(operation, entry);
                tracker.making(operation);
            }

            private boolean isPending(Entry write, String place) {
                return made.values().stream()
                        .anyMatch(entry -> !entry.acknowledged && (entry == write || entry.again.get(place) == write));
            }

            @Override
            public void made(O operation) {
                tracker.made(operation);
            }

            @Override
            public void sequenced(O operation, String clientId, boolean own) {
                int place = processed++;
                if (own) {
                    Entry entry = Objects.requireNonNull(made.get(operation));
                    entry.acknowledged = true;
                    entry.position = place;
                    line.put(place, entry);
                    log("  " + place + ": " + index + " " + operation);
                }
                tracker.sequenced(operation, clientId, own);
            }

            @Override
            public void rolledBack(O operation) {
                current.remove(made.remove(operation));
                tracker.rolledBack(operation);
            }

            @Override
            public void dropped(O operation) {
                assertYields(Objects.requireNonNull(made.remove(operation)));
                tracker.dropped(operation);
            }

            @Override
            @SuppressWarnings("unchecked") // The channel passes its own operations.
            public void replaced(Object operation, Object replacement) {
                Entry entry = Objects.requireNonNull(made.remove(operation));
                assertYields(entry);
                entry.writes.putAll(it.writes((O) replacement));
                made.put((O) replacement, entry);
                tracker.replaced(operation, replacement);
            }

            private static void assertYields(Entry entry) {
                assertThat(entry.kind).isNotEqualTo(Kind.USER);
                assertThat(entry.again).isEmpty();
            }

            @Override
            public List<Object> withdrawing(Object operation) {
                return tracker.withdrawing(operation);
            }

            @Override
            public @Nullable Correction correction(Object operation) {
                return tracker.correction(operation);
            }

            @Override
            public boolean isReverting() {
                return tracker.isReverting();
            }
        }
    }
}
