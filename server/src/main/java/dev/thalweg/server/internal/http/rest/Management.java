package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.server.auth.internal.Authority;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.auth.internal.Revocation;
import dev.thalweg.server.internal.http.history.AttachmentRemoval;
import dev.thalweg.server.internal.http.history.History;
import dev.thalweg.server.internal.http.history.StoredEdits;
import dev.thalweg.server.internal.session.DocumentHost;
import dev.thalweg.server.internal.session.LockRequest;
import dev.thalweg.server.internal.session.Loop;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.Feeds;
import dev.thalweg.server.storage.internal.LostDocuments;
import dev.thalweg.server.storage.internal.ServerStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a backend with the scope {@code doc:manage} can do, through routes or in this process. Blocks.
 *
 * @param loops returns a loop of the service
 * @param deleteLocalFirst deletes a local-first document, and completes with whether it existed
 * @param clock returns milliseconds since 1970
 * @param history answers the requests about the history, most of which need no such scope
 */
public record Management(DocumentIndex index, DocumentHost host, Authority authority, Supplier<Loop> loops,
        Function<DocumentKey, CompletableFuture<Boolean>> deleteLocalFirst, LongSupplier clock, History history) {
    /** Runs requests that {@linkplain ManagementRequest#waits wait}, so that many of them delay no others. */
    public static final Executor WAITING = task -> Thread.ofVirtual().name("thalweg-management").start(task);
    private static final int WAIT_SECONDS = 20;
    private static final int LOCK_ATTEMPTS = 5;
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 1000;
    /* The users of earlier messages are not reported, so that a new feed does not read every log. */
    private static final int MESSAGES_FOR_USERS = 10_000;

    /**
     * Performs a request.
     *
     * @param target the id of the document or the name of the feed; empty if the request has none
     * @param arguments the body or the query of its route
     */
    public JsonObject answer(ManagementRequest request, String tenant, String target, JsonObject arguments)
            throws Refusal, ProtocolException, StoreException {
        DocumentKey key = new DocumentKey(tenant, request.hasTarget() ? checked("the id or name", target) : "");
        try {
            return switch (request) {
                case LOCK -> lock(key, LockArguments.read(arguments));
                case UNLOCK -> done(ask(key, false, LockRequest.ANY, List.of()));
                case DELETE -> delete(key);
                case ERASE -> erase(key);
                case REMOVE_ATTACHMENTS -> removal().ofDocument(key, arguments);
                case REMOVE_TENANT_ATTACHMENTS ->
                        removal().ofTenant(new DocumentKey(tenant, after(arguments)), arguments);
                case LIST -> list(tenant, after(arguments),
                        arguments.optionalInteger("limit", 1, MAX_LIMIT, DEFAULT_LIMIT));
                case EDITS -> edits(key, arguments.has("created") ? arguments.number("created") : 0,
                        arguments.optionalInteger("from", 0, Integer.MAX_VALUE, 0));
                case REPLACE_USER -> history.erasures().replaceUser(managed(), tenant, after(arguments), arguments);
                case POLL_FEED -> poll(tenant, target, arguments);
                case DELETE_FEED -> JsonObject.of("deleted", JsonValue.of(feeds().delete(tenant, target)));
            };
        } catch (IOException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted", e);
        }
    }

    public static String checked(String name, String id) throws ProtocolException {
        try {
            return Authority.checked(name, id);
        } catch (IllegalArgumentException e) {
            throw new ProtocolException(String.valueOf(e.getMessage()));
        }
    }

    private static String after(JsonObject arguments) throws ProtocolException {
        String after = arguments.optionalString("after");
        return after == null || after.isEmpty() ? "" : checked("after", after);
    }

    private ServerStore store() {
        return index.store();
    }

    /* The log is checked here, where reading may block. The owner checks what has been sequenced since. */
    private JsonObject lock(DocumentKey key, LockArguments arguments)
            throws Refusal, ProtocolException, StoreException, InterruptedException {
        int expected = arguments.sequenceNumber();
        int checked = expected;
        for (int attempt = 0; attempt < LOCK_ATTEMPTS; attempt++) {
            DocumentStore.Header header = store().header(key);
            if (header == null) {
                throw missing(key);
            }
            if (expected != LockRequest.ANY) {
                int head = header.headSequenceNumber();
                if (head < expected) {
                    throw new Refusal(409, "The last sequence number of the document is " + head + ", not " + expected);
                }
                StoredEdits edits = StoredEdits.read(store(), key, checked, head);
                if (edits.last() > 0) {
                    throw edited(String.valueOf(edits.last()), expected);
                }
                if (!edits.complete()) {
                    throw new Refusal(409, "The document may have been edited after " + expected
                            + ": the operations have been deleted");
                }
                checked = head;
            }
            ConnectError response = ask(key, true, checked, arguments.except());
            if (response.code() == LockRequest.EDITED) {
                throw edited(response.message(), expected);
            }
            if (response.code() != LockRequest.UNCHECKED) {
                return arguments.except().isEmpty() ? done(response)
                        : done(response).with("except", JsonArray.ofStrings(arguments.except()));
            }
        }
        throw new Refusal(503, "The document is moving between servers", 1);
    }

    private static Refusal edited(String at, int expected) {
        return new Refusal(409, "The document was edited at the sequence number " + at + ", after " + expected);
    }

    private static Refusal missing(DocumentKey key) {
        return new Refusal(404, "No such document: " + key.documentId());
    }

    private ConnectError ask(DocumentKey key, boolean lock, int checked, List<String> except)
            throws Refusal, InterruptedException {
        LockCall call = new LockCall(new LockRequest(UUID.randomUUID().toString(), lock, checked, except).claims(key),
                loops.get(), new CompletableFuture<>());
        host.connect(key, call);
        return await(call.response());
    }

    private static JsonObject done(ConnectError response) throws Refusal {
        if (response.code() != LockRequest.DONE) {
            throw new Refusal(response.code(), response.message(), (int) Math.ceil(response.retryAfterSeconds()));
        }
        return JsonObject.of("sequenceNumber", JsonValue.of(Integer.parseInt(response.message())));
    }

    public static <T> T await(CompletableFuture<T> future) throws Refusal, InterruptedException {
        try {
            return future.get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new Refusal(503, "The request was not completed within " + WAIT_SECONDS
                    + " s. It may still take effect; repeat it", 1);
        } catch (ExecutionException e) {
            throw new Refusal(503, "The request failed; repeat it: " + e.getMessage(), 1);
        }
    }

    /* The tokens are revoked first, so that no client creates the document again, and a repetition finds it. */
    private JsonObject delete(DocumentKey key) throws Refusal, StoreException, IOException, InterruptedException {
        ManagedStore store = managed();
        boolean localFirst = index.hasLocalFirst(key);
        if (store.header(key) == null && !localFirst && LostDocuments.of(store, key).isEmpty()) {
            throw missing(key);
        }
        authority.revoke(Revocation.Target.everybody(key.tenantId(), key.documentId()));
        // First, so that a repetition finds the shared document, and last, because one may be created meanwhile.
        deleteBeside(store, key);
        history.erasures().delete(store, key);
        deleteBeside(store, key);
        if (localFirst || index.hasLocalFirst(key)) {
            await(deleteLocalFirst.apply(key));
        }
        authority.deleted(key);
        return JsonObject.EMPTY;
    }

    private void deleteBeside(ManagedStore store, DocumentKey shared)
            throws Refusal, StoreException, InterruptedException {
        for (DocumentKey key : DocumentIndex.beside(store, shared)) {
            if (store.header(key) != null) {
                history.erasures().delete(store, key);
            }
        }
    }

    /* A repetition finds no document, but the keys of its attachments. */
    private JsonObject erase(DocumentKey key) throws Refusal, StoreException, IOException, InterruptedException {
        List<DocumentKey> beside = DocumentIndex.beside(managed(), key);
        if (managed().header(key) != null || index.hasLocalFirst(key) || !LostDocuments.of(managed(), key).isEmpty()) {
            var _ = delete(key);
        }
        store().overwriteJournals();
        return history.erasures().purge(Stream.concat(Stream.of(key), beside.stream()).toList(), JsonObject.EMPTY);
    }

    private AttachmentRemoval removal() throws Refusal {
        return new AttachmentRemoval(history.erasures(), managed());
    }

    private ManagedStore managed() throws Refusal {
        return store().managed(Refusal::new);
    }

    private JsonObject list(String tenant, String after, int limit) throws Refusal, StoreException, IOException {
        // One more tells whether there is another page.
        List<DocumentIndex.Listed> found = index.documents(managed(), tenant, after, limit + 1);
        List<JsonValue> page = new ArrayList<>();
        for (DocumentIndex.Listed document : found.subList(0, Math.min(limit, found.size()))) {
            if (!document.id().equals(GitRoutes.SHARED)) {
                page.add(JsonObject.builder().put("id", document.id()).put("role", "admin")
                        .put("service", document.service()).put("localFirst", document.localFirst()).build());
            }
        }
        return JsonObject.builder().put("documents", new JsonArray(page))
                .putIfPresent("next", found.size() > limit ? found.get(limit - 1).id() : null).build();
    }

    private JsonObject edits(DocumentKey key, double created, int from) throws StoreException, ProtocolException {
        DocumentStore.Header header = store().header(key);
        if (header == null) {
            return JsonObject.of("exists", JsonValue.of(false));
        }
        int head = header.headSequenceNumber();
        boolean same = header.created() == created && from <= head;
        int after = Math.max(same ? from : 0, head - MESSAGES_FOR_USERS);
        StoredEdits edits = StoredEdits.read(store(), key, after, head);
        return JsonObject.builder().put("exists", true).put("created", header.created()).put("sequenceNumber", head)
                .put("edited", !same || after > from || !edits.complete() || edits.last() > 0)
                .put("users", JsonArray.ofStrings(List.copyOf(edits.users(store(), key)))).build();
    }

    private Feeds feeds() throws Refusal {
        return store().feeds(Refusal::new);
    }

    private JsonObject poll(String tenant, String name, JsonObject body)
            throws Refusal, ProtocolException, StoreException {
        List<Feeds.Entry> handled = new ArrayList<>();
        for (JsonValue value : body.optionalArray("handled").values()) {
            JsonObject entry = JsonCasts.object(value, "handled");
            handled.add(new Feeds.Entry(checked("id", entry.string("id")), (long) entry.number("mark"),
                    entry.number("created"), entry.integer("sequenceNumber", 0, Integer.MAX_VALUE)));
        }
        long now = clock.getAsLong();
        // The clock of a consumer can be ahead, and the feed would then skip edits.
        long started = body.has("started") ? Math.clamp((long) body.number("started"), 0, now) : 0;
        Feeds.Page page = feeds().poll(new Feeds.Poll(tenant, name, checked("consumer", body.string("consumer")),
                handled, after(body), body.optionalInteger("pause", 0, Feeds.MAX_WAIT_MILLIS, 0),
                body.optionalBool("release", false), started, now));
        List<JsonValue> documents = new ArrayList<>();
        for (Feeds.Entry entry : page.entries()) {
            documents.add(JsonObject.builder().put("id", entry.id()).put("mark", entry.mark())
                    .put("created", entry.created()).put("sequenceNumber", entry.position()).build());
        }
        return JsonObject.builder().put("active", page.active()).put("documents", new JsonArray(documents))
                .putIfPresent("next", documents.size() == Feeds.PAGE ? page.entries().getLast().id() : null)
                .putIfPresent("backlog", page.backlog() < 0 ? null : JsonValue.of((double) page.backlog()))
                .put("started", page.started()).build();
    }
}
