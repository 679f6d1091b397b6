package dev.thalweg.server.internal.http.history;

import dev.thalweg.history.internal.HistorySource.Base;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.Commits;
import dev.thalweg.server.storage.internal.UneditedSummary;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The summaries of a document, the oldest first. Their points never decrease, so a search reads only a few of them. It
 * avoids those that the retention has partly deleted. Thread-safe; blocks.
 */
record SummaryChain(DocumentStore store, DocumentKey key, List<Link> links) {
    /** The point of a summary that is partly deleted. */
    static final int MISSING = -1;

    /** A summary whose point is read when it is first needed. */
    static final class Link {
        final String commit;
        final @Nullable UneditedSummary mark;
        private volatile int point = MISSING;

        Link(Commits.Entry entry) {
            commit = entry.id();
            mark = UneditedSummary.of(entry.commit());
        }
    }

    /** Returns the part that begins with the first summary at or after a point, or else with the latest summary. */
    SummaryChain from(int point) throws StoreException, ProtocolException {
        int low = 0;
        int high = get(0).point() >= point ? 0 : links.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (get(middle).point() >= point) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return new SummaryChain(store, key, links.subList(low, links.size()));
    }

    /** Returns the latest summary at or before a point, or else the oldest one. */
    Base at(int point) throws StoreException, ProtocolException {
        int high = links.size() - 1;
        int low = isAtOrBefore(high, point) ? high : 0;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (isAtOrBefore(middle, point)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return get(low);
    }

    private boolean isAtOrBefore(int index, int point) throws StoreException, ProtocolException {
        int own = get(index).point();
        return own != MISSING && own <= point;
    }

    /** Returns a summary by its index. */
    Base get(int index) throws StoreException, ProtocolException {
        Link link = links.get(index);
        if (link.point == MISSING && store.object(key, link.commit) instanceof GitCommit commit
                && entry(entry(store.object(key, commit.tree()), ProtocolState.FOLDER),
                        "attributes") instanceof GitBlob attributes) {
            link.point = JsonCasts
                    .object(JsonValue.parse(new String(attributes.body(), StandardCharsets.UTF_8)), "attributes")
                    .integer("sequenceNumber", 0, Integer.MAX_VALUE);
        }
        return new Base(link.commit, link.point);
    }

    /* Returns the object with a name in a tree, or null if either has been deleted. */
    private @Nullable GitObject entry(@Nullable GitObject tree, String name) throws StoreException {
        GitTree.Entry entry = tree instanceof GitTree folder ? folder.entry(name) : null;
        return entry == null ? null : store.object(key, entry.id());
    }
}
