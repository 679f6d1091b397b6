package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.counter.SharedCounter;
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
import dev.thalweg.jvm.comments.Target;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The edits that a user makes in one turn. Each method returns whether the document had a place for its edit. */
final class Edits {
    /* Names have three digits. */
    private static final int MAX_ITEMS = 950;
    private static final List<Predicate<Edits>> IN_TRANSACTIONS = List.of(Edits::addCard, Edits::removeCard,
            Edits::moveCard, Edits::setField, Edits::setField, Edits::type, Edits::deleteWord, Edits::addRow,
            Edits::setCell, Edits::setKey, Edits::setKey);
    private static final List<Predicate<Edits>> IN_AIMED_TRANSACTIONS = List.of(Edits::increment, Edits::toggleStatus,
            Edits::addMatrixColumn, Edits::removeMatrixColumn, Edits::removeRow);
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

    final Change change;
    /** What the document must have afterwards. */
    final Outline expected;

    private final World world;
    private final Tab tab;
    private final User user;
    private final Container container;
    private final Random random;
    private final List<Oracle.Item> created = new ArrayList<>();
    private boolean forbidden;
    private boolean isStep = true;

    private Edits(World world, Tab tab, Random random, View before) {
        this.world = world;
        this.tab = tab;
        this.random = random;
        user = tab.user;
        container = tab.container;
        change = tab.intents.begin(container, before);
        expected = new Outline(before);
    }

    /** Makes an edit in a turn of its own, checks what the user sees it do, and reports that to the oracle. */
    static boolean make(World world, Tab tab, Random random, Predicate<Edits> edit) {
        if (!tab.isOpen() || tab.container.readOnly() || world.oracle.items().size() > MAX_ITEMS) {
            return false;
        }
        boolean[] made = {false};
        tab.program.turn(() -> {
            tab.intents.settleIfSaved();
            Edits edits = new Edits(world, tab, random, tab.look());
            made[0] = edit.test(edits);
            if (made[0] && edits.isStep) {
                edits.record(new View(tab.container));
            }
        });
        return made[0];
    }

    private void record(View after) {
        View before = change.before;
        world.note(tab + " adds " + after.without(before) + ", removes " + before.without(after));
        if (change.reverts) {
            tab.steps.reverted(change, after, change.redoes);
        } else if (before.doubled.isEmpty()) {
            String difference = expected.difference(after);
            world.oracle.require(difference == null, Invariant.AS_INTENDED, () -> "an edit is wrong" + difference);
        }
        // A transaction can overwrite its own values.
        created.forEach(item -> change.touched.add(item.name));
        change.complete(after);
        if (!change.reverts) {
            tab.steps.edited(change);
        }
        after.without(before).stream().map(entry -> world.oracle.item(entry.name())).filter(Objects::nonNull)
                .forEach(tab.unsaved::add);
        tab.intents.pending.add(change);
        world.changes.add(change);
        world.oracle.made(change);
    }

    /** Gives a new document two columns, cards, rows and values. */
    static void initialize(World world, Tab tab) {
        tab.container.object(Board.TREE, SharedTree.TYPE).initialize(Board.ROOT.schema(),
                Board.ROOT.content(new Board.First.Root(List.of())));
        Edits edits = new Edits(world, tab, new Random(1), new View(tab.container));
        edits.matrix().insertRows(0, 1);
        edits.matrix().insertCols(0, 1);
        edits.matrix().setCell(0, 0, JsonValue.of("names"));
        edits.insertMatrixColumn(1);
        edits.insertMatrixColumn(2);
        for (int i = 0; i < 2; i++) {
            edits.addColumn();
            edits.addCard();
            edits.addBlock();
            edits.addRow();
            edits.write(Board.MAP, "k" + i);
        }
    }

    /** Returns the name of a new item. */
    String create(char kind, String place) {
        Oracle.Item item = world.oracle.create(forbidden && "wv".indexOf(kind) >= 0 ? 'x' : kind, user, place);
        created.add(item);
        // A transaction can remove it again.
        change.context.addAll(List.of(place.split("/")));
        if ("kcbwrm".indexOf(kind) >= 0) {
            change.parts.add(kind == 'r' || kind == 'm' ? Board.MATRIX : Board.TREE);
        }
        return item.name;
    }

    private String insert(char kind, String place, int index) {
        String name = create(kind, place);
        expected.insert(place, index, name);
        return name;
    }

