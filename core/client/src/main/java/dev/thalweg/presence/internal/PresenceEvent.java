package dev.thalweg.presence.internal;

/** An event of {@link Presence}. */
public sealed interface PresenceEvent {
    /** An attendee has connected or reconnected. */
    record AttendeeConnected(Attendee attendee) implements PresenceEvent {}

    /** An attendee has disconnected. Its values remain readable for {@value Presence#FORGET_MILLIS} milliseconds. */
    record AttendeeDisconnected(Attendee attendee) implements PresenceEvent {}

    /** An attendee did not reconnect in time. It and its values were removed. */
    record AttendeeForgotten(Attendee attendee) implements PresenceEvent {}

    /**
     * A value of an attendee was set or deleted, or has expired.
     *
     * @param key the key in a map, or an empty string for a single value
     */
    record ValueChanged(Attendee attendee, String workspace, String name, String key) implements PresenceEvent {}
}
