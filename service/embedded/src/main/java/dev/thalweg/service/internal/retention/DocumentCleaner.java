package dev.thalweg.service.internal.retention;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sequencing.internal.SequencerCheckpoint;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore.Header;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.UneditedSummary;
import dev.thalweg.server.storage.internal.Versions;
import dev.thalweg.storage.GitCommit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deletes the old data of one document after the other. */
/*
 * The oldest summary that is kept is the one that was the latest when the retention time began. All operations after it
 * are kept, too. So every client that was connected since can continue, and every state since can be restored. Summaries
 * without edits do not count: a client can return to a document that others have only looked at, however late.
 *
 * Each transaction leaves a valid document, so the process can be killed at any moment. The objects of deleted summaries
 * are deleted before their commits: as long as there is a commit before the oldest summary that is kept, the next run
 * continues.
 *
 * Clients upload and attach objects meanwhile, also through other nodes. So what is reachable is brought up to date before
 * each deletion, and the store refuses a deletion that a later upload or commit has overtaken.
 */
final class DocumentCleaner {
    private static final int MESSAGES = 1000;
    private static final int PAGE = 1000;
    /* A new summary or upload may need the objects. The next run checks them again. */
    private static final int OVERTAKEN = -1;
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
        Versions summaries = new Versions(store, document, latest);
        // The loop also ends with the first summary of a young document, or with the oldest one that is left.
        for (Version each = summaries.next(); each != null; each = summaries.next()) {
            kept.add(each.id());
            oldest = each;
            if (!UneditedSummary.marks(each.commit()) && each.commit().seconds() * 1000 <= now - retentionMillis) {
                break;
            }
        }
        Deleted operations = deleteMessages(document, Math.min(oldest.sequenceNumber(), processed(header)));
        double uploadsUntil = now - Math.max(retentionMillis, MIN_UPLOAD_MILLIS);
        boolean hasOldUploads = store.uploads(document, 0).size() > store.uploads(document, uploadsUntil).size();
        boolean hasOldSummary = !oldest.commit().parents().isEmpty()
                && store.object(document, oldest.commit().parents().get(0)) instanceof GitCommit;
        if (!hasOldUploads && !hasOldSummary) {
            return operations;
        }
        Reachable reachable = new Reachable(store, document, pause, latest.sequenceNumber(), commits, uploadsUntil);
        reachable.add(kept);
        reachable.catchUp();
        return operations.plus(deleteObjects(document, reachable, commits, uploadsUntil));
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

    private Deleted deleteObjects(DocumentKey document, Reachable reachable, Set<String> commits, double uploadsUntil)
            throws StoreException, InterruptedException {
        long objects = 0;
        int step = ObjectBatches.perDeletion(commits.size());
        List<String> unused = new ArrayList<>();
        List<String> page = store.objects(document, "", PAGE);
        while (!page.isEmpty()) {
            page.stream().filter(id -> !reachable.contains(id) && !commits.contains(id)).forEach(unused::add);
            page = store.objects(document, page.getLast(), PAGE);
            while (unused.size() >= (page.isEmpty() ? 1 : step)) {
                List<String> part = unused.subList(0, Math.min(step, unused.size()));
                int count = delete(document, part, reachable, commits, uploadsUntil);
                if (count == OVERTAKEN) {
                    return new Deleted(0, 0, objects);
                }
                objects += count;
                part.clear();
            }
        }
        int summaries = delete(document, commits, reachable, commits, uploadsUntil);
        if (summaries == OVERTAKEN) {
            return new Deleted(0, 0, objects);
        }
        // Only now, because old times of uploads tell the next run that there is work left.
        store.forgetUploads(document, uploadsUntil);
        return new Deleted(0, summaries, objects);
    }

    /* Deletes those objects that are still unreachable, and returns their number or OVERTAKEN. */
    private int delete(DocumentKey document, Collection<String> candidates, Reachable reachable, Set<String> commits,
            double uploadsUntil) throws StoreException, InterruptedException {
        reachable.catchUp();
        List<String> ids = candidates.stream().filter(id -> !reachable.contains(id)).toList();
        return ids.isEmpty() || Boolean.TRUE
                .equals(pause.after(() -> store.deleteObjects(document, ids, commits, uploadsUntil))) ? ids.size()
                        : OVERTAKEN;
    }
}
