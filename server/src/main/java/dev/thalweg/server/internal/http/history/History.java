package dev.thalweg.server.internal.http.history;

import dev.thalweg.history.internal.Authors;
import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.history.internal.HistoryReplicas;
import dev.thalweg.history.internal.Periods;
import dev.thalweg.history.internal.Points;
import dev.thalweg.history.internal.RevertLog;
import dev.thalweg.history.internal.TextChanges;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.restore.internal.LinkedParts;
import dev.thalweg.restore.internal.RestoreMemory;
import dev.thalweg.server.Limit;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.internal.http.rest.AuditLog;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.HistoryRoutes;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.internal.http.rest.RestAccess;
import dev.thalweg.server.internal.session.Loads;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.internal.session.TenantExecutor;
import dev.thalweg.server.internal.session.WriteThrough;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StoredLock;
import java.io.IOException;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Answers the requests about the history of service documents, from routes and from clients in this process. It reads the
 * store, so any node can answer. Only restores and erasures involve the owner of a document. Blocks.
 */
public final class History {
    /* Each can hold replicas and use a processor, which editors then lack. */
    private static final int THREADS = 4;
    private static final int THREADS_OF_TENANT = 2;
    private static final int RETRY_SECONDS = 5;

    private final ServerStore store;
    private final DocumentStorage documents;
    private final DocumentIndex index;
    private final Replicas replicas;
    private final Restores restores;
    private final RestoreBudget budget;
    private final Erasures erasures;
    private final SummaryChains chains;
    private final ScannedBlocks scanned = new ScannedBlocks();
    private final TenantExecutor threads;

    /** Creates the history of the documents of a service. */
    public History(DocumentIndex index, Replicas replicas, DocumentStorage documents, Restores restores,
            Erasures erasures) {
        this.documents = documents;
        this.index = index;
        this.replicas = replicas;
        this.restores = restores;
        this.erasures = erasures;
        store = replicas.store();
        budget = new RestoreBudget(replicas.limits().get(Limit.RESTORE_MEMORY),
                replicas.limits().get(Limit.MEMORY_WAIT_TIME), replicas::lend);
        chains = new SummaryChains(store);
        threads = new TenantExecutor(replicas.threads(), THREADS, THREADS_OF_TENANT);
    }

    /** Returns whether a request may take seconds, and therefore belongs on {@link #threads}. */
    public static boolean isSlow(HistoryRequest request) {
        return request == HistoryRequest.CHANGES || request == HistoryRequest.CHANGES_HTML
                || request.restores() || request == HistoryRequest.SAVE_VERSION
                || request == HistoryRequest.DELETE_VERSION || request == HistoryRequest.ERASE;
    }

    /** Returns the threads for slow requests. Requests that open documents never wait for these. */
    public Executor threads(String tenant) {
        return task -> threads.execute(tenant, task);
    }

    /**
     * Performs a request.
     *
     * @param caller may read the document
     * @param arguments the body or the query of its route
     */
    public JsonObject answer(HistoryRequest request, DocumentKey key, TokenClaims caller, JsonObject arguments)
            throws Refusal, ProtocolException, StoreException {
        RestAccess.requireScopes(HistoryRoutes.permission(request), caller);
        return AuditLog.perform(request, key, caller.user(), arguments,
                () -> request.restores() ? budget.run(memory -> perform(request, key, caller, arguments, memory))
                        : perform(request, key, caller, arguments, RestoreMemory.unlimited()));
    }

