package dev.thalweg.container.internal.edits;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.internal.format.DocumentMetadata;
import dev.thalweg.container.internal.format.OpCompressor;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.dds.Listener;
import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.ServiceConfiguration;
import org.jspecify.annotations.Nullable;

/** How large operations and batches may be, given what the service and the document permit. */
public final class BatchLimits {
    /**
     * The maximum size of a batch before its compression: half of what clients decompress, because a batch can grow
     * when it is resubmitted.
     */
    private static final int MAX_PACKED_BYTES = OpCompressor.MAX_UNPACKED / 2;

    /** Receives the envelope of each edit before it is made, and can refuse it by throwing. */
    public @Nullable Listener<String> meter;
    private final DocumentMetadata metadata;
    /* In characters: the limit that the service has announced, and the one that applies. */
    private int announced;
    private int maxMessageSize;
    /* Whether the service has shown that it enforces its limit. That holds for all later connections. */
    private boolean enforced;

    public BatchLimits(ContainerOptions options, DocumentMetadata metadata) {
        this.metadata = metadata;
        limit(options.maxMessageSize());
    }

    /** Sets the maximum message size that the service has announced. */
    public void limit(int characters) {
        announced = characters;
        maxMessageSize = enforced || characters != ServiceConfiguration.DEFAULT.maxMessageSize()
                ? characters
                : OutboundMessage.MAX_BATCH_BYTES;
    }

    /**
     * Called when the service has rejected a message as too large. Until then, the limit that Fluid's services announce
     * is ignored: they do not enforce it, and Fluid's clients exceed it.
     */
    public void enforceLimit() {
        enforced = true;
        limit(announced);
    }

    /** Throws an {@link IllegalArgumentException} if an operation is too large to be sent in any form. */
    void requireFits(String envelope, Outbox outbox) {
        if (meter != null) {
            meter.on(envelope);
        }
        boolean packs = canCompress();
        int limit = maxBatchBytes();
        int most = Outbox.bytes(envelope);
        if (!packs && most > maxMessageSize && OutboundMessage.characters(envelope) > maxMessageSize) {
            throw new EditTooLarge(
                    "the operation needs a message of " + OutboundMessage.characters(envelope)
                            + " characters, but the service accepts at most " + maxMessageSize);
        }
        if (most > limit && OutboundMessage.bytes(envelope) > limit) {
            throw new EditTooLarge("the operation needs a message of " + OutboundMessage.bytes(envelope)
                    + " bytes, but the limit is " + limit);
        }
        // The exact size takes a pass over the text.
        int total = outbox.inBatch() && outbox.bytes() + most > limit ? outbox.bytes() + bytesInBatch(envelope) : 0;
        if (total > limit) {
            throw new EditTooLarge(
                    "the batch needs " + total + " bytes with this operation, but the limit is " + limit);
        }
    }

    /** Returns what an operation adds to the size of a batch. In a compressed group, it is neither escaped nor a message. */
    public int bytesInBatch(String envelope) {
        return canCompress() && metadata.allowed().grouping()
                ? Utf8.length(envelope) + OutboundMessage.GROUP_MEMBER
                : Outbox.bytes(envelope);
    }

    /** Returns the maximum size of a batch, as counted by {@link #bytesInBatch}. */
    public int maxBatchBytes() {
        return canCompress() ? MAX_PACKED_BYTES : OutboundMessage.MAX_BATCH_BYTES;
    }

    boolean canCompress() {
        return metadata.allowed().compression() && OpCompressor.chunk(maxMessageSize) > 0;
    }

    /**
     * Returns the messages of a batch.
     *
     * @param forRules further metadata of the first message, or null
     */
    OutboundMessage.Batch encode(PendingBatch batch, @Nullable JsonObject forRules) {
        return OutboundMessage.batch(batch.operations, batch.batchId, batch.parts.size(), maxMessageSize,
                metadata.allowed(), forRules);
    }
}
