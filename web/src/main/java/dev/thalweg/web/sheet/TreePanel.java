package dev.thalweg.web.sheet;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** SharedTree: cards in the columns of a board. In a race, the clients move one card to different columns. */
final class TreePanel implements Panel<SharedTree> {
    private static final List<String> COLUMNS = List.of("to do", "doing", "done");
    private static final List<String> CARDS = List.of("dredge-lock", "paint-buoys", "mend-jetty", "sound-ford");
    private static final int[] HOMES = {0, 0, 1, 2};
    private static final TreeSchema SCHEMA = schema();

    private static TreeSchema schema() {
        Map<String, FieldSchema> columns = new LinkedHashMap<>();
        COLUMNS.forEach(name -> columns.put(name, FieldSchema.required("demo.Column")));
        Map<String, NodeSchema> nodes = new LinkedHashMap<>();
        nodes.put("demo.Board", new NodeSchema.ObjectNode(columns));
        nodes.put("demo.Column", new NodeSchema.ArrayNode(List.of("demo.Card")));
        nodes.put("demo.Card", new NodeSchema.ObjectNode(Map.of("title", FieldSchema.required(TreeSchema.STRING))));
        return new TreeSchema(FieldSchema.required("demo.Board"), nodes);
    }

    @Override
    public String id() {
        return "tree";
    }

    @Override
    public String title() {
        return "Work board";
    }

    @Override
    public String structure() {
        return "SharedTree";
    }

    @Override
    public String rule() {
        return "A move never duplicates or loses a card; of two moves to different columns, the later one goes back to its author.";
    }

    @Override
    public ChannelType<SharedTree> type() {
        return SharedTree.TYPE;
    }

    @Override
    public void seed(SharedTree tree) {
        JsonObject.Builder board = JsonObject.builder();
        for (int column = 0; column < COLUMNS.size(); column++) {
            List<JsonValue> cards = new ArrayList<>();
            for (int i = 0; i < CARDS.size(); i++) {
                if (HOMES[i] == column) {
                    cards.add(JsonObject.of("title", JsonValue.of(CARDS.get(i))));
                }
            }
            board.put(COLUMNS.get(column), new JsonArray(cards));
        }
        tree.initialize(SCHEMA, TreeContent.of(board.build()));
    }

    /* Other programs may change the schema and remove cards. */
    private static List<TreeNode> columns(SharedTree tree) {
        TreeNode root = tree.root();
        List<TreeNode> columns = new ArrayList<>();
        if (root != null && tree.schema().equals(SCHEMA)) {
            COLUMNS.forEach(name -> columns.add(Objects.requireNonNull(root.get(name))));
        }
        return columns;
    }

    private static @Nullable TreeNode card(SharedTree tree, String title) {
        for (TreeNode column : columns(tree)) {
            for (TreeNode card : column.children()) {
                if (title(card).equals(title)) {
                    return card;
                }
            }
        }
        return null;
    }

    private static String title(TreeNode card) {
        return Texts.format(card.value("title"));
    }

    private static int column(TreeNode card) {
        return columns(card.tree()).indexOf(card.parent());
    }

    private static void move(TreeNode card, int column, boolean toTop) {
        TreeNode target = columns(card.tree()).get(column);
        target.move(toTop ? 0 : target.size(), Objects.requireNonNull(card.parent()), card.index(), card.index() + 1);
    }

    @Override
    public List<Row> rows(SharedTree tree, Participants participants) {
        List<Row> rows = new ArrayList<>();
        for (String title : CARDS) {
            TreeNode card = card(tree, title);
            if (card == null) {
                rows.add(new Row(title, "no card", "", false, Row.Look.GONE, "", List.of()));
                continue;
            }
            int column = column(card);
            rows.add(new Row(title, COLUMNS.get(column), "", participants.edited(title), Row.Look.WORD, "", List.of(
                    new RowButton(Action.LEFT, "\u2190", "Move " + title + " to the previous column", column > 0),
                    new RowButton(Action.TOP, "\u2191", "Move " + title + " to the top", card.index() > 0),
                    new RowButton(Action.RIGHT, "\u2192", "Move " + title + " to the next column",
                            column < COLUMNS.size() - 1))));
        }
        return rows;
    }

    @Override
    public void act(SharedTree tree, String key, Action action, String self) {
        int step = switch (action) {
            case LEFT -> -1;
            case TOP -> 0;
            case RIGHT -> 1;
            default -> throw Texts.unsupported(this, action);
        };
        TreeNode card = card(tree, key);
        // The card may have been moved since the button was shown.
        if (card != null && column(card) + step >= 0 && column(card) + step < COLUMNS.size()) {
            move(card, column(card) + step, step == 0);
        }
    }

    @Override
    public String raceLabel() {
        return "Race: move one card";
    }

    @Override
    public @Nullable Race plan(SharedTree tree, double chance) {
        TreeNode card = card(tree, CARDS.get((int) (chance * CARDS.size())));
        return card == null ? null : new Race(title(card), column(card));
    }

    @Override
    public void race(SharedTree tree, Race race, Side side, String self) {
        TreeNode card = card(tree, race.key());
        if (card != null) {
            move(card, (race.base() + (side == Side.FIRST ? 1 : 2)) % COLUMNS.size(), false);
        }
    }

    @Override
    public boolean returnsSecondEdit() {
        return true;
    }

    @Override
    public String overruled(Row own, Row now) {
        return own.value().equals(now.value()) ? "" : "moved by another client";
    }

    @Override
    public void reset(SharedTree tree, String self) {
        tree.transaction(() -> {
            for (int i = 0; i < CARDS.size(); i++) {
                TreeNode card = card(tree, CARDS.get(i));
                if (card != null) {
                    move(card, HOMES[i], false);
                }
            }
        });
    }

    /* An operation names fields and positions, not cards. */
    @Override
    public String describe(JsonObject operation) {
        List<String> from = new ArrayList<>();
        List<String> to = new ArrayList<>();
        findMoves(operation, "", from, to);
        return from.size() != 1 || to.size() != 1 ? "edit the board"
                : from.equals(to) ? "move within " + to.get(0) : "move from " + from.get(0) + " to " + to.get(0);
    }

    private static void findMoves(JsonValue part, String column, List<String> from, List<String> to) {
        if (part instanceof JsonArray array) {
            array.values().forEach(each -> findMoves(each, column, from, to));
        } else if (part instanceof JsonObject object) {
            String key = Texts.word(object, "fieldKey");
            if (object.has("moveOut") || object.has("moveIn")) {
                (object.has("moveOut") ? from : to).add(column);
            }
            for (int i = 0; i < object.size(); i++) {
                findMoves(object.value(i), COLUMNS.contains(key) ? key : column, from, to);
            }
        }
    }

    @Override
    public List<SvgShape> drawing(SharedTree tree, Participants participants) {
        List<SvgShape> shapes = new ArrayList<>();
        List<TreeNode> columns = columns(tree);
        for (int i = 0; i < columns.size(); i++) {
            int left = 6 + i * 104;
            shapes.add(SvgShape.text("", left, 9, COLUMNS.get(i)));
            shapes.add(SvgShape.line("ink", left, 13, left + 98, 13));
            for (int k = 0; k < Math.min(CARDS.size(), columns.get(i).size()); k++) {
                String title = title(columns.get(i).get(k));
                boolean pending = participants.edited(title);
                shapes.add(SvgShape.rect(pending ? "draft" : "water", left, 17 + 19 * k, 98, 15));
                shapes.add(SvgShape.text(pending ? "draft-text" : "", left + 6, 28 + 19 * k, title));
            }
        }
        return shapes;
    }
}