    private JsonObject perform(HistoryRequest request, DocumentKey key, TokenClaims caller, JsonObject arguments,
            RestoreMemory memory) throws Refusal, ProtocolException, StoreException {
        if (request == HistoryRequest.ERASE && arguments.size() == 0 && documents.store().header(key) == null) {
            // The row that has got the key of a lost one need not have a document yet.
            List<DocumentKey> lost = erasures.deleteLost(key);
            if (!lost.isEmpty()) {
                return erasures.purge(lost, JsonObject.builder().put("oldest", 0)
                        .put("deletedVersions", new JsonArray(List.of())).put("retainedEntries", JsonObject.EMPTY)
                        .build());
            }
        }
        // A link brings the document up to date, so it comes before the latest point is read.
        LinkedParts link = request.restores() ? link(key) : LinkedParts.NONE;
        StoredHistory source = source(key, documents.limits().oldest(key, caller.scopes()));
        HistoryReplicas<StoreException> replay = new HistoryReplicas<>(source, key.documentId(), Replicas.TYPES,
                replicas.maxBytes(),
                memory);
        try {
            return switch (request) {
                case PERIODS -> Periods.answer(source, scanned.of(key), arguments);
                case CHANGES ->
                        ReadOnlyChanges.mark(loading(key, source, load -> replay.changes(arguments)), readOnly(key));
                case CHANGES_HTML ->
                        html(loading(key, source, load -> TextChanges.read(replay, arguments)));
                case POINT -> Points.answer(source, arguments);

                case VERSIONS -> JsonObject.of("versions", new JsonArray(List.copyOf(source.versions())));
                case SAVE_VERSION -> names(key).save(arguments.string("name"), pointOrLatest(source, arguments),
                        Authors.user(caller.user()), point -> Points.base(source, point).commit(),
                        new PastStates(replicas, key)).toJson();
                case RENAME_VERSION -> names(key)
                        .rename(arguments.string(HistoryRequest.VERSION), arguments.string("name")).toJson();
                case DELETE_VERSION -> {
                    names(key).delete(arguments.string(HistoryRequest.VERSION));
                    yield JsonObject.EMPTY;
                }

                case ERASE ->
                        erasures.erase(key, erasedPoint(source, arguments), pointOrLatest(source, JsonObject.EMPTY));
                case RESTORE -> restores.answer(caller,
                        loading(key, source, load -> replay.restore(arguments, link)));
                case PREVIEW_RESTORE -> loading(key, source, load -> replay.preview(arguments, link))
                        .answer(scopesOfEdit(key, caller));
                case REVERT -> restores.answer(caller,
                        loading(key, source, load -> new RevertLog<>(replay, arguments, link).request()));
                case PREVIEW_REVERT -> loading(key, source, load -> new RevertLog<>(replay, arguments, link).preview())
                        .answer(scopesOfEdit(key, caller));
            };
        } catch (HistoryException e) {
            throw refusal(e.failure());
        }
    }

    private LinkedParts link(DocumentKey key) throws Refusal {
        WriteThrough step = replicas.writeThroughOf(key);
        LinkedParts link = step == null ? LinkedParts.NONE : step.prepareRestore(key);
        if (link == null) {
            throw new Refusal(503, "The link of this document has not started yet", RETRY_SECONDS);
        }
        return link;
    }

    private Set<String> readOnly(DocumentKey key) {
        WriteThrough step = replicas.writeThroughOf(key);
        return step == null ? Set.of() : Set.copyOf(step.readOnly(key));
    }

    private List<String> scopesOfEdit(DocumentKey key, TokenClaims caller) throws StoreException, ProtocolException {
        StoredLock lock = StoredLock.of(store.header(key));
        return (lock.locked() ? WriteScopes.locked(caller, lock.except()) : caller).scopes();
    }

    private static JsonObject html(TextChanges changes) throws Refusal, ProtocolException {
        TextChanges.Writer writer = ServiceLoader.load(TextChanges.Writer.class, History.class.getClassLoader())
                .findFirst().orElseThrow(() -> new Refusal(501, "This service lacks the library thalweg-richtext"));
        return JsonObject.of("html", JsonValue.of(writer.toHtml(changes)));
    }

    /* A misspelt member must not erase the whole history. */
    private static int erasedPoint(StoredHistory source, JsonObject arguments)
            throws ProtocolException, HistoryException {
        if (!arguments.has("sequenceNumber") && arguments.size() > 0) {
            throw new ProtocolException(
                    "The body must be empty or have sequenceNumber, but has " + arguments.name(0));
        }
        return pointOrLatest(source, arguments);
    }

    private static int pointOrLatest(StoredHistory source, JsonObject arguments)
            throws ProtocolException, HistoryException {
        return arguments.has("sequenceNumber") ? Points.read(source, arguments, "sequenceNumber") : source.head();
    }

    public Erasures erasures() {
        return erasures;
    }

    private VersionNames names(DocumentKey key) {
        return new VersionNames(documents, key);
    }

    private <T> T loading(DocumentKey key, StoredHistory source, Loads.Work<T, HistoryException> work)
            throws StoreException, ProtocolException, HistoryException {
        return replicas.loads().<T, HistoryException>run(Loads.Purpose.HISTORY, key, load -> {
            source.readFor(load);
            return work.run(load);
        });
    }

    private StoredHistory source(DocumentKey key, int permitted) throws Refusal, StoreException {
        DocumentStore.Header header = store.header(key);
        if (header != null) {
            return new StoredHistory(store, key, header, chains, permitted);
        }
        try {
            throw index.hasLocalFirst(key)
                    ? new Refusal(409, "The document " + key.documentId()
                            + " is local-first; the service has a history only of service documents")
                    : new Refusal(404, "No such document: " + key.documentId());
        } catch (IOException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        }
    }

    static Refusal refusal(Failure failure) {
        return new Refusal(failure.code(), failure.message(), failure.code() == 503 ? RETRY_SECONDS : 0,
                Reason.in(failure));
    }
}
