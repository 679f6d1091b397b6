package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Feed.Entry;
import dev.thalweg.jvm.Feed.Page;
import dev.thalweg.jvm.internal.EditFollower;
import dev.thalweg.jvm.internal.ManagementRequest;
import java.util.Collections;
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
    private static final System.Logger LOG = System.getLogger(Projection.class.getName());
    /* No further page is started while so many documents wait for a worker. */
    private static final int MAX_BUSY = 500;
    private static final long MIN_POLL_MILLIS = 25;
    private static final long MAX_POLL_MILLIS = 250;
    /* Between polls while another process is active, or the service cannot be reached. */
    private static final long STANDBY_MILLIS = 1000;
    /* No call is started later than this after a poll. The service keeps other processes away for longer. */
    private static final long ACTIVE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long FIRST_RETRY_MILLIS = 500;
    private static final long LAST_RETRY_MILLIS = 300_000;
    private static final long CLOSE_SECONDS = 10;
    /* A failure is a problem once its repetitions have failed, too. */
    private static final int FAILED_POLLS = 3;
    private static final long FAILING_DELAY_MILLIS = 4 * FIRST_RETRY_MILLIS;

    /** @param due a time of the clock */
    private record Retry(double mark, long delayMillis, long due) {}

    private final Projection<?> projection;
    private final DocumentManager manager;
    private final DocumentOpener documents;
    private final LongSupplier clock;
    private final Feed feed;
    /* Only for a projection with an EditFollower. */
    private final KeptStates replicas;
    private final Thread poller;
    private final ProjectionCalls workers;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);
    /* From when a document is given to the workers until the service knows the result. */
    private final Set<String> busy = ConcurrentHashMap.newKeySet();
    private final Queue<Entry> handled = new ConcurrentLinkedQueue<>();
    private final Map<String, Retry> retries = new ConcurrentHashMap<>();
    private final LongAdder failures = new LongAdder();
    private volatile long activeUntil;
    private volatile long backlog = -1;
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
        replicas = new KeptStates(manager.platform().platform().timers());
        feed = new Feed(manager, projection.name(), projection.pause().toMillis());
        String name = "thalweg-projection-" + projection.name();
        workers = new ProjectionCalls(projection.name(), projection.timeLimit(), task -> thread(name, task));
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
        List<String> failing = retries.entrySet().stream()
                .filter(retry -> retry.getValue().delayMillis() >= FAILING_DELAY_MILLIS).map(Map.Entry::getKey).sorted()
                .toList();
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
            delay = readPage(workers::execute);
        }
    }

    /**
     * Polls the feed once, and returns the milliseconds until the next poll. Blocks.
     *
     * @param calls runs the call for the document with an id
     */
    long readPage(BiConsumer<String, Runnable> calls) throws InterruptedException {
        try {
            long started = clock.getAsLong();
            Page page = await(poll(cursor, false), true);
            failedPolls = 0;
            unreadable = null;
            activeUntil = page.active() ? started + ACTIVE_NANOS : started;
            if (!page.active()) {
                retries.clear();
                cursor = "";
                return STANDBY_MILLIS;
            }
            if (busy.size() < MAX_BUSY) {
                page.entries().forEach(entry -> schedule(entry, calls));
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

    /* What was handled is forgotten only when the service has stored it. */
    private CompletableFuture<Page> poll(String after, boolean release) {
        List<Entry> reported = List.copyOf(handled);
        return feed.poll(reported, after, release, page -> {
            for (Entry entry : reported) {
                if (handled.remove(entry)) {
                    busy.remove(entry.id());
                }
            }
            backlog = page.backlog() >= 0 ? page.backlog() : Math.max(0, backlog - reported.size());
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

    private void schedule(Entry entry, BiConsumer<String, Runnable> calls) {
        Retry retry = retries.get(entry.id());
        // A new edit may have corrected what the handler could not read.
        boolean waits = retry != null && retry.mark() == entry.mark() && clock.getAsLong() - retry.due() < 0;
        if (!waits && busy.add(entry.id())) {
            calls.accept(entry.id(), () -> attempt(entry));
        }
    }

    private void attempt(Entry entry) {
        if (isClosed() || clock.getAsLong() - activeUntil >= 0) {
            busy.remove(entry.id());
            return;
        }
        try {
            Entry done = projection.includes(entry.id()) ? project(projection, entry) : entry;
            retries.remove(entry.id());
            handled.add(done);
        } catch (Exception | Error e) {
            Retry last = retries.get(entry.id());
            long delay = last == null ? FIRST_RETRY_MILLIS : Math.min(LAST_RETRY_MILLIS, 2 * last.delayMillis());
            retries.put(entry.id(),
                    new Retry(entry.mark(), delay, clock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(delay)));
            busy.remove(entry.id());
            failures.increment();
            LOG.log(System.Logger.Level.WARNING, "The projection " + name() + " failed for the document " + entry.id()
                    + ", and is called again in " + delay + " ms",
                    e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e);
        }
    }

    /* The state is read last, so it has at least the edits up to the position that is stored. */
    private <T> Entry project(Projection<T> typed, Entry entry) throws Exception {
        String id = entry.id();
        JsonObject edits = await(manager.ofTenant(ManagementRequest.EDITS, id, JsonObject.builder()
                .put("created", entry.created()).put("from", entry.sequenceNumber()).build(), json -> json), true);
        if (!edits.optionalBool("exists", true)) {
            typed.handler().project(new ProjectedState<>(id, 0, Set.of(), null));
            return new Entry(id, entry.mark(), 0, 0);
        }
        double created = edits.number("created");
        int head = edits.integer("sequenceNumber", 0, Integer.MAX_VALUE);
        boolean edited = edits.optionalBool("edited", true);
        EditFollower follower = typed.follower();
        if (edited && follower != null) {
            int from = entry.created() == created && entry.sequenceNumber() <= head ? entry.sequenceNumber() : 0;
            new EditReplay(manager.platform(), manager.settings(), replicas, name(), follower, id)
                    .follow(created, from, head);
        } else if (edited) {
            Set<String> users = Collections.unmodifiableSet(new TreeSet<>(edits.array("users").strings()));
            try (BorrowedState<T> document = await(documents.borrow(id, typed.type(), name()), true)) {
                typed.handler().project(new ProjectedState<>(id, document.sequenceNumber(), users, document));
            }
        }
        return new Entry(id, entry.mark(), created, head);
    }

    private void finish() throws InterruptedException {
        // While a call is still running, another process must wait for the lease to end.
        boolean idle = workers.finish(CLOSE_SECONDS);
        try {
            var unused = await(poll("", idle), false);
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
