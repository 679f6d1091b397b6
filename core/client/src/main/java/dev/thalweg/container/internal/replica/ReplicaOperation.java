package dev.thalweg.container.internal.replica;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import org.jspecify.annotations.Nullable;

/**
 * An operation of the runtime, after chunks were joined, decompressed and split into their members.
 *
 * @param envelope has the members {@code type} and {@code contents} unless it is malformed
 * @param metadata possibly empty
 */
public record ReplicaOperation(JsonObject envelope, JsonObject metadata, int sequenceNumber, String clientId) {
    /** Returns the type, such as {@code component}, {@code attach} or {@code idAllocation}, or an empty string. */
    public String type() {
        return envelope.get("type") instanceof JsonString type ? type.value() : "";
    }

    /** Returns the path of the structure that it edits, such as {@code /A/_C}, or null if it does something else. */
    public @Nullable String path() {
        JsonObject addressed = addressed();
        return addressed != null && envelope.get("contents") instanceof JsonObject outer
                && outer.get("address") instanceof JsonString store
                && addressed.get("address") instanceof JsonString channel
                        ? "/" + store.value() + "/" + channel.value()
                        : null;
    }

    /** Returns the operation of the structure at {@link #path} if that is an object, otherwise null. */
    public @Nullable JsonObject edit() {
        JsonObject addressed = addressed();
        return addressed != null && addressed.get("contents") instanceof JsonObject edit ? edit : null;
    }

    private @Nullable JsonObject addressed() {
        return type().equals("component") && envelope.get("contents") instanceof JsonObject outer
                && outer.get("contents") instanceof JsonObject inner
                && inner.get("type") instanceof JsonString kind && kind.value().equals("op")
                && inner.get("content") instanceof JsonObject content ? content : null;
    }
}
