package dev.thalweg.jvm.journal.internal;

/**
 * A stream that has only a snapshot.
 *
 * @param version of the snapshot, and the number of truncated records
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StreamStart(String stream, int version, byte[] snapshot) {}
