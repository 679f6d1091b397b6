package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the compressed ids of a document, as Fluid's ID compressor does. It applies the sequenced allocations of all
 * clients; {@link DocumentIds} makes those of this client.
 */
/*
 * This is an interface so that TeaVM can omit the implementation from programs that use
 * `ChannelTypes.withoutIdCompressor`.
 */
public interface IdCompressor {
    /** Returns the sequence number of the last allocation, or 0 if there was none. */
    int changedAt();

    /** Loads the state from a summary. If it cannot be read, it is kept unchanged, and all allocations are rejected. */
    void loadOrGiveUp(@Nullable String text);

    /**
     * Applies an allocation.
     *
     * @throws ProtocolException if it is invalid or out of order, or if an earlier one was; the owners of ids are
     *                           unknown from then on
     */
    void allocate(JsonObject allocation, int sequenceNumber) throws ProtocolException;

    /** Returns the state in the summary format. */
    String write();

    /** Returns a text that is equal for compressors with the same allocations, or null if they are unknown. */
    @Nullable
    String allocations();

    /** Returns a new compressor, or null if the program has none. */
    static @Nullable IdCompressor of(Source source) {
        return source.newCompressor();
    }

    /** The superclass of {@code ChannelTypes}. */
    abstract class Source {
        /** See {@link IdCompressor#of}. */
        protected abstract @Nullable IdCompressor newCompressor();
    }
}
