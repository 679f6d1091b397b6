package dev.thalweg.server.internal.sync;

import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.HubSettings;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.PushObserver;
import dev.thalweg.sync.internal.ServiceId;
import dev.thalweg.sync.internal.SocketJoin;
import dev.thalweg.sync.internal.SyncRequests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The local-first documents of a service. Each is loaded on demand, and unloaded when it has been unused for a while or
 * its memory is needed. Tasks of one document run in order, those of different documents concurrently.
 */
/*
 * Everything that can change a document or respond to a client is a task of that document: requests, messages, and
 * outcomes of the journal. A document without tasks, subscribed clients and pending journal calls equals its persisted
 * state and can be unloaded immediately.
 */
public final class SyncService implements SyncHost {
    /* Unloaded documents whose names and latest departures are remembered. */
    private static final int MAX_NAMES = 1000;
    private static final EphemeralState NOBODY = new EphemeralState(Map.of(), Map.of());
    /* Each document in use is compared with the journal this often, but at most 100 documents in a second. */
    private static final long REFRESH_MILLIS = 2000;
    private static final long REFRESH_MILLIS_PER_DOCUMENT = 10;
    private static final int MAX_THREADS = 32;
    private static final int MAX_TENANT_THREADS = 16;

    private final SyncLimits limits;
    private final HubSettings settings;
    private final DocumentQueues queues;
    private final Journal journal;
    private final ServiceId id;
    private final ServerMonitor monitor;
    private final long maxIdleMillis;
    private final Object journalLock = new Object();
    /* Guarded by this, like the fields below. */
    private final Map<DocumentKey, OpenDocument> used = new HashMap<>();
    /* Loaded but unused documents, in the order in which they became unused. */
    private final Map<DocumentKey, OpenDocument> idle = new LinkedHashMap<>();
    /* The remembered departures of unloaded documents. */
    private final Map<DocumentKey, EphemeralState> unloaded = new LinkedHashMap<>();
    private final MemoryUse memory;
    private boolean stopping;
    private boolean stopped;
    private volatile @Nullable Failure standby;
    private volatile BiConsumer<DocumentKey, String> creating = (key, user) -> {};

    /**
     * Creates a service without open documents.
     *
     * @param journals opens the journal; its outcomes must arrive on the executor it is given
     * @param entries validates signed entries
     */
    public SyncService(Function<Executor, Journal> journals, SyncLimits limits, EntryCheck entries) {
        this(journals, ResourceLimits.DEFAULT.with(limits), entries, task -> {
            Thread made = new Thread(task, "thalweg-sync");
            made.setDaemon(true);
            return made;
        });
    }

    /**
     * Creates a service with all limits.
     *
     * @param threads creates the threads that work on documents
     */
    public SyncService(Function<Executor, Journal> journals, ResourceLimits limits, EntryCheck entries,
            ThreadFactory threads) {
        this(journals, limits, entries, threads, ServerMonitor.NONE);
    }

    /** Creates a service with all limits that reports edits to a monitor. */
    public SyncService(Function<Executor, Journal> journals, ResourceLimits limits, EntryCheck entries,
            ThreadFactory threads, ServerMonitor monitor) {
        this.monitor = monitor;
        this.limits = limits.sync();
        settings = HubSettings.DEFAULT.withLimits(this.limits).withEntryCheck(entries)
                .withPresence(SyncRequests.PRESENCE)
                .withPresenceSize(limits.getInt(Limit.MAX_PRESENCE), limits.getInt(Limit.MAX_CLIENT_PRESENCE));
        memory = new MemoryUse(limits);
        maxIdleMillis = limits.get(Limit.DOCUMENT_IDLE_TIME);
        queues = new DocumentQueues(MAX_THREADS, MAX_TENANT_THREADS, threads);
        journal = journals.apply(this::withJournalLock);
        id = new ServiceId(journal, this::withJournalLock, () -> UUID.randomUUID().toString());
        // Created now, so that even the first backup has it.
        id.get(Outcome.ignored());
        Thread cleaner = threads.newThread(this::unloadUnused);
        cleaner.setName("thalweg-sync-unload");
        cleaner.start();
    }

    private void withJournalLock(Runnable task) {
        synchronized (journalLock) {
            task.run();
        }
    }

    /**
     * Returns the journal stream of a document. Its name joins tenant and document with a slash, so a service rejects
     * tenants of which one is the prefix of another in this sense.
     *
     * @throws IllegalArgumentException if no journal can store a stream of that name
     */
    public static String stream(DocumentKey key) {
        return SyncRequests.stream(key.tenantId(), key.documentId());
    }

    /** Returns the limits of one exchange. */
    public SyncLimits limits() {
        return limits;
    }

