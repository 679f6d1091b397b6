package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;

/** The edits that a user makes in one turn. Each method returns whether the document had a place for its edit. */
final class Edits {
    private static final List<Predicate<Edits>> IN_TRANSACTIONS = List.of(Edits::addCard, Edits::removeCard,
            Edits::moveCard, Edits::setField, Edits::setField, Edits::type, Edits::deleteWord, Edits::addRow,
            Edits::setCell, Edits::setKey, Edits::setKey);
    private static final List<Predicate<Edits>> WITH_VALUES = List.of(Edits::addCard, Edits::setField, Edits::type,
            Edits::setCell, Edits::setKey);

    /** A block of a text from its marker to the position of its newline. */
    private record Block(SharedString text, String card, String name, int start, int end) {
        int words() {
            return (end - start - 1) / View.WORD;
        }

        int word(int index) {
            return start + 1 + index * View.WORD;
        }
    }

    private final World world;
    private final Tab tab;
    private final User user;
    private final Container container;
    private final Random random;
    private final Set<String> created = new HashSet<>();
    private boolean forbidden;
    private boolean reverts;

    private Edits(World world, Tab tab, Random random) {
        this.world = world;
        this.tab = tab;
        this.random = random;
        user = tab.user;
        container = tab.container;
    }

    /** Makes an edit in a turn of its own, and reports to the oracle what the user has seen it do. */
    static boolean make(World world, Tab tab, Random random, Predicate<Edits> edit) {
        if (!tab.isOpen() || tab.container.readOnly()) {
            return false;
        }
        boolean[] made = {false};
        tab.program.turn(() -> {
            Edits edits = new Edits(world, tab, random);
            View before = tab.look();
            made[0] = edit.test(edits);
            if (made[0]) {
                edits.record(before, new View(tab.container));
            }
        });
        return made[0];
    }

    private void record(View before, View after) {
        List<View.Entry> gone = before.without(after);
        List<View.Entry> come = after.without(before);
        world.note(tab + " adds " + come + ", removes " + gone);
        gone.forEach(entry -> user.removed.add(entry.name()));
        // A transaction can overwrite its own values.
        created.stream().filter(name -> !after.has(name)).forEach(user.removed::add);
        for (List<View.Entry> entries : List.of(gone, come)) {
            for (View.Entry entry : entries) {
                user.changed.add(entry.name());
                user.editedParts.add(entry.part());
                if (reverts && entry.isValue()) {
                    user.written.add(entry.place());
                    user.reverted.add(entry.place());
                }
            }
        }
        if (reverts) {
            user.reverted.addAll(user.changed);
        }
    }

    /** Gives a new document two columns, cards, rows and values. */
    static void initialize(World world, Tab tab) {
        tab.container.object(Board.TREE, SharedTree.TYPE).initialize(Board.ROOT.schema(),
                Board.ROOT.content(new Board.First.Root(List.of())));
        tab.container.object(Board.MATRIX, SharedMatrix.TYPE).insertCols(0, 3);
        Edits edits = new Edits(world, tab, new Random(1));
        for (int i = 0; i < 2; i++) {
            edits.addColumn();
            edits.addCard();
            edits.addBlock();
            edits.addRow();
            edits.write(Board.MAP, "k" + i);
        }
    }

    private String create(char kind, String place) {
        Oracle.Item item = world.oracle.create(forbidden && "wv".indexOf(kind) >= 0 ? 'x' : kind, user, place);
        tab.unsaved.add(item);
        created.add(item.name);
        return item.name;
    }

    private JsonValue value(String place) {
        user.written.add(place);
        return JsonValue.of(create('v', place));
    }

    private <T> T any(List<T> candidates) {
        return candidates.isEmpty() ? null : candidates.get(random.nextInt(candidates.size()));
    }

    // ---- the tree

    private TreeNode columns() {
        return container.object(Board.TREE, SharedTree.TYPE).root().get("columns");
    }

    private List<TreeNode> cards() {
        return columns().children().stream().flatMap(column -> column.get("cards").children().stream()).toList();
    }

    private static String id(TreeNode node) {
        return View.text(node.value("id"));
    }

    boolean addColumn() {
        columns().insert(random.nextInt(columns().size() + 1),
                List.of(Board.COLUMN.content(new Board.First.Column(create('k', Board.TREE), List.of()))));
        return true;
    }

    boolean removeColumn() {
        return columns().size() > 1 && remove(any(columns().children()));
    }

