package dev.thalweg.container.internal.format;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.MessageType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An outbound message without sequence numbers.
 *
 * @param type        the message type
 * @param contents    the encoded contents, or null
 * @param metadata    the encoded metadata of Fluid's runtime, or null
 * @param compression the compression algorithm of the contents, or null
 */
public record OutboundMessage(
        MessageType type, @Nullable RawJson contents, @Nullable RawJson metadata, @Nullable String compression) {
    /** The maximum size of an uncompressed batch in bytes, as in Fluid's clients. Sockets accept at most a million. */
    public static final int MAX_BATCH_BYTES = 716_800;

    /** The maximum size of a message without its contents, in characters. */
    public static final int ENVELOPE = 256;

    /** The size of a member of a group without its contents and metadata: <code>{"contents":},</code>. */
    public static final int GROUP_MEMBER = 14;

    /* The texts before the members of a group, before the envelope in a member, and before its metadata. */
    static final String GROUP = "{\"type\":\"groupedBatch\",\"contents\":[";
    static final String MEMBER = "{\"contents\":";
    static final String METADATA = ",\"metadata\":";

    /** An operation of a batch. */
    public interface Operation {
        /** Returns the envelope as JSON. */
        String text();

        /** Returns the metadata of its message, or null. */
        default @Nullable JsonObject metadata() {
            return null;
        }
    }

    /**
     * The messages of a batch.
     *
     * @param lead the number of messages that are chunks, without the last chunk
     */
    public record Batch(int lead, List<OutboundMessage> messages) {}

    public static final OutboundMessage NOOP = new OutboundMessage(MessageType.NOOP, null, null, null);

    /** Returns a message whose contents are JSON inside a JSON string, as in Fluid's clients. */
    public static OutboundMessage of(MessageType type, String json, @Nullable RawJson metadata) {
        return new OutboundMessage(type, nested(json), metadata, null);
    }

    /** Returns the maximum number of characters in a message with these contents. */
    public static int characters(String json) {
        int size = ENVELOPE + json.length();
        for (int i = 0; i < json.length(); i++) {
            size += escaped(json.charAt(i)) ? 1 : 0;
        }
        return size;
    }

    /** Returns the maximum number of UTF-8 bytes in a message with these contents. */
    public static int bytes(String json) {
        int size = characters(json);
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            size += c < 0x80 ? 0 : c < 0x800 ? 1 : 2;
        }
        return size;
    }

    /* JSON text contains no control characters, so these are the only characters that are escaped in a string. */
    private static boolean escaped(char c) {
        return c == '"' || c == '\\';
    }

    /**
     * Returns the messages of a batch. A single operation is sent as it is, and several ones as a group. If the result
     * is larger than Fluid's clients or the service permit, it is compressed and, if necessary, sent in chunks. If the
     * document does not permit these features, each operation is a message, and the first and last one are marked.
     *
     * @param batchId  the id of a batch that is resubmitted or stored, or null
     * @param joined   the number of stored batches of which it consists
     * @param features the features that the document permits
     * @param forRules further metadata of the first message, or null
     */
    public static Batch batch(List<? extends Operation> operations, @Nullable String batchId, int joined,
            int maxMessageSize,
            Features features, @Nullable JsonObject forRules) {
        boolean single = operations.size() == 1;
        if (single || operations.isEmpty() || features.grouping()) {
            String text = single ? operations.get(0).text() : group(operations, batchId);
            RawJson metadata = single
                    ? metadata(null, batchId, joined, -1, operations.get(0).metadata(), forRules)
                    : metadata(null, batchId, joined, operations.size(), null, forRules);
            int chunk = features.compression() ? OpCompressor.chunk(maxMessageSize) : 0;
            boolean tooLarge = chunk > 0 && text.length() >= OpCompressor.COMPRESS_FROM
                    || 2 * text.length() + ENVELOPE > maxMessageSize && characters(text) > maxMessageSize
                    || 3 * text.length() + ENVELOPE > MAX_BATCH_BYTES
                            && bytes(text) > MAX_BATCH_BYTES;
            if (chunk > 0 && tooLarge) {
                List<OutboundMessage> packed = OpCompressor.pack(text, metadata, chunk);
                return new Batch(packed.size() - 1, packed);
            }
            if (single || operations.isEmpty() || !tooLarge) {
                return new Batch(0, List.of(of(MessageType.OP, text, metadata)));
            }
        }
        List<OutboundMessage> messages = new ArrayList<>(operations.size());
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            messages.add(of(MessageType.OP, operation.text(),
                    metadata(mark(i, operations.size()), i == 0 ? batchId : null, joined, -1, operation.metadata(),
                            i == 0 ? forRules : null)));
        }
        return new Batch(0, messages);
    }

    /**
     * Returns the metadata that tells rules how a batch was made, or null if there is none.
     *
     * @param overtaken whether the client has received an edit of another one since it made the batch
     */
    public static @Nullable JsonObject forRules(boolean overtaken, int release) {
        return !overtaken && release == 0 ? null
                : JsonObject.builder().putIfPresent("overtaken", overtaken ? JsonValue.of(true) : null)
                        .putIfPresent("release", release > 0 ? JsonValue.of(release) : null).build();
    }

    /** Returns a batch as one message, however large it is. */
    public static OutboundMessage grouped(List<? extends Operation> operations, @Nullable String batchId) {
        return of(MessageType.OP, group(operations, batchId),
                metadata(null, batchId, 1, operations.size(), null, null));
    }

    private static String group(List<? extends Operation> operations, @Nullable String batchId) {
        StringBuilder group = new StringBuilder(GROUP);
        for (int i = 0; i < operations.size(); i++) {
            group.append(i == 0 ? MEMBER : "}," + MEMBER).append(operations.get(i).text());
            RawJson metadata = metadata(mark(i, operations.size()), i == 0 ? batchId : null, 1, -1,
                    operations.get(i).metadata(), null);
            if (metadata != null) {
                group.append(METADATA).append(metadata.text());
            }
        }
        return group.append(operations.isEmpty() ? "]}" : "}]}").toString();
    }

    /* The first operation of a batch is marked with true and the last one with false. */
    private static @Nullable Boolean mark(int index, int size) {
        return index == 0 ? Boolean.TRUE : index == size - 1 ? Boolean.FALSE : null;
    }

    private static @Nullable RawJson metadata(@Nullable Boolean batch, @Nullable String batchId, int joined,
            int grouped, @Nullable JsonObject own, @Nullable JsonObject forRules) {
        if (batch == null && batchId == null && grouped < 0 && own == null && forRules == null) {
            return null;
        }
        JsonWriter writer = new JsonWriter();
        writer.beginObject();
        for (int i = 0; own != null && i < own.size(); i++) {
            writer.name(own.name(i)).value(own.value(i));
        }
        for (int i = 0; forRules != null && i < forRules.size(); i++) {
            writer.name(forRules.name(i)).value(forRules.value(i));
        }
        if (batch != null) {
            writer.name("batch").bool(batch);
        }
        if (batchId != null) {
            writer.name("batchId").string(batchId);
            if (joined > 1) {
                writer.name("batchCount").number(joined);
            }
        }
        if (grouped >= 0) {
            writer.name("groupedOpCount").number(grouped);
        }
        return new RawJson(writer.endObject().toString());
    }

    private static RawJson nested(String json) {
        return RawJson.of(new JsonString(json));
    }
}
