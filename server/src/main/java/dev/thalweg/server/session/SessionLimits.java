package dev.thalweg.server.session;

import dev.thalweg.sequencing.SequencerLimits;

/**
 * The limits of one document. Times are in milliseconds.
 *
 * @param maxMessageSize characters of one submitted message or signal
 * @param maxConnections connections to one document
 * @param noopMillis time until a new minimum sequence number is sent without an operation
 * @param writerIdleMillis time without a message until a writer that is behind an edit leaves the quorum
 * @param sessionIdleMillis time until a document without connections is unloaded
 * @param messagesPerCheckpoint messages between two checkpoints of the sequencer's state
 */
public record SessionLimits(
        int maxMessageSize,
        int maxConnections,
        int noopMillis,
        int writerIdleMillis,
        int sessionIdleMillis,
        int messagesPerCheckpoint) {
    /** 1 Mi characters, 10,000 connections, 250 ms, 5 minutes, 30 seconds, 1,000 messages. */
    public static final SessionLimits DEFAULT = new SessionLimits(SequencerLimits.DEFAULT.maxMessageSize(), 10_000,
            250, 300_000, 30_000, 1000);

    public SessionLimits {
        if (maxMessageSize < 1 || maxConnections < 1 || noopMillis < 1 || writerIdleMillis < 1
                || sessionIdleMillis < 1 || messagesPerCheckpoint < 1) {
            throw new IllegalArgumentException("limits must be at least 1");
        }
    }

    /** Returns a copy with another limit for connections. */
    public SessionLimits withMaxConnections(int count) {
        return new SessionLimits(maxMessageSize, count, noopMillis, writerIdleMillis, sessionIdleMillis,
                messagesPerCheckpoint);
    }

    /** Returns a copy with another limit for messages. */
    public SessionLimits withMaxMessageSize(int characters) {
        return new SessionLimits(characters, maxConnections, noopMillis, writerIdleMillis, sessionIdleMillis,
                messagesPerCheckpoint);
    }

    /** Returns a copy with other idle times. */
    public SessionLimits withIdle(int writerMillis, int sessionMillis) {
        return new SessionLimits(maxMessageSize, maxConnections, noopMillis, writerMillis, sessionMillis,
                messagesPerCheckpoint);
    }
}
