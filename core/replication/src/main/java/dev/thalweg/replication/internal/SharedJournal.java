package dev.thalweg.replication.internal;

import dev.thalweg.replication.Journal;

/**
 * A journal to whose streams other processes append as well, so that its user must expect new records at any time.
 *
 * <p>A user loads a stream by calling {@link #snapshot} first. If another process then deletes the stream, it appears
 * to be truncated up to the highest version and rejects changes until it is loaded again, even if it has new records by
 * then. So the records of two documents with the same name are never mixed.
 */
public interface SharedJournal extends Journal {}
