package dev.thalweg.dds.internal;

/** A channel host that lets a DDS do expensive work once for all messages that are processed in one go. */
public interface PostponingHost {
    /**
     * Runs a task after the last of these messages, before the current task of the event loop ends. It runs immediately
     * if no messages are being processed.
     */
    void afterMessages(Runnable work);
}
