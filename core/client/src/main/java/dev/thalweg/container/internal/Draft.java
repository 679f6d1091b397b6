package dev.thalweg.container.internal;

import dev.thalweg.container.Container;
import dev.thalweg.protocol.SequencedMessage;

/** A document without a connection, which makes one edit that only a {@link Replica} in the same state applies. */
public interface Draft {
    /** Returns the state, which accepts edits. */
    Container container();

    /** Applies the next message of the log. Call it only before the edit. */
    void apply(SequencedMessage message);

    /** Chooses the id of the next channel or data store that is created. */
    void nextId(String id);

    /**
     * Makes the edit, and returns it as the next message of the document.
     *
     * @param later a later state. The data stores that the edit has added get the aliases that they have there
     * @throws EditTooLarge if it is larger than a transaction may be
     */
    SequencedMessage edit(Runnable edits, Container later);
}
