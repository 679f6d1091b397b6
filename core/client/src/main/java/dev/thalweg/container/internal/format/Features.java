package dev.thalweg.container.internal.format;

/**
 * The message features that a document permits. Its schema guarantees that all its clients support them.
 *
 * @param grouping    whether several operations can be sent as one message
 * @param compression whether messages can be compressed and split into chunks; requires grouping
 */
public record Features(boolean grouping, boolean compression) {
    /** The features of a new document. */
    static final Features ALL = new Features(true, true);

    static final Features NONE = new Features(false, false);
}
