package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.internal.AllTenants;
import dev.thalweg.jvm.internal.EditFollower;
import dev.thalweg.jvm.internal.FeedReader;
import dev.thalweg.jvm.internal.FeedReader.DocumentId;
import dev.thalweg.jvm.internal.FeedReader.Entry;
import dev.thalweg.jvm.internal.FeedReader.Page;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.jvm.internal.ObservedCall;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.jvm.internal.client.BorrowedState;
import dev.thalweg.jvm.internal.client.DocumentManager;
import dev.thalweg.jvm.internal.client.DocumentOpener;
import dev.thalweg.jvm.internal.client.KeptStates;
import dev.thalweg.jvm.internal.projection.EditReplay;
import dev.thalweg.jvm.internal.projection.Feed;
import dev.thalweg.jvm.internal.projection.ProjectedState;
import dev.thalweg.jvm.internal.projection.ProjectionCalls;
import dev.thalweg.jvm.internal.projection.ProjectionFailures;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A {@link Projection} that has been started. It has threads of its own, until it or its client is closed. Thread-safe. */
/*
 * One thread polls the service's feed, which lists the pending documents in pages, again and again. Workers handle them.
 * A document stays in the feed until a later poll reports it as handled, so nothing here has to survive a crash.
 */
public final class RunningProjection implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(Projection.class);
    /* No further page is started while so many documents of its tenant, or of all, wait for a worker. */
    private static final int MAX_BUSY = 500;
    private static final int MAX_BUSY_OF_ALL = 20_000;
    private static final long MIN_POLL_MILLIS = 25;
    private static final long MAX_POLL_MILLIS = 250;
    /* Between polls while another process is active, or the service cannot be reached. */
    private static final long STANDBY_MILLIS = 1000;
    /* No call is started later than this after a poll. The service keeps other processes away for longer. */
    private static final long ACTIVE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PORTION_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_SECONDS = 10;
    /* A failure is a problem once its repetitions have failed, too. */
    private static final int FAILED_POLLS = 3;

    private final Projection<?> projection;
    private final DocumentManager manager;
    private final DocumentOpener documents;
    private final LongSupplier clock;
    private final FeedReader feed;
    /* Null if it covers only the tenant of its client. */
    private final @Nullable AllTenants tenants;
    /* Only for a projection with an EditFollower. */
    private final KeptStates replicas;
    private final Thread poller;
    private final ProjectionCalls workers;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);
    /* From when a document is given to the workers until the service knows the result. */
    private final Set<DocumentId> busy = ConcurrentHashMap.newKeySet();
    private final Queue<Entry> handled = new ConcurrentLinkedQueue<>();
    private final ProjectionFailures retries;
    /* For the documents whose edits are partly delivered, the keys of the calls that have returned. */
    private final Map<DocumentId, Set<String>> delivered = new ConcurrentHashMap<>();
    private final LongAdder failures = new LongAdder();
    private volatile long activeUntil;
    private volatile long backlog = -1;
    private volatile Instant firstStart = Instant.EPOCH;
    private volatile @Nullable String unreadable;
    /* These two are used by the poller only. */
    private String cursor = "";
    private int failedPolls;

    /**
     * @param clock returns nanoseconds
     * @param onEnd is called when it has stopped
     */
    RunningProjection(Projection<?> projection, DocumentManager manager, DocumentOpener documents, LongSupplier clock,
            Consumer<RunningProjection> onEnd) {
        this.projection = projection;
        this.manager = manager;
        this.documents = documents;
        this.clock = clock;
        activeUntil = clock.getAsLong();
        retries = new ProjectionFailures(projection.name(), clock,
                (message, failure) -> LOG.log(System.Logger.Level.WARNING, message, failure));
        replicas = new KeptStates(manager.platform().platform().timers());
        tenants = manager.settings().allTenants();
        int pause = (int) projection.pause().toMillis();
        feed = tenants == null ? new Feed(manager, projection.name(), pause)
                : tenants.reader(projection.name(), pause, tenant -> busy.size() < MAX_BUSY_OF_ALL && hasRoom(tenant));
        String name = "thalweg-projection-" + projection.name();
        workers = new ProjectionCalls(projection.name(), projection.timeLimit(), tenants != null,
                task -> thread(name, task));
        poller = thread(name + "-feed", () -> {
            try {
                follow();
                finish();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                workers.abort();
                onEnd.accept(this);
            }
        });
    }

    private Thread thread(String name, Runnable task) {
        Thread thread = Thread.ofPlatform().name(name).daemon().unstarted(task);
        threads.removeIf(earlier -> earlier.getState() == Thread.State.TERMINATED);
        threads.add(thread);
        return thread;
    }

    void start() {
        poller.start();
    }

    /** Returns the name of the projection. */
    public String name() {
        return projection.name();
    }

    /**
     * Returns the number of documents whose last change has not been projected, as the service has last reported it, or -1
     * before it has. That includes those whose calls fail, and is also known while another process is active.
     */
    public long backlog() {
        return backlog;
    }

    /** Returns how many calls of the handler and requests to the service have failed in this process. */
    public long failures() {
        return failures.sum();
    }

    /**
     * Returns why the projection is falling behind in this process, for operators, or null if nothing is wrong: its feed
     * cannot be read, a call has been running for ten seconds, or the calls for a document have failed three times in a row.
     */
    public @Nullable String problem() {
        String feedError = unreadable;
        List<String> slow = workers.slow();
        List<String> failing = retries.failing();
        String problem = feedError != null ? "cannot read its feed: " + feedError
                : !slow.isEmpty() ? "makes no progress with " + some(slow)
                        : !failing.isEmpty() ? "keeps failing for " + some(failing) : null;
        return problem == null ? null : "The projection " + name() + " " + problem;
    }

    private static String some(List<String> ids) {
        return "the document " + ids.getFirst() + (ids.size() == 1 ? "" : " and " + (ids.size() - 1) + " more");
    }

    private void follow() throws InterruptedException {
        long delay = 0;
        while (!closed.await(delay, TimeUnit.MILLISECONDS)) {
            workers.check();
            retries.summarize();
            delay = readPage(workers::execute);
        }
    }

    /**
     * Polls the feed once, and returns the milliseconds until the next poll. Blocks.
     *
     * @param calls runs the call for a document
     */
    long readPage(BiConsumer<DocumentId, Runnable> calls) throws InterruptedException {
        try {
            long started = clock.getAsLong();
            Page page = await(poll(cursor, false), true);
            firstStart = page.started();
            failedPolls = 0;
            unreadable = null;
            activeUntil = page.active() ? started + ACTIVE_NANOS : started;
            if (!page.active()) {
                retries.forgetAll();
                delivered.clear();
                cursor = "";
                return STANDBY_MILLIS;
            }
            boolean room = hasRoom(DocumentId.OWN);
            page.entries().stream().filter(entry -> room || !entry.key().isOwn())
                    .forEach(entry -> schedule(entry, calls));
            if (room) {
                cursor = page.next() == null ? "" : page.next();
            }
            return Math.clamp(projection.pause().toMillis() / 4, MIN_POLL_MILLIS, MAX_POLL_MILLIS);
        } catch (ExecutionException | TimeoutException | IllegalStateException e) {
            if (!isClosed()) {
                failures.increment();
                LOG.log(failedPolls > 0 ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                        "The projection {0} cannot read its feed, and keeps trying: {1}", name(), e.getMessage());
            }
            failedPolls = Math.min(FAILED_POLLS, failedPolls + 1);
            unreadable = failedPolls == FAILED_POLLS ? String.valueOf(e.getMessage()) : null;
            return STANDBY_MILLIS;
        }
    }

    private boolean hasRoom(String tenant) {
        return busy.stream().filter(key -> key.tenant().equals(tenant)).count() < MAX_BUSY;
    }

    /* What was handled is forgotten only when the service has stored it. */
    private CompletableFuture<Page> poll(String after, boolean release) {
        List<Entry> reported = List.copyOf(handled);
        return feed.poll(reported, after, release).thenApply(page -> {
            for (Entry entry : reported) {
                if (handled.remove(entry)) {
                    busy.remove(entry.key());
                }
            }
            backlog = page.backlog() >= 0 ? page.backlog() : Math.max(0, backlog - reported.size());
            return page;
        });
    }

    /* Requests end by themselves. But when the projection is being closed, a silent service must not delay that. */
    private <R> R await(CompletableFuture<R> future, boolean untilClosed)
            throws InterruptedException, ExecutionException, TimeoutException {
        while (true) {
            try {
                return future.get(2, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                if (!untilClosed || isClosed()) {
                    throw e;
                }
            }
        }
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private void schedule(Entry entry, BiConsumer<DocumentId, Runnable> calls) {
        if (!busy.contains(entry.key()) && retries.admit(entry)) {
            busy.add(entry.key());
            calls.accept(entry.key(), () -> attempt(entry));
        }
    }

    private void attempt(Entry entry) {
        if (isClosed() || clock.getAsLong() - activeUntil >= 0) {
            busy.remove(entry.key());
            return;
        }
        try {
            Entry done = projection.includes(entry.id()) ? project(entry) : entry;
            retries.forget(entry.key());
            if (done == null) {
                // The feed lists it again, and it then waits behind the other documents.
                busy.remove(entry.key());
            } else {
                delivered.remove(entry.key());
                handled.add(done);
            }
        } catch (Exception | Error e) {
            retries.failed(entry, e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e);
            busy.remove(entry.key());
            failures.increment();
        }
    }

    /* Returns the position to store, or null if the document needs another turn. */
    private @Nullable Entry project(Entry entry) throws Exception {
        if (tenants == null || entry.key().isOwn()) {
            return project(projection, entry, manager, documents, replicas);
        }
        ThalwegClient client = tenants.client(entry.key().tenant());
        if (client == null) {
            return tenants.exists(entry.key().tenant(), entry.id()) ? null : deleted(projection, entry);
        }
        return project(projection, entry, client.manager, client.documents, client.documents.states());
    }

    /* The state is read last, so it has at least the edits up to the position. */
    private <T> @Nullable Entry project(Projection<T> typed, Entry entry, DocumentManager requests,
            DocumentOpener opener, KeptStates kept) throws Exception {
        DocumentId key = entry.key();
        String id = entry.id();
        JsonObject edits = await(requests.ofTenant(ManagementRequest.EDITS, id, JsonObject.builder()
                .put("created", entry.created()).put("from", entry.sequenceNumber()).build(), json -> json), true);
        if (!edits.optionalBool("exists", true)) {
            return deleted(typed, entry);
        }
        double created = edits.number("created");
        int head = edits.integer("sequenceNumber", 0, Integer.MAX_VALUE);
        boolean edited = edits.optionalBool("edited", true);
        EditFollower follower = typed.follower();
        if (edited && follower != null) {
            int from = entry.created() == created && entry.sequenceNumber() <= head ? entry.sequenceNumber() : 0;
            if (!new EditReplay(requests.platform(), requests.settings(), kept, name(), follower, id, firstStart)
                    .follow(created, from, head, new Portion(key))) {
                return null;
            }
        } else if (edited) {
            Set<String> users = Collections.unmodifiableSet(new TreeSet<>(edits.array("users").strings()));
            try (BorrowedState<T> document = await(opener.borrow(id, typed.type(), name()), true)) {
                call(key, ObservedCall.onlyUser(users), () -> typed.handler()
                        .project(new ProjectedState<>(tenantId(key), id, document.sequenceNumber(), users, document)));
            }
        }
        return new Entry(key, entry.mark(), created, head);
    }

    private <T> Entry deleted(Projection<T> typed, Entry entry) throws Exception {
        DocumentId key = entry.key();
        EditFollower follower = typed.follower();
        if (follower == null) {
            call(key, "",
                    () -> typed.handler().project(new ProjectedState<>(tenantId(key), key.id(), 0, Set.of(), null)));
        } else {
            follower.deleted(tenantId(key), key.id());
        }
        return new Entry(key, entry.mark(), 0, 0);
    }

    private String tenantId(DocumentId document) {
        return document.isOwn() ? manager.settings().tenantId() : document.tenant();
    }

    private void call(DocumentId document, String userId, ObservedCall.Code<Exception> handler) throws Exception {
        new ObservedCall("projection", name(), tenantId(document), document.id(), userId)
                .run(projection.observers(), handler);
        retries.succeeded(document);
    }

    /** It lasts a second from its first call, or as long as it took to get there, so that loading never dominates. */
    private final class Portion implements EditFollower.Portion {
        private final DocumentId document;
        private final long started = clock.getAsLong();
        private @Nullable Long end;

        Portion(DocumentId document) {
            this.document = document;
        }

        /* The next process would repeat the events of an incomplete delivery, so one that stops tries to complete it. */
        @Override
        public boolean isOver() {
            return end != null && clock.getAsLong() - end >= 0 && !(isClosed() && poller.isAlive());
        }

        @Override
        public void callOnce(String key, String userId, ObservedCall.Code<Exception> handler) throws Exception {
            Set<String> keys = delivered.computeIfAbsent(document, id -> new HashSet<>());
            if (keys.contains(key)) {
                return;
            }
            if (end == null) {
                long now = clock.getAsLong();
                end = now + Math.max(PORTION_NANOS, now - started);
            }
            call(document, userId, handler);
            keys.add(key);
        }
    }

    private void finish() throws InterruptedException {
        // While a call is still running, another process must wait for the lease to end.
        boolean idle = workers.finish(CLOSE_SECONDS);
        try {
            var _ = await(poll("", idle), false);
        } catch (ExecutionException | TimeoutException | IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "The projection {0} repeats its last calls at the next start: {1}",
                    name(), e.getMessage());
        }
    }

    /** Begins to close. */
    void stop() {
        closed.countDown();
        manager.platform().execute(replicas::close);
    }

    /**
     * Waits up to ten seconds for the calls that have begun, and stops. The remaining documents are left to another process,
     * or to the next start. In a handler, this returns before that is done.
     */
    @Override
    public void close() {
        stop();
        try {
            if (!threads.contains(Thread.currentThread())) {
                poller.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
