package dev.thalweg.sync.internal;

/** Follows a push that adds events to the document of a hub. Called on the thread of the hub; must not throw. */
public interface PushObserver {
    /** Does nothing. */
    PushObserver NONE = new PushObserver() {};

    /** Called before the events are written, with the number of events that the document had without them. */
    default void storing(int events) {}

    /** Called when they are durable and before the broadcast, with the number of events of the document. */
    default void stored(int events) {}
}
