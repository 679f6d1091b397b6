package dev.thalweg.server.internal.http.history;

import dev.thalweg.history.internal.HistoryException;
import dev.thalweg.history.internal.VersionName;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.NamedVersion;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.RefChange;
import dev.thalweg.storage.GitObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Saves, renames and deletes the named versions of one document, on any node. For one request. Blocks. */
/*
 * A change reads the list, stores its objects, and then moves the ref unless another change was faster. In that case it
 * starts again, and stores all its objects again, because the other one may have deleted some of them.
 *
 * It does not change the content of the document, so a lock does not prevent it.
 */
final class VersionNames {
    /* Each change writes the whole list. */
    private static final int MAX_VERSIONS = 1000;
    /* Each repetition means that another change has succeeded. */
    private static final int ATTEMPTS = 100;

    /** Finds the commit from which a state is loaded. */
    interface Bases {
        String of(int sequenceNumber) throws HistoryException, ProtocolException, StoreException;
    }

    /** Changes a version. */
    interface Rewriter {
        /** Returns a version whose objects are stored, or null to delete it. */
        @Nullable
        NamedVersion apply(NamedVersion version) throws ProtocolException, StoreException;
    }

    private final DocumentStorage documents;
    private final DocumentKey key;
    /* The objects of failed attempts. */
    private final Set<String> abandoned = new HashSet<>();
    private int attempts;

    VersionNames(DocumentStorage documents, DocumentKey key) {
        this.documents = documents;
        this.key = key;
    }

    private NamedVersions read() throws Refusal, StoreException {
        documents.requireExisting(key);
        try {
            return NamedVersions.read(documents.store(), key);
        } catch (ProtocolException e) {
            throw new Refusal(500, "The list of named versions is damaged: " + e.getMessage());
        }
    }

    /** Saves a version, or returns the one that has this name and sequence number, so that a request can be repeated. */
    NamedVersion save(String name, int sequenceNumber, JsonObject user, Bases bases, PastStates states)
            throws Refusal, HistoryException, ProtocolException, StoreException {
        VersionName.require(name);
        while (true) {
            NamedVersions before = read();
            for (NamedVersion version : before.at(sequenceNumber)) {
                if (version.name().equals(name)) {
                    return version;
                }
            }
            if (before.all().size() >= MAX_VERSIONS) {
                throw new Refusal(409, "The document has " + before.all().size() + " named versions, the limit is "
                        + MAX_VERSIONS + ". Delete one first");
            }
            documents.requireSpace(key.tenantId());
            VersionObjects objects = new VersionObjects(documents, key);
            String base;
            NamedVersion saved;
            try {
                base = bases.of(sequenceNumber);
                saved = objects.build(name, sequenceNumber, user, base, before, states.version(base, sequenceNumber));
            } catch (ProtocolException e) {
                throw incomplete(sequenceNumber, e);
            }
            List<NamedVersion> after = new ArrayList<>(before.all());
            after.add(saved);
            if (replace(before, after, objects.added(), Set.of())) {
                return verified(saved, before.withId(base) == null ? base : null);
            }
            abandoned.addAll(objects.own(saved, false));
        }
    }

    /*
     * The retention may have deleted a part of its summary meanwhile. From now on it cannot. If the summary from which it
     * was computed is gone, an erasure may have missed it.
     */
    private NamedVersion verified(NamedVersion saved, @Nullable String summary)
            throws Refusal, ProtocolException, StoreException {
        try {
            if (summary != null && documents.store().objectInfo(key, summary) == null) {
                throw new ProtocolException("the summary " + summary + " has been deleted");
            }
            new VersionObjects(documents, key).requireComplete(saved);
            return saved;
        } catch (ProtocolException e) {
            delete(saved.id());
            throw incomplete(saved.sequenceNumber(), e);
        }
    }

