package dev.thalweg.server.internal.http.history;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.internal.http.rest.AuthoredContent;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.LockCall;
import dev.thalweg.server.internal.http.rest.Management;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.internal.session.DocumentHost;
import dev.thalweg.server.internal.session.Loop;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.internal.session.RewriteRequest;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.Commits;
import dev.thalweg.server.storage.internal.LogReader;
import dev.thalweg.server.storage.internal.LostDocuments;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.Renaming;
import dev.thalweg.storage.GitCommit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Erases the history of documents, and replaces users in it. Any node accepts a request, and the owner of each document
 * performs it. Blocks.
 *
 * @param loops returns a loop of the service
 */
public record Erasures(DocumentStorage documents, Replicas replicas, DocumentHost host, Supplier<Loop> loops)
        implements
            RewriteRequest.Handler {
    private static final String POINT = "sequenceNumber";
    private static final String ALL = "all";
    private static final String INCOMPLETE = " has not been changed completely. Repeat the request;"
            + " the log of the service has the cause";
    private static final String DELETED = "The document is being deleted";
    private static final int MAX_NAME = 256;
    private static final int PAGE = 1000;
    /* A request for a tenant begins no further document after this time. */
    private static final long PAGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * Erases the history of a document before a point that it has reached, and returns the response of the route.
     *
     * @param latest its latest point when the request arrived
     */
    JsonObject erase(DocumentKey key, int point, int latest) throws Refusal, StoreException, ProtocolException {
        JsonObject result = ask(key, JsonObject.of(POINT, JsonValue.of(point), ALL, JsonValue.of(point >= latest)));
        // Not in the rewrite, during which the document is closed.
        List<DocumentKey> erased = new ArrayList<>(List.of(key, deleteFiles(key)));
        erased.addAll(deleteLost(key));
        return purge(erased, result);
    }

    /**
     * Deletes the documents of lost rows that had an id, which precede each point of its history.
     *
     * @return the keys to {@linkplain #purge(List, JsonObject) purge}; none if it has no such documents
     */
    List<DocumentKey> deleteLost(DocumentKey shared) throws Refusal, StoreException {
        if (!documents.store().isManaged()) {
            return List.of();
        }
        ManagedStore store = documents.store().managed();
        List<DocumentKey> lost = LostDocuments.of(store, shared);
        if (lost.isEmpty()) {
            return List.of();
        }
        // Attachments keep the id that their document had when they were stored.
        List<DocumentKey> owners = Stream.concat(Stream.of(shared), DocumentIndex.beside(store, shared).stream())
                .toList();
        overwrite(lost);
        return owners;
    }

    /** Moves a document and those beside it to ids of {@link LostDocuments}, and returns its new id. Tokens stay valid. */
    public String moveLost(DocumentKey shared) throws Refusal, StoreException, InterruptedException {
        ConnectError refusal = host.refusal();
        if (refusal != null) {
            // Another service may have it open.
            throw new Refusal(refusal.code(), refusal.message());
        }
        Renaming.Store store = documents.store().renaming(Refusal::new);
        List<Renaming> renamings = LostDocuments.renamings(shared, (long) documents.now());
        close(renamings);
        store.rename(renamings);
        // A client may have connected meanwhile.
        close(renamings);
        return renamings.getFirst().newId();
    }

    private void close(List<Renaming> renamings) throws Refusal, InterruptedException {
        for (Renaming renaming : renamings) {
            Management.await(host.close(renaming.document(), DELETED));
        }
    }

    /* The stored Word files have the erased text, too. Returns the key of their document. */
    private DocumentKey deleteFiles(DocumentKey shared) throws Refusal, StoreException {
        DocumentKey key = new DocumentKey(shared.tenantId(), ReservedIds.FILES + shared.documentId());
        if (documents.store().isManaged() && documents.store().header(key) != null) {
            overwrite(List.of(key));
        }
        return key;
    }

    private void overwrite(List<DocumentKey> keys) throws Refusal, StoreException {
        try {
            for (DocumentKey key : keys) {
                delete(documents.store().managed(), key);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted", e);
        }
        documents.store().overwriteJournals();
    }

    /** Closes a service document and deletes it, without those beside it. */
    public void delete(ManagedStore store, DocumentKey key) throws Refusal, StoreException, InterruptedException {
        Management.await(host.close(key, DELETED));
        store.delete(key);
        // A client that has connected meanwhile would keep the document in memory, even after its id is used again.
        Management.await(host.close(key, DELETED));
    }

    /** Deletes the bytes of a document's deleted attachments from the bucket, and adds to a response what remains. */
    public JsonObject purge(DocumentKey key, JsonObject response) throws StoreException {
        return purge(List.of(key), response);
    }

    /** Does the same for several documents. */
    public JsonObject purge(List<DocumentKey> keys, JsonObject response) throws StoreException {
        int retained = 0;
        for (DocumentKey key : new LinkedHashSet<>(keys)) {
            retained += documents.store().externalBlobs().purge(key.tenantId(), key.documentId());
        }
        return retained == 0 ? response : response.with("retainedAttachments", JsonValue.of(retained));
    }

    /**
     * Replaces a user in a page of the documents of a tenant, and returns the response of the route. A document that cannot
     * be changed does not stop the others.
     *
     * @param after the id of a document, or empty for the first page
     */
    public JsonObject replaceUser(ManagedStore store, String tenant, String after, JsonObject body)
            throws Refusal, StoreException, ProtocolException {
        JsonObject arguments = JsonObject.builder().put("id", Management.checked("id", body.string("id")))
                .put("newId", Management.checked("newId", body.string("newId"))).put("newName", name(body)).build();
        boolean listsFailures = body.optionalBool("listFailures", false);
        long end = System.nanoTime() + PAGE_NANOS;
        // The id of an internal document is of no use to the caller.
        Set<String> changed = new LinkedHashSet<>();
        List<Failed> failed = new ArrayList<>();
        List<DocumentKey> page = store.documents(new DocumentKey(tenant, after), PAGE);
        String next = null;
        for (DocumentKey key : page) {
            if (!key.tenantId().equals(tenant)) {
                break;
            }
            if (replaceUser(store, key, arguments, failed)) {
                changed.add(LostDocuments.formerId(ReservedIds.shared(key.documentId())));
            }
            if (System.nanoTime() - end > 0 || page.size() == PAGE && key.equals(page.getLast())) {
                next = key.documentId();
                break;
            }
        }
        if (!failed.isEmpty() && !listsFailures) {
            // Programs that do not know the list would take the response for a success.
            Failed first = failed.getFirst();
            throw new Refusal(first.status, first.message + (next == null ? "" : ". Continue after " + next)
                    + ". With listFailures, the response names all documents that fail", first.status == 503 ? 1 : 0);
        }
        return JsonObject.builder().put("documents", JsonArray.ofStrings(List.copyOf(changed)))
                .putIfPresent("failures",
                        failed.isEmpty() ? null : new JsonArray(failed.stream().map(Failed::toJson).toList()))
                .putIfPresent("next", next).build();
    }

    private record Failed(String id, int status, String message) {
        JsonValue toJson() {
            return JsonObject.builder().put("id", id).put("status", status).put("message", message).build();
        }
    }

    private static String name(JsonObject body) throws ProtocolException {
        String name = body.string("newName");
        if (name.length() > MAX_NAME) {
            throw new ProtocolException("newName has " + name.length() + " characters, the limit is " + MAX_NAME);
        }
        return name;
    }

    /* Only the documents that name the user are closed. Throws if the cause is not in the document. */
    private boolean replaceUser(ManagedStore store, DocumentKey key, JsonObject arguments, List<Failed> failed)
            throws Refusal {
        String id = key.documentId();
        try {
            ReplacedAuthor author = author(arguments);
            if (!changes(Redaction.ofUser(store, key, author, author), store, key)) {
                return false;
            }
            var _ = ask(key, arguments);
            return true;
        } catch (ProtocolException e) {
            failed.add(new Failed(id, 422, "The document " + id + " is damaged: " + e.getMessage()));
        } catch (StoreException | RuntimeException e) {
            failed.add(new Failed(id, 503, incomplete(key, e)));
        } catch (Refusal e) {
            String message = String.valueOf(e.getMessage());
            if (e.status() == 422 || e.status() == 500 || message.endsWith(INCOMPLETE)) {
                failed.add(new Failed(id, e.status(), message));
            } else if (e.status() != 404) {
                // 404 means that it was deleted meanwhile.
                throw e;
            }
        }
        return false;
    }

    private static boolean changes(Redaction redaction, ManagedStore store, DocumentKey key)
            throws StoreException, ProtocolException {
        if (!redaction.packedMessages().isEmpty()) {
            return true;
        }
        LogReader log = new LogReader(store, key, -1, LogReader.END);
        for (LoggedMessage message = log.next(); message != null; message = log.next()) {
            if (redaction.message(message) != null) {
                return true;
            }
        }
        // Also those that an interrupted request has replaced but not deleted.
        NamedVersions versions = NamedVersions.read(store, key);
        List<Commits.Entry> commits = new ArrayList<>();
        Deque<String> unread = new ArrayDeque<>(store.commits(key));
        while (!unread.isEmpty()) {
            for (ObjectBatches.Found found : new ObjectBatches(store, key).take(unread)) {
                if (!found.id().equals(versions.commit()) && found.object() instanceof GitCommit commit) {
                    commits.add(new Commits.Entry(found.id(), commit));
                }
            }
        }
        // Neighbours share most of their objects.
        commits.sort(Comparator.comparingDouble(entry -> entry.commit().seconds()));
        for (int i = 0; i < commits.size(); i++) {
            redaction.objects().readAhead(commits, i);
            if (!redaction.commit(commits.get(i).commit()).equals(commits.get(i).commit())) {
                return true;
            }
        }
        return versions.all().stream().anyMatch(version -> !redaction.user(version.user()).equals(version.user()));
    }

    private static ReplacedAuthor author(JsonObject arguments) throws ProtocolException {
        return new ReplacedAuthor(arguments.string("id"), arguments.string("newId"), arguments.string("newName"));
    }

    /** Lets the owner of a document perform a request, and returns its result. */
    JsonObject ask(DocumentKey key, JsonObject arguments) throws Refusal, StoreException, ProtocolException {
        LockCall call = new LockCall(new RewriteRequest(arguments).claims(key), loops.get(), new CompletableFuture<>());
        host.connect(key, call);
        ConnectError response;
        try {
            response = Management.await(call.response());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted", e);
        }
        if (response.code() != RewriteRequest.DONE) {
            throw new Refusal(response.code(), response.message(), (int) Math.ceil(response.retryAfterSeconds()));
        }
        return JsonCasts.object(JsonValue.parse(response.message()), "result");
    }

    @Override
    public ConnectError rewrite(DocumentKey key, JsonObject arguments) {
        try {
            JsonObject result = JsonObject.EMPTY;
            if (arguments.has(POINT)) {
                result = new HistoryRewrite(documents, replicas, key, Redaction.ofSurroundings(documents.store(), key))
                        .erase(arguments.integer(POINT, 0, documents.existing(key).headSequenceNumber()),
                                arguments.optionalBool(ALL, false));
            } else if (arguments.has(AttachmentRemoval.SECONDS) && documents.store().isManaged()) {
                result = new AttachmentRemoval(this, documents.store().managed()).perform(key, arguments);
            } else {
                ReplacedAuthor author = author(arguments);
                AuthoredContent content = AuthoredContent.read(documents.store(), key, author);
                new HistoryRewrite(documents, replicas, key,
                        Redaction.ofUser(documents.store(), key, author, content.suggestions()))
                        .redact(content.reload());
            }
            return new ConnectError(RewriteRequest.DONE, result.toJson());
        } catch (Refusal e) {
            return new ConnectError(e.status(), String.valueOf(e.getMessage()), e.status() == 503 ? 1 : 0);
        } catch (ProtocolException e) {
            return new ConnectError(422,
                    "The service cannot read the document " + key.documentId() + ": " + e.getMessage());
        } catch (StoreException | RuntimeException e) {
            return new ConnectError(503, incomplete(key, e), 1);
        }
    }

    /* Logs a failure, and returns the message for the caller. */
    private static String incomplete(DocumentKey key, Exception cause) {
        SafeLog.of(Erasures.class).log(System.Logger.Level.ERROR,
                "cannot change the history of " + key, cause);
        return "The history of " + key.documentId() + INCOMPLETE;
    }
}
