package dev.thalweg.server.internal.session;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.ServiceConfiguration;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The documents with open connections. They are loaded for the first connection and unloaded when they are idle. */
public final class Documents implements DocumentHost {
    /* The delay after which clients try again while the store is not available. */
    private static final int RETRY_SECONDS = 5;
    private static final ConnectError STOPPING = new ConnectError(503, "The server is stopping", 1);

    private final ServerStore store;
    private final SessionContext context;
    private final ConcurrentMap<DocumentKey, Entry> entries = new ConcurrentHashMap<>();
    private volatile boolean stopping;
    private volatile @Nullable ConnectError standby;
    private volatile RewriteRequest.Handler rewriter = (document, arguments) -> new ConnectError(501,
            "This server cannot change the history of documents");

    /**
     * @param workers threads that may block
     * @param clock returns milliseconds since 1970
     */
    public Documents(ServerStore store, Committer committer, ResourceLimits limits, Executor workers,
            LongSupplier clock) {
        this(store, committer, limits, workers, clock, ServerMonitor.NONE, ServiceConfiguration.DEFAULT.blockSize());
    }

    /**
     * @param workers threads that may block
     * @param clock returns milliseconds since 1970
     * @param monitor receives latencies and errors
     * @param blockSize that is announced to clients
     */
    public Documents(ServerStore store, Committer committer, ResourceLimits limits, Executor workers,
            LongSupplier clock, ServerMonitor monitor, int blockSize) {
        this(store, committer, limits, workers, clock, monitor, blockSize,
                new Replicas(store, ResourceLimits.DEFAULT, workers));
    }

    /** Creates documents whose replicas have their own limits, threads and checks. */
    public Documents(ServerStore store, Committer committer, ResourceLimits limits, Executor workers,
            LongSupplier clock, ServerMonitor monitor, int blockSize, Replicas replicas) {
        this.store = store;
        this.context = new SessionContext(limits, committer, new Summaries(store, replicas.loads(), monitor), workers,
                clock, monitor, blockSize, replicas);
    }

    /** Sets what performs the requests to change a history. */
    public void rewriteWith(RewriteRequest.Handler handler) {
        rewriter = handler;
    }

    /** {@inheritDoc} A document runs on the loop of its first connection. */
    @Override
    public void connect(DocumentKey key, Newcomer newcomer) {
        Entry entry = entries.computeIfAbsent(key, absent -> new Entry(absent, newcomer.documentLoop()));
        entry.loop.run(() -> entry.arrive(newcomer));
    }

    /**
     * Runs a task on a document, which is loaded if it is not open. In a cluster, only its owner may call this: loading
     * takes the document away from any other node.
     *
     * @param loop handles the document if it is not open
     * @return fails with a {@link NoSuchElementException} if there is no such document, with a {@link StoreException} if
     *         it cannot be loaded or is closed before, and with what the task throws
     */
    public <T extends @Nullable Object> CompletableFuture<T> run(DocumentKey key, Loop loop, DocumentTask<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        run(key, loop, new Work<>(task, result));
        return result;
    }

    private void run(DocumentKey key, Loop loop, Work<?> work) {
        Entry entry = entries.computeIfAbsent(key, absent -> new Entry(absent, loop));
        entry.loop.run(() -> entry.run(work));
    }

    @Override
    public int count() {
        return entries.size();
    }

    @Override
    public boolean isOpen(DocumentKey key) {
        return entries.containsKey(key);
    }

    @Override
    public boolean writesThrough(DocumentKey key) {
        return context.replicas().writeThroughOf(key) != null;
    }

