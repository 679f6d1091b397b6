package dev.thalweg.server.internal.session;

import dev.thalweg.server.storage.DocumentKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;

/** A number of places, of which one document can have only some. They are given in the order of the calls. Thread-safe. */
final class Places {
    /** The places that a document may still take. */
    private static final class Share {
        final Semaphore free;
        /* The callers that have a place or wait for one. Guarded by the map. */
        int callers;

        Share(int places) {
            free = new Semaphore(places, true);
        }
    }

    private final Semaphore free;
    private final int perDocument;
    private final Map<DocumentKey, Share> shares = new HashMap<>();

    Places(int places, int perDocument) {
        free = new Semaphore(places, true);
        this.perDocument = perDocument;
    }

    /** Waits for a place. */
    void take(DocumentKey document) {
        Share share;
        synchronized (shares) {
            share = shares.computeIfAbsent(document, absent -> new Share(perDocument));
            share.callers++;
        }
        share.free.acquireUninterruptibly();
        free.acquireUninterruptibly();
    }

    /** Gives back a place, on any thread. */
    void release(DocumentKey document) {
        free.release();
        synchronized (shares) {
            Share share = Objects.requireNonNull(shares.get(document));
            share.free.release();
            if (--share.callers == 0) {
                shares.remove(document);
            }
        }
    }
}
