package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.ReturnedPiece;
import dev.thalweg.container.internal.edits.EditIds;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Bob gets work back from a board that begins as {@code todo: a b c; doing:; done:}, and acts on its items. */
class ReturnedItemsTest {
    /** Where the item is when Bob looks at it. */
    enum Way { MEMORY, STORE, NEXT_OPENING }

    private final Rig rig = new Rig(Board.PARTS, SharedTree.TYPE, SharedMap.TYPE).checked();
    private final RejectingFront front = new RejectingFront(rig);
    private final Device device = new Device(rig, Board.PARTS);
    private final Board ada;
    private Board bob;
    private @Nullable Program program;
    private List<ReturnedWork<Container>> work = List.of();

    ReturnedItemsTest() {
        Program creator = device.open(true);
        bob = new Board(creator.container());
        bob.initialize("todo", "doing", "done");
        play(bob, "add a todo, add b todo, add c todo");
        settle();
        creator.kill();
        ada = join("ada", "Ada");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            remove a                  | rename a new  | late-removal remove a by Ada    | todo: b c; doing:; done:
            remove a                  | drag a done   | late-removal remove a by Ada    | todo: b c; doing:; done:
            remove a                  | comment a     | late-removal remove a by Ada    | todo: b c; doing:; done:
            remove todo               | rename b new  | late-removal remove todo by Ada | doing:; done:
            clear todo                | rename b new  | late-removal remove b by Ada    | todo:; doing:; done:
            drag a doing              | drag a done   | late-move move a by Ada         | todo: b c; doing: a; done:
            copy a doing              | drag a done   | late-removal remove a by Ada    | todo: b c; doing: a; done:
            add forbidden todo        | remove c      | null insert forbidden by        | todo: a b forbidden; doing:; done:
            """)
    void anItemSaysWhatItWasAndIsRepeatedOnTheSameNodes(String his, String hers, String items, String expected) {
        for (Way way : Way.values()) {
            ReturnedItemsTest test = new ReturnedItemsTest();
            test.race(way, his, hers);
            assertThat(test.described()).as("%s", way).isEqualTo(items);
            test.front.forbidden = _ -> false;

            test.items().forEach(item -> assertThat(item.repeat()).isTrue());
            test.settle();

            assertThat(test.ada).as("%s", way).hasToString(expected);
            assertThat(test.work).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachTargetIsAnItemThatCanBeAnsweredAlone(Way way) {
        race(way, "remove a, remove b, rename c forbidden, rename c forbidden2", "rename a new, rename b new");
        assertThat(described()).isEqualTo("late-removal remove a by Ada; late-removal remove b by Ada; null set c by");
        assertThat(items().getLast().edits()).hasSize(2);

        ReturnedItem first = items().getFirst();
        items().get(1).dismiss();
        assertThat(first.repeat()).isTrue();
        assertThat(first.repeat()).isFalse();
        settle();
        reopenIfStored();

        assertThat(ada).hasToString("todo: b c; doing:; done:");
        assertThat(described()).isEqualTo("null set c by");
    }

    @ParameterizedTest
    @EnumSource
    void aMoveIsNotOfferedWithoutItsNodeOrItsDestination(Way way) {
        race(way, "drag a doing, drag b done", "remove a, remove done");

        assertThat(described()).isEqualTo("late-move move a by Ada; late-move move b by Ada");
        assertThat(items()).noneMatch(ReturnedItem::canRepeat);
        assertThat(items().getFirst().repeat()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aRemovalThatNeedsTwoLateMovesIsOneItemWithThem(Way way) {
        race(way, "drag a doing, drag b doing, remove todo", "remove doing");
        assertThat(items()).singleElement().satisfies(item -> assertThat(item.edits()).hasSize(3));
    }

    @ParameterizedTest
    @EnumSource
    void theElementsOfOneItemKeepTheirOrder(Way way) {
        open(way);
        bob.container().disconnect();
        bob.container().runTransaction(() -> play(bob, "drag a doing, drag c doing, drag b doing, remove todo"));
        play(ada, "drag a done");
        settle();
        bob.container().connect();
        settle();
        reopen(way);

        assertThat(items()).singleElement().satisfies(item -> assertThat(item.repeat()).isTrue());
        settle();

        assertThat(ada).hasToString("doing: b c a; done:");
    }

    @ParameterizedTest
    @EnumSource
    void aNewNodeReturnsWithItsLaterEdits(Way way) {
        race(way, "add forbidden doing, rename forbidden better", "add d doing");
        front.forbidden = _ -> false;

        assertThat(items()).singleElement().satisfies(item -> assertThat(item.repeat()).isTrue());
        settle();

        assertThat(ada.root().toJson().toJson()).contains("{\"id\":\"forbidden\",\"title\":\"better\"}");
    }

    @ParameterizedTest
    @EnumSource
    void anEditInADeletedPlaceNamesWhoDeletedIt(Way way) {
        race(way, "rename a x, rename a xy, rename b z", "remove todo");

        assertThat(described()).isEqualTo("place-deleted set a by Ada; place-deleted set b by Ada");
        assertThat(items()).noneMatch(ReturnedItem::canRepeat);
    }

    @ParameterizedTest
    @EnumSource
    void aValueThatIsSavedAfterAllIsNoItem(Way way) {
        race(way, "drag a done, rename a kept", "remove done");

        assertThat(described()).isEqualTo("late-move move a by Ada");
        assertThat(ada.root().toString()).contains("kept");
    }

    @Test
    void aDragAndARemovalAreARemoval() {
        race(Way.MEMORY, "drag a doing, remove a", "drag a done");

        assertThat(described()).isEqualTo("late-removal remove a by Ada");
    }

    @ParameterizedTest
    @EnumSource
    void onlyAMoveToTheSameDestinationEndsADrag(Way way) {
        race(way, "drag a doing", "drag a done, add d done");

        play(bob, "drag d done, drag a done");
        settle();
        assertThat(items()).hasSize(1);

        play(bob, "drag a doing");
        settle();
        assertThat(work).isEmpty();
    }

    @Test
    void aClearIsNotRepeatedOverALaterValueOfItsAuthor() {
        open(Way.MEMORY);
        SharedMap map = bob.container().object("comments", SharedMap.TYPE);
        bob.container().disconnect();
        map.clear();
        play(ada, "comment a");
        settle();
        bob.container().connect();
        settle();
        assertThat(items().getFirst().canRepeat()).isTrue();

        map.set("later", JsonValue.of("b"));
        settle();

        assertThat(items().getFirst().repeat()).isFalse();
    }

    @Test
    void aTabKeepsANameForAsLongAsTheHistoryHasIt() throws ProtocolException {
        Tab tab = new Tab(rig, Board.PARTS).open();
        settle();
        tab.container().disconnect();
        play(new Board(tab.container()), "remove a");
        play(ada, "rename a new");
        settle();
        ada.container().dispose();
        tab.container().connect();
        settle();

        tab.reload().reload();
        settle();
        work = tab.returned;
        assertThat(described()).isEqualTo("late-removal remove a by Ada");

        // That is what the page finds if the service has replaced Eve by Ada.
        tab.leave();
        tab.records = List.of((JsonObject) JsonValue.parse(tab.records.get(0).toJson().replace("Ada", "Eve")));
        tab.open();
        settle();
        assertThat(described()).isEqualTo("late-removal remove a by");
    }

    @Test
    void anItemNamesAllUsersAndItsOwnAuthor() {
        open(Way.MEMORY);
        bob.container().disconnect();
        play(bob, "remove todo");
        ContainerRuntime.of(bob.container()).connection.user = JsonObject.of("id", JsonValue.of("keeper"));
        play(ada, "rename a new");
        play(join("keeper", ""), "rename b new");
        settle();
        bob.container().connect();
        settle();

        assertThat(items().getFirst().users()).containsExactlyInAnyOrder(new ReturnedItem.User("ada", "Ada", false),
                new ReturnedItem.User("keeper", "", true));
    }

    @ParameterizedTest
    @EnumSource
    void aRepetitionByHandEndsTheItem(Way way) {
        race(way, "remove a", "rename a new");

        play(bob, "remove a");
        settle();

        assertThat(work).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aLaterValueSettlesOnlyItsField(Way way) {
        open(way);
        bob.container().runTransaction(() -> play(bob, "rename a forbidden, rename b lost"));
        settle();
        reopen(way);

        play(bob, "rename a fine");
        settle();
        assertThat(described()).isEqualTo("null set b by");

        play(bob, "rename b fine");
        settle();
        assertThat(work).isEmpty();
    }

    @Test
    void anEarlierValueSettlesNothing() {
        open(Way.MEMORY);
        bob.container().disconnect();
        play(bob, "rename c first");
        bob.container().runTransaction(() -> play(bob, "rename c second, remove a"));
        play(ada, "rename a new");
        settle();
        bob.container().connect();
        settle();

        assertThat(items()).singleElement().satisfies(item -> assertThat(item.edits())
                .flatExtracting(UnsentEdit::places).extracting(EditPlace::action)
                .containsExactlyInAnyOrder("set", "remove"));
    }

    @Test
    void aRepeatedRemovalIsNotCheckedAgainAlsoOnAnotherConnection() {
        race(Way.NEXT_OPENING, "remove a", "rename a new");
        Objects.requireNonNull(program).link.pauseUp(true);

        assertThat(items().getFirst().repeat()).isTrue();
        play(ada, "rename a typing");
        rig.service.advance(10);
        program.link.resume();
        settle();

        assertThat(ada).hasToString("todo: b c; doing:; done:");
    }

    @Test
    void aKeyOfAMapIsWrittenAgain() {
        race(Way.NEXT_OPENING, "comment forbidden", "remove c");
        front.forbidden = _ -> false;

        assertThat(items().getFirst().target()).hasToString(
                "{\"action\":\"set\",\"path\":[\"thread\"],\"value\":\"forbidden\",\"part\":\"comments\"}");
        assertThat(items().getFirst().repeat()).isTrue();
        settle();

        assertThat(ada.threads()).containsEntry("thread", "forbidden");
    }

    @ParameterizedTest
    @EnumSource
    void noItemHasASecret(Way way) {
        open(way);
        EditIds ids = ContainerRuntime.of(bob.container()).submissions.ids;
        ids.secret = _ -> true;
        play(bob, "rename a forbidden");
        ids.secret = null;
        settle();
        reopen(way);

        assertThat(described()).isEqualTo("null set a by");
        assertThat(items().getFirst().canRepeat()).isFalse();
        assertThat(work.getFirst().edits() + new Board(work.getFirst().document()).root().toString())
                .doesNotContain("forbidden");
    }

    @ParameterizedTest
    @EnumSource
    void aNewNodeReturnsWithoutItsLaterSecret(Way way) {
        open(way);
        bob.container().disconnect();
        play(bob, "add forbidden todo");
        EditIds ids = ContainerRuntime.of(bob.container()).submissions.ids;
        ids.secret = _ -> true;
        play(bob, "rename forbidden hunter2");
        ids.secret = null;
        bob.container().connect();
        settle();
        reopen(way);

        assertThat(work.getFirst().edits().toString()).doesNotContain("hunter2");
        assertThat(Objects.requireNonNull(items().getFirst().target()).toString()).contains("\"title\":\"forbidden\"");
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMORY", "STORE"})
    void workIsListedBeforeTheDocumentIsSaved(Way way) {
        open(way);
        List<Integer> listed = new ArrayList<>();
        var _ = bob.container().subscribe(event -> {
            if (event instanceof ContainerEvent.Saved) {
                listed.add(work.size());
            }
        });

        play(bob, "rename a forbidden, rename b fine");
        settle();
        play(bob, "rename c forbidden");
        settle();

        assertThat(listed).containsExactly(1, 2);
    }

    @Test
    void anEditKeepsItsIdInAStore() {
        open(Way.STORE);
        bob.container().disconnect();
        play(bob, "rename a forbidden");
        String id = bob.container().unsentEdits().getFirst().id();

        reopenIfStored();

        assertThat(id).isNotEmpty();
        assertThat(work.getFirst().edits()).extracting(UnsentEdit::id).containsExactly(id);
    }

    @Test
    void anEditOfTheLastReleaseGetsItsCodeAndItsPlaces() throws ProtocolException {
        open(Way.MEMORY);
        bob.container().disconnect();
        play(bob, "rename b new, add d todo, remove a");
        List<String> read = new ArrayList<>();

        for (UnsentEdit edit : bob.container().unsentEdits()) {
            UnsentEdit stored = ReturnedPiece.withPlaces(UnsentEdits.read(JsonObject.builder().put("path", edit.path())
                    .put("operation", edit.operation())
                    .put("reason", "Another user has changed this value in the meantime").build()),
                    ContainerRuntime.of(ada.container()));
            stored.places().forEach(place -> read.add(stored.code() + " " + place.action() + " "
                    + new JsonArray(place.path()).toJson() + " " + place.toJson().get("value")));
        }

        assertThat(read).containsExactly("late-write set [\"columns\",0,\"cards\",1,\"title\"] \"new\"",
                "late-write insert [\"columns\",0,\"cards\",3] {\"id\":\"d\",\"title\":\"d\"}",
                "late-write remove [\"columns\",0,\"cards\",0] null");
    }

    private void race(Way way, String his, String hers) {
        open(way);
        bob.container().disconnect();
        play(bob, his);
        play(ada, hers);
        settle();
        bob.container().connect();
        settle();
        reopen(way);
    }

    private void open(Way way) {
        program = way == Way.MEMORY ? null : device.open(true);
        bob = new Board(program == null ? rig.join().container : program.container());
        var _ = bob.container().watchReturnedWork(all -> work = all);
        settle();
    }

    private void reopen(Way way) {
        if (way == Way.NEXT_OPENING) {
            reopenIfStored();
        }
    }

    private void reopenIfStored() {
        if (program != null) {
            program.store();
            program.kill();
            open(Way.STORE);
        }
    }

    private Board join(String id, String name) {
        return new Board(rig.join(ContainerServices.WRITER.granted(
                JsonObject.of("id", JsonValue.of(id), "name", JsonValue.of(name)), List.of())).container);
    }

    private List<ReturnedItem> items() {
        return work.stream().flatMap(each -> each.items().stream()).toList();
    }

    private String described() {
        return items().stream().map(item -> {
            EditPlace target = Objects.requireNonNull(item.target());
            return (item.code() + " " + target.action() + " "
                    + target.identifiers().stream().filter(id -> !id.isEmpty()).toList().getLast() + " by "
                    + item.users().stream().map(ReturnedItem.User::name).collect(Collectors.joining(", "))).strip();
        }).collect(Collectors.joining("; "));
    }

    private void settle() {
        rig.service.advance(60_000);
    }

    private static void play(Board board, String steps) {
        for (String step : steps.split(", ", -1)) {
            String[] words = step.split(" ", -1);
            switch (words[0]) {
                case "add" -> board.add(words[1], words[2]);
                case "remove" -> board.remove(words[1]);
                case "clear" -> board.clear(words[1]);
                case "drag" -> board.drag(words[1], words[2]);
                case "copy" -> board.dragByCopy(words[1], words[2]);
                case "comment" -> board.comment("thread", words[1]);
                case "rename" -> board.rename(words[1], words[2]);
                default -> throw new IllegalArgumentException(step);
            }
            if (board.container().transaction() == 0) {
                board.container().flush();
            }
        }
    }
}