    /** Returns the recently used documents. It can be called on any thread. */
    public synchronized List<DocumentKey> open() {
        List<DocumentKey> keys = new ArrayList<>(unloaded.keySet());
        keys.addAll(idle.keySet());
        keys.addAll(used.keySet());
        return keys;
    }

    /** Runs a task after all that were submitted for the document before. After {@link #stop} it is ignored. */
    public void execute(DocumentKey key, Runnable task) {
        submit(key, document -> task.run());
    }

    /** Runs a task in the queue of a document after some milliseconds. */
    void schedule(DocumentKey key, int millis, Runnable task) {
        queues.schedule(millis, () -> execute(key, task));
    }

    /** Called when a client starts or stops reading more slowly than others write. */
    public void slowListener(DocumentKey key, boolean begun) {
        List<Runnable> ready = List.of();
        synchronized (this) {
            OpenDocument document = used.get(key);
            if (document == null) {
                return;
            }
            document.slowListeners = Math.max(0, document.slowListeners + (begun ? 1 : -1));
            if (document.slowListeners == 0) {
                ready = List.copyOf(document.delayed);
                document.delayed.clear();
            }
        }
        ready.forEach(Runnable::run);
    }

    /** Runs a task as soon as no client of a document is slow; immediately if none is. */
    public void whenRead(DocumentKey key, Runnable task) {
        if (!delayIfSlow(key, task)) {
            task.run();
        }
    }

    /** Returns false if no client of a document is slow. Otherwise a task will run as soon as none is. */
    synchronized boolean delayIfSlow(DocumentKey key, Runnable task) {
        OpenDocument document = used.get(key);
        return document != null && document.slowListeners > 0 && document.delayed.add(task);
    }

    private void submit(DocumentKey key, Consumer<OpenDocument> task) {
        OpenDocument document;
        synchronized (this) {
            if (stopped) {
                return;
            }
            document = used.get(key);
            if (document == null) {
                document = takeUnused(key);
                document.refreshedAt = now();
                used.put(key, document);
            }
            document.tasks++;
        }
        OpenDocument found = document;
        found.queue.execute(() -> {
            try {
                task.accept(found);
            } finally {
                ended(found);
            }
        });
    }

    private OpenDocument takeUnused(DocumentKey key) {
        OpenDocument known = idle.remove(key);
        if (known != null) {
            memory.changeIdle(-known.counted);
            memory.changeUsed(key.tenantId(), known.counted);
            return known;
        }
        EphemeralState departures = unloaded.remove(key);
        return new OpenDocument(key, queues.queue(key.tenantId()), journal, journalLock,
                task -> submit(key, document -> task.run()), settings, () -> refusal(key.tenantId()),
                departures == null ? NOBODY : departures);
    }

    private synchronized @Nullable Failure refusal(String tenantId) {
        return memory.refusal(tenantId);
    }

    private synchronized void ended(OpenDocument document) {
        document.tasks--;
        count(document);
        if (stopping) {
            notifyAll();
        }
        if (document.tasks > 0 || document.isInUse()) {
            return;
        }
        used.remove(document.key);
        memory.changeUsed(document.key.tenantId(), -document.counted);
        if (!document.isEmpty()) {
            document.unusedSince = now();
            memory.changeIdle(document.counted);
            idle.put(document.key, document);
            unload(Long.MIN_VALUE);
        }
    }

    private void count(OpenDocument document) {
        double bytes = document.memory();
        if (bytes != document.counted) {
            memory.changeUsed(document.key.tenantId(), bytes - document.counted);
            document.counted = bytes;
            if (memory.exceeded()) {
                unload(Long.MIN_VALUE);
            }
        }
    }

    /*
     * Unloads the documents that have been unused since before a given time, and as many others as exceed the memory
     * limit.
     */
    private void unload(long before) {
        Iterator<OpenDocument> oldest = idle.values().iterator();
        while (oldest.hasNext()) {
            OpenDocument document = oldest.next();
            if (!memory.exceeded() && document.unusedSince >= before) {
                break;
            }
            oldest.remove();
            memory.changeIdle(-document.counted);
            unloaded.put(document.key, document.departures());
        }
        Iterator<DocumentKey> names = unloaded.keySet().iterator();
        while (unloaded.size() > MAX_NAMES) {
            names.next();
            names.remove();
        }
    }

    private void unloadUnused() {
        synchronized (this) {
            while (!stopped) {
                unload(now() - maxIdleMillis);
                refresh();
                try {
                    wait(Math.max(1, Math.min(REFRESH_MILLIS / 4, maxIdleMillis / 4)));
                } catch (InterruptedException e) {
                    return;
                }
            }
        }
    }

