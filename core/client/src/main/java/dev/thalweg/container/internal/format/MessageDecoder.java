package dev.thalweg.container.internal.format;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decodes messages: reassembles chunks, decompresses the contents, and splits groups into operations. The reverse of
 * {@link OutboundMessage#batch}.
 */
/*
 * Batches that cannot be decompressed, chunks in the wrong order, and chunks of a connection that ended before the last
 * one are reported as OperationUnreadable. Summaries keep incomplete chunks in `.chunks`. Batches of Fluid's clients
 * before version 2, with several operations in the first of several messages, are not supported.
 *
 * All members of a group are read before the first is applied, because a group that cannot be parsed must have no
 * effect.
 */
public final class MessageDecoder {
    /** The result of decoding a message. */
    public sealed interface Content {
        /**
         * The operations of a message.
         *
         * @param marks     the batch metadata of the message
         * @param envelopes the operations in order
         */
        record Envelopes(Marks marks, List<Envelope> envelopes) implements Content {}

        /** A chunk of an incomplete message. */
        record Chunk() implements Content {}

        /** A message that cannot be decompressed here, although other clients may be able to. */
        record Undecodable(Marks marks, ProtocolException cause) implements Content {}
    }

    /** An operation of the runtime. */
    public static final class Envelope {
        /* The parts of an edit that EnvelopeReader has recognized. The contents are null for all other operations. */
        public final String store;
        public final String channel;
        public final @Nullable JsonValue contents;
        public final @Nullable JsonValue marks;
        JsonObject metadata;
        private @Nullable JsonValue value;

        public Envelope(JsonValue value, JsonObject metadata) {
            this("", "", null, null, metadata);
            this.value = value;
        }

        Envelope(String store, String channel, @Nullable JsonValue contents, @Nullable JsonValue marks,
                JsonObject metadata) {
            this.store = store;
            this.channel = channel;
            this.contents = contents;
            this.marks = marks;
            this.metadata = metadata;
        }

        /** Returns an object with {@code type} and {@code contents}, unless the operation is invalid. */
        public JsonValue value() {
            if (value == null) {
                JsonObject content = addressed(channel, Objects.requireNonNull(contents));
                JsonObject envelope = JsonObject.of("type", JsonValue.of("component"), "contents",
                        addressed(store, JsonObject.of("content", content, "type", JsonValue.of("op"))));
                value = marks == null ? envelope : envelope.with("marks", marks);
            }
            return value;
        }

        /** Returns its metadata, possibly empty. */
        public JsonObject metadata() {
            return metadata;
        }

        private static JsonObject addressed(String address, JsonValue contents) {
            return JsonObject.of("address", JsonValue.of(address), "contents", contents);
        }
    }

    /**
     * The batch metadata of a message.
     *
     * @param batch   true for the first message of a batch, false for the last one, otherwise null
     * @param batchId the id of a batch that was resubmitted or stored, or null
     * @param batchCount the number of consecutive batches that were joined, see {@code StoredBatch}
     * @param metadata   all of it
     */
    public record Marks(@Nullable Boolean batch, @Nullable String batchId, int batchCount, JsonObject metadata) {
        public static final Marks NONE = new Marks(null, null, 1);

        public Marks(@Nullable Boolean batch, @Nullable String batchId, int batchCount) {
            this(batch, batchId, batchCount, JsonObject.EMPTY);
        }

        private static Marks of(JsonObject metadata) {
            return new Marks(metadata.get("batch") instanceof JsonBoolean mark ? mark.value() : null,
                    metadata.get("batchId") instanceof JsonString id ? id.value() : null,
                    metadata.get("batchCount") instanceof JsonNumber count ? (int) count.value() : 1, metadata);
        }
    }

    private MessageDecoder() {}

    /** Returns the batch metadata of a message, even if its contents cannot be decoded. Unknown metadata is ignored. */
    public static Marks marks(SequencedMessage message) {
        return Marks.of(metadata(message));
    }

    /**
     * Decodes a message.
     *
     * @param chunks the incomplete messages
     * @throws ProtocolException if the message is invalid
     */
    public static Content decode(SequencedMessage message, String clientId, ChunkReassembler chunks)
            throws ProtocolException {
        return decode(message, clientId, chunks, null);
    }

    /** Does the same, and lets a meter decompress it. */
    public static Content decode(SequencedMessage message, String clientId, ChunkReassembler chunks,
            OpCompressor.@Nullable Meter meter) throws ProtocolException {
        if (message.type() != MessageType.OP) {
            throw new ProtocolException("expected a runtime operation, was " + message.type().wireName());
        }
        RawJson raw = message.contents();
        JsonValue payload = raw == null ? JsonNull.NULL : raw.value();
        JsonObject metadata = metadata(message);
        String compression = message.compression();
        if (payload instanceof JsonString text) {
            List<Envelope> usual = compression == null ? EnvelopeReader.read(text.value(), false, metadata) : null;
            if (usual != null) {
                return new Content.Envelopes(Marks.of(metadata), usual);
            }
            payload = DeepContents.parse(text.value());
        }
        JsonObject contents = JsonCasts.object(payload, "contents");
        if (compression == null && "chunkedOp".equals(contents.optionalString("type"))) {
            JsonObject chunk = contents.object("contents");
            String whole = chunks.add(clientId, chunk);
            if (whole == null) {
                return new Content.Chunk();
            }
            contents = JsonCasts.object(DeepContents.parse(whole), "chunkedOp");
            compression = chunk.optionalString("originalCompression");
            JsonObject original = chunk.optionalObject("originalMetadata");
            metadata = original == null ? metadata : original;
        }
        if (compression != null || OpCompressor.packed(contents)) {
            try {
                String text = OpCompressor.unpack(contents, compression, meter);
                List<Envelope> usual = EnvelopeReader.read(text, true, metadata);
                if (usual != null) {
                    return new Content.Envelopes(Marks.of(metadata), usual);
                }
                contents = OpCompressor.envelope(text);
            } catch (ProtocolException e) {
                return new Content.Undecodable(Marks.of(metadata), e);
            }
        }
        List<Envelope> envelopes = "groupedBatch".equals(contents.optionalString("type"))
                ? group(contents.array("contents"))
                : List.of(new Envelope(contents, metadata));
        return new Content.Envelopes(Marks.of(metadata), envelopes);
    }

    private static List<Envelope> group(JsonArray members) {
        List<Envelope> envelopes = new ArrayList<>(members.size());
        for (JsonValue member : members.values()) {
            envelopes.add(member(member));
        }
        return envelopes;
    }

    /** Returns the operation in a member of a group. An invalid one must not affect the others, so it is validated later. */
    static Envelope member(JsonValue member) {
        JsonObject object = member instanceof JsonObject json ? json : JsonObject.EMPTY;
        JsonValue contents = object.get("contents");
        return contents == null ? new Envelope(member, JsonObject.EMPTY) : new Envelope(contents,
                object.get("metadata") instanceof JsonObject metadata ? metadata : JsonObject.EMPTY);
    }

    private static JsonObject metadata(SequencedMessage message) {
        RawJson metadata = message.metadata();
        try {
            return metadata != null && metadata.value() instanceof JsonObject object ? object : JsonObject.EMPTY;
        } catch (ProtocolException e) {
            return JsonObject.EMPTY;
        }
    }
}
