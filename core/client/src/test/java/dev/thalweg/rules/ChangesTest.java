package dev.thalweg.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Container;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Board.Card;
import dev.thalweg.rules.Board.Lists;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a rule sees of each kind of edit. */
class ChangesTest {
    private static final JsonValue ONE = JsonValue.of(1);
    private static final JsonValue TWO = JsonValue.of(2);
    private static final String HI = "{'text':'hi','properties':{}}";

    private final Ruled<Board> ruled = new Ruled<>(Board.TYPE, 1);
    private final Container ada = ruled.create(Board::initialize);
    private final List<String> created = ruled.seen();

    private List<String> edit(Consumer<Board> edits) {
        return ruled.edit(ada, edits);
    }

    private SharedString describedCard() {
        SharedString text = Board.TYPE.in(ada).objects().create(SharedString.TYPE);
        assertThat(edit(board -> text.insertText(0, "hi"))).as("a new structure has no part").isEmpty();
        assertThat(edit(board -> board.list("open").get(1).set("description",
                TreeContent.of(board.objects().handle(text).toJson()))))
                .hasSize(2).endsWith("INSERT lists[open, 1, description] at 0: - -> " + HI);
        return text;
    }

    @Test
    void aNewDocumentIsItsWholeContentWithoutTheDeclaredSchema() {
        assertThat(created).contains("SET lists[status]: - -> 'draft'",
                "SET lists[open]: - -> [{'title':'a'},{'title':'b'},{'title':'c'}]")
                .noneMatch(change -> change.startsWith("SCHEMA"));
    }

    @Test
    void mapsCellsAndCounters() {
        assertThat(edit(board -> {
            board.map().set("k", ONE);
            board.map().set("k", TWO);
            board.map().clear();
            board.cell().set(ONE);
            board.cell().delete();
            board.counter().increment(5);
        })).containsExactly("SET map[k]: - -> 1", "SET map[k]: 1 -> 2", "REMOVE map[k]: 2 -> -", "SET cell[]: - -> 1",
                "REMOVE cell[]: 1 -> -", "SET counter[]: 0 -> 5");
    }

    @Test
    void directoriesNameEachValueThatADeletionRemoves() {
        assertThat(edit(board -> {
            board.folders().set("top", ONE);
            board.folders().createSubDirectory("a").createSubDirectory("b").set("k", TWO);
        })).containsExactly("SET folders[top]: - -> 1", "INSERT folders[a]: - -> {}", "INSERT folders[a, b]: - -> {}",
                "SET folders[a, b, k]: - -> 2");
        assertThat(edit(board -> {
            board.folders().clear();
            board.folders().deleteSubDirectory("a");
        })).containsExactly("REMOVE folders[top]: 1 -> -", "REMOVE folders[a, b, k]: 2 -> -",
                "REMOVE folders[a, b]: {} -> -", "REMOVE folders[a]: {} -> -");
    }

    @Test
    void stringsWithFormatsMarkersAndIntervals() {
        edit(board -> board.text().insertText(0, "hello"));
        edit(board -> board.text().insertText(2, "--"));
        assertThat(edit(board -> {
            board.text().removeText(1, 5);
            board.text().annotateRange(0, 2, JsonObject.of("b", ONE));
            board.text().insertMarker(3, 1, JsonObject.EMPTY);
        })).containsExactly("REMOVE text[] at 1: {'text':'e--l','properties':{}} -> -",
                "FORMAT text[] at 0: {'text':'hl','properties':{}} -> {'text':'hl','properties':{'b':1}}",
                "INSERT text[] at 3: - -> {'marker':1,'properties':{}}");
        assertThat(edit(board -> board.text().getIntervalCollection("notes").add(0, 1, JsonObject.EMPTY)))
                .singleElement().asString().startsWith("INTERVAL text[notes, ")
                .endsWith("- -> {'start':0,'startSide':'before','end':1,'endSide':'before','properties':{}}");
    }

    private static JsonObject inCell(String key) {
        return JsonObject.of("$cell", JsonValue.of(key));
    }

    @Test
    void theKeyOfACellIsHiddenButItsChangeIsListed() {
        assertThat(edit(board -> board.text().insertText(0, "hi", inCell("r c"))))
                .containsExactly("INSERT text[] at 0: - -> " + HI);
        assertThat(edit(board -> board.text().annotateRange(0, 2, inCell("r c s d"))))
                .containsExactly("FORMAT text[] at 0: " + HI + " -> " + HI);
        assertThat(edit(board -> board.text().removeText(0, 2))).containsExactly("REMOVE text[] at 0: " + HI + " -> -");
        assertThat(edit(board -> board.text().insertMarker(0, 1, inCell("r c").with("b", ONE))))
                .containsExactly("INSERT text[] at 0: - -> {'marker':1,'properties':{'b':1}}");
    }

    @Test
    void whatOnlyResemblesTheKeyOfACellIsShown() {
        for (String key : List.of("", "r", "r ", " c", "r  c d", "r c s", "r c ".repeat(17).strip(),
                "r " + "c".repeat(999))) {
            assertThat(edit(board -> board.text().insertText(0, "hi", inCell(key)))).singleElement().asString()
                    .contains("'$cell':'" + key + "'");
        }
        assertThat(edit(board -> board.text().insertText(0, "hi", JsonObject.of("$cell", ONE)))).singleElement()
                .asString().contains("$cell");
        assertThat(edit(board -> board.folders().set("k", JsonObject.of("properties", inCell("r c"))))).singleElement()
                .asString().contains("$cell");
    }

