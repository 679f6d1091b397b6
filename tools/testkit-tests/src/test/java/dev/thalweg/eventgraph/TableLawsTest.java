package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.Cases;
import dev.thalweg.testkit.Rng;
import dev.thalweg.testkit.trace.TableOracle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Random tests of tables. Replicas edit and exchange events in any order, with duplicates. After each step the tables
 * must follow from the events, at every version, and a copy maintained from the reported changes must be equal. Undo
 * reverts the changes of its own replica only.
 */
class TableLawsTest {
    private static final int REPLICAS = 3;

    private enum Action {
        INSERT, UPDATE, DELETE, SEND, SEND_SOME, SEND_EVENTS, SEND_JSON, RELOAD, CLOSE, UNDO, REDO
    }

    private record Command(int replica, Action action, int one, int two) {}

    /** A replica, and a copy of its tables maintained by the application. */
    private static final class Replica {
        TableDocument document;
        TableUndoManager undo;
        final Map<String, Map<String, Map<String, JsonValue>>> copy = new TreeMap<>();

        Replica(TableDocument document) {
            this.document = document;
            undo = new TableUndoManager(document);
        }

        void edit(Action action, String row, String column, JsonValue value) {
            JsonObject old = document.row("t", row);
            if (action == Action.INSERT) {
                JsonObject values = JsonObject.of(column, value);
                document.insert("t", row, values);
                put(values, copy.computeIfAbsent("t", name -> new TreeMap<>()).computeIfAbsent(row,
                        name -> new TreeMap<>()));
            } else if (old != null && action == Action.UPDATE) {
                document.update("t", row, column, value);
                put(JsonObject.of(column, value), copy.get("t").get(row));
            } else if (old != null) {
                document.delete("t", row);
                copy.get("t").remove(row);
            }
        }

        /*
         * Undo keeps cells that others wrote last, and their rows. Exceptions are rows that another replica deleted, or
         * whose insertion was undone when only undone writes that knew of these cells retained the row.
         */
        void undo() {
            Map<String, JsonObject> before = document.rows("t");
            Map<String, List<String>> ofOthers = new TreeMap<>();
            List<String> free = new ArrayList<>();
            before.forEach((row, values) -> {
                boolean isKnown = isDeletedByAnother(row);
                for (int i = 0; i < values.size(); i++) {
                    EventId wrote = document.writtenBy("t", row, values.name(i));
                    if (!wrote.agent().equals(document.agent())) {
                        ofOthers.computeIfAbsent(row, name -> new ArrayList<>()).add(values.name(i));
                        isKnown &= isKnown(wrote);
                    }
                }
                if (isKnown) {
                    free.add(row);
                }
            });
            follow(undo.undo());
            ofOthers.forEach((row, columns) -> {
                JsonObject after = document.row("t", row);
                if (after == null && free.contains(row)) {
                    return;
                }
                assertThat(after).as("a row that another has written to").isNotNull();
                for (String column : columns) {
                    assertThat(after.get(column)).isEqualTo(before.get(row).get(column));
                }
            });
        }

        private boolean isDeletedByAnother(String row) {
            return document.runs().stream().filter(run -> !run.first().agent().equals(document.agent()))
                    .flatMap(run -> run.operations().stream())
                    .anyMatch(each -> (each instanceof RowOperation.Delete || each instanceof RowOperation.Undo)
                            && each.row().equals(row));
        }

        /* Returns whether the latest event of this replica depends on an event. */
        private boolean isKnown(EventId event) {
            EventGraph graph = document.graph();
            int own = document.store().ownEvents();
            return own > 0 && graph.contains(new int[] {graph.find(new EventId(document.agent(), own - 1))},
                    graph.find(event));
        }

