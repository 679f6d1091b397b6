package dev.thalweg.container.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Board;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Device;
import dev.thalweg.container.Device.Program;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.Rig;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.container.internal.versions.OpenDraft;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bob edits a board without having seen what Ada has saved. It begins as {@code todo: a b; doing:; done:}. */
class LateDragsTest {
    enum Way { OFFLINE, ON_ITS_WAY, FROM_A_STORE }

    /** The steps of Bob and of Ada, the result, and the code of the one rejection, if there is any. */
    private static final String CASES = """
            remove a                   | drag a done              | todo: b; doing:; done: a | late-removal
            drag a doing               | drag a done              | todo: b; doing:; done: a | late-move
            drag a doing               | remove a                 | todo: b; doing:; done:   | late-move
            drag a doing               | remove todo              | doing:; done:            | late-move
            drag a doing, remove a     | drag a done              | todo: b; doing:; done: a | late-removal
            drag a todo, drag a doing  | drag a done              | todo: b; doing:; done: a | late-move
            drag a done                | drag a done              | todo: b; doing:; done: a |
            drag a doing, drag a done  | drag a done              | todo: b; doing:; done: a |
            drag b doing               | drag b todo              | todo: a; doing: b; done: |
            remove b                   | drag b todo              | todo: a; doing:; done:   |
            remove a                   | remove a                 | todo: b; doing:; done:   |
            remove a                   | drag a done, drag a todo | todo: b; doing:; done:   |
            reverse todo               | drag a done              | todo: b; doing:; done: a |
            reverse todo               | remove b                 | todo: a; doing:; done:   |
            reverse todo               | add c todo               | todo: b a c; doing:; done: |
            drag a doing, drag a todo  | drag a done              | todo: b; doing:; done: a |
            drag a doing, drag a todo  | remove doing             | todo: a b; done:         | late-move
            remove a, undo             | drag a done, remove b, remove todo | doing:; done: a |
            remove a, undo             | remove a                 | todo: b; doing:; done:   |
            drag a doing, undo         | remove todo              | doing:; done:            |
            copy a done                | remove done              | todo: a b; doing:        | late-move
            copy a done                | remove a                 | todo: b; doing:; done:   | late-removal
            drag a todo, copy a done   | remove a                 | todo: b; doing:; done:   | late-removal
            copy a doing, undo         | drag a done              | todo: b; doing:; done: a | late-move
            drag a done, drag a todo   | drag a done              | todo: b; doing:; done: a |
            copy b todo                | copy b todo              | todo: b a; doing:; done: | late-move
            copy a doing               | drag a done              | todo: b; doing:; done: a | late-removal
            copy a doing               | drag b done              | todo:; doing: a; done: b |
            remove a                   | rename a hers, copy a todo | todo: a b; doing:; done: | late-removal
            remove a                   | replace a hers           | todo: a b; doing:; done: | late-removal
            drag a done, remove done   | replace a hers           | todo: b; doing:; done: a | late-removal
            remove a                   | copy a todo              | todo: b; doing:; done:   |
            remove a                   | comment a                | todo: a b; doing:; done: | late-removal
            remove todo                | comment a                | todo: a b; doing:; done: | late-removal
            remove b                   | comment a                | todo: a; doing:; done:   |
            comment a                  | remove a                 | todo: b; doing:; done:   | late-comment
            comment a                  | remove todo              | doing:; done:            | late-comment
            comment a                  | drag a done              | todo: b; doing:; done: a |
            comment a, remove a        | drag b done              | todo:; doing:; done: b   |
            comment gone               | drag b done              | todo: a; doing:; done: b |
            sign                       | sign                     | todo: a b; doing:; done: |
            sign                       | sign-and-edit            | todo: a b; doing:; done: | late-removal
            pin x                      | pin y                    | todo: a b; doing:; done: | late-removal
            """;

    private final Rig rig = new Rig(Board.PARTS, SharedTree.TYPE, SharedMap.TYPE).checked();
    private final Device device = new Device(rig, Board.PARTS);
    private final Board ada;

