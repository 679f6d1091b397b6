package dev.thalweg.service.retention;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sequencing.SequencerCheckpoint;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore.Header;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.storage.GitCommit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deletes the old data of one document after the other. */
/*
 * The oldest summary that is kept is the one that was the latest when the retention time began. All operations after it
 * are kept, too. So every client that was connected since can continue, and every state since can be restored.
 *
 * Each transaction leaves a valid document, so the process can be killed at any moment. The objects of deleted summaries
 * are deleted before their commits: as long as there is a commit before the oldest summary that is kept, the next run
 * continues.
 */
final class DocumentCleaner {
    private static final int MESSAGES = 1000;
    private static final int OBJECTS = 200;
    private static final int PAGE = 1000;
    /* A client may upload a large summary or blob slowly, and refer to it later. */
    private static final double MIN_UPLOAD_MILLIS = Duration.ofDays(1).toMillis();

    private final ManagedStore store;
    private final double retentionMillis;
    private final Pause pause;

    DocumentCleaner(ManagedStore store, Duration retention, Pause pause) {
        this.store = store;
        this.retentionMillis = retention.toMillis();
        this.pause = pause;
    }

    /**
     * Deletes what is too old.
     *
     * @param now milliseconds since 1970
     */
    Deleted clean(DocumentKey document, double now) throws StoreException, ProtocolException, InterruptedException {
        Set<String> commits = new HashSet<>(store.commits(document));
        Header header = store.header(document);
        Version latest = Version.latest(store, document);
        if (header == null || latest == null) {
            return Deleted.NOTHING;
        }
        List<String> kept = new ArrayList<>();
        Version oldest = latest;
        while (oldest.commit().seconds() * 1000 > now - retentionMillis) {
            Version previous = oldest.previous(store, document);
            if (previous == null) {
                // The first summary of a young document, or the oldest one that is left.
                break;
            }
            kept.add(oldest.id());
            oldest = previous;
        }
        kept.add(oldest.id());
        Deleted operations = deleteMessages(document, Math.min(oldest.sequenceNumber(), processed(header)));
        double uploadsUntil = now - Math.max(retentionMillis, MIN_UPLOAD_MILLIS);
        List<String> uploads = store.uploads(document, uploadsUntil);
        boolean hasOldUploads = store.uploads(document, 0).size() > uploads.size();
        boolean hasOldSummary = !oldest.commit().parents().isEmpty()
                && store.object(document, oldest.commit().parents().get(0)) instanceof GitCommit;
        if (!hasOldUploads && !hasOldSummary) {
            return operations;
        }
        Reachable reachable = new Reachable(store, document, pause);
        reachable.add(kept);
        reachable.add(store.refs(document).values());
        reachable.add(uploads);
        reachable.addNamedAfter(latest.sequenceNumber(), commits);
        Deleted objects = deleteObjects(document, reachable, commits);
        store.forgetUploads(document, uploadsUntil);
        return operations.plus(objects);
    }

    /*
     * Returns the sequence number up to which neither the service nor a connected client needs the log: the service
     * continues after its checkpoint.
     */
    private static int processed(Header header) throws ProtocolException {
        return header.checkpoint() == null ? 0
                : SequencerCheckpoint.read(JsonCasts.object(JsonValue.parse(header.checkpoint()), "checkpoint"))
                        .minimumSequenceNumber();
    }

    /* The last message that a summary covers is kept: a later summary at the same sequence number refers to it. */
    private Deleted deleteMessages(DocumentKey document, int before) throws StoreException, InterruptedException {
        long total = 0;
        while (!store.messages(document, -1, before, 1).isEmpty()) {
            Integer count = pause.after(() -> store.deleteMessages(document, before, MESSAGES));
            if (count == null || count == 0) {
                break;
            }
            total += count;
        }
        return new Deleted(total, 0, 0);
    }

    private Deleted deleteObjects(DocumentKey document, Reachable reachable, Set<String> commits)
            throws StoreException, InterruptedException {
        long objects = 0;
        String after = "";
        List<String> batch = new ArrayList<>();
        while (true) {
            List<String> page = store.objects(document, after, PAGE);
            for (String id : page) {
                if (!reachable.contains(id) && !commits.contains(id)) {
                    batch.add(id);
                }
                if (batch.size() == OBJECTS) {
                    if (!delete(document, batch, commits)) {
                        return new Deleted(0, 0, objects);
                    }
                    objects += batch.size();
                    batch.clear();
                }
                after = id;
            }
            if (page.isEmpty()) {
                break;
            }
        }
        List<String> old = commits.stream().filter(id -> !reachable.contains(id)).toList();
        if (!delete(document, batch, commits)) {
            return new Deleted(0, 0, objects);
        }
        objects += batch.size();
        return delete(document, old, commits) ? new Deleted(0, old.size(), objects) : new Deleted(0, 0, objects);
    }

    /* Returns false if there is a new summary, which may contain these objects. They are checked again next time. */
    private boolean delete(DocumentKey document, List<String> ids, Set<String> commits)
            throws StoreException, InterruptedException {
        return ids.isEmpty()
                || Boolean.TRUE.equals(pause.after(() -> store.deleteObjects(document, List.copyOf(ids), commits)));
    }
}
