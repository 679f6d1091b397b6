package dev.thalweg.platform.internal;

import dev.thalweg.bytes.Utf8;
import org.jspecify.annotations.Nullable;

/**
 * How long to wait for a peer before the connection counts as lost. Large messages get more time, for slow connections.
 */
public final class Timeouts {
    /** The maximum time in milliseconds without any byte of an expected response. */
    public static final double SILENCE_MILLIS = 30_000;
    /** 48 kbit/s, the rate of a throttled mobile connection. */
    private static final double BYTES_PER_MILLISECOND = 6;

    private Timeouts() {}

    /** Returns the maximum time in milliseconds for transferring this many bytes. */
    public static double transfer(double bytes) {
        return bytes / BYTES_PER_MILLISECOND;
    }

    /**
     * Returns the maximum time in milliseconds until the first byte of a response, which includes sending the request
     * body.
     */
    public static double response(@Nullable String body) {
        return SILENCE_MILLIS + (body == null ? 0 : transfer(Utf8.length(body)));
    }
}
