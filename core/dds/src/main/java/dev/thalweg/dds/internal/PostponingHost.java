package dev.thalweg.dds.internal;

/** A channel host that lets a DDS do expensive work once for all messages that are processed in one go. */
public interface PostponingHost {
    /**
     * Runs a task after the last of these messages, or immediately if no messages are being processed. If that takes
     * long, other tasks of the event loop can run before.
     */
    void afterMessages(Runnable work);
}
