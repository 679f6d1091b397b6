package dev.thalweg.server.internal.http.history;

import dev.thalweg.container.internal.replica.ContainerPast;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.LogRewrite;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.RefChange;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Deletes the attachments that have been unused for a time, and keeps the rest of the history. Blocks. */
/*
 * Any node looks for them, and only a document that has some is closed. Its owner looks again, stores a summary that lists
 * them as removed, so that later edits with their handles are rejected, and then deletes their bytes. After an interruption,
 * the next request finds them in that list. Earlier summaries still name them, like attachments that the storage has lost.
 */
public record AttachmentRemoval(Erasures erasures, ManagedStore store) {
    /** The argument with the time for which they must have been unused. */
    static final String SECONDS = "unusedSeconds";
    private static final String COUNT = "attachments";
    private static final String BYTES = "bytes";
    /* A request for a tenant begins no further document after this time. */
    private static final long PAGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Removes those of a document, and returns the response of the route. */
    public JsonObject ofDocument(DocumentKey key, JsonObject body) throws Refusal, StoreException, ProtocolException {
        double seconds = seconds(body);
        documents().requireExisting(key);
        UnusedAttachments unused = new UnusedAttachments(erasures.replicas(), store, key);
        try {
            ContainerPast present = unused.present();
            if (present == null || unused.removable(present, since(seconds)).isEmpty()) {
                return result(0, 0);
            }
        } catch (ProtocolException e) {
            throw new Refusal(422, "The service cannot read the document " + key.documentId() + ": " + e.getMessage());
        }
        return erasures.ask(key, JsonObject.of(SECONDS, JsonValue.of(seconds)));
    }

    /**
     * Does the same for a page of the documents of a tenant. One that the service cannot read does not stop the others.
     *
     * @param after has an empty id for the first page
     */
    public JsonObject ofTenant(DocumentKey after, JsonObject body) throws Refusal, StoreException, ProtocolException {
        var _ = seconds(body);
        long end = System.nanoTime() + PAGE_NANOS;
        double count = 0;
        double bytes = 0;
        List<String> skipped = new ArrayList<>();
        DocumentKey last = after;
        for (DocumentKey key : UnusedAttachments.page(store, after)) {
            try {
                JsonObject removed = ofDocument(key, body);
                count += removed.number(COUNT);
                bytes += removed.number(BYTES);
            } catch (Refusal e) {
                if (e.status() == 422) {
                    SafeLog.of(AttachmentRemoval.class).log(System.Logger.Level.WARNING,
                            "The attachments of {0} stay: {1}", key, e.getMessage());
                    skipped.add(key.documentId());
                } else if (e.status() != 404) {
                    // 404 means that it was deleted meanwhile.
                    throw e;
                }
            }
            last = key;
            if (System.nanoTime() - end > 0) {
                break;
            }
        }
        JsonObject page = result(count, bytes).with("skipped", JsonArray.ofStrings(skipped));
        return UnusedAttachments.page(store, last).isEmpty() ? page
                : page.with("next", JsonValue.of(last.documentId()));
    }

    private static double seconds(JsonObject arguments) throws ProtocolException {
        double seconds = arguments.number(SECONDS);
        if (seconds < 0) {
            throw new ProtocolException(SECONDS + " must be at least 0, was " + JsonValue.of(seconds).toJson());
        }
        return seconds;
    }

    private double since(double seconds) {
        return documents().now() - seconds * 1000;
    }

    private DocumentStorage documents() {
        return erasures.documents();
    }

    private static JsonObject result(double count, double bytes) {
        return JsonObject.of(COUNT, JsonValue.of(count), BYTES, JsonValue.of(bytes));
    }

    /** Performs the request on the owner of the document, while that is closed. */
    JsonObject perform(DocumentKey key, JsonObject arguments) throws Refusal, StoreException, ProtocolException {
        Set<String> commits = new HashSet<>(store.commits(key));
        double uploadedSince = UnusedObjects.recentSince();
        Version latest = Version.latest(store, key);
        UnusedAttachments unused = new UnusedAttachments(erasures.replicas(), store, key);
        ContainerPast present = unused.present();
        Set<String> ids = present == null ? Set.of() : unused.removable(present, since(seconds(arguments)));
        if (latest == null || present == null || ids.isEmpty()) {
            return result(0, 0);
        }
        StagedObjects staged = new StagedObjects(store, key);
        commits.add(summarize(key, latest, present, ids, staged));
        List<String> deleted = new ArrayList<>(ids);
        staged.objects().forEach(part -> deleted.remove(part.id()));
        long bytes = unused.bytes(deleted);
        int step = ObjectBatches.perDeletion(commits.size());
        for (int from = 0; from < deleted.size(); from += step) {
            if (!store.deleteObjects(key, deleted.subList(from, Math.min(from + step, deleted.size())), commits,
                    uploadedSince)) {
                throw new Refusal(503, "An upload or a named version may need the attachments; repeat the request", 1);
            }
        }
        return result(deleted.size(), (double) bytes);
    }

    /* Makes a summary without some attachments the latest one, and returns its commit. */
    private String summarize(DocumentKey key, Version latest, ContainerPast present, Set<String> ids,
            StagedObjects staged) throws Refusal, StoreException, ProtocolException {
        LogRewrite.Store rewriting = documents().store().rewriting(Refusal::new);
        Set<String> names = present.unreferencedAttachments(ids);
        names.addAll(ids);
        ProtocolState state = present.protocol();
        GitCommit commit = new GitCommit(
                new SummaryStore(staged).write(PastStates.summary(present, names, state), latest.id()),
                List.of(latest.id()), "Thalweg", "thalweg@localhost", Math.floor(documents().now() / 1000),
                "Attachments removed @" + state.sequenceNumber() + "\n");
        staged.put(commit);
        documents().put(key, staged.objects());
        if (!rewriting.rewrite(new LogRewrite(key, state.sequenceNumber(), List.of(),
                new RefChange(key, key.documentId(), latest.id(), commit.id(), Set.of())))) {
            throw new Refusal(503, "Another server has changed the document meanwhile", 1);
        }
        return commit.id();
    }
}
