package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Subscription;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The consecutive edits of a tree in a transaction are one commit. */
class JoinedTreeEditsTest {
    private static final int SEEDS = Integer.getInteger("thalweg.joined.seeds", 20);

    private final Rig rig = new Rig(Board.PARTS, SharedTree.TYPE, SharedMap.TYPE);
    private final Peer peer = rig.create();
    private final Container container = peer.container;
    private final Board ada = new Board(container);
    private final Board bob;

    JoinedTreeEditsTest() {
        ada.initialize("todo", "done");
        ada.add("a", "todo");
        rig.service.settle();
        bob = new Board(rig.join().container);
    }

    /* Returns the structure of each operation that a transaction has made: t for the tree, m for the map. */
    private String operationsOf(Runnable edits) {
        container.runTransaction(edits);
        StringBuilder kinds = new StringBuilder();
        container.unsentEdits()
                .forEach(edit -> kinds.append(edit.path().equals(container.path(ada.tree())) ? 't' : 'm'));
        rig.service.settle();
        assertThat(bob.root().toJson()).isEqualTo(ada.root().toJson());
        return kinds.toString();
    }

    private void add(String... cards) {
        for (String card : cards) {
            ada.add(card, "todo");
        }
    }

    @Test
    void insertionsWritesMovesAndRemovalsAreOneCommitAndOneUndoStep() {
        UndoRedoStackManager undo = new UndoRedoStackManager(container);
        undo.track(ada.tree());

        assertThat(operationsOf(() -> {
            add("b", "c");
            ada.rename("b", "B");
            ada.drag("a", "done");
            ada.remove("c");
        })).isEqualTo("t");

        assertThat(bob).hasToString("todo: b; done: a");
        undo.undoOperation();
        assertThat(ada).hasToString("todo: a; done:");
        undo.redoOperation();
        assertThat(ada).hasToString("todo: b; done: a");
    }

    @Test
    void otherOperationsTransactionsAndMarksKeepTheirPlaces() {
        assertThat(operationsOf(() -> {
            add("b", "c");
            ada.comment("thread", "c");
            add("d", "e");
        })).isEqualTo("tmt");
        assertThat(operationsOf(() -> {
            add("f");
            container.runTransaction(() -> add("g", "h"));
            add("i");
        })).isEqualTo("ttt");
        assertThat(operationsOf(() -> {
            add("j");
            ChannelDriver.mark(ada.tree(), Marks.OF_FORM);
            ada.rename("j", "J");
            ChannelDriver.mark(ada.tree(), JsonObject.EMPTY);
            add("k");
        })).isEqualTo("ttt");
    }

    @Test
    void theMarksOfTheNextEditAreNotThoseOfTheCommit() {
        container.disconnect();
        bob.rename("a", "his");
        rig.service.settle();

        container.runTransaction(() -> {
            ada.rename("a", "hers");
            ChannelDriver.mark(ada.tree(), Marks.OF_FORM);
            ada.sign("Ada");
        });
        container.connect();
        rig.service.advance(1_000);

        // The write of a form would have been late.
        assertThat(peer.rejected).isEmpty();
        assertThat(state(bob)).contains("hers");
    }

    @Test
    void aViolatedConstraintDropsOnlyItsOwnTransaction() {
        TreeNode card = Objects.requireNonNull(Objects.requireNonNull(ada.root().get("columns")).get(0).get("cards"))
                .get(0);
        bob.remove("a");
        bob.container().flush();

        container.runTransaction(() -> {
            add("before");
            ada.tree().transaction(() -> ada.tree().transaction(List.of(card), () -> add("dropped")));
            add("after");
        });
        rig.service.settle();

        assertThat(bob).hasToString("todo: before after; done:");
    }

    @Test
    void listenersRunAfterEachEditAndTheirEditsBelongToTheCommit() {
        List<String> seen = new ArrayList<>();
        Subscription _ = container.subscribe(event -> {
            if (event instanceof ContainerEvent.Dirty) {
                seen.add("dirty");
            }
        });
        Subscription unusedAsWell = ada.tree().subscribe(event -> {
            seen.add(event instanceof TreeEvent.Committed ? "commit" : ada.toString());
            if (event instanceof TreeEvent.NodeChanged changed && changed.keys().isEmpty()) {
                ada.sign("listener");
            }
        });

        assertThat(operationsOf(() -> {
            add("b");
            assertThat(container.dirty()).isTrue();
            seen.add("between");
            add("c");
        })).isEqualTo("t");

        assertThat(seen).containsExactly("dirty", "commit", "todo: a b; done:", "todo: a b; done:", "between",
                "todo: a b c; done:", "todo: a b c; done:");
    }

    @Test
    void anInvalidEditThrowsAtItsCallAndLeavesTheOthers() {
        assertThat(operationsOf(() -> {
            add("b");
            assertThatThrownBy(() -> ada.root().remove("columns")).hasMessageContaining("is required");
            add("c");
        })).isEqualTo("t");

        assertThat(bob).hasToString("todo: a b c; done:");
    }

