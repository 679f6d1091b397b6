package dev.thalweg.spring.internal.rows.transaction;

import dev.thalweg.server.storage.DocumentKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Limits the writes of each document of a link, and runs what follows their commits in order. Thread-safe. */
final class WriteOrder {
    /* One runs its listeners, while the next is saved. That one then keeps its connection until it has its turn. */
    private static final int MAX_WRITES = 2;
    private static final int MAX_DOUBLINGS = 6;
    /* Until then, a listener slows down the application's edits, or a job would take all connections. */
    private static final long BLOCKING_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CHECK_MILLIS = 250;

    private static final class Writes {
        final List<Turn> admitted = new ArrayList<>();
        final List<Turn> committing = new ArrayList<>();
        /* Those whose transaction was ended, and whose hook has not returned. */
        final List<Turn> overdue = new ArrayList<>();
        long pausedUntil = System.nanoTime();

        boolean isBlockedByListener() {
            Long since = committing.isEmpty() ? null : committing.getFirst().listeningSince;
            return since != null && System.nanoTime() - since > BLOCKING_NANOS;
        }
    }

    private final Map<DocumentKey, Writes> documents = new HashMap<>();
    private final long pauseNanos;

    /** @param pauseMillis the first pause of a document whose hooks do not return */
    WriteOrder(long pauseMillis) {
        pauseNanos = TimeUnit.MILLISECONDS.toNanos(pauseMillis);
    }

    /**
     * Waits until a document may begin a further write. The caller must close the result.
     *
     * @param passesListener whether the running listener may be waiting for this write, which then exceeds the limit
     */
    synchronized Turn admit(DocumentKey document, boolean passesListener) throws InterruptedException {
        while (true) {
            Writes writes = documents.computeIfAbsent(document, absent -> new Writes());
            long pause = writes.pausedUntil - System.nanoTime();
            boolean isFull = writes.admitted.size() >= MAX_WRITES;
            if (pause > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, pause);
            } else if (isFull && !(passesListener && writes.isBlockedByListener())) {
                wait(CHECK_MILLIS);
            } else {
                writes.admitted.add(new Turn(document, writes, isFull));
                return writes.admitted.getLast();
            }
        }
    }

    /** The place of one write among those of its document. */
    final class Turn implements AutoCloseable {
        final boolean exceedsLimit;
        private final DocumentKey document;
        private final Writes writes;
        private @Nullable Long listeningSince;

        private Turn(DocumentKey document, Writes writes, boolean exceedsLimit) {
            this.exceedsLimit = exceedsLimit;
            this.document = document;
            this.writes = writes;
        }

        /** Call it before the commit, while the lock of the root still keeps the next write from committing. */
        void commits() {
            synchronized (WriteOrder.this) {
                if (!writes.committing.contains(this)) {
                    writes.committing.add(this);
                }
            }
        }

        /**
         * Waits until the writes that have committed earlier are closed.
         *
         * @param givesUp is asked from time to time
         * @return false if it has given up
         */
        boolean awaitEarlier(BooleanSupplier givesUp) {
            boolean interrupted = false;
            boolean isFirst;
            synchronized (WriteOrder.this) {
                while (writes.committing.indexOf(this) > 0 && !givesUp.getAsBoolean()) {
                    try {
                        WriteOrder.this.wait(CHECK_MILLIS);
                    } catch (InterruptedException e) {
                        interrupted = true;
                    }
                }
                isFirst = writes.committing.indexOf(this) <= 0;
                listeningSince = System.nanoTime();
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
            return isFirst;
        }

        /**
         * Makes room for another write, although the hook of this one goes on. Each such hook occupies a thread, and
         * perhaps a connection of its own, so further attempts become rarer until one returns.
         */
        void overdue() {
            synchronized (WriteOrder.this) {
                if (writes.admitted.remove(this)) {
                    int doublings = Math.min(writes.overdue.size(), MAX_DOUBLINGS);
                    writes.pausedUntil = System.nanoTime() + pauseNanos * ((1L << doublings) - 1);
                    writes.overdue.add(this);
                    WriteOrder.this.notifyAll();
                }
            }
        }

        /** Call it once. */
        @Override
        public void close() {
            synchronized (WriteOrder.this) {
                writes.admitted.remove(this);
                writes.committing.remove(this);
                if (writes.overdue.remove(this)) {
                    writes.pausedUntil = System.nanoTime();
                }
                if (writes.admitted.isEmpty() && writes.overdue.isEmpty()) {
                    documents.remove(document);
                }
                WriteOrder.this.notifyAll();
            }
        }
    }
}