        void follow(List<RowChange> changes) {
            for (RowChange change : changes) {
                Map<String, Map<String, JsonValue>> table = copy.computeIfAbsent(change.table(),
                        name -> new TreeMap<>());
                Map<String, JsonValue> row = table.get(change.row());
                switch (change) {
                    case RowChange.InsertRow insert -> {
                        assertThat(row).as("inserted").isNull();
                        Map<String, JsonValue> fresh = new TreeMap<>();
                        put(insert.values(), fresh);
                        table.put(insert.row(), fresh);
                    }
                    case RowChange.SetCell set -> {
                        assertThat(row).as("set").isNotNull();
                        assertThat(row.put(set.column(), set.value())).isNotEqualTo(set.value());
                    }
                    case RowChange.DeleteRow delete -> assertThat(table.remove(delete.row())).isNotNull();
                }
            }
        }

        void check() {
            TableOracle oracle = new TableOracle();
            document.runs().forEach(oracle::add);
            Map<String, Map<String, JsonObject>> expected = oracle.tables();
            assertThat(document.tables()).isEqualTo(List.copyOf(expected.keySet()));
            for (String table : document.tables()) {
                assertThat(document.rows(table)).isEqualTo(expected.get(table));
                assertThat(rows(table)).isEqualTo(document.rows(table));
            }
        }

        /* The rows of the copy. */
        Map<String, JsonObject> rows(String table) {
            Map<String, JsonObject> rows = new TreeMap<>();
            copy.getOrDefault(table, Map.of()).forEach((name, cells) -> {
                JsonObject.Builder row = JsonObject.builder();
                cells.forEach(row::put);
                rows.put(name, row.build());
            });
            return rows;
        }
    }

    private static void put(JsonObject values, Map<String, JsonValue> cells) {
        for (int i = 0; i < values.size(); i++) {
            cells.put(values.name(i), values.value(i));
        }
    }

    @Test
    void replicasAndTheirCopiesHaveTheTablesOfTheirEvents() {
        Cases.hold(TableLawsTest::commands, (commands, seed) -> run(commands, new Rng(seed)));
    }

    private static List<Command> commands(Rng rng) {
        List<Command> commands = new ArrayList<>();
        int steps = rng.between(5, 40);
        for (int i = 0; i < steps; i++) {
            Action action = Action.values()[rng.weighted(8, 8, 5, 5, 3, 1, 2, 1, 4, 5, 3)];
            commands.add(new Command(rng.below(REPLICAS), action, rng.below(1000), rng.below(1000)));
        }
        return commands;
    }

    private static void run(List<Command> commands, Rng rng) throws ProtocolException {
        List<Replica> replicas = new ArrayList<>();
        for (int i = 0; i < REPLICAS; i++) {
            replicas.add(new Replica(new TableDocument("r" + i)));
        }
        Map<List<EventId>, Map<String, JsonObject>> versions = new LinkedHashMap<>();
        versions.put(List.of(), Map.of());
        for (Command command : commands) {
            play(command, replicas, rng);
            Replica here = replicas.get(command.replica());
            here.check();
            versions.put(here.document.version(), here.document.rows("t"));
        }
        for (int round = 0; round < 2; round++) {
            for (Replica to : replicas) {
                for (Replica from : replicas) {
                    to.follow(to.document.merge(from.document.encodeSince(to.document.versionVector())).changes());
                    to.check();
                }
            }
        }
        TableDocument first = replicas.get(0).document;
        checkVersions(first, versions, rng);
        List<TableRun> events = events(first.runs(), rng);
        Replica cold = new Replica(new TableDocument("cold"));
        for (TableRun event : events) {
            cold.follow(cold.document.merge(List.of(event)).changes());
        }
        replicas.add(cold);
        for (Replica each : replicas) {
            each.check();
            assertThat(each.document.rows("t")).isEqualTo(first.rows("t"));
            assertThat(each.document.versionVector()).isEqualTo(first.versionVector());
            assertThat(each.document.version()).isEqualTo(first.version());
            assertThat(each.document.waiting()).isZero();
        }
        assertThat(TableDocument.load("x", first.encode()).encode()).isEqualTo(first.encode());
    }