    private static Refusal incomplete(int sequenceNumber, ProtocolException cause) {
        return new Refusal(410, "A part of the state at the sequence number " + sequenceNumber + " is not stored: "
                + cause.getMessage());
    }

    /** Gives a version another name. */
    NamedVersion rename(String id, String name) throws Refusal, HistoryException, ProtocolException, StoreException {
        VersionName.require(name);
        while (true) {
            NamedVersions before = read();
            NamedVersion renamed = existing(before, id).named(name);
            List<NamedVersion> after = before.all().stream().map(each -> each.id().equals(id) ? renamed : each)
                    .toList();
            if (after.equals(before.all()) || replace(before, after, List.of(), Set.of())) {
                return renamed;
            }
        }
    }

    /** Deletes a version with its state or its messages. The retention deletes the rest of what only it has kept. */
    void delete(String id) throws Refusal, ProtocolException, StoreException {
        while (true) {
            NamedVersions before = read();
            NamedVersion deleted = existing(before, id);
            Set<String> own = new VersionObjects(documents, key).own(deleted,
                    before.at(deleted.sequenceNumber()).size() == 1);
            String state = new VersionObjects(documents, key).state(deleted);
            if (replace(before, before.all().stream().filter(each -> !each.id().equals(id)).toList(), List.of(), own)) {
                if (state != null && documents.store().isManaged()) {
                    deleteState(documents.store().managed(), state);
                }
                return;
            }
        }
    }

    private void deleteState(ManagedStore store, String tree) throws StoreException {
        try {
            new UnusedObjects(store, key).deleteSummary(tree);
        } catch (ProtocolException e) {
            SafeLog.of(VersionNames.class).log(System.Logger.Level.DEBUG,
                    "The retention deletes the rest of an incomplete version of {0}: {1}", key, e.getMessage());
        }
    }

    /** Changes or deletes each version, and returns the deleted ones. The caller deletes their objects. */
    List<NamedVersion> rewrite(Rewriter rewriter) throws Refusal, ProtocolException, StoreException {
        while (true) {
            NamedVersions before = read();
            List<NamedVersion> kept = new ArrayList<>();
            List<NamedVersion> deleted = new ArrayList<>();
            for (NamedVersion version : before.all()) {
                NamedVersion changed = rewriter.apply(version);
                (changed == null ? deleted : kept).add(changed == null ? version : changed);
            }
            if (kept.equals(before.all()) || replace(before, kept, List.of(), Set.of())) {
                return deleted;
            }
        }
    }

    private static NamedVersion existing(NamedVersions versions, String id) throws Refusal {
        NamedVersion version = versions.withId(id);
        if (version == null) {
            throw new Refusal(404, "No such named version: " + id);
        }
        return version;
    }

    /* Returns false if another change was faster. */
    private boolean replace(NamedVersions before, List<NamedVersion> after, List<GitObject> added, Set<String> removed)
            throws Refusal, ProtocolException, StoreException {
        RefChange.Store store = documents.store().refChanges(Refusal::new);
        if (++attempts > ATTEMPTS) {
            throw new Refusal(503, "The named versions were changed " + ATTEMPTS + " times during this request", 1);
        }
        List<GitObject> list = before.next(after);
        List<GitObject> objects = new ArrayList<>(added);
        objects.addAll(list);
        documents.put(key, objects);
        Set<String> unused = new HashSet<>(abandoned);
        unused.addAll(removed);
        if (before.commit() != null) {
            unused.addAll(List.of(before.commit(), NamedVersions.tree(before.all()).id()));
        }
        objects.forEach(object -> unused.remove(object.id()));
        // Summaries can contain the empty tree.
        unused.remove(NamedVersions.tree(List.of()).id());
        if (store.change(new RefChange(key, NamedVersions.REF, before.commit(), list.getFirst().id(), unused))) {
            return true;
        }
        list.forEach(object -> abandoned.add(object.id()));
        return false;
    }
}
