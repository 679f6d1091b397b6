package dev.thalweg.driver;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.PackedSummary;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a summary: its tree in one request, then every blob that the response did not include, several concurrently.
 * Attachment blobs are not read, and blobs that the storage does not have are skipped; both are represented by their
 * ids.
 */
final class SummaryReader {
    private final GitApi git;
    private final Bounded pool;
    private final GitApi.Commit commit;
    private final Outcome<@Nullable StoredSummary> outcome;
    private final Map<String, SummaryNode.Blob> leaves = new HashMap<>();
    private List<GitApi.Entry> entries = List.of();
    private @Nullable PackedSummary packed;
    private int missing;
    private boolean over;

    private SummaryReader(GitApi git, int concurrent, GitApi.Commit commit,
            Outcome<@Nullable StoredSummary> outcome) {
        this.git = git;
        this.pool = new Bounded(concurrent);
        this.commit = commit;
        this.outcome = outcome;
    }

    /** Reads the summary of a commit, named by its id or by its document. */
    static void read(GitApi git, int concurrent, String commitOrDocument, Outcome<@Nullable StoredSummary> outcome) {
        git.latestCommit(commitOrDocument, "",
                Outcome.then(outcome, commit -> read(git, concurrent, commit, outcome)));
    }

    /** Reads the summary of a commit; the result is null if the commit is. */
    static void read(GitApi git, int concurrent, GitApi.@Nullable Commit commit,
            Outcome<@Nullable StoredSummary> outcome) {
        if (commit == null) {
            outcome.succeeded(null);
            return;
        }
        SummaryReader reader = new SummaryReader(git, concurrent, commit, outcome);
        GitApi.Contents contents = commit.contents();
        if (contents == null) {
            git.tree(commit.tree(), true, Outcome.then(outcome, reader::fetch));
        } else {
            reader.packed = contents.packed();
            reader.fetch(contents.listing());
        }
    }

    private void fetch(GitApi.Listing listing) {
        entries = listing.entries();
        Set<String> ids = new LinkedHashSet<>();
        for (GitApi.Entry entry : entries) {
            if (!entry.folder() && !SummaryNode.Attachment.standsAt(entry.path())) {
                ids.add(entry.id());
            }
        }
        if (packed != null) {
            ids.addAll(packed.missing());
        }
        missing = ids.size();
        if (missing == 0) {
            finish();
        }
        for (String id : ids) {
            if (over) {
                return;
            }
            byte[] known = listing.blobs().get(id);
            if (known != null) {
                arrived(id, known);
                continue;
            }
            pool.run(done -> git.blob(id, new Outcome<>() {
                @Override
                public void succeeded(byte[] bytes) {
                    arrived(id, bytes);
                    done.run();
                }

                @Override
                public void failed(Failure failure) {
                    // A 404 from a proxy is no statement about the blob.
                    if (failure.code() == 404 && !failure.retryable() || failure.code() == 400) {
                        one();
                    } else {
                        fail(failure);
                    }
                    done.run();
                }
            }));
        }
    }

    private void arrived(String id, byte[] bytes) {
        GitBlob blob = new GitBlob(bytes);
        if (!blob.id().equals(id)) {
            fail(Failure.temporary(0, "blob " + id + " is damaged: the received bytes have the id " + blob.id()));
            return;
        }
        leaves.put(id, blob.leaf());
        one();
    }

    private void one() {
        missing--;
        if (missing == 0 && !over) {
            finish();
        }
    }

    private void fail(Failure failure) {
        if (!over) {
            over = true;
            pool.clear();
            outcome.failed(failure);
        }
    }

    private void finish() {
        over = true;
        if (packed != null) {
            unpack(packed);
            return;
        }
        Folder root = new Folder();
        for (GitApi.Entry entry : entries) {
            if (!root.add(entry, leaves.get(entry.id()))) {
                outcome.failed(Failure.permanent(0,
                        "tree " + commit.tree() + " has an entry with an invalid path: " + entry.path()));
                return;
            }
        }
        outcome.succeeded(new StoredSummary(commit.id(), root.tree()));
    }

    private void unpack(PackedSummary summary) {
        SummaryNode.Tree tree;
        try {
            tree = summary.unpack(leaves);
        } catch (ProtocolException e) {
            outcome.failed(Failure.temporary(0, "summary " + commit.id() + " is damaged: " + e.getMessage()));
            return;
        }
        outcome.succeeded(new StoredSummary(commit.id(), tree));
    }

    /** A tree that is being built. */
    private static final class Folder {
        private final Map<String, SummaryNode> leaves = new LinkedHashMap<>();
        private final Map<String, Folder> folders = new HashMap<>();

        boolean add(GitApi.Entry entry, SummaryNode.@Nullable Blob leaf) {
            Folder folder = this;
            String path = entry.path();
            int from = 0;
            for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', from)) {
                String name = Percent.decode(path.substring(from, slash));
                folder = name == null ? null : folder.folders.get(name);
                if (folder == null) {
                    return false;
                }
                from = slash + 1;
            }
            String name = Percent.decode(path.substring(from));
            if (name == null || name.isEmpty()) {
                return false;
            }
            /*
             * Tinylicious writes its own trees in addition to those of the previous summary. As in Fluid's client, the
             * last one wins. A tree gets its position in the order now and its content when it is complete.
             */
            folder.leaves.put(name, entry.folder() ? SummaryNode.Tree.EMPTY
                    : leaf == null ? new SummaryNode.Attachment(entry.id()) : leaf);
            if (entry.folder()) {
                folder.folders.put(name, new Folder());
            } else {
                folder.folders.remove(name);
            }
            return true;
        }

        SummaryNode.Tree tree() {
            for (Map.Entry<String, SummaryNode> part : leaves.entrySet()) {
                Folder folder = folders.get(part.getKey());
                if (folder != null) {
                    part.setValue(folder.tree());
                }
            }
            return new SummaryNode.Tree(leaves);
        }
    }
}
