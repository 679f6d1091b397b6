package dev.thalweg.presence.internal;

/**
 * Identifies a value of an attendee.
 *
 * @param workspace the name of the workspace
 * @param name      the name of the value or map
 * @param key       the key in a map, or an empty string for a single value
 */
record ValueKey(String workspace, String name, String key) {}
