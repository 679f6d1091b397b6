package dev.thalweg.jvm;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.schema.TypedTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which nodes and fields of a tree have pending edits, and who learns that they have ended. */
class PendingNodesTest {
    record Card(@Identifier String id, String title, int hours) {}

    record Board(List<Card> todo, List<Card> done) {}

    private static final DocumentType<TypedTree<Board>> TYPE = DocumentType
            .of(parts -> parts.tree("board", TreeTypes.of("test", Board.class)));

    private final InMemoryService service = ThalwegClient.inMemory().rule(EditRule.of(TYPE, "board"::equals, edit -> {
        if (edit.after().root().value().todo().stream().anyMatch(card -> card.hours() < 0)) {
            edit.reject("No negative hours");
        }
    }));
    private final ThalwegClient ada = service.client("Ada");
    private final SharedDocument<TypedTree<Board>> his = service.client("Bob").open("board", TYPE,
            tree -> tree.initialize(new Board(List.of(new Card("a", "", 1), new Card("b", "", 1)), List.of()))).join();
    private final SharedDocument<TypedTree<Board>> hers = ada.open("board", TYPE).join();

    @AfterEach
    void close() {
        service.close();
    }

    private static TypedNode<Card> card(TypedTree<Board> tree, String id) {
        return tree.root().find(id, Card.class).orElseThrow();
    }

    private static TypedArrayNode<Card> column(TypedTree<Board> tree, String name) {
        return tree.root().array(name, Card.class);
    }

    /* Names the columns, cards and fields that have pending edits. */
    private static String pending(TypedTree<Board> tree) {
        List<String> names = new ArrayList<>();
        for (String column : List.of("todo", "done")) {
            assertThat(tree.root().hasPendingEdits(column)).isEqualTo(column(tree, column).hasPendingEdits());
            if (tree.root().hasPendingEdits(column)) {
                names.add(column);
            }
            for (TypedNode<Card> card : column(tree, column).nodes(Card.class)) {
                if (card.hasPendingEdits()) {
                    names.add(card.value().id());
                }
                List.of("title", "hours").stream().filter(card::hasPendingEdits)
                        .forEach(field -> names.add(card.value().id() + "." + field));
            }
        }
        assertThat(tree.root().hasPendingEdits()).isEqualTo(!names.isEmpty());
        return String.join(" ", names);
    }

    private String pending() {
        return hers.read(PendingNodesTest::pending);
    }

    @Test
    void editsMarkTheirNodesAndAllAncestors() throws Exception {
        assertThat(pending()).isEmpty();
        hers.disconnect();
        hers.edit(tree -> card(tree, "a").set("title", "Dredge"));
        assertThat(pending()).isEqualTo("todo a a.title");
        hers.edit(tree -> column(tree, "done").move(0, card(tree, "b")));
        assertThat(pending()).isEqualTo("todo a a.title done b");
        hers.edit(tree -> column(tree, "done").add(new Card("c", "", 1)));
        assertThat(pending()).isEqualTo("todo a a.title done b c c.title c.hours");
        hers.connect();
        get(service.settled());
        assertThat(pending()).isEmpty();
        assertThat(his.<String>read(PendingNodesTest::pending)).isEmpty();

        hers.disconnect();
        TypedNode<Card> removed = hers.read(tree -> card(tree, "a"));
        hers.edit(tree -> removed.remove());
        assertThat(pending()).isEqualTo("todo");
        assertThat(hers.<Boolean>read(tree -> removed.hasPendingEdits())).isTrue();
        assertThatThrownBy(() -> hers.read(tree -> removed.hasPendingEdits("colour")))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("colour");
        hers.connect();
    }

    @Test
    void runningEditsCountUntilTheyAreRolledBack() {
        hers.disconnect();
        hers.edit(tree -> card(tree, "a").set("title", "Dredge"));
        assertThatThrownBy(() -> hers.edit(tree -> {
            column(tree, "done").move(0, card(tree, "a"));
            assertThat(pending(tree)).isEqualTo("todo done a a.title");
            card(tree, "b").set("hours", 2);
            assertThat(pending(tree)).isEqualTo("todo b b.hours done a a.title");
            throw new IllegalStateException("given up");
        })).hasMessage("given up");
        assertThat(pending()).isEqualTo("todo a a.title");
        hers.edit(tree -> tree.tree().transaction(() -> {
            assertThatThrownBy(() -> tree.tree().transaction(() -> {
                card(tree, "b").set("hours", 2);
                assertThat(pending(tree)).isEqualTo("todo a a.title b b.hours");
                throw new IllegalStateException("given up");
            })).hasMessage("given up");
            card(tree, "b").set("title", "Paint");
            assertThat(pending(tree)).isEqualTo("todo a a.title b b.title");
            card(tree, "a").set("hours", 2);
        }));
        assertThat(pending()).isEqualTo("todo a a.title a.hours b b.title");
        hers.connect();
    }

