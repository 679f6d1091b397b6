package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.spring.internal.rows.LinkedTables;

/** The connections that JPA's open-in-view keeps for the request of this thread. */
public final class RequestConnections {
    private RequestConnections() {}

    /** Returns those that are idle to their pools. Call it before waiting for a thread that needs one. */
    public static void release() {
        if (LinkedTables.HAS_JPA) {
            OpenInView.releaseConnections();
        }
    }
}
