package dev.thalweg.container.internal.format;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.lz4.internal.Lz4Frame;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.storage.internal.Blobs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compresses large messages in the format of Fluid's clients. The envelope is the only element of a JSON array, which
 * is compressed and encoded in base64 as {@code {"packedContents":…}}. If the result is still too large, it is split
 * into chunks, each of which is a message.
 */
/*
 * A batch is one message up to COMPRESS_FROM characters and the limit that the service has announced. A chunk is
 * smaller than CHUNK if that limit is lower. Tinylicious announces 16,384 characters but enforces only a frame of 1 MB,
 * and Fluid's client ignores the announcement. So this client ignores that one value until the service rejects a
 * message with 413, and follows all other limits from the beginning. Thalweg's service enforces exactly what it
 * announces.
 *
 * A batch of more than 32 MiB of UTF-8 is refused with an IllegalArgumentException before anything changes. Edits of
 * one turn that are not in a transaction are split at 716,800 bytes instead.
 *
 * Some documents do not permit grouping and compression (Fluid's compatibility mode 1), and some services do not permit
 * chunks of MIN_CHUNK characters. Their batches consist of one message for each operation, marked at the beginning and
 * the end, with at most 716,800 bytes in total. Each operation then counts as 256 bytes, and three for each of its
 * characters.
 */
public final class OpCompressor {
    /** Decompresses frames within a limit of memory. */
    public interface Meter {
        /** Returns the text in a frame, if there is memory for parsing it. */
        String unpack(byte[] frame) throws ProtocolException;
    }

    /** The only algorithm, with its name in {@code compression}. */
    static final String LZ4 = "lz4";

    /** The number of characters from which Fluid's clients compress messages. */
    static final int COMPRESS_FROM = 614_400;

    /** The number of characters per chunk in Fluid's clients. */
    static final int CHUNK = 204_800;

    /** The maximum size of a decompressed message in bytes. */
    public static final int MAX_UNPACKED = 64 << 20;

    /** If the service's message size does not permit chunks of this size, messages are not split. */
    private static final int MIN_CHUNK = 1_024;

    private static final String PACKED = "packedContents";

    private OpCompressor() {}

    /**
     * Returns the maximum number of characters per chunk for a maximum message size, or 0 if messages cannot be split.
     */
    public static int chunk(int maxMessageSize) {
        int room = Math.min(CHUNK, maxMessageSize - 2 * OutboundMessage.ENVELOPE);
        return room < MIN_CHUNK ? 0 : room;
    }

    /**
     * Compresses an envelope.
     *
     * @param metadata the metadata of the message, or null
     * @param chunk    the maximum number of characters per chunk
     * @return one compressed message, or two or more chunks
     */
    static List<OutboundMessage> pack(String envelope, @Nullable RawJson metadata, int chunk) {
        byte[] packed = Lz4Frame.encode(Utf8.encode("[" + envelope + "]"));
        String contents = "{\"" + PACKED + "\":\"" + Blobs.encode(packed) + "\"}";
        if (contents.length() <= chunk) {
            return List.of(new OutboundMessage(MessageType.OP, RawJson.of(new JsonString(contents)), metadata, LZ4));
        }
        List<OutboundMessage> messages = new ArrayList<>();
        // The service reads the id of a batch only from the metadata of a message.
        boolean named = metadata != null && metadata.text().contains("\"batchId\"");
        int total = (contents.length() + chunk - 1) / chunk;
        for (int id = 1; id <= total; id++) {
            String slice = contents.substring((id - 1) * chunk, Math.min(contents.length(), id * chunk));
            String chunked = "{\"type\":\"chunkedOp\",\"contents\":{\"chunkId\":" + id + ",\"contents\":"
                    + new JsonString(slice).toJson() + ",\"totalChunks\":" + total;
            if (id == total) {
                chunked += ",\"originalCompression\":\"" + LZ4 + "\""
                        + (metadata == null ? "" : ",\"originalMetadata\":" + metadata.text())
                        + ",\"originalType\":\"component\"";
            }
            messages.add(OutboundMessage.of(MessageType.OP, chunked + "}}", id == total && named ? metadata : null));
        }
        return Collections.unmodifiableList(messages);
    }

    /** Returns whether contents are compressed. Some services drop the {@code compression} member of the message. */
    static boolean packed(JsonObject contents) {
        return contents.size() == 1 && contents.has(PACKED);
    }

    /**
     * Returns the text in compressed contents.
     *
     * @throws ProtocolException if the contents are invalid or use another algorithm
     */
    static String unpack(JsonObject contents, @Nullable String compression, @Nullable Meter meter)
            throws ProtocolException {
        if (compression != null && !compression.equals(LZ4)) {
            throw Fault.OPAQUE.exception("compression must be " + LZ4 + ", was " + compression);
        }
        byte[] frame;
        try {
            frame = Blobs.decode(contents.string(PACKED));
        } catch (IllegalArgumentException e) {
            throw new ProtocolException(PACKED + " must be base64: " + e.getMessage());
        }
        return meter == null ? Utf8.decode(Lz4Frame.decode(frame, MAX_UNPACKED)) : meter.unpack(frame);
    }

    /**
     * Returns the envelope in such a text.
     *
     * @throws ProtocolException if the text is invalid
     */
    static JsonObject envelope(String text) throws ProtocolException {
        JsonArray batch = JsonCasts.array(DeepContents.parse(text), PACKED);
        if (batch.size() != 1) {
            // Before grouping existed, the first message of a batch contained the contents of all. Fluid's 2.x clients
            // do not do this.
            throw Fault.OPAQUE.exception(PACKED + " must hold one operation, has " + batch.size());
        }
        return JsonCasts.object(batch.get(0), PACKED);
    }
}
