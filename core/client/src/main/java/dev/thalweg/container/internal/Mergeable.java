package dev.thalweg.container.internal;

import dev.thalweg.container.Container;
import dev.thalweg.platform.Outcome;

/** An application's draft: a private copy of a document, which connects only to send all its edits as one batch. */
public interface Mergeable {
    /** Returns the copy. */
    Container container();

    /** Returns whether a merge has begun and has not failed. The copy accepts no edits then. */
    boolean merging();

    /**
     * Sends the edits. The container is closed after a success, and keeps its edits after a failure.
     *
     * @param ifUnchanged whether the merge fails with code 409 if the document has an edit after the draft's point
     * @param outcome     receives the sequence number of the batch, or without edits that of the copy
     * @throws IllegalStateException if the container is closed, during another merge, and during a transaction
     */
    void merge(boolean ifUnchanged, Outcome<Integer> outcome);
}