    @Override
    public CompletableFuture<Void> close(DocumentKey key, String reason) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        Entry entry = entries.get(key);
        if (entry == null) {
            end.complete(null);
        } else {
            entry.loop.run(() -> entry.close(reason, end));
        }
        // A document that still exists is examined again when it is next edited.
        return end.thenRun(() -> context.replicas().summaries().forget(key));
    }

    /**
     * Closes all documents, and refuses to load any.
     *
     * @param reason for people, or null to load documents again
     * @return completes when all are closed
     */
    public CompletableFuture<Void> standBy(@Nullable String reason) {
        standby = reason == null ? null : new ConnectError(503, reason, 1);
        return reason == null ? CompletableFuture.completedFuture(null) : CompletableFuture
                .allOf(entries.keySet().stream().map(key -> close(key, reason)).toArray(CompletableFuture<?>[]::new));
    }

    /** Completes when the monitor has been told of all edits that are stored now, which clients can read a moment earlier. */
    public CompletableFuture<Void> editsReported() {
        return CompletableFuture.allOf(entries.values().stream().map(entry -> {
            CompletableFuture<Void> end = new CompletableFuture<>();
            entry.loop.run(() -> entry.afterRound(end));
            return end;
        }).toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public @Nullable ConnectError refusal() {
        return stopping ? STOPPING : standby;
    }

    /** Completes accepted operations and disconnects all clients. */
    public CompletableFuture<Void> stop(String reason) {
        return stop(reason, 0);
    }

    @Override
    public CompletableFuture<Void> stop(String reason, long millis) {
        stopping = true;
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        List<Entry> all = List.copyOf(entries.values());
        for (Entry entry : all) {
            CompletableFuture<Void> end = new CompletableFuture<>();
            long delay = millis * ends.size() / all.size();
            ends.add(end);
            if (delay == 0) {
                entry.loop.run(() -> entry.stop(reason, end));
            } else {
                entry.loop.after(delay, () -> entry.stop(reason, end));
            }
        }
        return CompletableFuture.allOf(ends.toArray(new CompletableFuture<?>[0]));
    }

    /** A task and its result. */
    private record Work<T extends @Nullable Object>(DocumentTask<T> task, CompletableFuture<T> result) {
        void runIn(DocumentSession session) {
            session.run(task, result);
        }

        void fail(ConnectError error) {
            result.completeExceptionally(error.code() == 404 ? new NoSuchElementException(error.message())
                    : new StoreException(error.message()));
        }
    }

    /** One document, from its first connection request. Used on its loop only. */
    private final class Entry {
        final DocumentKey key;
        final Loop loop;
        final List<Newcomer> waiting = new ArrayList<>();
        final List<Work<?>> tasks = new ArrayList<>(0);
        @Nullable
        DocumentSession session;
        /* The request for which the session is being stopped. */
        @Nullable
        Newcomer rewrite;
        boolean loading;
        boolean known;
        boolean gone;
        /* Set when the document is closed before it has been loaded. */
        @Nullable
        CompletableFuture<Void> closed;
        /* The response to those who wait or arrive while it is closed, with the reason. */
        ConnectError closing = STOPPING;

        Entry(DocumentKey key, Loop loop) {
            this.key = key;
            this.loop = loop;
        }

        /*
         * A shared database can lose a document while it is open: in a failover to a standby server that lags behind, or
         * when another process deletes it. The next write would notice that, but a newcomer receives messages before.
         */
        void arrive(Newcomer newcomer) {
            DocumentSession open = session;
            if (open == null || gone || stopping || !store.isShared()) {
                connect(newcomer);
                return;
            }
            context.workers().execute(() -> {
                boolean lost = isLost(open);
                loop.execute(() -> {
                    if (lost) {
                        open.lost();
                    }
                    connect(newcomer);
                });
            });
        }

        private boolean isLost(DocumentSession open) {
            try {
                return open.isLostBy(store);
            } catch (StoreException | RuntimeException e) {
                // The store reports its outage, during which open documents stay readable.
                return false;
            }
        }

        void connect(Newcomer newcomer) {
            ConnectError refusal = refusal();
            if (refusal != null) {
                refuse(newcomer, refusal);
                endIfUnused();
            } else if (closed != null && !gone) {
                refuse(newcomer, closing);
            } else if (gone) {
                Documents.this.connect(key, newcomer);
            } else if (rewrite != null) {
                waiting.add(newcomer);
            } else if (session != null && RewriteRequest.is(newcomer.claims())) {
                rewrite = newcomer;
                session.stop("The history of the document is being changed", false, () -> {});
            } else if (session != null) {
                session.connect(newcomer);
            } else {
                waiting.add(newcomer);
                load();
            }
        }

        void run(Work<?> work) {
            ConnectError refusal = refusal();
            if (refusal != null) {
                work.fail(refusal);
                endIfUnused();
            } else if (closed != null && !gone) {
                work.fail(closing);
            } else if (gone) {
                Documents.this.run(key, loop, work);
            } else if (session != null) {
                work.runIn(session);
            } else {
                tasks.add(work);
                load();
            }
        }

        void afterRound(CompletableFuture<Void> end) {
            if (session == null || gone) {
                end.complete(null);
                return;
            }
            CompletableFuture<Boolean> ran = new CompletableFuture<>();
            session.run(document -> true, ran);
            // The rounds before have queued their broadcasts on the loop by then.
            var _ = ran.whenComplete((result, failure) -> loop.execute(() -> end.complete(null)));
        }

        private void endIfUnused() {
            if (!gone && !loading && session == null) {
                CompletableFuture<Void> end = closed;
                end();
                if (end != null) {
                    end.complete(null);
                }
            }
        }

        private void load() {
            if (loading) {
                return;
            }
            loading = true;
            context.workers().execute(() -> {
                LoadedDocument document = null;
                ConnectError error = null;
                try {
                    document = LoadedDocument.load(store, context.summaries(), key,
                            context.limits().getInt(Limit.MAX_MESSAGE));
                    if (document == null) {
                        error = new ConnectError(404, "No such document: " + key.documentId());
                    } else {
                        context.monitor().loaded(key, document.sequencer().sequenceNumber());
                    }
                } catch (StoreException | ProtocolException | RuntimeException e) {
                    document = null;
                    context.monitor().failed(key, "cannot load " + key, e);
                    String problem = store.full();
                    error = problem == null ? new ConnectError(500, "The stored document cannot be loaded")
                            : new ConnectError(503, problem, RETRY_SECONDS);
                }
                LoadedDocument loaded = document;
                ConnectError refusal = error;
                loop.execute(() -> loaded(loaded, refusal));
            });
        }

        private void loaded(@Nullable LoadedDocument document, @Nullable ConnectError failure) {
            loading = false;
            known = document != null;
            ConnectError error = failure;
            List<Newcomer> newcomers = List.copyOf(waiting);
            waiting.clear();
            CompletableFuture<Void> end = closed;
            if (end != null) {
                error = closing;
                end();
                end.complete(null);
            } else if (document != null && !stopping) {
                try {
                    session = new DocumentSession(context, key, loop, document, this::sessionEnded);
                } catch (RuntimeException e) {
                    context.monitor().failed(key, "cannot continue " + key, e);
                    error = new ConnectError(500, "The stored document cannot be loaded");
                    end();
                }
            } else {
                end();
            }
            for (Newcomer newcomer : newcomers) {
                if (error != null) {
                    refuse(newcomer, error);
                } else {
                    connect(newcomer);
                }
            }
            List<Work<?>> due = List.copyOf(tasks);
            tasks.clear();
            for (Work<?> work : due) {
                if (error != null) {
                    work.fail(error);
                } else {
                    run(work);
                }
            }
        }

        private void sessionEnded() {
            Newcomer caller = rewrite;
            rewrite = null;
            if (caller == null) {
                end();
                return;
            }
            context.monitor().unloaded(key);
            session = null;
            known = false;
            // Clients wait as they do for a document that is being loaded.
            loading = true;
            context.replicas().threads().execute(() -> {
                try {
                    ConnectError response = rewriter.rewrite(key, caller.claims().user());
                    if (response.code() == RewriteRequest.DONE) {
                        loop.execute(() -> answerRepetitions(caller, response));
                    }
                    refuse(caller, response);
                } finally {
                    loop.execute(this::rewritten);
                }
            });
        }

        /* A caller repeats a request that takes long. Each repetition would keep the document closed for as long again. */
        private void answerRepetitions(Newcomer caller, ConnectError response) {
            List<Newcomer> same = waiting.stream().filter(other -> other.claims().equals(caller.claims())).toList();
            waiting.removeAll(same);
            same.forEach(other -> refuse(other, response));
        }

        private void rewritten() {
            loading = false;
            if (closed != null || stopping || waiting.isEmpty() && tasks.isEmpty()) {
                loaded(null, closing);
            } else {
                load();
            }
        }

        /* The document is about to leave this node. */
        private void beginClosing(String reason) {
            closing = new ConnectError(503, reason, 1);
            if (rewrite != null) {
                waiting.add(rewrite);
                rewrite = null;
                waiting.forEach(newcomer -> refuse(newcomer, closing));
                waiting.clear();
            }
        }

        void stop(String reason, CompletableFuture<Void> end) {
            beginClosing(reason);
            if (session == null || gone) {
                end.complete(null);
            } else {
                session.stop(reason, true, () -> end.complete(null));
            }
        }

        void close(String reason, CompletableFuture<Void> end) {
            beginClosing(reason);
            if (gone) {
                end.complete(null);
            } else if (session != null) {
                session.stop(reason, false, () -> end.complete(null));
            } else if (closed != null) {
                var _ = closed.thenRun(() -> end.complete(null));
            } else {
                closed = end;
            }
        }

        private void end() {
            gone = true;
            if (known) {
                // Before another entry can load it again.
                context.monitor().unloaded(key);
            }
            entries.remove(key, this);
        }

        private void refuse(Newcomer newcomer, ConnectError error) {
            newcomer.peer().loop().run(() -> newcomer.refused(error));
        }
    }
}
