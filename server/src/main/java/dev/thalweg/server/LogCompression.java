package dev.thalweg.server;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.CompressingStore;
import java.util.Map;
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
    private static final System.Logger LOG = System.getLogger(LogCompression.class.getName());
    private static final long PAUSE_MILLIS = 5000;
    /* One part of work is followed by nine parts of rest, so that a service at full load compresses later. */
    private static final int REST = 9;
    /* So that a long log delays no other one. */
    private static final int SEGMENTS_PER_TURN = 100;
    /* Each segment costs a commit, so a document that is still being edited waits for this many messages. */
    private static final int MANY_MESSAGES = 250;
    private static final long STOP_MILLIS = 1000;

    /**
     * The sequence numbers that a document had when it was first and last written since its compression.
     *
     * @param recent whether it was written since the previous turn
     */
    private record Written(int first, int last, boolean recent) {
        boolean due() {
            return !recent || last - first >= MANY_MESSAGES;
        }
    }

    private final Map<DocumentKey, Written> edited = new ConcurrentHashMap<>();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final @Nullable Thread thread;
    private volatile boolean stopped;

    /** Starts, unless the store cannot compress. */
    LogCompression(DocumentStore store, ThreadFactory threads) {
        thread = store instanceof CompressingStore compressing ? threads.newThread(() -> run(compressing.compressor()))
                : null;
        if (thread != null) {
            thread.start();
        }
    }

    @Override
    public void sequenced(DocumentKey document, int sequenceNumber) {
        if (thread != null) {
            edited.merge(document, new Written(sequenceNumber, sequenceNumber, true),
                    (earlier, now) -> new Written(earlier.first(), sequenceNumber, true));
        }
    }

    private void run(CompressingStore.Compressor compressor) {
        try {
            boolean last = false;
            while (!last) {
                last = stopping.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
                for (Map.Entry<DocumentKey, Written> entry : Map.copyOf(edited).entrySet()) {
                    Written written = entry.getValue();
                    if (last || written.due()) {
                        edited.remove(entry.getKey());
                        compress(compressor, entry.getKey());
                    } else {
                        edited.replace(entry.getKey(), written, new Written(written.first(), written.last(), false));
                    }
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
                var unused = stopping.await((System.nanoTime() - start) * REST, TimeUnit.NANOSECONDS);
                if (!more) {
                    return;
                }
            }
            edited.put(document, new Written(0, MANY_MESSAGES, true));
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
