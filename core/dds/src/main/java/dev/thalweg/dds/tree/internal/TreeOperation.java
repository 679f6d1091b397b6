package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.FieldWrite;
import dev.thalweg.dds.internal.TreeChannelType;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/** An encoded commit. */
final class TreeOperation implements ChannelOperation, FieldWrite {
    private static final int MAX_DEPTH = TreeChannelType.MAX_DEPTH;

    /** The commit if it is this client's, otherwise null. */
    final @Nullable Commit commit;
    JsonObject json;
    /** What has yet to encode it, or null. Until then, {@link #json} is an earlier form. */
    @Nullable
    LazyEncoding lazy;

    TreeOperation(JsonObject json, @Nullable Commit commit) {
        this.json = json;
        this.commit = commit;
    }

    /** Returns whether one of its changes has a member, either itself or in its data. */
    boolean has(String member) {
        boolean found = false;
        if (json.get("changeset") instanceof JsonArray changes) {
            for (JsonValue change : changes.values()) {
                found |= change instanceof JsonObject object
                        && (object.get("data") instanceof JsonObject data ? data : object).has(member);
            }
        }
        return found;
    }

    @Override
    public JsonValue toJson() {
        while (lazy != null) {
            lazy.advance();
        }
        return json;
    }

    /** Returns whether it only stands for a commit that was discarded. */
    @Override
    public boolean automatic() {
        return json.get("changeset") instanceof JsonArray changes && changes.size() == 0;
    }

    /** Returns false, because positions have a meaning only in the state for which they were written. */
    @Override
    public boolean repeatable(boolean sent) {
        return false;
    }

    @Override
    public @Nullable Object field() {
        if (commit == null || commit.changes.size() != 1 || commit.changes.get(0).steps.size() != 1) {
            return null;
        }
        Step step = commit.changes.get(0).steps.get(0);
        return step.kind == Step.SET && (step.node == null || step.node.value() != null) ? step.target : null;
    }

    /** Returns an exception that names the depth if that is why the channel has refused this operation. */
    IllegalArgumentException explain(IllegalArgumentException refusal) {
        int depth = depth(json, null);
        if (depth <= MAX_DEPTH) {
            return refusal;
        }
        int level = depth(json, "fieldChanges") - 1;
        return new IllegalArgumentException(level > Depth.MAX
                ? "the edit changes a node " + level + " levels below the root, the limit is " + Depth.MAX
                : "the operation of the edit has " + depth + " nested arrays and objects, the limit is " + MAX_DEPTH,
                refusal);
    }

    /* Returns the nesting of the members with a name, or of all arrays and objects if that is null. */
    private static int depth(JsonValue value, @Nullable String name) {
        int deepest = 0;
        if (value instanceof JsonObject object) {
            for (int i = 0; i < object.size(); i++) {
                deepest = Math.max(deepest, depth(object.value(i), name) + (object.name(i).equals(name) ? 1 : 0));
            }
        } else if (value instanceof JsonArray array) {
            for (JsonValue element : array.values()) {
                deepest = Math.max(deepest, depth(element, name));
            }
        } else {
            return 0;
        }
        return name == null ? deepest + 1 : deepest;
    }
}
