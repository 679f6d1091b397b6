package dev.thalweg.eventgraph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.Cases;
import dev.thalweg.testkit.Rng;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Random tests of earlier versions and undo of lists. Every version, and the difference between two versions, must
 * follow from the events. Undo reverts the changes of its own replica only. Trees have very small nodes, so that every
 * edit splits one.
 */
class ListTimeLawsTest {
    private static final int REPLICAS = 3;

    private enum Action {
        INSERT, DELETE, MOVE, SET, CLOSE, UNDO, REDO, SEND, REMEMBER
    }

    private record Command(int replica, Action action, int one, int two) {}

    /** The events that determine the position and the value of an element, and its value. */
    private record Said(EventId place, EventId value, JsonValue is) {}

    @Test
    void versionsFollowFromEventsAndUndoRevertsOwnChangesOnly() {
        Cases.hold(ListTimeLawsTest::commands, (commands, seed) -> new Run(seed).play(commands));
    }

    @Test
    void aRedoneMovePassesAValueThatItsElementHasLeftBehind() throws ProtocolException {
        new Run(59_003).play(List.of(new Command(2, Action.CLOSE, 0, 0)));
    }

    private static List<Command> commands(Rng rng) {
        List<Command> commands = new ArrayList<>();
        int steps = rng.between(5, 40);
        for (int i = 0; i < steps; i++) {
            Action action = Action.values()[rng.weighted(7, 4, 5, 5, 3, 5, 3, 5, 2)];
            commands.add(new Command(rng.below(REPLICAS), action, rng.below(1000), rng.below(1000)));
        }
        return commands;
    }

    private static final class Replica {
        final ListDocument document;
        final ListHistory history;
        final ListUndoManager undo;

        Replica(int number) {
            document = new ListDocument("r" + number, 100_000, 4, 4);
            history = new ListHistory(document, 4, 4);
            undo = new ListUndoManager(history);
        }

        /* By element, in order. */
        Map<EventId, Said> said() {
            Map<EventId, Said> said = new LinkedHashMap<>();
            for (int i = 0; i < document.size(); i++) {
                said.put(document.insertedBy(i), new Said(document.placedBy(i), document.setBy(i), document.get(i)));
            }
            return said;
        }
    }

    private static final class Run {
        private final Rng rng;
        private final List<Replica> replicas = new ArrayList<>();
        private final Map<List<EventId>, List<JsonValue>> versions = new LinkedHashMap<>();
        private int value;

        Run(int chance) {
            rng = new Rng(chance);
            for (int i = 0; i < REPLICAS; i++) {
                replicas.add(new Replica(i));
            }
            versions.put(List.of(), List.of());
        }

        void play(List<Command> commands) throws ProtocolException {
            for (Command command : commands) {
                Replica here = replicas.get(command.replica());
                act(here, command);
                ListLawsTest.check(here.document);
            }
            for (int round = 0; round < 2; round++) {
                for (Replica to : replicas) {
                    for (Replica from : replicas) {
                        to.document.merge(from.document);
                    }
                }
            }
            for (Replica each : replicas) {
                each.history.check();
                ListLawsTest.check(each.document);
                assertThat(each.document.toList()).isEqualTo(replicas.get(0).document.toList());
            }
            Replica last = replicas.get(rng.below(REPLICAS));
            checkVersions(last);
            checkPlayer(last);
        }

        private void act(Replica here, Command command) throws ProtocolException {
            switch (command.action()) {
                case INSERT, DELETE, MOVE, SET -> edit(here.document, command.action(), command.one(), command.two());
                case CLOSE -> closeAndUndo(here);
                case UNDO -> undo(here);
                case REDO -> {
                    List<JsonValue> before = here.document.toList();
                    assertThat(ListLawsTest.apply(here.undo.redo(), before)).isEqualTo(here.document.toList());
                }
                case SEND -> replicas.get((command.replica() + 1 + command.one() % (REPLICAS - 1)) % REPLICAS).document
                        .merge(here.document);
                case REMEMBER -> versions.put(here.document.version(), here.document.toList());
            }
        }

        private void edit(ListDocument list, Action action, int one, int two) {
            int size = list.size();
            if (size == 0 || action == Action.INSERT) {
                List<JsonValue> values = new ArrayList<>();
                for (int i = two % 3; i >= 0; i--) {
                    values.add(JsonValue.of(value++));
                }
                list.insert(one % (size + 1), values);
            } else if (action == Action.DELETE) {
                list.delete(one % size, Math.min(size - one % size, 1 + two % 2));
            } else if (action == Action.MOVE) {
                list.move(one % size, two % size);
            } else {
                list.set(one % size, JsonValue.of(value++));
            }
        }

        private void closeAndUndo(Replica here) {
            UndoneSteps.hold(rng, () -> {
                for (int i = rng.between(1, 5); i > 0; i--) {
                    edit(here.document, Action.values()[rng.below(4)], rng.below(1000), rng.below(1000));
                }
            }, here.undo, here.document::toList, () -> follow(here, here.undo::undo),
                    () -> follow(here, here.undo::redo));
        }

        private static void follow(Replica here, Supplier<List<ListChange>> changes) {
            List<JsonValue> before = here.document.toList();
            assertThat(ListLawsTest.apply(changes.get(), before)).isEqualTo(here.document.toList());
        }

        /* Elements that others inserted, moved or set last keep their order and values. */
        private void undo(Replica here) {
            List<JsonValue> list = here.document.toList();
            Map<EventId, Said> before = here.said();
            List<ListChange> changes = here.undo.undo();
            assertThat(ListLawsTest.apply(changes, list)).isEqualTo(here.document.toList());
            Map<EventId, Said> after = here.said();
            String self = here.document.agent();
            List<EventId> places = new ArrayList<>();
            before.forEach((element, said) -> {
                if (!said.place().agent().equals(self)) {
                    places.add(element);
                }
                if (!said.value().agent().equals(self)) {
                    assertThat(after).as("set by another").containsKey(element);
                    assertThat(after.get(element).is()).as("value of another").isEqualTo(said.is());
                }
            });
            List<EventId> left = new ArrayList<>(after.keySet());
            left.retainAll(places);
            assertThat(left).as("placed by others").isEqualTo(places);
        }

        private void checkVersions(Replica here) {
            List<List<EventId>> all = new ArrayList<>(versions.keySet());
            for (List<EventId> version : all) {
                List<EventId> other = rng.pick(all);
                assertThat(here.history.listAt(version)).as("checkout").isEqualTo(versions.get(version))
                        .isEqualTo(here.document.listAt(version));
                assertThat(ListLawsTest.apply(here.history.change(version, other), versions.get(version)))
                        .as("difference").isEqualTo(versions.get(other));
                assertThat(here.history.change(version, version)).isEmpty();
            }
        }

        private void checkPlayer(Replica here) {
            ListPlayer player = new ListPlayer(here.history);
            List<JsonValue> shown = List.of();
            for (int i = 0; i < 4; i++) {
                shown = ListLawsTest.apply(player.moveTo(rng.below(player.length() + 1)), shown);
                assertThat(player.toList()).isEqualTo(shown).hasSize(player.size());
                List<EventId> version = here.document.graph().ids(here.history.units().versionOf(player.at()));
                assertThat(shown).as("played").isEqualTo(here.document.listAt(version));
            }
            player.moveTo(player.length());
            assertThat(player.toList()).isEqualTo(here.document.toList());
        }
    }
}
