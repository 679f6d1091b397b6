package dev.thalweg.wire.internal;

/**
 * The timing and limits that an Engine.IO server announces when a connection opens.
 *
 * @param pingInterval milliseconds between pings, at least 1
 * @param pingTimeout  milliseconds within which a ping must be answered, at least 1
 * @param maxPayload   the maximum length of a frame in bytes, at least 1
 */
public record SocketIoTiming(int pingInterval, int pingTimeout, int maxPayload) {
    /** The values of tinylicious: 25 s, 20 s, 1,000,000 bytes. */
    public static final SocketIoTiming DEFAULT = new SocketIoTiming(25_000, 20_000, 1_000_000);

    public SocketIoTiming {
        if (pingInterval < 1 || pingTimeout < 1 || maxPayload < 1) {
            throw new IllegalArgumentException("timing must be positive, was " + pingInterval + ", " + pingTimeout
                    + " and " + maxPayload);
        }
    }
}
