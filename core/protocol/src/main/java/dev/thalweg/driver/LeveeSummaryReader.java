package dev.thalweg.driver;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads a summary from Levee: its tree in one request, then its blobs, several concurrently. */
/* SummaryReader is part of the browser's modules, and expects git's ids, encoded names, and an entry for each folder. */
final class LeveeSummaryReader {
    private final LeveeApi api;
    private final Bounded pool;
    private final Outcome<SummaryNode.Tree> outcome;
    private final Map<String, SummaryNode> blobs = new HashMap<>();
    private boolean failed;

    private LeveeSummaryReader(LeveeApi api, int concurrent, Outcome<SummaryNode.Tree> outcome) {
        this.api = api;
        this.pool = new Bounded(concurrent);
        this.outcome = outcome;
    }

    /** Reads the summary of a commit. Attachments are represented by their ids. */
    static void read(LeveeApi api, int concurrent, String commit, Outcome<SummaryNode.Tree> outcome) {
        api.entries(commit, Outcome.then(outcome, new LeveeSummaryReader(api, concurrent, outcome)::fetch));
    }

    private void fetch(List<GitApi.Entry> entries) {
        Set<String> ids = new LinkedHashSet<>();
        boolean hasProtocol = false;
        for (GitApi.Entry entry : entries) {
            if (!entry.folder() && !SummaryNode.Attachment.standsAt(entry.path())) {
                ids.add(entry.id());
                hasProtocol |= entry.path().startsWith(ProtocolState.FOLDER + "/");
            }
        }
        if (!hasProtocol) {
            fail(LeveeApi.unsupported("loading a document that a client has summarized: its latest summary has no "
                    + ProtocolState.FOLDER));
        }
        for (String id : ids) {
            if (failed) {
                return;
            }
            pool.run(done -> api.blob(id, new Outcome<>() {
                @Override
                public void succeeded(byte[] bytes) {
                    blobs.put(id, new GitBlob(bytes).leaf());
                    if (blobs.size() == ids.size()) {
                        outcome.succeeded(tree(entries, 0));
                    }
                    done.run();
                }

                @Override
                public void failed(Failure failure) {
                    fail(failure);
                }
            }));
        }
    }

    private void fail(Failure failure) {
        if (!failed) {
            failed = true;
            pool.clear();
            outcome.failed(failure);
        }
    }

    /*
     * Builds the folder whose path ends at the index `from` in the paths of the entries below it. With PostgreSQL, Levee
     * does not list folders themselves.
     */
    private SummaryNode.Tree tree(List<GitApi.Entry> entries, int from) {
        Map<String, SummaryNode> parts = new LinkedHashMap<>();
        Map<String, List<GitApi.Entry>> folders = new LinkedHashMap<>();
        for (GitApi.Entry entry : entries) {
            String path = entry.path();
            int slash = path.indexOf('/', from);
            if (slash >= 0) {
                folders.computeIfAbsent(path.substring(from, slash), name -> new ArrayList<>()).add(entry);
            } else {
                parts.put(path.substring(from), entry.folder() ? SummaryNode.Tree.EMPTY
                        : blobs.getOrDefault(entry.id(), new SummaryNode.Attachment(entry.id())));
            }
        }
        folders.forEach((name, below) -> parts.put(name, tree(below, from + name.length() + 1)));
        return new SummaryNode.Tree(parts);
    }
}