    @Test
    void aCommitThatIsTooLargeFailsItsWholeTransaction() {
        UndoRedoStackManager undo = new UndoRedoStackManager(container);
        undo.track(ada.tree());
        List<String> shown = new ArrayList<>();
        Subscription _ = ada.tree().subscribe(event -> shown.add(ada.toString()));

        assertThatThrownBy(() -> container.runTransaction(() -> {
            add("b");
            ada.rename("b", "x".repeat(34 << 20));
            ada.comment("thread", "a");
            add("c");
        })).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("the limit is");

        assertThat(shown.getLast()).isEqualTo(ada.toString()).isEqualTo("todo: a; done:");
        assertThat(ada.threads()).isEmpty();
        assertThat(container.dirty()).isFalse();
        assertThat(undo.canUndo()).isFalse();
        assertThat(operationsOf(() -> add("d", "e"))).isEqualTo("t");
    }

    @Test
    void aDocumentThatIsClosedInATransactionStillListsItsEdits() {
        container.runTransaction(() -> {
            add("b", "c");
            container.dispose();
        });

        assertThat(container.unsentEdits()).singleElement()
                .satisfies(edit -> assertThat(edit.places()).hasSize(2));
    }

    /* The same scripts run on a second board, where each edit has a transaction of the tree, and so a commit of its own. */
    @Test
    void randomTransactionsHaveTheEffectsOfSeparateCommits() {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertThat(new JoinedTreeEditsTest().play(seed, false)).as("seed %d", seed)
                    .isEqualTo(new JoinedTreeEditsTest().play(seed, true));
        }
    }

    /* Returns all that the listeners of the author have seen, and the results for a colleague and a new user. */
    private List<String> play(int seed, boolean separately) {
        Random random = new Random(seed);
        List<String> seen = new ArrayList<>();
        UndoRedoStackManager undo = new UndoRedoStackManager(container);
        undo.track(ada.tree());
        String[] shown = {state(ada)};
        Subscription _ = ada.tree().subscribe(event -> shown[0] = state(ada));
        for (int round = 0; round < 12; round++) {
            String before = state(ada);
            boolean offline = random.nextInt(3) == 0;
            if (offline) {
                container.disconnect();
                bob.add("bob" + round, "done");
                rig.service.settle();
            }
            transaction(random, 0, separately, () -> assertThat(shown[0]).isEqualTo(state(ada)));
            String after = state(ada);
            if (!after.equals(before) && random.nextBoolean()) {
                undo.undoOperation();
                assertThat(state(ada)).as("seed %d", seed).isEqualTo(before);
                undo.redoOperation();
                assertThat(state(ada)).as("seed %d", seed).isEqualTo(after);
            }
            container.connect();
            rig.service.advance(1_000);
            assertThat(state(bob)).as("seed %d", seed).isEqualTo(state(ada)).isEqualTo(shown[0]);
            seen.add(state(bob));
        }
        assertThat(peer.rejected).isEmpty();
        seen.add(state(new Board(rig.join().container)));
        return seen;
    }

    private static String state(Board board) {
        return board.root().toJson().toJson();
    }

    private void transaction(Random random, int depth, boolean separately, Runnable check) {
        String before = state(ada);
        boolean fails = random.nextInt(4) == 0;
        Runnable run = () -> container.runTransaction(() -> {
            for (int i = random.nextInt(15); i > 0; i--) {
                int kind = random.nextInt(12);
                if (kind == 0 && depth < 2) {
                    transaction(random, depth + 1, separately, check);
                } else if (kind == 1) {
                    ada.comment("thread", "todo");
                } else if (kind == 2) {
                    var _ = container.unsentEdits();
                } else if (separately) {
                    ada.tree().transaction(() -> edit(random, kind));
                } else {
                    edit(random, kind);
                }
                check.run();
            }
            if (fails) {
                throw new IllegalStateException("on purpose");
            }
        });
        if (fails) {
            assertThatThrownBy(run::run).hasMessage("on purpose");
            assertThat(state(ada)).isEqualTo(before);
        } else {
            run.run();
        }
        check.run();
    }

    private void edit(Random random, int kind) {
        List<String> cards = List.copyOf(ada.places().keySet());
        String name = "c" + random.nextInt(Integer.MAX_VALUE);
        String column = random.nextBoolean() ? "todo" : "done";
        String card = cards.isEmpty() ? null : cards.get(random.nextInt(cards.size()));
        if (card == null || kind < 5) {
            ada.add(name, column);
        } else if (kind < 7) {
            ada.rename(card, name);
        } else if (kind < 9) {
            ada.drag(card, column);
        } else if (kind < 11) {
            ada.remove(card);
        } else {
            ada.sign(name);
        }
    }
}
