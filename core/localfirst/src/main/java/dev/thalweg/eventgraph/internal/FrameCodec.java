package dev.thalweg.eventgraph.internal;

import dev.thalweg.json.ProtocolException;

/**
 * Encodes and decodes the binary messages of one connection. Each direction has a table of the agents that were named
 * so far, so the other side must read all messages in the order in which they were written.
 *
 * <p>Not thread-safe.
 */
public interface FrameCodec {
    /** Encodes the next message to the other side. */
    byte[] write(SyncFrame frame);

    /**
     * Decodes the next message from the other side.
     *
     * @param maxOperations the largest number of operations, which limits the memory of the result
     * @throws ProtocolException if the message is invalid; later ones cannot be read then
     */
    SyncFrame read(byte[] bytes, int maxOperations) throws ProtocolException;
}
