package dev.thalweg.richtext.internal.markup;

/** A template tag that an edit has damaged in a way that its user cannot see. */
public record BrokenTag(String source, Damage damage) {
    /** What has happened to the tag. */
    public enum Damage {
        /** It has another source or place, although the user has not touched it. */
        DISPLACED,
        /** It was pasted as text, with escaped characters or without its end. */
        ESCAPED,
        /** The tag that begins its section is missing, or stands behind it. */
        UNPAIRED
    }
}