    boolean addCard() {
        TreeNode column = any(columns().children());
        if (column == null) {
            return addColumn();
        }
        String card = create('c', id(column));
        container.runTransaction(() -> {
            SharedString text = container.create(SharedString.TYPE);
            insertBlock(text, 0, card);
            TreeNode cards = column.get("cards");
            cards.insert(random.nextInt(cards.size() + 1), List.of(Board.CARD
                    .content(new Board.First.Card(card, View.text(value(card + "/title")), container.handle(text)))));
        });
        return true;
    }

    boolean removeCard() {
        return remove(any(cards()));
    }

    private static boolean remove(TreeNode node) {
        if (node != null) {
            node.parent().remove(node.index(), node.index() + 1);
        }
        return node != null;
    }

    boolean moveCard() {
        TreeNode card = any(cards());
        Oracle.Item item = card == null ? null : world.oracle.item(id(card));
        if (item == null) {
            return false;
        }
        TreeNode column = any(columns().children());
        world.note(tab + " moves " + item.name + " to " + id(column));
        item.places.add(id(column));
        tab.unsaved.add(item);
        user.moved.add(item.name);
        user.changed.add(item.name);
        user.editedParts.add(Board.TREE);
        TreeNode cards = column.get("cards");
        cards.move(random.nextInt(cards.size() + 1), card.parent(), card.index(), card.index() + 1);
        return true;
    }

    boolean setField() {
        TreeNode card = any(cards());
        if (card == null) {
            return false;
        }
        int field = container.transaction() == 0 ? random.nextInt(tab.release) : 0;
        if (field > 0) {
            Board.type(tab.release).in(container).upgradeSchema();
        }
        card.set(Board.FIELDS.get(field), TreeContent.of(value(id(card) + "/" + Board.FIELDS.get(field))));
        return true;
    }

    // ---- texts

    private List<Block> blocks() {
        List<Block> blocks = new ArrayList<>();
        for (TreeNode card : cards()) {
            SharedString text = View.string(container, Handle.read(card.value("text")));
            int position = 0;
            int start = 0;
            String name = null;
            for (Segment segment : text == null ? List.<Segment>of() : text.getSegments(0, text.getLength())) {
                if (segment instanceof Segment.Text characters) {
                    int end = characters.text().indexOf('\n');
                    if (end >= 0 && name != null) {
                        blocks.add(new Block(text, id(card), name, start, position + end));
                        name = null;
                    }
                    position += characters.text().length();
                } else {
                    name = View.text(segment.properties().get(View.BLOCK));
                    start = position++;
                }
            }
        }
        return blocks;
    }

    private void insertBlock(SharedString text, int position, String card) {
        String block = create('b', card);
        text.insertMarker(position, 1,
                JsonObject.of("$block", JsonValue.of("paragraph"), View.BLOCK, JsonValue.of(block)));
        text.insertText(position + 1, create('w', block) + " \n");
    }

    boolean addBlock() {
        Block next = any(blocks());
        if (next != null) {
            container.runTransaction(
                    () -> insertBlock(next.text, random.nextBoolean() ? next.start : next.end + 1, next.card));
        }
        return next != null;
    }

    boolean deleteBlock() {
        Block block = any(blocks());
        if (block != null) {
            block.text.removeText(block.start, block.end + 1);
        }
        return block != null;
    }

    boolean type() {
        Block block = any(blocks());
        if (block != null) {
            block.text.insertText(block.word(random.nextInt(block.words() + 1)), create('w', block.name) + " ");
        }
        return block != null;
    }

    boolean deleteWord() {
        Block block = any(blocks());
        if (block == null || block.words() == 0) {
            return false;
        }
        int start = block.word(random.nextInt(block.words()));
        block.text.removeText(start, start + View.WORD);
        return true;
    }

    boolean comment() {
        Block block = any(blocks());
        if (tab.release < 2 || !container.canEdit(Board.COMMENTS) || block == null || block.words() == 0) {
            return false;
        }
        int start = block.word(random.nextInt(block.words()));
        int end = start + View.WORD - 1;
        container.runTransaction(() -> {
            Board.comments(container).add(block.text, start, end, new Author(user.name, user.name),
                    create('n', block.text.getText(start, end)));
        });
        return true;
    }

    // ---- the matrix and the maps

    private SharedMatrix matrix() {
        return container.object(Board.MATRIX, SharedMatrix.TYPE);
    }

