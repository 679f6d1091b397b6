package dev.thalweg.dds.internal;

/** Finds the operations behind a point of the history that contain what had been deleted before that point. */
/*
 * An erasure deletes the history before a point, and with it the content that had been deleted by then. But a later
 * operation can have a copy of that content: one that edits a removed node of a tree, or moves something out of it,
 * contains the whole node. So the service loads the state at the point, applies the later messages, and asks here
 * whether they would keep anything that is to be erased. RepeatedTrees is the implementation for trees.
 *
 * The invariant is that after each call of `applied`, `last` counts only content that has not been in the document
 * since it was repeated. Content that has returned is a part of the later history, and need not be erased.
 *
 * Ada removes a card with the message 10, and the point is 11. The message 12 is Bob's, and moves a task out of the
 * removed card. It has a copy of the card, so `last` returns 12, and no erasure before that point erases the card. If
 * Ada's undo brings the card back with the message 13, `last` returns 0 again.
 */
public interface RepeatedContent {
    /** Called after each message behind the point has been applied. */
    void applied(int sequenceNumber);

    /** Returns the sequence number of the last such operation whose content has not returned, or 0 if there is none. */
    int last();
}
