package dev.thalweg.service.internal.backup;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.http.history.HistoryLimits;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectSet;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds and repairs documents that clients cannot use, because a faulty client has written a summary or an operation
 * that the service did not check, or because a stored part of a summary is damaged.
 *
 * <p>A repair only adds a summary, at the end of the log. So the document keeps its id, members and history, and
 * clients with an earlier state can continue. The parent of that summary is the last good one, which takes the damaged
 * ones out of the versions.
 */
public final class Repair {
    private static final int ROUNDS = 3;
    private static final int WRITE_ATTEMPTS = 10;

    private final ManagedStore store;
    private final DocumentKey document;
    /* The ids of those that do not match their checksums. */
    private final Set<String> damagedObjects = new TreeSet<>();
    private boolean changed;

    /** Creates the repair of one document. */
    public Repair(ManagedStore store, DocumentKey document) {
        this.store = store;
        this.document = document;
    }

    /** Returns why clients cannot use the document or a part of it, or null if they can or Thalweg cannot tell. */
    @Nullable
    String damage() throws StoreException {
        String latest = store.ref(document, document.documentId());
        if (latest == null) {
            return null;
        }
        FaultSearch search;
        try {
            search = load(latest);
        } catch (ProtocolException e) {
            // Other programs store other formats, and Levee's first summary is empty.
            return !damagedObjects.isEmpty() || isContainer(latest) || lastGood(latest) != null
                    ? "its latest summary cannot be loaded: " + e.getMessage()
                    : null;
        }
        try {
            FaultSearch.Fault fault = search.run(Set.of());
            return fault == null ? null : describe(fault);
        } catch (ProtocolException e) {
            return e.getMessage();
        }
    }

    /**
     * Repairs the document if it is damaged, checks it again, and reports the result.
     *
     * @return whether it was changed
     */
    public boolean run(Report report) {
        try {
            if (store.header(document) == null) {
                report.failed("There is no service document " + document);
            } else {
                repair(report);
            }
        } catch (ProtocolException e) {
            report.failed(document + " cannot be repaired: " + e.getMessage() + ". Import it from a backup");
        } catch (StoreException e) {
            report.failed(document + " was not repaired: " + e.getMessage());
        }
        return changed;
    }

    private void repair(Report report) throws StoreException, ProtocolException {
        damagedObjects.addAll(new DocumentReader(store, document).damagedObjects());
        String result = document + " needs no repair";
        String damage = damage();
        // A client can add another invalid operation meanwhile.
        for (int round = 0; damage != null && round < ROUNDS; round++) {
            result = rebuild(report);
            damage = damage();
        }
        if (damage != null) {
            throw new ProtocolException(damage);
        }
        deleteUnusedDamagedObjects();
        if (damagedObjects.isEmpty()) {
            report.say(result);
        } else {
            report.failed(document + " opens, but its attachments or earlier versions have damaged objects: "
                    + String.join(", ", damagedObjects) + ". Import it from a backup");
        }
    }

    /* Returns a description of the result. */
    private String rebuild(Report report) throws StoreException, ProtocolException {
        String good = lastGood(store.ref(document, document.documentId()));
        if (good == null) {
            throw new ProtocolException("none of its summaries can be loaded");
        }
        Map<FaultSearch.Position, FaultSearch.Fault> omitted = new LinkedHashMap<>();
        while (true) {
            // An operation that fails may have changed its structure halfway, so the replay starts again.
            FaultSearch search = load(good);
            FaultSearch.Fault fault = search.run(omitted.keySet());
            if (fault == null) {
                write(search, good);
                omitted.values().forEach(each -> report.say("Left out of " + document + ": " + describe(each)));
                return "Repaired " + document + " from its summary at operation " + search.start()
                        + ", up to operation " + search.end();
            }
            if (omitted.put(fault.position(), fault) != null) {
                throw new ProtocolException(describe(fault));
            }
        }
    }