    /* Lets clients that send nothing notice when the journal has lost events or their document was deleted. */
    private void refresh() {
        long now = now();
        long interval = Math.max(REFRESH_MILLIS, REFRESH_MILLIS_PER_DOCUMENT * used.size());
        for (OpenDocument document : List.copyOf(used.values())) {
            if (!stopping && now - document.refreshedAt >= interval) {
                document.refreshedAt = now;
                submit(document.key, OpenDocument::refresh);
            }
        }
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Returns the number of documents in memory. */
    public synchronized int loaded() {
        return used.size() + idle.size();
    }

    /**
     * Calls a document's hub.
     *
     * @param outcome receives the result in the document's queue
     */
    public <T> void ask(DocumentKey key, BiConsumer<SyncHub, Outcome<T>> question, Outcome<T> outcome) {
        submit(key, document -> {
            Failure refusal = standby;
            if (refusal != null) {
                outcome.failed(refusal);
            } else {
                document.use(Outcome.then(outcome, hub -> question.accept(hub, outcome)));
            }
        });
    }

    /**
     * Releases all documents, and refuses to load any.
     *
     * @param reason for people, or null to load documents again
     * @return completes when all are released
     */
    public CompletableFuture<Void> standBy(@Nullable String reason) {
        standby = reason == null ? null : Failure.temporary(503, reason);
        return reason == null ? CompletableFuture.completedFuture(null) : CompletableFuture
                .allOf(open().stream().map(key -> release(key, reason)).toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void request(DocumentKey key, String name, JsonObject body, Executor workers,
            Outcome<JsonObject> outcome) {
        SyncRequests.answer(name, body, new SyncRequests.Target() {
            @Override
            public <T> void ask(BiConsumer<SyncHub, Outcome<T>> question, Outcome<T> answer) {
                SyncService.this.ask(key, question, answer);
            }

            @Override
            public void serviceId(Outcome<String> answer) {
                id.get(answer);
            }

            @Override
            public void push(Runnable task) {
                whenRead(key, task);
            }

            @Override
            public PushObserver pushes() {
                return observer(key, SyncRequests.user(body));
            }

            @Override
            public void encode(Runnable task) {
                workers.execute(task);
            }
        }, outcome);
    }

    /** Sets what learns the id of a document's first author, before their events are stored. It may block. */
    public void onCreating(BiConsumer<DocumentKey, String> listener) {
        creating = listener;
    }

    /** Returns the observer of a user's pushes. */
    PushObserver observer(DocumentKey key, String user) {
        return new MonitoredPush(monitor, key, user, creating);
    }

    @Override
    public SyncSubscription join(DocumentKey key, String peer, @Nullable DocumentKind kind, SyncHub.Listener listener) {
        LocalSubscription subscription = new LocalSubscription(this, key, listener, frame -> {});
        subscription.join(new SocketJoin(peer, kind, false, false, null), "");
        return subscription;
    }

    @Override
    public SyncSubscription connect(DocumentKey key, SocketJoin join, HubConnection.Client client) {
        if (!join.binary() && join.relay() == null) {
            return join(key, join.peer(), join.kind(), client);
        }
        LocalSubscription subscription = new LocalSubscription(this, key, client, client::told);
        id.get(new Outcome<>() {
            @Override
            public void succeeded(String service) {
                subscription.join(join, service);
            }

            @Override
            public void failed(Failure failure) {
                subscription.notJoined(failure);
            }
        });
        return subscription;
    }

    /** Returns whether a document is in memory. */
    public synchronized boolean isLoaded(DocumentKey key) {
        return used.containsKey(key) || idle.containsKey(key);
    }

    /**
     * Completes the submitted tasks of a document, ends all subscriptions to it, and removes it from memory, so that
     * another process can continue it.
     *
     * @param reason for people
     */
    public CompletableFuture<Void> release(DocumentKey key, String reason) {
        CompletableFuture<Void> released = new CompletableFuture<>();
        submit(key, document -> document.release(Failure.temporary(503, reason), () -> released.complete(null)));
        return released;
    }

    /** Runs an action with a document's hub in the document's queue. */
    public void use(DocumentKey key, Consumer<SyncHub> use, Consumer<Failure> failed) {
        this.<SyncHub>ask(key, (hub, outcome) -> outcome.succeeded(hub), new Outcome<>() {
            @Override
            public void succeeded(SyncHub hub) {
                use.accept(hub);
            }

            @Override
            public void failed(Failure failure) {
                failed.accept(failure);
            }
        });
    }

    /**
     * Completes the submitted tasks and stops.
     *
     * @param millis maximum time to wait
     */
    public void stop(long millis) throws InterruptedException {
        long end = now() + millis;
        synchronized (this) {
            stopping = true;
            while (used.values().stream().anyMatch(document -> document.tasks > 0 || document.isJournalBusy())) {
                long left = end - now();
                if (left <= 0) {
                    break;
                }
                wait(left);
            }
            stopped = true;
            notifyAll();
        }
        queues.stop();
    }
}
