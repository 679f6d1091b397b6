package dev.thalweg.platform.internal;

import dev.thalweg.platform.Http;

/** The requests that a healthy service may take longer to answer. */
public final class SlowRequests {
    /* After a restart of its database, the service waits a minute for the right to delete from its bucket. */
    private static final double ERASURE_MILLIS = 90_000;

    private SlowRequests() {}

    /** Returns how many milliseconds a client waits for a response in addition to the usual time. */
    public static double extraMillis(Http.Request request) {
        return request.url().endsWith("/history/erase") ? ERASURE_MILLIS : 0;
    }
}