    private void write(FaultSearch search, String parent) throws StoreException, ProtocolException {
        StagedObjects objects = new StagedObjects(store, document);
        GitCommit commit;
        try {
            commit = new GitCommit(new SummaryStore(objects).write(search.summarize(), parent), List.of(parent),
                    "Thalweg", "thalweg@localhost", Math.floor(System.currentTimeMillis() / 1000.0),
                    HistoryLimits.REPAIR + search.end() + "\n");
        } catch (StagedObjects.ReadFailure e) {
            throw new StoreException("cannot read the summary " + parent + " of " + document, e);
        }
        objects.put(commit);
        // A store keeps an object that it has, even if that is damaged.
        delete(objects.objects().stream().map(GitObject::id).filter(damagedObjects::contains).toList());
        ServerStore target = ServerStore.of(store);
        for (int attempt = 1;; attempt++) {
            // A service that has the document open loses it, but takes it back as soon as a user types.
            var _ = target.claim(document);
            try {
                store.write(List.of(new StoreWrite.Put(document, objects.objects()),
                        new StoreWrite.Append(document, List.of(), null, commit.id())));
                changed = true;
                return;
            } catch (StoreException e) {
                if (attempt == WRITE_ATTEMPTS || !target.isShared()) {
                    throw e;
                }
            }
        }
    }

    /* The damaged objects of the summaries that were left out would make every later backup fail. */
    private void deleteUnusedDamagedObjects() throws StoreException, ProtocolException {
        if (damagedObjects.isEmpty()) {
            return;
        }
        Set<String> used = new HashSet<>();
        String id = store.ref(document, document.documentId());
        while (id != null && used.add(id) && intact(id) instanceof GitCommit commit) {
            addParts(commit.tree(), used);
            id = commit.parents().isEmpty() ? null : commit.parents().get(0);
        }
        String versions = store.ref(document, NamedVersions.REF);
        if (versions != null) {
            addParts(versions, used);
        }
        ObjectSet attachments = new ObjectSet(store, document);
        attachments.addAttachmentsAfter(-1);
        used.addAll(attachments.ids());
        delete(damagedObjects.stream().filter(each -> !used.contains(each)).toList());
    }

    private void delete(List<String> ids) throws StoreException {
        if (ids.isEmpty()) {
            return;
        }
        if (!store.deleteObjects(document, ids, Set.copyOf(store.commits(document)))) {
            throw new StoreException("a summary was stored meanwhile. Repeat the command");
        }
        ids.forEach(damagedObjects::remove);
        changed = true;
    }

    /* Adds a commit or a tree, and what can be found below it. */
    private void addParts(String id, Set<String> ids) throws StoreException {
        GitObject object = ids.add(id) ? intact(id) : null;
        if (object instanceof GitCommit commit) {
            addParts(commit.tree(), ids);
        } else if (object instanceof GitTree tree) {
            for (GitTree.Entry entry : tree.entries()) {
                if (entry.folder()) {
                    addParts(entry.id(), ids);
                } else {
                    ids.add(entry.id());
                }
            }
        }
    }

    private @Nullable GitObject intact(String id) throws StoreException {
        return damagedObjects.contains(id) ? null : store.object(document, id);
    }

    /* Returns a commit or the first of its ancestors that can be loaded, or null. */
    private @Nullable String lastGood(@Nullable String latest) throws StoreException {
        Set<String> seen = new HashSet<>();
        String id = latest;
        while (id != null && seen.add(id) && intact(id) instanceof GitCommit commit) {
            try {
                var _ = load(id);
                return id;
            } catch (ProtocolException e) {
                id = commit.parents().isEmpty() ? null : commit.parents().get(0);
            }
        }
        return null;
    }

    private FaultSearch load(String commit) throws StoreException, ProtocolException {
        return new FaultSearch(store, document, commit, damagedObjects);
    }

    private boolean isContainer(String id) throws StoreException {
        return store.object(document, id) instanceof GitCommit commit
                && store.object(document, commit.tree()) instanceof GitTree tree && tree.entry(".channels") != null
                && tree.entry(".metadata") != null;
    }

    private static String describe(FaultSearch.Fault fault) {
        return "the operation " + fault.position().sequenceNumber() + " is invalid: " + fault.reason();
    }
}
