package dev.thalweg.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Board.Card;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applying the changes of each edit to a plain copy gives the document, whatever was concurrent. */
class RandomChangesTest {
    private final List<String> text = new ArrayList<>();
    private final List<List<@Nullable JsonValue>> grid = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private int columns;
    private @Nullable JsonValue tree;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("thalweg.cases", 5));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theChangesLeadToTheDocument(int seed) {
        Ruled<Board> ruled = new Ruled<>(Board.TYPE, seed);
        ruled.rule = edit -> {
            try {
                follow(edit);
            } catch (RuntimeException | AssertionError e) {
                failures.add(e);
            }
        };
        List<Container> clients = List.of(ruled.create(Board::initialize), ruled.open(), ruled.open());
        List<UndoRedoStackManager> undo = clients.stream().map(Board.TYPE::recordEdits).toList();
        Random random = new Random(seed);
        for (int step = 0; step < 150 && failures.isEmpty(); step++) {
            int who = random.nextInt(clients.size());
            Container client = clients.get(who);
            if (random.nextInt(8) == 0) {
                undo.get(who).undoOperation();
            } else {
                client.runTransaction(() -> {
                    for (int i = random.nextInt(3); i >= 0; i--) {
                        edit(Board.TYPE.in(client), random);
                    }
                });
            }
            client.flush();
            for (int i = random.nextInt(7); i > 0; i--) {
                ruled.service.stepAny();
            }
        }
        ruled.seen();
        if (!failures.isEmpty()) {
            throw new AssertionError("seed " + seed, failures.get(0));
        }
        assertThat(ruled.reasons).isEmpty();
        assertThat(clients).noneMatch(Container::dirty);
        assertEqual(Board.TYPE.in(clients.get(0)));
    }

    private static void edit(Board board, Random random) {
        TreeNode list = board.list(random.nextBoolean() ? "open" : "done");
        int card = random.nextInt(Math.max(1, list.size()));
        int start = random.nextInt(board.text().getLength() + 1);
        int end = Math.min(board.text().getLength(), start + 1 + random.nextInt(4));
        SharedMatrix matrix = board.grid();
        int kind = random.nextInt(13);
        if (kind == 0 || kind < 5 && list.size() == 0) {
            SharedString description = board.objects().create(SharedString.TYPE);
            list.insert(random.nextInt(list.size() + 1), List.of(Board.CARD
                    .content(new Card("c" + random.nextInt(1000), null, board.objects().handle(description)))));
        } else if (kind == 1) {
            list.remove(card, card + 1);
        } else if (kind == 2) {
            TreeNode target = board.list(random.nextBoolean() ? "open" : "done");
            target.move(random.nextInt(target.size() + 1), list, card, Math.min(list.size(), card + 2));
        } else if (kind == 3) {
            list.get(card).set("title", TreeContent.of("t" + random.nextInt(1000)));
        } else if (kind == 4) {
            Handle handle = Handle.read(list.get(card).value("description"));
            if (handle != null) {
                // The text names its own structure, so that the rule can check the path.
                board.objects().find(handle, SharedString.TYPE).orElseThrow().insertText(0, handle.path() + ";");
            }
        } else if (kind == 5 || kind < 8 && start == end) {
            board.text().insertText(start, "" + random.nextInt(10_000));
        } else if (kind == 6) {
            board.text().removeText(start, end);
        } else if (kind == 7) {
            board.text().annotateRange(start, end, JsonObject.of("p", JsonValue.of(random.nextInt(3))));
        } else if (kind == 8 || matrix.rowCount() == 0 || matrix.colCount() == 0) {
            matrix.insertRows(random.nextInt(matrix.rowCount() + 1), 1 + random.nextInt(2));
            matrix.insertCols(random.nextInt(matrix.colCount() + 1), 1);
        } else if (kind == 9 && random.nextBoolean()) {
            matrix.removeRows(0, 1 + random.nextInt(matrix.rowCount()));
        } else if (kind == 9) {
            matrix.removeCols(random.nextInt(matrix.colCount()), 1);
        } else {
            matrix.setCell(random.nextInt(matrix.rowCount()), random.nextInt(matrix.colCount()),
                    JsonValue.of(random.nextInt(1000)));
        }
    }

    private void follow(Edit<Board> edit) {
        List<List<String>> whole = new ArrayList<>();
        for (Change change : edit.changes()) {
            if (change.part().equals("text")) {
                text(change);
            } else if (change.part().equals("grid")) {
                grid(change);
            } else if (change.position() >= 0) {
                description(edit, change);
            } else if (change.kind() != Change.Kind.OTHER && change.kind() != Change.Kind.SCHEMA && whole.stream()
                    .noneMatch(path -> change.path().size() > path.size()
                            && change.path().subList(0, path.size()).equals(path))) {
                tree = apply(tree, change, 0);
                if (change.after() != null) {
                    whole.add(change.path());
                }
            }
        }
        assertEqual(edit.after());
    }

    private void assertEqual(Board board) {
        List<String> shown = new ArrayList<>();
        for (Segment segment : board.text().getSegments(0, board.text().getLength())) {
            shown.addAll(units(((Segment.Text) segment).text(), segment.properties()));
        }
        assertThat(text).isEqualTo(shown);
        assertThat(tree).isEqualTo(board.lists().tree().snapshot());
        assertThat(List.of(grid.size(), columns)).containsExactly(board.grid().rowCount(), board.grid().colCount());
        for (int row = 0; row < grid.size(); row++) {
            int at = row;
            assertThat(grid.get(row))
                    .isEqualTo(IntStream.range(0, columns).mapToObj(col -> board.grid().getCell(at, col)).toList());
        }
    }

    /* If the card is in the document, its current path must be reported; after its return, the last one is, too. */
    private static void description(Edit<Board> edit, Change change) {
        // An undo removes the text again.
        JsonValue segment = change.after() == null ? change.before() : change.after();
        String written = ((JsonString) ((JsonObject) segment).get("text")).value();
        Handle handle = new Handle(written.substring(0, written.indexOf(';')));
        for (String name : List.of("open", "done")) {
            for (TreeNode card : edit.after().list(name).children()) {
                if (handle.equals(Handle.read(card.value("description")))) {
                    assertThat(edit.changes()).filteredOn(each -> each.position() >= 0).extracting(Change::path)
                            .contains(List.of(name, "" + card.index(), "description"));
                }
            }
        }
    }

    private void text(Change change) {
        List<String> before = units(change.before());
        List<String> range = text.subList(change.position(), change.position() + before.size());
        assertThat(range).isEqualTo(before);
        range.clear();
        range.addAll(units(change.after()));
    }

    private static List<String> units(@Nullable JsonValue segment) {
        return segment instanceof JsonObject object
                ? units(((JsonString) object.get("text")).value(), object.get("properties"))
                : List.of();
    }

    private static List<String> units(String text, JsonValue properties) {
        return text.chars().mapToObj(unit -> (char) unit + properties.toJson()).toList();
    }

    private void grid(Change change) {
        int at = change.position();
        if (at < 0) {
            assertThat(grid.get(Integer.parseInt(change.path().get(0))).set(Integer.parseInt(change.path().get(1)),
                    change.after())).isEqualTo(change.before());
            return;
        }
        boolean insert = change.kind() == Change.Kind.INSERT;
        for (int i = (int) ((JsonNumber) (insert ? change.after() : change.before())).value(); i > 0; i--) {
            if (change.path().equals(List.of("columns"))) {
                columns += insert ? 1 : -1;
                grid.forEach(insert ? row -> row.add(at, null) : row -> assertThat(row.remove(at)).isNull());
            } else if (insert) {
                grid.add(at, new ArrayList<>(Collections.nCopies(columns, null)));
            } else {
                assertThat(grid.remove(at)).allMatch(Objects::isNull);
            }
        }
    }

    private static @Nullable JsonValue apply(@Nullable JsonValue value, Change change, int depth) {
        if (depth == change.path().size()) {
            assertThat(value).isEqualTo(change.before());
            return change.after();
        }
        String key = change.path().get(depth);
        if (value instanceof JsonObject object) {
            return object.with(key, apply(object.get(key), change, depth + 1));
        }
        List<JsonValue> elements = new ArrayList<>(((JsonArray) value).values());
        int index = Integer.parseInt(key);
        if (depth < change.path().size() - 1) {
            elements.set(index, apply(elements.get(index), change, depth + 1));
        } else if (change.after() != null) {
            elements.add(index, change.after());
        } else {
            assertThat(elements.remove(index)).isEqualTo(change.before());
        }
        return new JsonArray(elements);
    }
}
