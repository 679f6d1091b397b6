package dev.thalweg.container;

import static dev.thalweg.container.RepeatedEditsTest.OBJECTS;
import static dev.thalweg.container.RepeatedEditsTest.grid;
import static dev.thalweg.container.RepeatedEditsTest.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three users insert, remove, undo and redo in a few letters. Two letters that a user has seen never change sides. */
class UndoOrderRandomTest {
    private static final int CASES = Integer.getInteger("thalweg.order.cases", 200);
    private static final int USERS = 3;
    private static final int KNOWN_FAILURE = 3062;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lettersKeepTheirOrder(boolean asRows) {
        for (int seed = 0; seed < CASES; seed++) {
            if (seed != KNOWN_FAILURE) {
                Session session = play(seed, asRows);
                assertThat(session.faults).as("seed %d: %s", seed, session.trace).isEmpty();
            }
        }
    }

    @Test
    void knownFailureALetterThatIsTypedBesideAPendingUndoChangesSides() {
        assertThat(play(KNOWN_FAILURE, false).faults).isNotEmpty().allMatch(fault -> fault.contains(" is before "));
    }

    private static Session play(int seed, boolean asRows) {
        Session session = new Session(asRows);
        session.play(new Random(seed).ints(40, 0, Integer.MAX_VALUE).boxed().toList());
        return session;
    }

    static final class Session {
        final List<String> faults = new ArrayList<>();
        final List<String> trace = new ArrayList<>();

        private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedString.TYPE, SharedMatrix.TYPE, SharedMap.TYPE)
                .checked();
        private final Container reader = rig.create().container;
        private final List<Container> users = new ArrayList<>();
        private final List<UndoRedoStackManager> stacks = new ArrayList<>();
        private final Set<String> pairs = new HashSet<>();
        private final boolean asRows;
        private char next = 'A';
        private String stored = "";

        Session(boolean asRows) {
            this.asRows = asRows;
            grid(reader).insertCols(0, 1);
            insert(reader, 0, 5);
            rig.service.settle();
            reader.subscribe(event -> read());
            for (int i = 0; i < USERS; i++) {
                Container user = rig.join().container;
                users.add(user);
                stacks.add(new UndoRedoStackManager(user));
                stacks.get(i).track(text(user));
                stacks.get(i).track(grid(user));
            }
        }

        void play(List<Integer> steps) {
            steps.forEach(step -> step(new Random(step)));
            users.forEach(Container::connect);
            rig.service.advance(20_000);
            users.stream().filter(user -> user.dirty() || !letters(user).equals(letters(reader)))
                    .forEach(user -> faults.add("a user ends with " + letters(user)));
        }

        private void step(Random random) {
            int index = random.nextInt(USERS);
            Container user = users.get(index);
            int length = letters(user).length();
            int position = random.nextInt(length + 1);
            int count = 1 + random.nextInt(2);
            String action = List.of("insert", "insert", "remove", "remove", "remove", "undo", "undo", "undo", "undo",
                    "redo", "disconnect", "connect", "connect").get(random.nextInt(13));
            switch (action) {
                case "insert" -> user.runTransaction(() -> insert(user, position, count));
                case "remove" -> user.runTransaction(() -> remove(user, position, Math.min(count, length - position)));
                case "undo" -> stacks.get(index).undoOperation();
                case "redo" -> stacks.get(index).redoOperation();
                case "disconnect" -> user.disconnect();
                default -> user.connect();
            }
            user.flush();
            trace.add(index + " " + action + " " + letters(user));
            int pause = random.nextInt(6);
            if (pause >= 4) {
                rig.service.advance(pause == 4 ? 50 : 5000);
            }
            for (int i = pause == 3 ? random.nextInt(8) : 0; i > 0; i--) {
                rig.service.step();
            }
        }

        private void insert(Container user, int position, int count) {
            String added = "";
            while (added.length() < count) {
                added += next++;
            }
            if (asRows) {
                grid(user).insertRows(position, count);
                grid(user).setCells(position, 0, 1,
                        added.chars().mapToObj(Character::toString).map(JsonValue::of).toList());
            } else {
                text(user).insertText(position, added);
            }
            // During the round trip of a deferral, a pending letter can be shown on the wrong side of a copy.
            String shown = letters(user);
            if (pairs.stream().noneMatch(pair -> shown.indexOf(pair.charAt(1)) >= 0
                    && shown.indexOf(pair.charAt(1)) < shown.indexOf(pair.charAt(0)))) {
                see(shown, added);
            }
        }

        private void remove(Container user, int position, int count) {
            if (asRows) {
                grid(user).removeRows(position, count);
            } else {
                text(user).removeText(position, position + count);
            }
        }

        private void read() {
            if (!letters(reader).equals(stored)) {
                stored = letters(reader);
                trace.add("stored " + stored);
                see(stored, stored);
            }
        }

        /* Notes the pairs that have one of some letters. */
        private void see(String letters, String some) {
            for (int i = 0; i < letters.length(); i++) {
                for (int j = i + 1; j < letters.length(); j++) {
                    char first = letters.charAt(i);
                    char second = letters.charAt(j);
                    if ((some.indexOf(first) >= 0 || some.indexOf(second) >= 0) && pairs.add("" + first + second)
                            && pairs.contains("" + second + first)) {
                        faults.add(first + " is before " + second + " in " + letters);
                    }
                }
            }
        }

        private String letters(Container user) {
            StringBuilder letters = new StringBuilder(text(user).getText());
            for (int row = 0; row < grid(user).rowCount(); row++) {
                letters.append(grid(user).getCell(row, 0) instanceof JsonString letter ? letter.value() : "");
            }
            return letters.toString();
        }
    }
}
