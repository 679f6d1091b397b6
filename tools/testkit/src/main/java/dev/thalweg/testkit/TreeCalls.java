package dev.thalweg.testkit;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeCommit;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Performs the calls of a recorded script on one client's tree. */
final class TreeCalls {
    private final SharedTree tree;
    private final Map<String, JsonValue> identifiers;
    private final @Nullable TreeSchema upgrade;
    private final ArrayDeque<TreeCommit> undo = new ArrayDeque<>();
    private final ArrayDeque<TreeCommit> redo = new ArrayDeque<>();

    /**
     * @param identifiers the identifiers that Fluid has given to notes, by their texts
     * @param upgrade     the schema to which the script upgrades, or null
     */
    TreeCalls(SharedTree tree, Map<String, JsonValue> identifiers, @Nullable TreeSchema upgrade) {
        this.tree = tree;
        this.identifiers = identifiers;
        this.upgrade = upgrade;
        tree.subscribe(event -> {
            if (event instanceof TreeEvent.Committed committed) {
                committed.commit().retain();
                (committed.commit().kind() == TreeCommit.Kind.UNDO ? redo : undo).addLast(committed.commit());
            }
        });
    }

    void perform(JsonValue call) {
        String method = Fields.string(call, "m");
        switch (method) {
            case "ins" -> {
                List<TreeContent> contents = new ArrayList<>();
                Fields.array(call, "v").values().forEach(value -> contents.add(TreeContent.of(content(value))));
                at(call, "p").insert(integer(call, "i"), contents);
            }
            case "rm" -> at(call, "p").remove(integer(call, "s"), integer(call, "e"));
            case "mv" -> at(call, "p").move(integer(call, "i"), at(call, member(call, "from") == null ? "p" : "from"),
                    integer(call, "s"), integer(call, "e"));
            case "set", "mset", "mdel" -> {
                JsonValue value = member(call, "v");
                if (value == null || member(value, "$undef") != null) {
                    at(call, "p").remove(Fields.string(call, "k"));
                } else {
                    at(call, "p").set(Fields.string(call, "k"), TreeContent.of(content(value)));
                }
            }
            case "txn" -> tree.transaction(member(call, "need") == null ? List.of() : List.of(at(call, "need")),
                    () -> Fields.array(call, "ops").values().forEach(this::perform));
            case "undo" -> revert(undo);
            case "redo" -> revert(redo);
            case "upgrade" -> tree.upgradeSchema(upgrade == null ? withExtraField() : upgrade);
            default -> throw new IllegalStateException("unknown call " + method);
        }
    }

    /* The upgrade of the recorded scripts, for one in which it was lost before it was sent. */
    private TreeSchema withExtraField() {
        Map<String, NodeSchema> nodes = new HashMap<>(tree.schema().nodes());
        String root = tree.schema().root().types().get(0);
        if (nodes.get(root) instanceof NodeSchema.ObjectNode object) {
            Map<String, FieldSchema> fields = new HashMap<>(object.fields());
            fields.put("extra", FieldSchema.optional(TreeSchema.STRING));
            nodes.put(root, new NodeSchema.ObjectNode(fields));
        }
        return new TreeSchema(tree.schema().root(), nodes);
    }

    private static void revert(ArrayDeque<TreeCommit> stack) {
        TreeCommit commit = stack.pollLast();
        if (commit != null) {
            commit.revert();
            commit.release();
        }
    }

    private TreeNode at(JsonValue call, String name) {
        TreeNode node = tree.root();
        for (JsonValue step : Fields.array(call, name).values()) {
            node = node == null ? null : step instanceof JsonString key ? node.get(key.value())
                    : node.get((int) ((JsonNumber) step).value());
        }
        if (node == null) {
            throw new IllegalStateException("there is no node at " + Fields.array(call, name).toJson());
        }
        return node;
    }

    private JsonValue content(JsonValue value) {
        if (member(value, "$note") instanceof JsonString text) {
            return JsonObject.builder().put("text", text).putIfPresent("id", identifiers.get(text.value())).build();
        }
        return value;
    }

    private static @Nullable JsonValue member(JsonValue value, String name) {
        return value instanceof JsonObject object ? object.get(name) : null;
    }

    private static int integer(JsonValue call, String name) {
        return (int) Fields.number(call, name);
    }
}