    LateDragsTest() {
        Program creator = device.open(true);
        Board first = new Board(creator.container());
        first.initialize("todo", "doing", "done");
        first.add("a", "todo");
        first.add("b", "todo");
        settle();
        creator.kill();
        ada = new Board(rig.join().container);
    }

    static Stream<Arguments> cases() {
        return CASES.lines().map(line -> Stream.of(line.split("\\|", -1)).map(String::strip).toList())
                .flatMap(cells -> Stream.of(Way.values())
                        .map(way -> Arguments.of(cells.get(0), cells.get(1), cells.get(2), cells.get(3), way)));
    }

    @ParameterizedTest(name = "{0} after {1}, {4}")
    @MethodSource("cases")
    void theBoardEndsAsTheRulesSay(String his, String hers, String expected, String code, Way way) {
        Program bob = device.open(way != Way.FROM_A_STORE);
        if (way == Way.OFFLINE) {
            bob.container().disconnect();
        }
        bob.link.pauseUp(true);
        play(new Board(bob.container()), his);
        if (way == Way.FROM_A_STORE) {
            bob.store();
            bob.kill();
        }
        play(ada, hers);
        rig.service.advance(10);
        bob = way == Way.FROM_A_STORE ? device.open(true) : bob;
        bob.link.resume();
        bob.container().connect();
        settle();

        assertThat(ada).hasToString(expected);
        assertThat(new Board(bob.container())).hasToString(expected);
        assertThat(bob.container().dirty()).isFalse();
        assertThat(bob.rejected).extracting(RejectedEdit::code)
                .isEqualTo(code.isEmpty() ? List.of() : List.of(code));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            remove a     | todo: b; doing:; done:
            drag a done  | todo: b; doing:; done: a
            remove doing | todo: b; done:
            """)
    void theUndoOfADragLeavesACardThatAnotherUserHasTaken(String hers, String expected) {
        Peer bob = rig.join();
        UndoRedoStackManager undo = play(new Board(bob.container), "drag a doing");
        settle();
        play(ada, hers);
        settle();

        assertThat(undo.undoOperation().done()).isZero();
        settle();
        assertThat(ada).hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            remove a     | todo: b; doing:; done:
            drag a done  | todo: b; doing:; done: a
            drag a doing | todo: a b; doing:; done:
            """)
    void soDoesOneThatIsOnItsWay(String hers, String expected) {
        Peer bob = rig.join();
        UndoRedoStackManager undo = play(new Board(bob.container), "drag a doing");
        settle();
        bob.link.pauseUp(true);
        var _ = undo.undoOperation();
        bob.container.flush();
        play(ada, hers);
        rig.service.advance(10);
        bob.link.resume();
        settle();

        assertThat(ada).hasToString(expected);
        assertThat(bob.rejected).isEmpty();
    }

    @Test
    void aCommentGoesBackWithTheBatchThatHasMadeItsCard() {
        Peer bob = rig.join();
        Board board = new Board(bob.container);
        bob.container.disconnect();
        board.add("c", "doing");
        board.remove("a");
        bob.container.flush();
        play(board, "comment c");
        play(ada, "drag a done");
        settle();
        bob.container.connect();
        settle();

        assertThat(ada).hasToString("todo: b; doing:; done: a");
        assertThat(ada.threads()).isEmpty();
        assertThat(bob.rejected).extracting(RejectedEdit::code).containsExactly("late-removal");
        assertThat(bob.rejected.getFirst().edits().getLast().operation().toJson()).contains("\"key\"");
    }

