package dev.thalweg.sequencing.internal;

/**
 * The limits for messages of clients.
 *
 * @param maxMessageSize the maximum total length of a message's {@code contents} and {@code metadata} in characters, at
 *                       least 1. A JSON escape sequence counts as one character
 */
public record SequencerLimits(int maxMessageSize) {
    /**
     * 1 Mi characters. Fluid's services announce 16384, but Fluid's clients exceed it: they send up to 700 kB in one
     * message before they compress it, and chunks of 200 kB afterwards.
     */
    public static final SequencerLimits DEFAULT = new SequencerLimits(1024 * 1024);

    public SequencerLimits {
        if (maxMessageSize < 1) {
            throw new IllegalArgumentException("maxMessageSize must be at least 1, was " + maxMessageSize);
        }
    }
}