    private static void checkVersions(TableDocument document, Map<List<EventId>, Map<String, JsonObject>> versions,
            Rng rng) throws ProtocolException {
        List<List<EventId>> all = List.copyOf(versions.keySet());
        for (List<EventId> version : all) {
            assertThat(document.rowsAt("t", version)).as("checkout").isEqualTo(versions.get(version));
            List<EventId> other = rng.pick(all);
            Replica copy = new Replica(document.fork("fork", version));
            copy.follow(document.change(List.of(), version));
            copy.check();
            copy.follow(document.change(version, other));
            copy.document = document.fork("fork", other);
            copy.check();
        }
        TableDocument branch = document.fork("branch", rng.pick(all));
        branch.insert("t", "r0", JsonObject.of("c0", JsonValue.of("branch")));
        branch.merge(document);
        TableDocument main = document.fork("main", document.version());
        main.merge(branch);
        assertThat(branch.rows("t")).isEqualTo(main.rows("t"));
    }

    private static void play(Command command, List<Replica> replicas, Rng rng) throws ProtocolException {
        Replica here = replicas.get(command.replica());
        Replica there = replicas.get((command.replica() + 1 + command.one() % (REPLICAS - 1)) % REPLICAS);
        String row = "r" + command.one() % 3;
        String column = "c" + command.two() % 4;
        JsonValue value = JsonValue.of(command.two() % 7);
        switch (command.action()) {
            case INSERT, UPDATE, DELETE -> here.edit(command.action(), row, column, value);
            case CLOSE -> closeAndUndo(here, rng);
            case UNDO -> here.undo();
            case REDO -> here.follow(here.undo.redo());
            case SEND -> {
                there.follow(there.document.merge(here.document.encodeSince(there.document.versionVector())).changes());
                there.check();
            }
            case SEND_SOME -> {
                List<TableRun> some = events(here.document.runs(), rng);
                there.follow(there.document.merge(some.subList(0, some.size() / 2)).changes());
                there.check();
            }
            case SEND_EVENTS -> {
                there.follow(there.document.merge(events(here.document.runs(), rng)).changes());
                there.check();
            }
            case SEND_JSON -> {
                JsonValue known = JsonValue.parse(TableJson.known(there.document.versionVector()).toJson());
                String runs = TableJson.runs(here.document.runsSince(TableJson.readKnown(known))).toJson();
                there.follow(there.document.merge(TableJson.readRuns(JsonValue.parse(runs))).changes());
                there.check();
            }
            case RELOAD -> {
                here.document = TableDocument.load(here.document.agent(),
                        here.document.encode(command.one() % 3 > 0));
                here.check();
                here.undo = new TableUndoManager(here.document);
            }
        }
    }

    private static void closeAndUndo(Replica here, Rng rng) {
        UndoneSteps.hold(rng, () -> {
            for (int i = rng.between(1, 5); i > 0; i--) {
                here.edit(Action.values()[rng.below(3)], "r" + rng.below(3), "c" + rng.below(4),
                        JsonValue.of(rng.below(7)));
            }
        }, here.undo, () -> here.document.rows("t"), () -> {
            here.follow(here.undo.undo());
            here.check();
        }, () -> {
            here.follow(here.undo.redo());
            here.check();
        });
    }

    /* Splits runs into single events, in any order. */
    private static List<TableRun> events(List<TableRun> runs, Rng rng) {
        List<TableRun> events = new ArrayList<>();
        for (TableRun run : runs) {
            for (int i = 0; i < run.operations().size(); i++) {
                String agent = run.first().agent();
                int number = run.first().sequence() + i;
                events.add(rng.below(events.size() + 1), new TableRun(new EventId(agent, number),
                        i == 0 ? run.parents() : List.of(new EventId(agent, number - 1)), run.time() + i,
                        List.of(run.operations().get(i))));
            }
        }
        return events;
    }
}
