package dev.thalweg.embedded;

import dev.thalweg.embedded.internal.PendingEdits;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.internal.SafeLog;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls one listener on threads of its own. A document is in the queue at most once, so a slow listener delays nobody
 * and needs no memory per edit. Tenants take turns, and each has one call at a time.
 */
final class EditQueue {
    private static final System.Logger LOG = SafeLog.of(EmbeddedService.class);

    private final Consumer<? super DocumentEdited> listener;
    private final List<Thread> threads;
    /* By tenant, and then in the order of their first edits. Guarded by this, like the fields below. */
    private final LinkedHashMap<String, Map<PendingEdits.Key, PendingEdits>> waiting = new LinkedHashMap<>();
    /* The tenants for which the listener is being called. */
    private final Set<String> calling = new HashSet<>();
    private boolean stopped;

    private EditQueue(Consumer<? super DocumentEdited> listener, int count) {
        this.listener = listener;
        threads = Stream.generate(() -> Thread.ofPlatform().name("thalweg-edits").daemon().unstarted(this::run))
                .limit(count).toList();
    }

    /** @param threads for how many tenants the listener is called at the same time */
    static EditQueue start(Consumer<? super DocumentEdited> listener, int threads) {
        EditQueue queue = new EditQueue(Objects.requireNonNull(listener, "listener"), threads);
        queue.threads.forEach(Thread::start);
        return queue;
    }

    synchronized void add(DocumentEdited edits) {
        PendingEdits.Key key = PendingEdits.Key.of(edits);
        PendingEdits earlier = waiting.getOrDefault(key.tenantId(), Map.of()).get(key);
        if (earlier != null) {
            earlier.add(edits);
        } else if (!stopped) {
            waiting.computeIfAbsent(key.tenantId(), tenant -> new LinkedHashMap<>()).put(key, new PendingEdits(edits));
            notifyAll();
        }
    }

    private void run() {
        for (DocumentEdited edits = take(); edits != null; edits = take()) {
            try {
                listener.accept(edits);
            } catch (Throwable e) {
                // Also errors, such as a failed assertion: nobody would notice that this thread has ended.
                LOG.log(System.Logger.Level.ERROR, "A listener has failed for " + edits, e);
            }
            // An interrupt that the listener has left must not fail its next call.
            Thread.interrupted();
            synchronized (this) {
                calling.remove(edits.tenantId());
                notifyAll();
            }
        }
    }

    private synchronized @Nullable DocumentEdited take() {
        String tenant = nextTenant();
        while (tenant == null && !stopped) {
            try {
                wait();
            } catch (InterruptedException e) {
                LOG.log(System.Logger.Level.DEBUG, "The thread of a listener ends only with its subscription", e);
            }
            tenant = nextTenant();
        }
        if (tenant == null) {
            // The threads that are still calling take the rest of their tenants' edits.
            return null;
        }
        calling.add(tenant);
        Map<PendingEdits.Key, PendingEdits> documents = Objects.requireNonNull(waiting.remove(tenant));
        DocumentEdited next = Objects.requireNonNull(documents.remove(documents.keySet().iterator().next())).merged();
        if (!documents.isEmpty()) {
            waiting.put(next.tenantId(), documents);
        }
        return next;
    }

    private @Nullable String nextTenant() {
        return waiting.keySet().stream().filter(tenant -> !calling.contains(tenant)).findFirst().orElse(null);
    }

    /** Waits until all edits are handled, at most until a time of {@link System#nanoTime}. */
    synchronized void catchUp(long end) throws InterruptedException {
        // A listener that closes the service would wait for itself.
        while ((!calling.isEmpty() || !waiting.isEmpty()) && !stopped && end - System.nanoTime() > 0
                && !isOwnThread()) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
    }

    /** Returns whether the caller is the listener. */
    boolean isOwnThread() {
        return threads.contains(Thread.currentThread());
    }

    /** Ends the threads after the calls for the documents that are waiting. */
    synchronized void finish() {
        stopped = true;
        notifyAll();
    }

    /** Ends the threads after their current calls. Returns the ids of the documents that were waiting. */
    synchronized List<String> stop() {
        finish();
        List<String> missed = waiting.values().stream().flatMap(documents -> documents.keySet().stream())
                .map(PendingEdits.Key::documentId).toList();
        waiting.clear();
        return missed;
    }
}
