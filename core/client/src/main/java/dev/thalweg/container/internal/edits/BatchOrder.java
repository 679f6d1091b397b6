package dev.thalweg.container.internal.edits;

/** How a container makes its batches. Their order tells who waits for one that is rejected. */
public interface BatchOrder {
    /** Returns the number of the batch with the latest edit. */
    int latest();

    /** Returns the number of the batch whose rejection is being reported, or 0 if an earlier container has made it. */
    int rejected();

    /** Sets for how long the edits of a string are collected in one batch. With 0, each turn has its own. */
    void setTypingInterval(int millis);

    /** Sends the edits that wait for the end of the typing interval. */
    void sendTyping();
}