    @Test
    void marksFollowARemoteMove() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        hers.disconnect();
        hers.edit(tree -> card(tree, "a").set("title", "Dredge"));
        hers.edit(tree -> card(tree, "a").set("hours", 2));
        his.edit(tree -> column(tree, "done").move(0, card(tree, "a")));
        get(his.synced());
        hers.follow(tree -> tree.listen(event -> seen.add(pending(tree))));
        assertThat(pending()).isEqualTo("todo a a.title a.hours");
        hers.connect();
        get(service.settled());
        assertThat(seen).startsWith("done a a.title a.hours");
        assertThat(pending()).isEmpty();
    }

    @Test
    void anAcknowledgementLeavesTheMarksOfLaterEdits() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        hers.close();
        var plain = get(ada.openExisting("board", DocumentType.of(TYPE.schema())));
        plain.subscribe(container -> container, ContainerEvent.Sequenced.class,
                event -> seen.add(plain.read(container -> pending(TYPE.in(container)))));
        service.pause(ada);
        for (String id : List.of("a", "b")) {
            plain.edit(container -> card(TYPE.in(container), id).set("hours", 2));
            get(service.settled());
        }
        service.resume(ada);
        get(service.settled());
        assertThat(seen).containsSubsequence("todo b b.hours", "");
    }

    @Test
    void listenersLearnOfAcknowledgedAndReturnedEdits() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        hers.onRejectedEdit(edit -> {});
        hers.subscribe(tree -> seen.add(pending(tree)));
        for (int hours : new int[] {2, -1}) {
            service.pause(ada);
            hers.edit(tree -> card(tree, "a").set("hours", hours));
            get(service.settled());
            assertThat(seen).last().isEqualTo("todo a a.hours");
            service.resume(ada);
            get(service.settled());
            assertThat(seen).last().isEqualTo("");
        }
        assertThat(hers.<Integer>read(tree -> card(tree, "a").value().hours())).isEqualTo(2);
    }

    @Test
    void anAcknowledgementIsNoChangeForAProgramThatNeverAsks() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        hers.subscribe(tree -> calls.incrementAndGet());
        service.pause(ada);
        hers.edit(tree -> card(tree, "a").set("hours", 2));
        get(service.settled());
        service.resume(ada);
        get(service.settled());
        assertThat(calls).hasValue(1);
    }

    @Test
    void editsOfAnEarlierOpeningArePending(@TempDir Path folder) throws Exception {
        hers.close();
        var first = get(ada.openExisting("board", TYPE, folder));
        first.disconnect();
        first.edit(tree -> card(tree, "b").set("title", "Paint"));
        first.close();
        service.pause(ada);
        var second = get(ada.openExisting("board", TYPE, folder));
        assertThat(second.<String>read(PendingNodesTest::pending)).isEqualTo("todo b b.title");
        service.resume(ada);
        get(service.settled());
        assertThat(second.<String>read(PendingNodesTest::pending)).isEmpty();
    }

    /* With a cost in proportion to the pending edits, these questions would take minutes. */
    @Test
    @Timeout(60)
    void aQuestionAfterEachOfManyEditsIsCheap() throws Exception {
        int count = 30_000;
        var large = get(ada.open("large", TYPE, tree -> tree.initialize(new Board(List.of(), List.of()))));
        large.disconnect();
        large.edit(tree -> IntStream.range(0, count).forEach(i -> tree.tree().transaction(() -> {
            TypedNode<Card> card = column(tree, "todo").add(new Card("card " + i, "", 1));
            assertThat(card.hasPendingEdits()).isTrue();
        })));
        assertThat(large.<Long>read(tree -> column(tree, "todo").nodes(Card.class).stream()
                .filter(card -> card.hasPendingEdits("title")).count())).isEqualTo(count);
        large.discardAndClose();
    }
}
