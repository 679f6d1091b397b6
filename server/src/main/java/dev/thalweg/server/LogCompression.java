package dev.thalweg.server;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.CompressingStore;
import dev.thalweg.server.storage.internal.ServerStore;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Compresses the logs of documents that are being edited, in the background. */
/*
 * A message is written uncompressed, because it must be stored before it is broadcast and compresses well only together
 * with others. What is left when the service stops is compressed after the next edit of its document.
 */
final class LogCompression implements ServerMonitor, AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(LogCompression.class);
    private static final long PAUSE_MILLIS = 5000;
    /* One part of work is followed by nine parts of rest, so that a service at full load compresses later. */
    private static final int REST = 9;
    /* So that a long log delays no other one. */
    private static final int SEGMENTS_PER_TURN = 100;
    private static final long STOP_MILLIS = 1000;

    private final Set<DocumentKey> edited = ConcurrentHashMap.newKeySet();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final @Nullable Thread thread;
    private volatile boolean stopped;

    /** Starts, unless the store cannot compress. */
    LogCompression(ServerStore store, ThreadFactory threads) {
        CompressingStore.Compressor compressor = store.compressor();
        thread = compressor == null ? null : threads.newThread(() -> run(compressor));
        if (thread != null) {
            thread.start();
        }
    }

    @Override
    public void sequenced(DocumentKey document, int sequenceNumber) {
        if (thread != null) {
            edited.add(document);
        }
    }

    private void run(CompressingStore.Compressor compressor) {
        try {
            boolean last = false;
            while (!last) {
                last = stopping.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
                for (DocumentKey document : List.copyOf(edited)) {
                    edited.remove(document);
                    compress(compressor, document);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void compress(CompressingStore.Compressor compressor, DocumentKey document) throws InterruptedException {
        try {
            for (int count = 0; count < SEGMENTS_PER_TURN; count++) {
                long start = System.nanoTime();
                boolean more = !stopped && compressor.compress(document);
                var _ = stopping.await((System.nanoTime() - start) * REST, TimeUnit.NANOSECONDS);
                if (!more) {
                    return;
                }
            }
            edited.add(document);
        } catch (StoreException e) {
            // Nothing is lost, and a store that fails is reported by its writes.
            LOG.log(System.Logger.Level.DEBUG, "The operations of " + document + " stay uncompressed", e);
        }
    }

    /** Compresses for up to a second more, and stops. */
    @Override
    public void close() {
        stopping.countDown();
        try {
            if (thread != null) {
                thread.join(STOP_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        stopped = true;
    }
}
