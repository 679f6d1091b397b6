package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static dev.thalweg.container.StepAuthor.root;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.StepAuthor.Place;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Undo and redo of a step of many turns, which is compacted, give the same document as those of all its turns, each of which is
 * a step. The turns meet edits of a colleague, edits off the stack, rejections and times offline.
 */
class CompactedStepRandomTest {
    private static final int CASES = Integer.getInteger("thalweg.steps.cases", 60);

    @Test
    void aCompactedStepEqualsItsTurns() {
        int compacted = 0;
        int separate = 0;
        for (int seed = 0; seed < CASES; seed++) {
            Session one = new Session(seed, true);
            Session many = new Session(seed, false);
            assertThat(one.play()).as("seed %d: %s", seed, one.trace).isEqualTo(many.play());
            compacted += one.parts;
            separate += many.parts;
        }
        assertThat(compacted).isLessThan(separate * 9 / 10);
    }

    private static final class Session {
        final List<String> trace = new ArrayList<>();
        int parts;
        private final StepAuthor author = new StepAuthor(1_000);
        private final Container ada = author.container;
        private final Random random;
        private final boolean grouped;
        /* Few kinds of edits in each session, so that they meet. */
        private final int[] kinds;
        private int values;

        Session(int seed, boolean grouped) {
            random = new Random(seed * 7919L);
            this.grouped = grouped;
            kinds = random.ints(2 + random.nextInt(4), 0, 20).toArray();
        }

        List<String> play() {
            for (int step = 0; step < 2; step++) {
                if (grouped) {
                    author.undo.beginUndoStep();
                }
                trace.add("step");
                // Tells the other session where its steps begin.
                ada.runTransaction(() -> get(ada, SharedOrMap.TALLY).increment("steps", 1));
                for (int turns = random.nextInt(25); turns > 0; turns--) {
                    turn();
                }
                author.undo.endUndoStep();
            }
            List<String> states = new ArrayList<>();
            for (int step = 2; step > 0; step--) {
                if (random.nextBoolean()) {
                    trace.add("settle");
                    states.add(saved());
                }
                while (get(ada, SharedOrMap.TALLY).count("steps") == step && author.undo.canUndo()) {
                    var outcome = author.undo.undoOperation();
                    parts += outcome.done() + outcome.skipped().size();
                }
                trace.add("undo");
            }
            states.add(saved());
            while (author.undo.canRedo()) {
                author.undo.redoOperation();
            }
            states.add(saved());
            return states;
        }

        private void turn() {
            int choice = random.nextInt(20);
            trace.add(choice < 2 ? "| colleague" : choice == 2 ? "| off" : choice == 3 ? "| forbidden" : "|");
            switch (choice) {
                case 0, 1 -> author.colleague.runTransaction(() -> edit(author.colleague, "theirs"));
                case 2 -> ada.editWithoutUndo(() -> edit(ada, "off"));
                default -> ada.runTransaction(() -> {
                    for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                        edit(ada, choice == 3 ? "forbidden" : "own");
                    }
                });
            }
            // An undo that would delete a folder or a row with an unseen value is late, and is returned as a whole.
            boolean mustBeSeen = choice < 2 && Arrays.stream(kinds).anyMatch(List.of(10, 11, 13)::contains);
            int pause = mustBeSeen ? 11 : random.nextInt(12);
            if (pause == 0) {
                trace.add("offline");
                ada.disconnect();
            } else if (pause > 7) {
                trace.add("settle");
                author.settle();
            }
        }

        private void edit(Container document, String prefix) {
            String text = prefix + ++values;
            JsonValue value = JsonValue.of(text);
            SharedDirectory directory = get(document, SharedDirectory.TYPE);
            int kind = kinds[random.nextInt(kinds.length)];
            boolean rarely = random.nextInt(4) == 0;
            trace.add(kind + (rarely ? "r:" : ":") + text);
            switch (kind) {
                case 7 -> get(document, SharedMap.TYPE).set(rarely ? "key" : "other", value);
                case 8 -> either(rarely, () -> get(document, SharedMap.TYPE).delete("key"), Place.MAP, document, text);
                case 9 -> either(rarely, get(document, SharedMap.TYPE)::clear, Place.MAP, document, text);
                case 10 -> directory.createSubDirectory("folder").set("key", value);
                case 11 -> {
                    if (rarely) {
                        directory.deleteSubDirectory("folder");
                    } else {
                        directory.createSubDirectory("folder").set("key", value);
                    }
                }
                case 12 -> get(document, SharedMatrix.TYPE).setCell(0, rarely ? 0 : 1, value);
                case 13 -> either(rarely, () -> get(document, SharedMatrix.TYPE).insertRows(0, 1), Place.MATRIX,
                        document, text);
                case 14 -> root(document).set(rarely ? "key" : "other", TreeContent.of(text));
                // Separate steps would take the removal of another user for their own, because no value tells them apart.
                case 15 -> either(rarely && prefix.equals("own"), () -> root(document).remove("key"), Place.FIELD,
                        document, text);
                case 16 -> either(rarely, () -> root(document).get("object").set("key", TreeContent.of(text)),
                        Place.OBJECT, document, text);
                case 17 -> either(rarely, () -> root(document).get("list").add(TreeContent.of(text)), Place.FIELD,
                        document, text);
                case 18 -> get(document, SharedString.TYPE).insertText(0, text);
                case 19 -> get(document, SharedCounter.TYPE).increment(values);
                default -> Place.values()[kind].write(document, text);
            }
        }

        private static void either(boolean rarely, Runnable rare, Place usual, Container document, String text) {
            if (rarely) {
                rare.run();
            } else {
                usual.write(document, text);
            }
        }

        private String saved() {
            author.settle();
            assertThat(state(ada)).as("%s", trace).isEqualTo(state(author.colleague));
            return state(ada);
        }

        private static String state(Container document) {
            SharedMap map = get(document, SharedMap.TYPE);
            return List.of(Place.CELL.read(document), Place.REGISTERS.read(document),
                    map.get("key") + " " + map.get("other"), get(document, SharedDirectory.TYPE).snapshot(),
                    get(document, SharedMatrix.TYPE).snapshot(), get(document, SharedTree.TYPE).snapshot(),
                    get(document, SharedString.TYPE).getText(), get(document, SharedCounter.TYPE).value()).toString();
        }
    }
}
