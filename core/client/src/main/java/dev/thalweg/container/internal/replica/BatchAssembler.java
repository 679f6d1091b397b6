package dev.thalweg.container.internal.replica;

import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages of one connection until they form a complete batch: all chunks of a message, and all messages
 * between the marks of a batch that is not grouped. It validates nothing; {@link ContainerReplica#prepare} does.
 */
public final class BatchAssembler {
    /* What a message takes without its contents, in characters. */
    private static final int ENVELOPE = 100;

    private List<DocumentMessage> held = new ArrayList<>();
    private long characters;
    private boolean marked;

    /** Creates an assembler without messages. */
    public BatchAssembler() {}

    /** Returns the size of a message in characters. */
    public static int characters(DocumentMessage message) {
        RawJson contents = message.contents();
        RawJson metadata = message.metadata();
        return ENVELOPE + (contents == null ? 0 : contents.text().length())
                + (metadata == null ? 0 : metadata.text().length());
    }

    /** Adds the next message, and returns the batch that it completes, or null. */
    public @Nullable List<DocumentMessage> add(DocumentMessage message) {
        boolean continues = !held.isEmpty();
        if (message.type() == MessageType.OP) {
            JsonObject chunk = chunk(message);
            JsonValue metadata = chunk != null && chunk.has("originalMetadata") ? chunk.get("originalMetadata")
                    : parse(message.metadata());
            if (metadata instanceof JsonObject marks && marks.get("batch") instanceof JsonBoolean mark) {
                marked = mark.value();
            }
            continues = marked || chunk != null && chunk.get("chunkId") instanceof JsonNumber id
                    && chunk.get("totalChunks") instanceof JsonNumber total && id.value() < total.value();
        }
        if (!continues && held.isEmpty()) {
            return List.of(message);
        }
        held.add(message);
        characters += characters(message);
        return continues ? null : clear();
    }

    /** Returns the size of the messages that wait, in characters; 0 if there are none. */
    public long characters() {
        return characters;
    }

    /** Removes and returns the messages that wait. */
    public List<DocumentMessage> clear() {
        List<DocumentMessage> messages = held;
        held = new ArrayList<>();
        characters = 0;
        marked = false;
        return messages;
    }

    private static @Nullable JsonObject chunk(DocumentMessage message) {
        RawJson contents = message.contents();
        if (contents == null || message.compression() != null || !contents.text().contains("chunkedOp")) {
            return null;
        }
        JsonValue value = parse(contents);
        if (value instanceof JsonString nested) {
            value = parse(new RawJson(nested.value()));
        }
        return value instanceof JsonObject envelope && JsonValue.of("chunkedOp").equals(envelope.get("type"))
                && envelope.get("contents") instanceof JsonObject chunk ? chunk : null;
    }

    private static @Nullable JsonValue parse(@Nullable RawJson json) {
        try {
            return json == null ? null : json.value();
        } catch (ProtocolException e) {
            return null;
        }
    }
}
