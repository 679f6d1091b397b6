package dev.thalweg.container.internal.format;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reassembles messages that were sent in chunks. There is at most one incomplete message per client. */
/*
 * A client sends the chunks of a message in sequence, without other messages in between. If a chunk is missing, the
 * message is lost: its remaining chunks are ignored, and the next first chunk begins a new message. If a client leaves
 * before it has sent all chunks, the message is discarded; the client resubmits it on its next connection.
 */
public final class ChunkReassembler {
    /** The maximum number of characters per client. A larger message could not be decompressed. */
    private static final int MAX_CHARACTERS = 2 * OpCompressor.MAX_UNPACKED;

    private static final class Partial {
        final List<String> slices = new ArrayList<>();
        int characters;
        boolean broken;
    }

    private final Map<String, Partial> partials = new LinkedHashMap<>();

    /**
     * Adds a chunk.
     *
     * @return the complete message if this is its last chunk, otherwise null
     * @throws ProtocolException if the message is lost; no exception is thrown for its remaining chunks
     */
    @Nullable
    String add(String clientId, JsonObject chunk) throws ProtocolException {
        int total = chunk.integer("totalChunks", 1, Integer.MAX_VALUE);
        int id = chunk.integer("chunkId", 1, total);
        String slice = chunk.string("contents");
        Partial partial = partials.get(clientId);
        boolean broken = partial != null && partial.broken;
        if (broken && id > 1) {
            drop(clientId, id == total);
            return null;
        }
        int expected = partial == null || broken ? 1 : partial.slices.size() + 1;
        if (partial == null || id == 1) {
            partial = new Partial();
            partials.put(clientId, partial);
        }
        if (id != expected && id > 1 || slice.length() > MAX_CHARACTERS - partial.characters) {
            partial.broken = true;
            partial.slices.clear();
            drop(clientId, id == total);
            throw new ProtocolException(id != expected
                    ? lost(id, total, expected)
                    : "the chunks of a message have more than " + MAX_CHARACTERS + " characters");
        }
        partial.slices.add(slice);
        partial.characters += slice.length();
        if (id != expected) {
            drop(clientId, id == total);
            throw new ProtocolException(lost(id, total, expected));
        }
        if (id < total) {
            return null;
        }
        partials.remove(clientId);
        StringBuilder whole = new StringBuilder(partial.characters);
        partial.slices.forEach(whole::append);
        return whole.toString();
    }

    /**
     * Discards the chunks of a client that has left.
     *
     * @return the number of chunks of its incomplete message
     */
    public int left(String clientId) {
        Partial partial = partials.remove(clientId);
        return partial == null || partial.broken ? 0 : partial.slices.size();
    }

    /** Loads the chunks from a summary. */
    public void load(@Nullable String text) throws ProtocolException {
        if (text == null) {
            return;
        }
        for (JsonValue value : JsonCasts.array(JsonValue.parse(text), DocumentFormat.CHUNKS).values()) {
            JsonArray pair = JsonCasts.array(value, DocumentFormat.CHUNKS);
            if (pair.size() != 2) {
                throw new ProtocolException(DocumentFormat.CHUNKS + ": expected pairs");
            }
            Partial partial = new Partial();
            for (String slice : JsonCasts.array(pair.get(1), DocumentFormat.CHUNKS).strings()) {
                partial.slices.add(slice);
                partial.characters += slice.length();
            }
            partials.put(JsonCasts.string(pair.get(0), DocumentFormat.CHUNKS), partial);
        }
    }

    /** Returns the chunks in the summary format, or null if there are none. */
    public @Nullable String write() {
        List<JsonValue> pairs = new ArrayList<>();
        partials.forEach((clientId, partial) -> {
            if (!partial.broken && !partial.slices.isEmpty()) {
                pairs.add(JsonArray.of(new JsonString(clientId), JsonArray.ofStrings(partial.slices)));
            }
        });
        return pairs.isEmpty() ? null : new JsonArray(pairs).toJson();
    }

    private static String lost(int id, int total, int due) {
        return "received chunk " + id + " of " + total + " where chunk " + due + " was expected";
    }

    private void drop(String clientId, boolean last) {
        if (last) {
            partials.remove(clientId);
        }
    }
}