    boolean addRow() {
        int row = random.nextInt(matrix().rowCount() + 1);
        container.runTransaction(() -> {
            matrix().insertRows(row, 1);
            matrix().setCell(row, 0, JsonValue.of(create('r', Board.MATRIX)));
        });
        return true;
    }

    boolean removeRow() {
        if (matrix().rowCount() == 0) {
            return false;
        }
        matrix().removeRows(random.nextInt(matrix().rowCount()), 1);
        return true;
    }

    boolean setCell() {
        if (matrix().rowCount() == 0) {
            return false;
        }
        int row = random.nextInt(matrix().rowCount());
        int column = 1 + random.nextInt(2);
        matrix().setCell(row, column, value(View.text(matrix().getCell(row, 0)) + "/" + column));
        return true;
    }

    boolean setKey() {
        boolean inNotes = random.nextBoolean() && tab.release >= 3 && container.canEdit(Board.NOTES);
        write(inNotes ? Board.NOTES : Board.MAP, "k" + random.nextInt(3));
        return true;
    }

    private void write(String part, String key) {
        container.object(part, SharedMap.TYPE).set(key, value(part + "/" + key));
    }

    boolean deleteKey() {
        SharedMap map = container.object(Board.MAP, SharedMap.TYPE);
        String key = any(map.keys().stream().sorted().toList());
        if (key != null) {
            user.written.add(Board.MAP + "/" + key);
        }
        return key != null && map.delete(key);
    }

    /** Uploads an attachment whose bytes are its name. It becomes an item when the user has put it into the map. */
    boolean attach() {
        Oracle.Item item = world.oracle.create('a', user, "");
        item.places.add(Board.MAP + "/" + item.name);
        item.abandoned = true;
        user.editedParts.add(Board.MAP);
        container.uploadBlob(item.name.getBytes(StandardCharsets.UTF_8),
                world.call(tab + " uploads", tab.program, handle -> tab.program.execute(() -> {
                    make(world, tab, random, edits -> edits.container == container && edits.put(item, handle));
                }), failure -> {}));
        return true;
    }

    private boolean put(Oracle.Item attachment, Handle handle) {
        attachment.abandoned = false;
        tab.unsaved.add(attachment);
        container.object(Board.MAP, SharedMap.TYPE).set(attachment.name, handle.toJson());
        return true;
    }

    // ---- combinations

    boolean anything() {
        forbidden = random.nextInt(8) == 0 && world.hasRules();
        return any(IN_TRANSACTIONS).test(this);
    }

    boolean forbidden() {
        forbidden = true;
        return world.hasRules() && any(WITH_VALUES).test(this);
    }

    boolean transaction() {
        container.runTransaction(() -> {
            for (int i = 2 + random.nextInt(2); i > 0; i--) {
                anything();
            }
        });
        tab.transactions.add(created);
        return true;
    }

    /** Makes edits in a transaction that throws, and so must leave nothing behind. */
    boolean rollBack() {
        View before = new View(container);
        RuntimeException cancelled = new RuntimeException("cancelled");
        try {
            container.runTransaction((Runnable) () -> {
                var unusedFirst = any(IN_TRANSACTIONS).test(this);
                var unusedSecond = any(IN_TRANSACTIONS).test(this);
                throw cancelled;
            });
        } catch (RuntimeException e) {
            if (e != cancelled) {
                throw e;
            }
        }
        world.oracle.require(new View(container).entries.equals(before.entries), Invariant.ALL_AGREE,
                () -> "a transaction was not rolled back");
        return true;
    }

    boolean undo() {
        reverts = tab.undo.canUndo();
        if (reverts) {
            View before = new View(container);
            revert(tab.undo::undoOperation);
            world.oracle.undone(user, tab.transactions, before, new View(container));
        }
        return reverts;
    }

    boolean redo() {
        reverts = tab.undo.canRedo();
        if (reverts) {
            revert(tab.undo::redoOperation);
        }
        return reverts;
    }

    /* It can also change the texts of removed cards, which no view has. */
    private void revert(Runnable step) {
        Set<String> before = allWords();
        step.run();
        Set<String> after = allWords();
        before.stream().filter(word -> !after.contains(word)).forEach(user.removed::add);
        after.stream().filter(word -> !before.contains(word)).forEach(world.oracle.retyped::add);
    }

    private Set<String> allWords() {
        Set<String> words = new HashSet<>();
        container.observeObjects(object -> {
            if (object instanceof SharedString string) {
                words.addAll(List.of(string.getText().split("\\s+")));
            }
        }).cancel();
        return words;
    }
}