    @Test
    void matricesNameEachCellThatARemovalRemoves() {
        assertThat(edit(board -> {
            board.grid().insertRows(0, 3);
            board.grid().insertCols(0, 2);
            board.grid().setCell(2, 1, ONE);
            board.grid().setCell(2, 1, TWO);
            board.grid().removeRows(1, 2);
        })).containsExactly("INSERT grid[rows] at 0: - -> 3", "INSERT grid[columns] at 0: - -> 2",
                "SET grid[2, 1]: - -> 1", "SET grid[2, 1]: 1 -> 2", "REMOVE grid[2, 1]: 2 -> -",
                "REMOVE grid[rows] at 1: 2 -> -");
    }

    @Test
    void treesListWhatLeavesBeforeWhatArrives() {
        assertThat(edit(board -> {
            board.list("done").move(0, board.list("open"), 2, 3);
            board.list("open").remove(0, 1);
            board.list("open").get(0).set("title", TreeContent.of("B"));
            board.list("open").add(Board.CARD.content(Card.of("d")));
        })).containsExactly("MOVE lists[open, 2]: {'title':'c'} -> -", "REMOVE lists[open, 0]: {'title':'a'} -> -",
                "MOVE lists[done, 0]: - -> {'title':'c'}", "SET lists[open, 0, title]: 'b' -> 'B'",
                "INSERT lists[open, 1]: - -> {'title':'d'}");
    }

    @Test
    void aReplacedObjectNamesTheFieldsThatDiffer() {
        Lists approved = new Lists("approved", Board.TYPE.in(ada).lists().root().value().open(), List.of());
        assertThat(edit(board -> board.lists().tree().setRoot(Board.LISTS.content(approved)))).hasSize(2)
                .endsWith("SET lists[status]: 'draft' -> 'approved'");
    }

    @Test
    void anEditOfARemovedNodeHasItsLastPath() {
        Container bob = ruled.open();
        bob.disconnect();
        Board.TYPE.in(bob).list("open").get(2).set("title", TreeContent.of("late"));
        edit(board -> board.list("open").remove(2, 3));
        bob.connect();
        assertThat(ruled.seen()).containsExactly("OTHER lists[open, 2, title]: - -> 'late'");
    }

    @Test
    void otherStructuresHaveOnlyTheirPart() {
        assertThat(edit(board -> board.tags().add("x"))).containsExactly("OTHER tags[]: - -> -");
    }

    @Test
    void pathsLeadThroughHandlesWhereverTheyMove() {
        SharedString text = describedCard();
        edit(board -> board.list("done").move(0, board.list("open"), 1, 2));
        assertThat(edit(board -> text.insertText(2, "hi")))
                .containsExactly("INSERT lists[done, 0, description] at 2: - -> " + HI);
    }

    @Test
    void aStructureKeepsItsLastPart() {
        SharedString text = describedCard();
        edit(board -> board.list("open").remove(1, 2));
        assertThat(edit(board -> text.insertText(2, "hi")))
                .containsExactly("INSERT lists[open, 1, description] at 2: - -> " + HI);
    }

    @Test
    void aStructureBelongsToAllPartsThatReferToIt() {
        SharedString text = describedCard();
        assertThat(edit(board -> board.map().set("copy", JsonObject.of("of", board.objects().handle(text).toJson()))))
                .hasSize(3).contains("OTHER lists[open, 1, description]: - -> -",
                        "INSERT map[copy, of] at 0: - -> " + HI);
        assertThat(edit(board -> text.removeText(0, 2))).containsExactly(
                "REMOVE lists[open, 1, description] at 0: " + HI + " -> -",
                "REMOVE map[copy, of] at 0: " + HI + " -> -");
    }

    @Test
    void structuresMayReferToEachOther() {
        SharedMap outer = Board.TYPE.in(ada).objects().create(SharedMap.TYPE);
        SharedMap inner = Board.TYPE.in(ada).objects().create(SharedMap.TYPE);
        assertThat(edit(board -> {
            inner.set("k", ONE);
            inner.set("up", board.objects().handle(outer).toJson());
            outer.set("down", board.objects().handle(inner).toJson());
            board.grid().insertRows(0, 1);
            board.grid().insertCols(0, 1);
            board.grid().setCell(0, 0, board.objects().handle(outer).toJson());
        })).containsOnlyOnce("SET grid[0, 0, down, k]: - -> 1");
        edit(board -> board.grid().insertRows(0, 4));
        assertThat(edit(board -> inner.set("k", TWO))).containsExactly("SET grid[4, 0, down, k]: 1 -> 2");
    }

    @Test
    void anAddedPartIsAChangeOfTheSchema() {
        DocumentType<SharedMap> newer = DocumentType.of(parts -> {
            parts.object("map", SharedMap.TYPE);
            return parts.object("extra", SharedMap.TYPE);
        });
        newer.in(ruled.open(newer)).set("k", ONE);
        assertThat(ruled.seen()).containsExactly("SCHEMA extra[]: - -> -", "SET extra[k]: - -> 1");
    }

    @Test
    void anEditCanBeUsedOnlyWhileTheRuleRuns() {
        List<Edit<Board>> kept = new ArrayList<>();
        ruled.rule = edit -> {
            kept.add(edit);
            assertThat(edit.after().map().get("k")).isEqualTo(ONE);
            assertThatThrownBy(() -> edit.after().map().set("k", TWO)).hasMessageContaining("read-only");
        };
        edit(board -> board.map().set("k", ONE));
        assertThat(ada.dirty()).isFalse();
        assertThatThrownBy(() -> kept.get(0).after()).hasMessageContaining("has returned");
        assertThatThrownBy(() -> kept.get(0).reject("late")).hasMessageContaining("has returned");
    }
}