    private JsonValue value(String place) {
        String name = create('v', place);
        change.writes.add(place);
        expected.put(place, name);
        return JsonValue.of(name);
    }

    private <T> T any(List<T> candidates) {
        return candidates.isEmpty() ? null : candidates.get(random.nextInt(candidates.size()));
    }

    /** Returns a candidate, or null. An aimed step prefers what another page has just touched or removed. */
    <T> T any(List<T> candidates, Function<T, String> name) {
        Set<String> aim = world.aim(tab);
        List<T> preferred = candidates.stream().filter(each -> aim.contains(name.apply(each))).toList();
        return any(preferred.isEmpty() ? candidates : preferred);
    }

    // ---- the tree

    private static TreeNode columns(Container container) {
        return container.object(Board.TREE, SharedTree.TYPE).root().get("columns");
    }

    static List<TreeNode> cards(Container container) {
        return columns(container).children().stream().flatMap(column -> column.get("cards").children().stream())
                .toList();
    }

    static String id(TreeNode node) {
        return View.text(node.value("id"));
    }

    private TreeNode anyColumn() {
        return any(columns(container).children(), Edits::id);
    }

    private TreeNode anyCard() {
        return any(cards(container), Edits::id);
    }

    boolean addColumn() {
        int index = random.nextInt(columns(container).size() + 1);
        columns(container).insert(index,
                List.of(Board.COLUMN.content(new Board.First.Column(insert('k', Board.TREE, index), List.of()))));
        return true;
    }

    boolean removeColumn() {
        return columns(container).size() > 1 && remove(anyColumn());
    }

    boolean addCard() {
        TreeNode column = anyColumn();
        if (column == null) {
            return addColumn();
        }
        TreeNode cards = column.get("cards");
        int index = random.nextInt(cards.size() + 1);
        String card = insert('c', id(column), index);
        container.runTransaction(() -> {
            SharedString text = container.create(SharedString.TYPE);
            insertBlock(text, 0, card, 0);
            cards.insert(index, List.of(Board.CARD.content(new Board.First.Card(card,
                    View.text(value(card + "/title")), new Board.Status.Open(0), container.handle(text)))));
        });
        return true;
    }

    boolean removeCard() {
        return remove(anyCard());
    }

    private boolean remove(TreeNode node) {
        if (node != null) {
            expected.remove(id(node));
            change.removes.add(id(node));
            node.parent().remove(node.index(), node.index() + 1);
        }
        return node != null;
    }

    boolean moveCard() {
        TreeNode card = anyCard();
        Oracle.Item item = card == null ? null : world.oracle.item(id(card));
        if (item == null) {
            return false;
        }
        TreeNode column = anyColumn();
        world.note(tab + " moves " + item.name + " to " + id(column));
        item.places.add(id(column));
        tab.unsaved.add(item);
        change.moves.add(item.name);
        TreeNode cards = column.get("cards");
        int gap = random.nextInt(cards.size() + 1);
        expected.move(item.name, id(column), gap);
        cards.move(gap, card.parent(), card.index(), card.index() + 1);
        return true;
    }

    boolean setField() {
        TreeNode card = anyCard();
        if (card == null) {
            return false;
        }
        int field = container.transaction() == 0 ? random.nextInt(tab.release) : 0;
        if (field > 0) {
            change.upgrades = true;
            Board.type(tab.release).in(container).upgradeSchema();
        }
        card.set(Board.FIELDS.get(field), TreeContent.of(value(id(card) + "/" + Board.FIELDS.get(field))));
        return true;
    }

    /** Changes nothing but the type of a card's status. */
    boolean toggleStatus() {
        TreeNode card = anyCard();
        if (card != null) {
            change.touched.add(id(card));
            card.set("status", Board.STATUS.content(card.get("status").type().endsWith("Open")
                    ? new Board.Status.Done(0) : new Board.Status.Open(0)));
        }
        return card != null;
    }

    boolean invalid() {
        TreeNode card = world.hasRules() ? anyCard() : null;
        if (card != null) {
            change.invalid = true;
            change.touched.add(id(card));
            card.set("status", new TreeContent.Fields(card.get("status").type(),
                    Map.of("hours", TreeContent.of(JsonValue.of(Board.INVALID_HOURS)))));
        }
        return card != null;
    }

    // ---- texts

