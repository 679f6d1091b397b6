package dev.thalweg.server.internal.http.history;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.lz4.internal.Lz4Frame;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.storage.internal.Blobs;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Changes the edits of one document that are compressed, or split into chunks. An edit keeps its number of messages, so all of
 * its chunks change, also those that a summary holds.
 */
final class PackedEdits {
    private static final String PACKED = "packedContents";
    private static final String CHUNKED = "chunkedOp";
    private static final String CONTENTS = "contents";
    /* What clients decompress. */
    private static final int MAX_UNPACKED = 64 << 20;

    /** A message with its parsed contents. */
    private record Part(JsonObject message, JsonObject contents) {}

    private record Slice(String clientId, int index, String text) {}

    private final UnaryOperator<JsonValue> change;
    /* The chunks so far, by their clients. */
    private final Map<String, List<Part>> incomplete = new HashMap<>();
    /* By the sequence numbers of the messages. */
    private final Map<Integer, JsonValue> replacements = new HashMap<>();
    private final Map<Slice, String> slices = new HashMap<>();

    /** @param change returns the replacement of the operations of an edit */
    PackedEdits(UnaryOperator<JsonValue> change) {
        this.change = change;
    }

    /** Reads the next message. An edit that no client can decode stays as it is. */
    void add(String json) {
        try {
            if ((json.contains(PACKED) || json.contains(CHUNKED)) && JsonValue.parse(json) instanceof JsonObject message
                    && JsonValue.of(MessageType.OP.wireName()).equals(message.get("type"))
                    && (message.get(CONTENTS) instanceof JsonString text ? JsonValue.parse(text.value())
                            : message.get(CONTENTS)) instanceof JsonObject contents) {
                add(new Part(message, contents));
            }
        } catch (ProtocolException | IllegalArgumentException undecodable) {
            SafeLog.of(PackedEdits.class).log(System.Logger.Level.DEBUG, "An edit cannot be decoded",
                    undecodable);
        }
    }

    private void add(Part part) throws ProtocolException {
        if (!JsonValue.of(CHUNKED).equals(part.contents.get("type"))) {
            JsonValue changed = part.contents.has(PACKED) ? changed(part.contents) : null;
            if (changed != null) {
                replace(part, changed);
            }
            return;
        }
        String clientId = part.message.string("clientId");
        JsonObject chunk = part.contents.object(CONTENTS);
        int id = chunk.integer("chunkId", 1, Integer.MAX_VALUE);
        List<Part> parts = incomplete.remove(clientId);
        parts = parts == null || id == 1 ? new ArrayList<>() : parts;
        parts.add(part);
        if (id == parts.size() && id < chunk.integer("totalChunks", 1, Integer.MAX_VALUE)) {
            incomplete.put(clientId, parts);
        } else if (id == parts.size()) {
            complete(clientId, parts);
        }
    }

    private void complete(String clientId, List<Part> parts) throws ProtocolException {
        StringBuilder whole = new StringBuilder();
        for (Part part : parts) {
            whole.append(part.contents.object(CONTENTS).string(CONTENTS));
        }
        JsonValue changed = changed(JsonValue.parse(whole.toString()));
        String text = changed == null ? null : changed.toJson();
        for (int i = 0; text != null && i < parts.size(); i++) {
            String slice = text.substring(border(text, i, parts.size()), border(text, i + 1, parts.size()));
            JsonObject chunk = parts.get(i).contents.object(CONTENTS);
            slices.put(new Slice(clientId, i, chunk.string(CONTENTS)), slice);
            replace(parts.get(i), parts.get(i).contents.with(CONTENTS, chunk.with(CONTENTS, JsonValue.of(slice))));
        }
    }

    private static int border(String text, int index, int count) {
        int border = (int) ((long) text.length() * index / count);
        return border < text.length() && Character.isLowSurrogate(text.charAt(border)) ? border + 1 : border;
    }

    /* Returns null if the edit stays. */
    private @Nullable JsonValue changed(JsonValue edit) throws ProtocolException {
        boolean packed = edit instanceof JsonObject object && object.has(PACKED);
        JsonValue before = packed ? JsonValue.parse(new String(
                Lz4Frame.decode(Blobs.decode(((JsonObject) edit).string(PACKED)), MAX_UNPACKED),
                StandardCharsets.UTF_8))
                : edit;
        JsonValue after = change.apply(before);
        return after.equals(before) ? null : !packed ? after : JsonObject.of(PACKED,
                JsonValue.of(Blobs.encode(Lz4Frame.encode(after.toJson().getBytes(StandardCharsets.UTF_8)))));
    }

    private void replace(Part part, JsonValue contents) throws ProtocolException {
        replacements.put(part.message.integer("sequenceNumber", 0, Integer.MAX_VALUE), part.message.with(CONTENTS,
                part.message.get(CONTENTS) instanceof JsonString ? JsonValue.of(contents.toJson()) : contents));
    }

    /** Returns the changed messages so far, by their sequence numbers. */
    Map<Integer, JsonValue> replacements() {
        return replacements;
    }

    /** Returns the replacement of a message that has been read, or null. */
    @Nullable
    JsonValue replacement(JsonObject message) {
        return message.get("sequenceNumber") instanceof JsonNumber number ? replacements.get((int) number.value())
                : null;
    }

    /** Returns the replacement of a pair of a client and its chunks so far, as a summary has it. */
    JsonValue ofSummary(JsonValue value) {
        if (!(value instanceof JsonArray pair && pair.size() == 2 && pair.get(0) instanceof JsonString clientId
                && pair.get(1) instanceof JsonArray chunks)) {
            return value;
        }
        List<JsonValue> changed = new ArrayList<>();
        for (JsonValue chunk : chunks.values()) {
            changed.add(chunk instanceof JsonString text ? JsonValue.of(
                    slices.getOrDefault(new Slice(clientId.value(), changed.size(), text.value()), text.value()))
                    : chunk);
        }
        return JsonArray.of(clientId, new JsonArray(changed));
    }
}
