package dev.thalweg.container.internal.replica;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.container.internal.format.OpCompressor;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.lz4.internal.Lz4Frame;
import dev.thalweg.protocol.SequencedMessage;
import java.util.function.LongConsumer;

/**
 * Adds up the {@linkplain MemoryEstimate estimated} memory of messages, each part before it is decoded. Its methods throw
 * {@link ReplicaTooLarge} above a limit.
 */
final class DecodingCost implements OpCompressor.Meter {
    /** What a decompressed byte takes until it is parsed: itself, and its copies in the text and in a value. */
    static final int PER_UNPACKED_BYTE = 3;

    /* A single character beyond ASCII can double these copies. */
    private static final int PER_WIDE_BYTE = 5;

    private final long limit;
    private final LongConsumer needs;
    private long bytes;

    /** @param needs receives the bytes that are needed so far */
    DecodingCost(long limit, LongConsumer needs) {
        this.limit = limit;
        this.needs = needs;
    }

    /** Returns the estimate for what the replica keeps of the messages. */
    long bytes() {
        return bytes;
    }

    void add(SequencedMessage message) {
        bytes = require(bytes + MemoryEstimate.of(message));
    }

    @Override
    public String unpack(byte[] frame) throws ProtocolException {
        int length = Lz4Frame.length(frame, OpCompressor.MAX_UNPACKED);
        var unused = require((long) PER_UNPACKED_BYTE * length);
        byte[] content = Lz4Frame.decode(frame, length);
        if (!isAscii(content)) {
            unused = require((long) PER_WIDE_BYTE * length);
        }
        String text = Utf8.decode(content);
        bytes = require(bytes + MemoryEstimate.of(text));
        return text;
    }

    private static boolean isAscii(byte[] content) {
        for (byte each : content) {
            if (each < 0) {
                return false;
            }
        }
        return true;
    }

    private long require(long estimate) {
        if (estimate > limit) {
            throw new ReplicaTooLarge(estimate, limit);
        }
        needs.accept(estimate);
        return estimate;
    }
}
