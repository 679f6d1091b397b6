package dev.thalweg.service.retention;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.schema.DataTypes;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes summaries of documents whose clients have left without writing one, or do not write any. Documents with
 * operations that Thalweg cannot apply wait for a client of the Fluid Framework.
 */
/*
 * Everything runs on one thread, on which the client of one document at a time is running as well. Only operations are
 * counted by the callers: to wake this thread for each of them would cost more than to count them.
 */
public final class ServiceSummaries implements ServerMonitor, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ServiceSummaries.class.getName());
    /* The user that other clients see. */
    private static final String USER = "thalweg-service";
    private static final int UNSUPPORTED = 409;
    private static final int UNREADABLE = 422;
    private static final int PAGE = 1000;
    private static final int PAGE_CHARACTERS = 1024 * 1024;

    /**
     * When summaries are written.
     *
     * @param idleMillis time after the last client has left
     * @param maxOperations operations after which one is written although clients are connected
     * @param waitMillis timeout for its acknowledgement
     */
    public record Times(long idleMillis, int maxOperations, long waitMillis) {
        /** Returns the times that the limits of a service contain. */
        public static Times of(ResourceLimits limits) {
            return new Times(limits.get(Limit.SUMMARY_IDLE_TIME), limits.getInt(Limit.SUMMARY_OPERATIONS),
                    limits.get(Limit.SUMMARY_TIME));
        }
    }

    private final Times times;
    private final ContainerOptions options;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread started = new Thread(task, "thalweg-summaries");
        started.setDaemon(true);
        return started;
    });
    private final Map<DocumentKey, Set<String>> clients = new HashMap<>();
    /* The last operation before those that are counted. */
    private final Map<DocumentKey, Integer> counted = new ConcurrentHashMap<>();
    private final Deque<DocumentKey> due = new ArrayDeque<>();
    private final Map<DocumentKey, String> waiting = new ConcurrentHashMap<>();
    /* The latest summary of each waiting document when it was tried. Only another summary can change the result. */
    private final Map<DocumentKey, String> triedAt = new ConcurrentHashMap<>();
    private @Nullable ThalwegServer server;
    private @Nullable DocumentStore store;
    private boolean writing;

    /** Does nothing until {@link #start}. */
    public ServiceSummaries(Times times) {
        this.times = times;
        ContainerOptions standard = ContainerOptions.DEFAULT;
        options = new ContainerOptions(standard.initialBackoffMillis(), standard.maximumBackoffMillis(),
                standard.stableAfterMillis(), standard.connectWaitMillis(), standard.noopDelayMillis(),
                standard.noopCount(), standard.leaveWaitMillis(), times.waitMillis(), standard.loadAttempts(),
                standard.maxMessageSize());
    }

    /** Starts to write summaries. */
    public void start(ThalwegServer started, DocumentStore documents) {
        run(() -> {
            server = started;
            store = documents;
        });
    }

    /** Returns the documents that need a client of the Fluid Framework, with the reasons. */
    public Map<DocumentKey, String> waiting() {
        return Map.copyOf(waiting);
    }

    private void run(Runnable task) {
        try {
            thread.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    // A task that is running when the service stops cannot schedule another one.
                    LOG.log(thread.isShutdown() ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                            "cannot write a summary", e);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "The service is stopping");
        }
    }

    @Override
    public void joined(DocumentKey document, String clientId, Client client) {
        if (!(client.user().get("id") instanceof JsonString id && id.value().equals(USER))) {
            run(() -> clients.computeIfAbsent(document, absent -> new HashSet<>()).add(clientId));
        }
    }

    @Override
    public void left(DocumentKey document, String clientId) {
        run(() -> {
            Set<String> connected = clients.get(document);
            if (connected != null && connected.remove(clientId) && connected.isEmpty()) {
                var unused = thread.schedule(() -> run(() -> {
                    if (connected.isEmpty()) {
                        request(document);
                    }
                }), times.idleMillis, TimeUnit.MILLISECONDS);
            }
        });
    }

    @Override
    public void sequenced(DocumentKey document, int sequenceNumber) {
        int before = counted.computeIfAbsent(document, absent -> sequenceNumber - 1);
        if (sequenceNumber - before >= times.maxOperations) {
            counted.put(document, sequenceNumber);
            run(() -> request(document));
        }
    }

    @Override
    public void summarized(DocumentKey document, String commit) {
        counted.remove(document);
        waiting.remove(document);
        triedAt.remove(document);
    }

    @Override
    public void unloaded(DocumentKey document) {
        counted.remove(document);
        run(() -> clients.remove(document));
    }

    private void request(DocumentKey document) {
        if (!due.contains(document)) {
            due.add(document);
        }
        next();
    }

    private void next() {
        ThalwegServer running = server;
        DocumentStore documents = store;
        while (!writing && running != null && documents != null && !due.isEmpty()) {
            DocumentKey document = due.remove();
            Version latest = outdatedSummary(documents, document);
            if (latest != null) {
                writing = true;
                Clock clock = new Clock();
                ContainerServices services = new ContainerServices(
                        running.access(DocumentAccess.writer(document.tenantId(), USER)).apply(clock.platform()), clock,
                        clock,
                        ChannelTypes.of(DataTypes.all().toArray(ChannelType<?>[]::new)), options,
                        ContainerServices.SUMMARIZER);
                Container.summarize(services, document.documentId(), new Outcome<>() {
                    @Override
                    public void succeeded(SummaryReport report) {
                        waiting.remove(document);
                        triedAt.remove(document);
                        done();
                    }

                    @Override
                    public void failed(Failure failure) {
                        if (!failure.retryable()) {
                            waiting.put(document, failure.message());
                        }
                        if (!failure.retryable() && (failure.code() == UNSUPPORTED || failure.code() == UNREADABLE)) {
                            triedAt.put(document, latest.id());
                        }
                        LOG.log(System.Logger.Level.INFO, "No summary of {0} was written: {1}", document,
                                failure.message());
                        done();
                    }
                });
            }
        }
    }

    private void done() {
        writing = false;
        run(this::next);
    }

    /* Returns the latest summary if there are operations after it, and an attempt to add them can succeed. */
    private @Nullable Version outdatedSummary(DocumentStore store, DocumentKey document) {
        try {
            Version latest = Version.latest(store, document);
            if (latest == null || latest.id().equals(triedAt.get(document))) {
                return null;
            }
            int after = latest.sequenceNumber();
            while (true) {
                List<LoggedMessage> page = store.page(document, after, Integer.MAX_VALUE, PAGE, PAGE_CHARACTERS);
                if (page.isEmpty()) {
                    return null;
                }
                for (LoggedMessage message : page) {
                    if (!message.shapesQuorum() && message.read().type() == MessageType.OP) {
                        return latest;
                    }
                    after = message.sequenceNumber();
                }
            }
        } catch (StoreException | ProtocolException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot read " + document, e);
            return null;
        }
    }

    private final class Clock implements Timers, Ids {
        /* Clients in the process of the service use no network. */
        Platform platform() {
            return new Platform(this, this, (url, listener) -> {
                throw new UnsupportedOperationException(url);
            }, (request, outcome) -> {
                throw new UnsupportedOperationException(request.url());
            });
        }

        @Override
        public double now() {
            return System.currentTimeMillis();
        }

        @Override
        public Subscription schedule(double delayMillis, Runnable task) {
            ScheduledFuture<?> future = thread.schedule(() -> run(task), (long) delayMillis, TimeUnit.MILLISECONDS);
            return () -> future.cancel(false);
        }

        @Override
        public String uuid() {
            return UUID.randomUUID().toString();
        }

        @Override
        public double fraction() {
            return ThreadLocalRandom.current().nextDouble();
        }
    }

    /** Stops after the current task. A summary that is being written is written later. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
