package dev.thalweg.bench.breadth;

import static dev.thalweg.bench.breadth.Feature.expect;
import static dev.thalweg.bench.breadth.Users.times;
import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedTree;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The data structures of service documents. Steps with the name and size of one in {@code structures.ts} do the same. */
final class Structures {
    static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    static final String LINE = "Each guest returns the key before noon on Monday.\n";

    private static final DocumentType<SharedString> STRING = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));
    private static final DocumentType<SharedMatrix> MATRIX = DocumentType
            .of(parts -> parts.object("grid", SharedMatrix.TYPE));
    private static final DocumentType<TypedTree<Board>> TREE = DocumentType
            .of(parts -> parts.tree("board", TreeTypes.of("breadth", Board.class)));
    private static final int COLUMNS = 10;

    record Card(String title, int hours) {}

    record Board(List<Card> cards) {}

    private Structures() {}

    static List<Feature<?>> all() {
        return List.of(map(), string(), editedString(), matrix(), tree(), history());
    }

    private static <T> Feature<Users<T>> feature(String name, int size, DocumentType<T> type) {
        return new Feature<>("Java", name, size, run -> Users.remote(run, type, contents -> {}));
    }

    private static Feature<?> map() {
        return feature("map", 1000, MAP)
                .timed("set n keys",
                        (users, n) -> users.edit(map -> times(n, i -> map.set("key " + i, JsonValue.of(i)))))
                .timed("delete each key", (users, n) -> users.edit(map -> times(n, i -> map.delete("key " + i))))
                .timed("undo the deletions", (users, n) -> users.undo());
    }

    private static Feature<?> string() {
        return feature("string", 500, STRING)
                .timed("paste n lines", (users, n) -> users.edit(text -> text.insertText(0, LINE.repeat(n))))
                .timed("replace a word in each line", (users, n) -> users.edit(text -> times(n,
                        line -> text.replaceText(line * LINE.length() + 5, line * LINE.length() + 10, "diner"))))
                .timed("undo the replacements", (users, n) -> users.undo());
    }

    private static Feature<?> editedString() {
        return feature("much-edited string", 1000, STRING)
                .timed("edit at n random places", (users, n) -> users.edit(text -> {
                    Random random = new Random(1);
                    text.insertText(0, LINE);
                    times(n, i -> {
                        int at = random.nextInt(text.getLength());
                        text.replaceText(at, at + 1, "word ");
                    });
                }))
                .timed("open without a new summary", (users, n) -> expect(
                        join(users.client.read(users.id, STRING, SharedString::getLength)), LINE.length() + 4 * n));
    }

    private static Feature<?> matrix() {
        return feature("matrix", 200, MATRIX)
                .timed("paste n rows of ten cells", (users, n) -> users.edit(matrix -> {
                    matrix.insertCols(0, COLUMNS);
                    matrix.insertRows(0, n);
                    times(n * COLUMNS, i -> matrix.setCell(i / COLUMNS, i % COLUMNS, JsonValue.of(i)));
                }))
                .timed("remove all rows", (users, n) -> users.edit(matrix -> matrix.removeRows(0, n)))
                .timed("undo the removal", (users, n) -> users.undo());
    }

    private static TypedArrayNode<Card> cards(TypedTree<Board> tree) {
        return tree.root().array("cards", Card.class);
    }

    private static void setHours(TypedTree<Board> tree, int hours) {
        cards(tree).nodes(Card.class).forEach(card -> card.set("hours", hours));
    }

    private static Feature<?> tree() {
        return new Feature<>("Java", "tree", 300,
                run -> Users.remote(run, TREE, tree -> tree.initialize(new Board(List.of()))))
                .timed("append n cards",
                        (users, n) -> users.edit(tree -> times(n, i -> cards(tree).add(new Card("Card " + i, i)))))
                .timed("set a field of each card", (users, n) -> users.edit(tree -> setHours(tree, -1)))
                .timed("undo the fields", (users, n) -> users.undo())
                .timed("remove every second card", (users, n) -> users.edit(tree -> times(n / 2, cards(tree)::remove)));
    }

    /** A board whose cards have all been changed since a point. */
    private record Changed(Users<TypedTree<Board>> users, int point) {
        static Changed prepare(Run run) throws Exception {
            Board board = new Board(IntStream.range(0, run.size).mapToObj(i -> new Card("Card " + i, i)).toList());
            Users<TypedTree<Board>> users = Users.embedded(run, TREE, tree -> tree.initialize(board));
            int point = users.editor.sequenceNumber();
            users.edit(tree -> setHours(tree, -1));
            return new Changed(users, point);
        }

        void listChanges(int n) {
            expect(join(users.client.changes(users.id, point, users.editor.sequenceNumber())).getFirst().changes()
                    .size(), n);
        }

        void preview(int n) {
            expect(join(users.client.restoreRequest(users.id, point).preview()).changes().size(), n);
        }

        void takeBackOne() {
            join(users.client.restoreRequest(users.id, point).only("board", "cards", "0", "hours").send());
        }

        void mergeDraft() {
            try (Draft<TypedTree<Board>> draft = join(users.client.draft(users.id, TREE))) {
                draft.edit(tree -> setHours(tree, -2));
                join(draft.merge());
            }
        }
    }

    private static Feature<?> history() {
        return new Feature<>("Java", "history of a tree", 300, Changed::prepare)
                .timed("list n changes", Changed::listChanges)
                .timed("preview a restore", Changed::preview)
                .timed("take back one change", (board, n) -> board.takeBackOne())
                .timed("restore", (board, n) -> join(board.users.client.restore(board.users.id, board.point)))
                .timed("edit and merge a draft", (board, n) -> board.mergeDraft());
    }
}