    /** After the first of many rejections, a batch on which no other depends is withdrawn alone. */
    @ParameterizedTest
    @ValueSource(ints = {2, 20})
    void aCommentGoesBackWithACardThatARuleRejects(int later) {
        rig.service.rule(EditRule.of(DocumentType.of(Board.PARTS), _ -> true, edit -> {
            if (new Board(edit.after()).places().containsKey("forbidden")) {
                edit.reject("No such card");
            }
        }));
        Peer bob = rig.join();
        Board board = new Board(bob.container);
        bob.link.pauseUp(true);
        play(board, "add forbidden done, remove forbidden, add forbidden doing, comment forbidden");
        for (int i = 0; i < later; i++) {
            play(board, "rename a title" + i);
        }
        bob.link.resume();
        settle();

        assertThat(ada).hasToString("todo: a b; doing:; done:");
        assertThat(ada.threads()).isEmpty();
        assertThat(bob.rejected).hasSize(2);
        assertThat(bob.rejected.getLast().edits().getLast().operation().toJson()).contains("thread");
    }

    @Test
    void aCommentGoesBackWithTheUndoThatHasBroughtItsCardBack() {
        Peer bob = rig.join();
        Board board = new Board(bob.container);
        UndoRedoStackManager undo = play(board, "remove a");
        settle();
        rig.service.rule(EditRule.of(DocumentType.of(Board.PARTS), _ -> true, edit -> {
            if (new Board(edit.after()).places().containsKey("a")) {
                edit.reject("No such card");
            }
        }));
        var _ = undo.undoOperation();
        bob.container.flush();
        play(board, "comment a");
        settle();

        assertThat(ada).hasToString("todo: b; doing:; done:");
        assertThat(ada.threads()).isEmpty();
        assertThat(bob.rejected).singleElement().satisfies(rejected -> assertThat(rejected.edits()).hasSize(2));
    }

    @ParameterizedTest
    @CsvSource({"remove a, comment a", "comment a, remove a"})
    void noCommentKeepsADraftFromBeingMerged(String his, String hers) {
        RecordedOutcome<OpenDraft> opened = new RecordedOutcome<>();
        new DocumentVersions(rig.services(rig.link(), ContainerServices.WRITER), rig.documentId).draft(Board.PARTS,
                opened);
        settle();
        play(new Board(opened.get().container()), his);
        play(ada, hers);
        settle();
        RecordedOutcome<Integer> merged = new RecordedOutcome<>();
        opened.get().merge(false, merged);
        settle();

        assertThat(merged.get()).isPositive();
        assertThat(ada).hasToString("todo: b; doing:; done:");
        assertThat(ada.threads()).hasSize(1);
    }

