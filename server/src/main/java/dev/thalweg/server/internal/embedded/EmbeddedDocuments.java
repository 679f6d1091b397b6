package dev.thalweg.server.internal.embedded;

import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.auth.internal.ProgramAccess;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.http.history.History;
import dev.thalweg.server.internal.http.rest.AuditLog;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.Management;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.internal.session.DocumentHost;
import dev.thalweg.server.internal.session.Loads;
import dev.thalweg.server.internal.session.Loop;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The components that all clients in the process of a service share.
 *
 * @param host connects to open documents, which can be in another process
 * @param stored creates documents and reads their history
 * @param loops returns a loop of the service. An open document can run on that of a client, so it must not end with it
 * @param threads threads that may block
 */
public record EmbeddedDocuments(DocumentHost host, ServerStore store, DocumentStorage stored, Supplier<Loop> loops,
        Executor threads, ResourceLimits limits) {
    private static final int DECODING_SECONDS = 5;

    /** Returns the documents of a tenant for a client whose thread runs the tasks of {@code timers}. */
    public ServiceFactory open(DocumentAccess access, Timers timers) {
        return new EmbeddedServiceFactory(this, null, new Grant(access, null), new ClientTimers(timers));
    }

    /** Does the same for an access that can be revoked, and that includes local-first documents. */
    public ServiceFactory open(DocumentAccess access, ProgramAccess revocable, SyncHost localFirst,
            Management management, Platform client) {
        return new EmbeddedLocalFirst(this, localFirst, management, new Grant(access, revocable),
                new ClientTimers(client.timers()),
                client.ids());
    }

    /** A request that reads or writes stored documents. */
    @FunctionalInterface
    interface Request<T extends @Nullable Object> {
        T run() throws Refusal, ProtocolException, StoreException;
    }

    /** Performs a request on a thread that may block, and reports the result on the client's thread. */
    <T extends @Nullable Object> void request(Grant grant, String documentId, Timers timers, Outcome<T> outcome,
            Request<T> request) {
        request(threads, grant, documentId, timers, outcome, request);
    }

    private static <T extends @Nullable Object> void request(Executor threads, Grant grant, String documentId,
            Timers timers, Outcome<T> outcome, Request<T> request) {
        Failure revoked = grant.revoked(documentId);
        if (revoked != null) {
            timers.schedule(0, () -> outcome.failed(revoked));
            return;
        }
        try {
            threads.execute(() -> {
                Runnable result = result(outcome, request);
                timers.schedule(0, result);
            });
        } catch (RejectedExecutionException e) {
            timers.schedule(0, () -> outcome.failed(stopped()));
        }
    }

    /** Performs a request that can wait for the bucket of attachments. */
    <T> void transfer(Grant grant, String documentId, Timers timers, Outcome<T> outcome, Request<T> request) {
        // The usual threads reject it once the service has stopped.
        request(store.externalBlobs().hasBucket() ? task -> threads.execute(() -> ExternalBlobs.THREADS.execute(task))
                : threads, grant, documentId, timers, outcome, request);
    }

    /** A request that reads the summary of a document. */
    @FunctionalInterface
    interface Loading {
        @Nullable
        StoredSummary run(Loads.Load load) throws Refusal, ProtocolException, StoreException;
    }

    /** Performs a request within the limit of loads. A large one counts until the client has decoded the summary. */
    void load(Grant grant, DocumentKey key, Timers timers, Outcome<@Nullable StoredSummary> outcome, Loading request) {
        Loads loads = stored.loads();
        Loads.Load load = loads.begin(Loads.Purpose.READING, key);
        Outcome<@Nullable StoredSummary> closing = new Outcome<>() {
            @Override
            public void succeeded(@Nullable StoredSummary summary) {
                try (load) {
                    outcome.succeeded(summary);
                }
            }

            @Override
            public void failed(Failure failure) {
                load.close();
                outcome.failed(failure);
            }
        };
        EmbeddedDocuments.<@Nullable StoredSummary>request(loads.threads(), grant, key.documentId(), timers, closing,
                () -> {
                    try {
                        return load.<@Nullable StoredSummary, Refusal>run(request::run);
                    } finally {
                        if (load.isLarge()) {
                            // The client may have been closed, or its thread may be blocked.
                            CompletableFuture.delayedExecutor(DECODING_SECONDS, TimeUnit.SECONDS, Runnable::run)
                                    .execute(load::close);
                        }
                    }
                });
    }

    /** Performs a request that needs the scope {@code doc:manage}. */
    void manage(Management management, Grant grant, Timers timers, ManagementRequest request, String target,
            JsonObject arguments, Outcome<JsonObject> outcome) {
        boolean ofFeed = request == ManagementRequest.POLL_FEED || request == ManagementRequest.DELETE_FEED;
        request(request.waits() ? Management.WAITING : threads, grant, ofFeed ? "" : target, timers, outcome, () -> {
            grant.require(Scopes.MANAGE);
            try {
                String tenant = grant.access().tenantId();
                return AuditLog.perform(request, new DocumentKey(tenant, target), grant.access().user(), arguments,
                        () -> management.answer(request, tenant, target, arguments));
            } catch (RejectedExecutionException e) {
                throw new Refusal(503, stopped().message());
            }
        });
    }

    /** Performs a request about the history of a document. */
    void history(History history, Grant grant, Timers timers, HistoryRequest request, DocumentKey key,
            JsonObject arguments, Outcome<JsonObject> outcome) {
        request(History.isSlow(request) ? history.threads(key.tenantId()) : threads, grant, key.documentId(), timers,
                outcome, () -> {
                    try {
                        return history.answer(request, key, grant.credential(key.documentId()).claims(), arguments);
                    } catch (RuntimeException e) {
                        // The caller would otherwise wait forever.
                        throw new StoreException(e.toString(), e);
                    }
                });
    }

    private static <T extends @Nullable Object> Runnable result(Outcome<T> outcome, Request<T> request) {
        Failure failure;
        try {
            T value = request.run();
            return () -> outcome.succeeded(value);
        } catch (Refusal e) {
            failure = new Failure(e.status(), String.valueOf(e.getMessage()), !RetryPolicy.isPermanent(e.status()),
                    e.retrySeconds() * 1000.0, Reason.details(e.reason()));
        } catch (ProtocolException e) {
            failure = Failure.permanent(400, String.valueOf(e.getMessage()));
        } catch (StoreException | StagedObjects.ReadFailure e) {
            String ofBucket = ExternalBlobs.Unavailable.reason(e);
            if (ofBucket != null) {
                return () -> outcome.failed(Failure.temporary(503, ofBucket));
            }
            SafeLog.of(EmbeddedDocuments.class).log(System.Logger.Level.ERROR,
                    "cannot access the stored documents", e);
            failure = Failure.temporary(503, "The stored documents cannot be accessed: " + e.getMessage());
        }
        return () -> outcome.failed(failure);
    }

    /** Returns the failure of all requests to a service that has stopped. */
    static Failure stopped() {
        return Failure.temporary(503, "The service has stopped");
    }
}
