package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An undo that is concurrent to a restore brings nothing back a second time, and the edits after it stay. */
class UndoDuringRestoreTest {
    private static final String ID = "kitchen";
    /* In texts, "[" is the marker that begins a block, and "]" the line feed that ends it. */
    private static final String TEXT = "[Soak the beans][Chop two onions][Serve]";
    private static final String ROWS = "beans 2 kg, onions 5 pc, salt 1 tsp";
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("list"),
            Map.of("list", new NodeSchema.ArrayNode(List.of("tool", TreeSchema.STRING)), "tool",
                    new NodeSchema.ObjectNode(Map.of("name", FieldSchema.required(TreeSchema.STRING), "size",
                            FieldSchema.required(TreeSchema.STRING)))));

    record Recipe(SharedString text, SharedMatrix table, SharedTree tree, SharedCounter guests) {
        static final DocumentType<Recipe> TYPE = DocumentType
                .of(parts -> new Recipe(parts.object("text", SharedString.TYPE),
                        parts.object("table", SharedMatrix.TYPE),
                        parts.object("tree", SharedTree.TYPE), parts.object("guests", SharedCounter.TYPE)));

        String steps() {
            return text.getSegments(0, text.getLength()).stream()
                    .map(segment -> segment instanceof Segment.Text words ? words.text().replace('\n', ']') : "[")
                    .collect(Collectors.joining());
        }

        /* Types at the "|" in some of the text. */
        void type(String place, String typed) {
            int position = steps().indexOf(place.replace("|", "")) + place.indexOf('|');
            for (char unit : typed.toCharArray()) {
                if (unit == '[') {
                    text.insertMarker(position++, 1, JsonObject.of("$block", JsonValue.of("paragraph")));
                } else {
                    text.insertText(position++, unit == ']' ? "\n" : String.valueOf(unit));
                }
            }
        }

        void delete(String part) {
            text.removeText(steps().indexOf(part), steps().indexOf(part) + part.length());
        }

        String rows() {
            List<String> rows = new ArrayList<>();
            for (int row = 0; row < table.rowCount(); row++) {
                List<String> cells = new ArrayList<>();
                for (int column = 0; column < table.colCount(); column++) {
                    cells.add(table.getCell(row, column) instanceof JsonString cell ? cell.value() : "-");
                }
                rows.add(String.join(" ", cells));
            }
            return String.join(", ", rows);
        }

        void addRow(int row, String cells) {
            table.insertRows(row, 1);
            int column = 0;
            for (String cell : cells.split(" ", -1)) {
                table.setCell(row, column++, JsonValue.of(cell));
            }
        }

        TreeNode list() {
            return tree.root();
        }

        String tools() {
            return list().toJson().toJson().replaceAll("\"|\"name\":|\"size\":", "").replaceAll("name:|size:", "");
        }

        List<Object> all() {
            return List.of(steps(), rows(), tools(), guests.value());
        }
    }

    private final InMemoryService service = ThalwegClient.inMemory();
    private final ThalwegClient noorClient = service.client("Noor");
    private final ThalwegClient paulClient = service.client("Paul");
    private final SharedDocument<Recipe> noor = noorClient.open(ID, Recipe.TYPE, recipe -> {
        recipe.type("|", TEXT);
        recipe.table.insertCols(0, 3);
        List.of(ROWS.split(", ", -1)).reversed().forEach(row -> recipe.addRow(0, row));
        recipe.tree.initialize(SCHEMA,
                new TreeContent.Elements("list",
                        List.of(tool("pot", "big"), TreeContent.of("spoon"), tool("pan", "flat"))));
    }).join();
    private final SharedDocument<Recipe> paul = paulClient.open(ID, Recipe.TYPE).join();
    private int point = settle();

    @AfterEach
    void close() {
        service.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', ignoreLeadingAndTrailingWhitespace = false, value = {
        "[Chop two onions];two |onions;red ;[Soak the beans][Chop two red onions][Serve]",
        "[Chop two onions];onions]|;[Fry];[Soak the beans][Chop two onions][Fry][Serve]",
        "[Chop two onions];|[Chop;[Boil];[Soak the beans][Boil][Chop two onions][Serve]",
        "][Chop two onions;onions|;!;[Soak the beans][Chop two onions!][Serve]",
        "][Chop two onions;beans|;!;[Soak the beans!][Chop two onions][Serve]",
        "Chop two onions][;[|Chop;Now ;[Soak the beans][Now Chop two onions][Serve]",
        "Chop two onions][;[|Serve;Now ;[Soak the beans][Chop two onions][Now Serve]",
        "beans][Chop;[|Chop;Now ;[Soak the beans][Now Chop two onions][Serve]",
        " the beans][Chop two onions;the |;dry ;[Soak the dry beans][Chop two onions][Serve]",
        "][;[|Chop;Now ;[Soak the beans][Now Chop two onions][Serve]",
        "two ;two |;red ;[Soak the beans][Chop two red onions][Serve]"})
    void whatWasTypedIntoACopyMovesToTheRestoredText(String deleted, String place, String typed, String expected) {
        edit(noor, recipe -> recipe.delete(deleted));
        undoOffline(recipe -> recipe.type(place, typed), recipe -> {});
        assertThat(read(Recipe::steps)).isEqualTo(expected);
        assertThat(noor.undo()).isTrue();
        assertThat(read(Recipe::steps)).isEqualTo(TEXT);
    }

    @Test
    void bothUsersKeepTheirEditsOfTheText() {
        edit(noor, recipe -> recipe.delete("[Chop two onions][Serve]"));
        undoOffline(recipe -> {
            recipe.delete("two ");
            int start = recipe.steps().indexOf("onions");
            recipe.text.annotateRange(start, start + 6, JsonObject.of("bold", JsonValue.of(true)));
            recipe.text.getIntervalCollection("notes").add(start, start + 5, JsonObject.EMPTY);
        }, recipe -> recipe.type("Serve|", " hot"));
        assertThat(read(Recipe::steps)).isEqualTo("[Soak the beans][Chop onions][Serve hot]");
        assertThat(this.<List<Segment>>read(recipe -> {
            SequenceInterval note = recipe.text.getIntervalCollection("notes").intervals().getFirst();
            return recipe.text.getSegments(note.start(), note.end() + 1);
        })).containsExactly(new Segment.Text("onions", JsonObject.of("bold", JsonValue.of(true))));
    }

    @Test
    void whatThePointLacksStaysInItsPlace() {
        edit(paul, recipe -> {
            recipe.type("[|Chop", "Peel, ");
            recipe.type("onions|", " finely][Stir");
        });
        edit(noor, recipe -> recipe.delete("[Peel, Chop two onions finely][Stir][Serve]"));
        undoOffline(recipe -> recipe.type("two |", "red "), recipe -> {});
        assertThat(read(Recipe::steps)).isEqualTo("[Soak the beans][Peel, Chop two red onions finely][Stir][Serve]");
    }

    @Test
    void theEditsOfADoubledRowMoveToTheRestoredOne() {
        edit(noor, recipe -> recipe.table.removeRows(1, 2));
        undoOffline(recipe -> {
            recipe.table.setCell(1, 1, JsonValue.of("6"));
            recipe.table.setCell(2, 2, null);
            recipe.addRow(2, "leek 1 pc");
        }, recipe -> recipe.table.setCell(1, 2, JsonValue.of("bags")));
        assertThat(read(Recipe::rows)).isEqualTo("beans 2 kg, onions 6 bags, leek 1 pc, salt 1 -");
        noor.undo();
        assertThat(read(Recipe::rows)).isEqualTo("beans 2 kg, onions 5 bags, salt 1 tsp");
    }

    @Test
    void aRowAndAColumnReturnOnce() {
        edit(noor, recipe -> {
            recipe.table.removeRows(1, 1);
            recipe.table.removeCols(1, 1);
        });
        undoOffline(recipe -> recipe.table.setCell(1, 1, JsonValue.of("7")), recipe -> {});
        assertThat(read(Recipe::rows)).isEqualTo("beans 2 kg, onions 7 pc, salt 1 tsp");
    }

    @Test
    void anEditDoesNotReachARowThatOnlyResemblesItsOwn() {
        edit(paul, recipe -> {
            recipe.table.removeRows(1, 1);
            recipe.addRow(1, "leeks 5 pc");
        });
        edit(noor, recipe -> recipe.table.removeRows(1, 1));
        undoOffline(recipe -> recipe.table.setCell(1, 1, JsonValue.of("9")), recipe -> {});
        assertThat(read(Recipe::rows)).isEqualTo("beans 2 kg, leeks 9 pc, onions 5 pc, salt 1 tsp");
    }

    @Test
    void aRowAndAnElementThatHaveChangedSinceThePointReturnOnce() {
        List<Object> first = read(Recipe::all);
        edit(paul, recipe -> {
            recipe.table.setCell(1, 1, JsonValue.of("8"));
            recipe.list().get(0).set("size", TreeContent.of("small"));
        });
        edit(noor, UndoDuringRestoreTest::removeFromEach);
        undoOffline(recipe -> {}, recipe -> {});
        assertThat(read(Recipe::all)).isEqualTo(first);
    }

    @Test
    void anEditedElementWithoutAnIdentifierStaysAndItsAuthorIsTold() {
        List<String> told = new CopyOnWriteArrayList<>();
        noor.onReturnedWork(work -> work.edits().forEach(edit -> told.add(edit.reason())));
        edit(noor, recipe -> recipe.list().remove(0, 3));
        undoOffline(recipe -> recipe.list().get(0).set("size", TreeContent.of("hers")), recipe -> {
            recipe.list().get(2).set("size", TreeContent.of("his"));
        });
        assertThat(read(Recipe::tools)).isEqualTo("[{pot,big},spoon,{pan,his},{pot,hers}]");
        assertThat(told).containsExactly("Another user may have brought back the same content as this undo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"offline", "on its way", "sequenced first"})
    void eachKindOfContentReturnsOnce(String undo) {
        List<Object> first = read(Recipe::all);
        edit(noor, UndoDuringRestoreTest::removeFromEach);
        switch (undo) {
            case "offline" -> undoOffline(recipe -> {}, recipe -> {});
            case "on its way" -> {
                service.pause(noorClient);
                noor.undo();
                restore(point);
                service.resume(noorClient);
            }
            default -> {
                var restored = paulClient.restore(ID, point);
                noor.undo();
                restored.join();
            }
        }
        assertThat(read(Recipe::all)).isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void anUndoAndItsRedoCancelOut(int times) {
        List<Object> first = read(Recipe::all);
        edit(noor, UndoDuringRestoreTest::removeFromEach);
        noor.disconnect();
        for (int i = 0; i < times; i++) {
            assertThat(i % 2 == 0 ? noor.undo() : noor.redo()).isTrue();
        }
        restore(point);
        noor.connect();
        assertThat(read(Recipe::all)).isEqualTo(first);
        assertThat(noor.canUndo()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anUndoReturnsOnceAfterTheDocumentWasOpenedAgain(int times, @TempDir Path folder) {
        try (ThalwegClient device = service.client("Noor")) {
            SharedDocument<Recipe> stored = device.open(ID, Recipe.TYPE, folder).join();
            edit(stored, UndoDuringRestoreTest::removeFromEach);
            stored.synced().join();
            stored.disconnect();
            for (int i = 0; i < times; i++) {
                assertThat(i % 2 == 0 ? stored.undo() : stored.redo()).isTrue();
            }
            stored.edit(recipe -> {
                recipe.type("two |", "red ");
                recipe.table.setCell(1, 1, JsonValue.of("2"));
                recipe.guests.increment(-1);
            });
        }
        restore(point);
        service.client("Noor").open(ID, Recipe.TYPE, folder).join().synced().join();
        assertThat(read(Recipe::all)).containsExactly("[Soak the beans][Chop two red onions][Serve]",
                "beans 2 kg, onions 2 pc, salt 1 tsp", "[{pot,big},spoon,{pan,flat}]", -1L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theUndoOfARestoreReturnsOnceDuringAnotherRestore(boolean closed, @TempDir Path folder) {
        ThalwegClient device = service.client("Rita");
        SharedDocument<Recipe> stored = device.open(ID, Recipe.TYPE, folder).join();
        edit(paul, recipe -> {
            recipe.type("beans]|", "[Drain]");
            recipe.addRow(1, "leek 1 pc");
            recipe.list().add(TreeContent.of("fork"));
            recipe.guests.increment(2);
        });
        List<Object> added = read(Recipe::all);
        int later = settle();
        device.restore(ID, point).join();
        settle();
        stored.disconnect();
        assertThat(stored.undo()).isTrue();
        if (closed) {
            device.close();
        }
        restore(later);
        if (closed) {
            service.client("Rita").open(ID, Recipe.TYPE, folder).join().synced().join();
        } else {
            stored.connect();
        }
        assertThat(read(Recipe::all)).isEqualTo(added);
    }

    @Test
    void aStoredRedoOfAnIncrementReturnsIfARestoreDropsIt(@TempDir Path folder) {
        try (ThalwegClient device = service.client("Noor")) {
            SharedDocument<Recipe> stored = device.open(ID, Recipe.TYPE, folder).join();
            edit(stored, recipe -> recipe.guests.increment(4));
            stored.undo();
            edit(paul, recipe -> recipe.guests.increment(1));
            stored.disconnect();
            assertThat(stored.redo()).isTrue();
        }
        restore(point);
        SharedDocument<Recipe> reloaded = service.client("Noor").open(ID, Recipe.TYPE, folder).join();
        CompletableFuture<UnsentEdit> returned = new CompletableFuture<>();
        reloaded.onUnsentEdit(returned::complete);
        assertThat(returned.orTimeout(10, TimeUnit.SECONDS).join().operation().toJson())
                .contains("\"incrementAmount\":4");
        assertThat(this.<Long>read(recipe -> recipe.guests.value())).isZero();
    }

    @Test
    void theUndoStaysIfASecondRestoreTakesBackTheFirst() {
        List<Object> first = read(Recipe::all);
        edit(noor, UndoDuringRestoreTest::removeFromEach);
        int removed = settle();
        noor.disconnect();
        noor.undo();
        restore(point);
        restore(removed);
        noor.connect();
        assertThat(read(Recipe::all)).isEqualTo(first);
    }

    @Test
    void theUndoOfThatSecondRestoreBringsBackNoTextOrRowAgain() {
        edit(noor, UndoDuringRestoreTest::removeFromEach);
        int removed = settle();
        noor.disconnect();
        noor.undo();
        restore(point);
        noorClient.restore(ID, removed).join();
        noor.connect();
        settle();
        noor.undo();
        assertThat(List.of(read(Recipe::steps), read(Recipe::rows))).containsExactly(TEXT, ROWS);
    }

    @Test
    void anEmptyBlockIsTheSameAsTheRestoredOneWithText() {
        edit(paul, recipe -> recipe.delete("Chop two onions"));
        edit(noor, recipe -> recipe.delete("[]"));
        undoOffline(recipe -> {}, recipe -> {});
        assertThat(read(Recipe::steps)).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoredTextThatAThirdUserRemovesAndBringsBackIsThereOnce(boolean between) {
        edit(noor, recipe -> recipe.delete("two "));
        noor.disconnect();
        noor.undo();
        service.client("Rita").restore(ID, point).join();
        settle();
        edit(paul, recipe -> recipe.delete("two "));
        if (between) {
            noor.connect();
            assertThat(read(Recipe::steps)).isEqualTo(TEXT.replace("two ", ""));
        }
        paul.undo();
        settle();
        noor.connect();

        assertThat(read(Recipe::steps)).isEqualTo(TEXT);
    }

    @Test
    void twoDevicesUndoARestoreOnce() {
        SharedDocument<Recipe> phone = service.client("Noor").open(ID, Recipe.TYPE).join();
        edit(paul, recipe -> {
            recipe.type("two |", "red ");
            recipe.addRow(1, "leek 1 pc");
            recipe.guests.increment(5);
        });
        List<Object> before = read(Recipe::all);
        noorClient.restore(ID, point).join();
        settle();
        noor.disconnect();
        assertThat(List.of(noor.undo(), phone.undo())).containsOnly(true);
        settle();
        noor.connect();

        assertThat(read(Recipe::all)).isEqualTo(before);
    }

    @Test
    void aRemovalAndItsUndoInADraftCancelOut() {
        var draft = noorClient.draft(ID, Recipe.TYPE).join();
        draft.edit(UndoDuringRestoreTest::removeFromEach);
        draft.undo();
        edit(paul, recipe -> {
            recipe.type("two |", "red ");
            recipe.table.setCell(1, 1, JsonValue.of("6"));
        });
        List<Object> expected = read(Recipe::all);
        draft.merge().join();

        assertThat(read(Recipe::all)).isEqualTo(expected);
    }

    @Test
    void theUndoOfAnEditBeforeThePointStays() {
        List<Object> first = read(Recipe::all);
        edit(noor, UndoDuringRestoreTest::removeFromEach);
        point = settle();
        edit(paul, recipe -> {
            recipe.delete("[Serve]");
            recipe.table.removeRows(1, 1);
            recipe.list().get(0).set("size", TreeContent.of("deep"));
            recipe.guests.increment(3);
        });
        undoOffline(recipe -> {}, recipe -> {});
        assertThat(read(Recipe::all)).isEqualTo(first);
    }

    /* Undoing all removals gives the state of the point, so a restore of that must change nothing, whatever is typed. */
    @Test
    void aRestoreChangesNothingAfterAllRemovalsWereUndone() {
        Random random = new Random(Integer.getInteger("thalweg.seed", 1));
        for (int round = 0; round < Integer.getInteger("thalweg.restore.cases", 25); round++) {
            int start = settle();
            int removals = 1 + random.nextInt(2);
            List<String> steps = new ArrayList<>(List.of(read(Recipe::steps)));
            for (int i = 0; i < removals; i++) {
                edit(noor, recipe -> {
                    int from = 1 + random.nextInt(recipe.text.getLength() - 3);
                    int to = Math.min(recipe.text.getLength() - 1, from + 1 + random.nextInt(16));
                    // Editors keep the delimiters of blocks in pairs.
                    recipe.text.removeText(from - (recipe.steps().charAt(from) == '[' ? 1 : 0),
                            to + (recipe.steps().charAt(to) == '[' ? 1 : 0));
                    recipe.table.removeRows(random.nextInt(recipe.table.rowCount()), 1);
                    recipe.table.removeCols(random.nextInt(recipe.table.colCount()), random.nextInt(2));
                    int element = random.nextInt(recipe.list().size());
                    recipe.list().remove(element, element + 1);
                    recipe.guests.increment(random.nextInt(9));
                    steps.add(recipe.steps());
                });
            }
            noor.disconnect();
            for (int i = 0; i < removals; i++) {
                noor.undo();
            }
            noor.edit(recipe -> {
                int position = 1 + random.nextInt(recipe.text.getLength() - 1);
                recipe.text.insertText(position + (recipe.steps().charAt(position) == '[' ? 1 : 0),
                        String.valueOf(random.nextInt(10)));
                recipe.table.setCell(random.nextInt(3), random.nextInt(3), JsonValue.of("v" + random.nextInt(1000)));
            });
            List<Object> expected = noor.read(Recipe::all);
            restore(start);
            noor.connect();
            assertThat(read(Recipe::all)).as("round %d: %s", round, steps).isEqualTo(expected);
        }
    }

    private static void removeFromEach(Recipe recipe) {
        recipe.delete("[Chop two onions]");
        recipe.table.removeRows(1, 1);
        recipe.list().remove(0, 2);
        recipe.guests.increment(4);
    }

    private static TreeContent tool(String name, String size) {
        return new TreeContent.Fields("tool", Map.of("name", TreeContent.of(name), "size", TreeContent.of(size)));
    }

    private void undoOffline(Consumer<Recipe> afterUndo, Consumer<Recipe> afterRestore) {
        noor.disconnect();
        assertThat(noor.undo()).isTrue();
        noor.edit(afterUndo);
        restore(point);
        edit(paul, afterRestore);
        noor.connect();
    }

    private void edit(SharedDocument<Recipe> document, Consumer<Recipe> edits) {
        document.edit(edits);
        settle();
    }

    private void restore(int wanted) {
        paulClient.restore(ID, wanted).join();
        settle();
    }

    private int settle() {
        service.settled().join();
        return paul.sequenceNumber();
    }

    /* Returns what both users see once everything is delivered. */
    private <R> R read(Function<Recipe, R> function) {
        settle();
        R seen = noor.read(function);
        assertThat(paul.read(function)).isEqualTo(seen);
        return seen;
    }
}
