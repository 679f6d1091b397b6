package dev.thalweg.dds.internal;

/** Finds the operations that contain what had been deleted from a data structure before a point. */
public interface RepeatedContent {
    /** Called after each message behind that point has been applied. */
    void applied(int sequenceNumber);

    /** Returns the sequence number of the last such operation whose content has not returned, or 0 if there is none. */
    int last();
}