    private List<Block> blocks() {
        List<Block> blocks = new ArrayList<>();
        for (TreeNode card : cards(container)) {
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

    private Block anyBlock() {
        return any(blocks(), Block::name);
    }

    private int indexOf(Block block) {
        return expected.indexOf(block.card, block.name);
    }

    private void insertBlock(SharedString text, int position, String card, int index) {
        String block = insert('b', card, index);
        String word = create('w', block);
        expected.insert(card, index + 1, word);
        text.insertMarker(position, 1,
                JsonObject.of("$block", JsonValue.of("paragraph"), View.BLOCK, JsonValue.of(block)));
        text.insertText(position + 1, word + " \n");
    }

    boolean addBlock() {
        Block next = anyBlock();
        if (next != null) {
            boolean before = random.nextBoolean();
            container.runTransaction(() -> insertBlock(next.text, before ? next.start : next.end + 1, next.card,
                    indexOf(next) + (before ? 0 : next.words() + 1)));
        }
        return next != null;
    }

    boolean deleteBlock() {
        Block block = anyBlock();
        if (block != null) {
            expected.removeRange(block.card, indexOf(block), block.words() + 1);
            block.text.removeText(block.start, block.end + 1);
        }
        return block != null;
    }

    boolean type() {
        Block block = anyBlock();
        if (block != null) {
            int index = random.nextInt(block.words() + 1);
            String word = create('w', block.name);
            expected.insert(block.card, indexOf(block) + 1 + index, word);
            block.text.insertText(block.word(index), word + " ");
        }
        return block != null;
    }

    boolean deleteWord() {
        Block block = anyBlock();
        if (block == null || block.words() == 0) {
            return false;
        }
        int index = random.nextInt(block.words());
        expected.removeRange(block.card, indexOf(block) + 1 + index, 1);
        block.text.removeText(block.word(index), block.word(index) + View.WORD);
        return true;
    }

    boolean comment() {
        Block block = anyBlock();
        if (tab.release < 2 || !container.canEdit(Board.COMMENTS) || block == null || block.words() == 0) {
            return false;
        }
        int start = block.word(random.nextInt(block.words()));
        int end = start + View.WORD - 1;
        String name = create('n', block.text.getText(start, end));
        expected.put(name, name);
        change.context.addAll(List.of(block.card, block.name));
        container.runTransaction(() -> {
            Board.comments(container).add(block.text, start, end, new Author(user.name, user.name), name);
        });
        return true;
    }

    boolean commentOnField() {
        TreeNode card = anyCard();
        if (tab.release < 2 || !container.canEdit(Board.COMMENTS) || card == null) {
            return false;
        }
        String name = create('n', id(card));
        expected.put(name, name);
        change.context.add(id(card));
        Board.comments(container).add(Target.of(Board.TREE, id(card), "title"), id(card),
                new Author(user.name, user.name), name + " @" + Reviews.MENTIONED,
                List.of(new Author(Reviews.MENTIONED, Reviews.MENTIONED)));
        return true;
    }

    // ---- the matrix and the maps

    private SharedMatrix matrix() {
        return container.object(Board.MATRIX, SharedMatrix.TYPE);
    }

    /* The first row and the first column have the names of the others. Returns null if there are no others. */
    private Integer anyRow() {
        return any(View.lines(matrix(), true), row -> cell(row, 0));
    }

    private Integer anyMatrixColumn() {
        return any(View.lines(matrix(), false), column -> cell(0, column));
    }

    private String cell(int row, int column) {
        return View.text(matrix().getCell(row, column));
    }

    private int linesBefore(int position, boolean rows) {
        return (int) View.lines(matrix(), rows).stream().filter(line -> line < position).count();
    }

    boolean addRow() {
        int row = 1 + random.nextInt(matrix().rowCount());
        container.runTransaction(() -> {
            matrix().insertRows(row, 1);
            matrix().setCell(row, 0, JsonValue.of(insert('r', View.ROWS, linesBefore(row, true))));
        });
        return true;
    }

    boolean addMatrixColumn() {
        container.runTransaction(() -> insertMatrixColumn(1 + random.nextInt(matrix().colCount())));
        return true;
    }

    private void insertMatrixColumn(int column) {
        matrix().insertCols(column, 1);
        matrix().setCell(0, column, JsonValue.of(insert('m', View.COLUMNS, linesBefore(column, false))));
    }

    boolean removeRow() {
        Integer row = anyRow();
        if (row != null) {
            expected.remove(cell(row, 0));
            matrix().removeRows(row, 1);
        }
        return row != null;
    }

    boolean removeMatrixColumn() {
        Integer column = anyMatrixColumn();
        if (column != null) {
            expected.remove(cell(0, column));
            matrix().removeCols(column, 1);
        }
        return column != null;
    }

    boolean setCell() {
        Integer row = anyRow();
        Integer column = row == null ? null : anyMatrixColumn();
        if (column != null) {
            matrix().setCell(row, column, value(cell(row, 0) + "/" + cell(0, column)));
        }
        return column != null;
    }

    boolean increment() {
        int digit = world.oracle.increments();
        if (digit == View.MAX_INCREMENTS) {
            return false;
        }
        insert(View.INCREMENT, Board.COUNTER + "/" + View.name(View.INCREMENT, digit), 0);
        container.object(Board.COUNTER, SharedCounter.TYPE).increment(1L << 3 * digit);
        return true;
    }

    boolean setKey() {
        boolean inNotes = random.nextBoolean() && tab.release >= 3 && container.canEdit(Board.NOTES);
        String part = inNotes ? Board.NOTES : Board.MAP;
        write(part, any(List.of("k0", "k1", "k2"), key -> part + "/" + key));
        return true;
    }

    private void write(String part, String key) {
        container.object(part, SharedMap.TYPE).set(key, value(part + "/" + key));
    }

    boolean deleteKey() {
        SharedMap map = container.object(Board.MAP, SharedMap.TYPE);
        String key = any(map.keys().stream().sorted().toList(), each -> Board.MAP + "/" + each);
        if (key != null) {
            change.writes.add(Board.MAP + "/" + key);
            change.parts.add(Board.MAP);
            expected.put(Board.MAP + "/" + key, null);
        }
        return key != null && map.delete(key);
    }

    /** Uploads an attachment whose bytes are its name. It becomes an item when the user has put it into the map. */
    boolean attach() {
        Oracle.Item item = world.oracle.create('a', user, "");
        item.places.add(Board.MAP + "/" + item.name);
        item.abandoned = true;
        isStep = false;
        container.uploadBlob(item.name.getBytes(StandardCharsets.UTF_8),
                world.call(tab + " uploads", tab.program, handle -> tab.program.execute(() -> {
                    make(world, tab, random, edits -> edits.container == container && edits.put(item, handle));
                }), failure -> {}));
        return true;
    }

    private boolean put(Oracle.Item attachment, Handle handle) {
        attachment.abandoned = false;
        change.writes.add(Board.MAP + "/" + attachment.name);
        expected.put(Board.MAP + "/" + attachment.name, attachment.name);
        container.object(Board.MAP, SharedMap.TYPE).set(attachment.name, handle.toJson());
        return true;
    }

    // ---- combinations

    private boolean anyEdit() {
        return any(world.aimed && random.nextInt(3) == 0 ? IN_AIMED_TRANSACTIONS : IN_TRANSACTIONS).test(this);
    }

    boolean anything() {
        forbidden = random.nextInt(8) == 0 && world.hasRules();
        return anyEdit();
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
        return true;
    }

    /** Makes edits in a transaction that throws, and so must leave nothing behind. */
    boolean rollBack() {
        isStep = false;
        RuntimeException cancelled = new RuntimeException("cancelled");
        try {
            container.runTransaction((Runnable) () -> {
                var unusedFirst = anyEdit();
                var unusedSecond = anyEdit();
                throw cancelled;
            });
        } catch (RuntimeException e) {
            if (e != cancelled) {
                throw e;
            }
        }
        created.forEach(item -> item.dropped = true);
        world.oracle.require(new View(container).entries.equals(change.before.entries), Invariant.ALL_AGREE,
                () -> "a transaction was not rolled back");
        return true;
    }

    boolean undo() {
        return revert(tab.undo.canUndo(), tab.undo::undoOperation);
    }

    boolean redo() {
        change.redoes = true;
        return revert(tab.undo.canRedo(), tab.undo::redoOperation);
    }

    private boolean revert(boolean possible, Runnable step) {
        change.reverts = true;
        if (possible) {
            step.run();
        } else {
            tab.steps.requireNone(change.redoes);
        }
        return possible;
    }
}
