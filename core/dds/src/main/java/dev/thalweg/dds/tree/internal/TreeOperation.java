package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.ChannelOperation;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * An encoded commit.
 *
 * @param json   the operation
 * @param commit the commit if it is this client's, otherwise null
 */
record TreeOperation(JsonObject json, @Nullable Commit commit) implements ChannelOperation {
    @Override
    public JsonValue toJson() {
        return json;
    }

    /** Returns false, because positions have a meaning only in the state for which they were written. */
    @Override
    public boolean repeatable(boolean sent) {
        return false;
    }
}