    @Test
    void aDeferredAssignmentIsSentAgain() {
        Peer bob = rig.join();
        bob.link.pauseUp(true);
        play(new Board(bob.container), "sign");
        play(ada, "sign");
        rig.service.advance(10);
        bob.link.refuseNext(new Nack(0, 429, Nack.Type.THROTTLING, Reasons.outdated().sentence(), 0, null,
                Reasons.outdated().key()));
        bob.link.resume();
        settle();

        assertThat(bob.events(ContainerEvent.Nacked.class)).hasSize(1);
        assertThat(bob.rejected).isEmpty();
        assertThat(bob.container.dirty()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepetitionIsCheckedIfItsConnectionEnds(boolean beforeIt) {
        Program bob = whoseRemovalWasReturned();
        if (beforeIt) {
            bob.container().disconnect();
        }
        bob.link.pauseUp(true);
        play(new Board(bob.container()), "remove a");
        bob.link.cut();
        play(ada, "rename a more");
        rig.service.advance(10);
        bob.link.restore();
        bob.link.resume();
        bob.container().connect();
        settle();

        assertThat(ada.places()).containsKey("a");
        assertThat(bob.rejected).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoredRepetitionIsCheckedUnlessItHasArrived(boolean arrived) {
        Program first = whoseRemovalWasReturned();
        first.link.pause();
        play(new Board(first.container()), "remove a");
        first.store();
        play(ada, "rename a more");
        rig.service.advance(10);
        first.link.pauseUp(!arrived);
        rig.service.advance(10);
        first.kill();

        Program second = device.open(true);
        settle();

        assertThat(ada.places().containsKey("a")).isEqualTo(!arrived);
        assertThat(second.container().dirty()).isFalse();
        assertThat(second.rejected).hasSize(arrived ? 0 : 1);
        assertThat(second.replacements).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"drag", "copy"})
    void aRepetitionIsCheckedIfItsAuthorHasJustPutACardIntoItsColumn(String how) {
        Peer bob = rig.join();
        bob.link.pauseUp(true);
        play(new Board(bob.container), "remove done");
        play(ada, "add c done");
        rig.service.advance(10);
        bob.link.resume();
        settle();
        bob.link.pauseUp(true);
        play(new Board(bob.container), how + " a done, remove done");
        play(ada, "rename a hers");
        rig.service.advance(10);
        bob.link.resume();
        settle();

        assertThat(ada.tree().snapshot().toJson()).contains("hers");
        assertThat(bob.rejected).extracting(RejectedEdit::code).containsExactly("late-removal", "late-removal");
    }

    private Program whoseRemovalWasReturned() {
        Program bob = device.open(true);
        bob.link.pauseUp(true);
        play(new Board(bob.container()), "remove a");
        play(ada, "rename a hers");
        rig.service.advance(10);
        bob.link.resume();
        settle();
        assertThat(bob.rejected).hasSize(1);
        return bob;
    }

    @ParameterizedTest
    @ValueSource(strings = {"rename b his", "rename b his, drag b todo"})
    void aLateValueIsShownAlthoughALateRemovalHidesItsCard(String his) {
        Peer bob = rig.join();
        List<String> returned = new ArrayList<>();
        bob.container.onReturnedWork(work -> returned.add(new Board(work.document()).tree().snapshot().toJson()));
        Board board = new Board(bob.container);
        bob.container.disconnect();
        play(board, "remove done");
        var _ = ChannelDriver.mark(board.tree(), Marks.OF_FORM);
        play(board, his);
        play(ada, "rename b hers, drag b done");
        settle();
        bob.container.connect();
        settle();

        assertThat(ada.tree().snapshot().toJson()).contains("hers");
        assertThat(returned).anySatisfy(state -> assertThat(state).contains("his"));
    }

    @Test
    void allMovesOfALateCardReturnTogether() {
        Peer bob = rig.join();
        bob.container.disconnect();
        play(new Board(bob.container), "drag a done, drag b done, drag a doing");
        play(ada, "remove a");
        settle();
        bob.container.connect();
        settle();

        assertThat(ada).hasToString("todo:; doing:; done: b");
        assertThat(bob.rejected).singleElement().satisfies(rejected -> assertThat(rejected.edits()).hasSize(2));
    }

    private void settle() {
        rig.service.advance(60_000);
    }

    private static UndoRedoStackManager play(Board board, String steps) {
        UndoRedoStackManager undo = new UndoRedoStackManager(board.container());
        var _ = undo.track(board.tree());
        for (String step : steps.split(", ", -1)) {
            String[] words = step.split(" ", -1);
            switch (words[0]) {
                case "add" -> board.add(words[1], words[2]);
                case "remove" -> board.remove(words[1]);
                case "drag" -> board.drag(words[1], words[2]);
                case "copy" -> board.dragByCopy(words[1], words[2]);
                case "reverse" -> board.reverse(words[1]);
                case "comment" -> board.comment("thread", words[1]);
                case "sign" -> board.sign(String.valueOf(board.container().clientId()));
                case "sign-and-edit" -> board.container().runTransaction(() -> {
                    board.sign("Ada");
                    Objects.requireNonNull(board.root().get("lastChange")).set("by", TreeContent.of("edited"));
                });
                case "rename" -> board.rename(words[1], words[2]);
                case "replace" -> board.replace(words[1], words[2]);
                case "pin" -> board.pin(words[1]);
                case "undo" -> assertThat(undo.undoOperation().done()).isPositive();
                default -> throw new IllegalArgumentException(step);
            }
            board.container().flush();
        }
        return undo;
    }
}
