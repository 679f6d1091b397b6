package dev.thalweg.server.internal.http.history;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.Commits;
import dev.thalweg.server.storage.internal.NamedVersion;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ObjectSet;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.UneditedSummary;
import dev.thalweg.server.storage.internal.Versions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a token that is limited to the history since a time may read: the last summary at that time, and all
 * after it. If that has been deleted, it is the oldest one that is left. Other tokens cost nothing. Thread-safe; blocks.
 */
public final class HistoryLimits {
    /** Begins the message of a summary that replaces damaged ones. Its parent is the last one before them. */
    public static final String REPAIR = "Repair @";

    /* Ids of all documents together; about 30 MB. */
    private static final int MAX_CACHED = 200_000;
    /* After this time, no node still adds a summary with an earlier time. */
    private static final double SETTLED_SECONDS = 60;

    /* An id can be used again after its document was deleted. */
    private record Limit(DocumentKey key, double created, long since) {}

    /** The first point of a limit, and the objects that are known to be permitted. */
    private static final class Permitted {
        final int oldest;
        final ObjectSet objects;
        /* What it has added to the size of the cache. */
        int counted;

        Permitted(int oldest, ObjectSet objects) {
            this.oldest = oldest;
            this.objects = objects;
        }
    }

    private final ServerStore store;
    private final LongSupplier clock;
    /* The least recently used one first. */
    private final Map<Limit, Permitted> cached = new LinkedHashMap<>(16, 0.75f, true);
    private int size;

    public HistoryLimits(ServerStore store, LongSupplier clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Returns the first point that a token may read: 0 unless it is limited. It gets only the messages after it. */
    public int oldest(DocumentKey key, List<String> scopes) throws Refusal, StoreException, ProtocolException {
        Limit limit = limit(key, scopes);
        return limit == null ? 0 : permitted(limit).oldest;
    }

    /** Returns whether a token may read an object, if that exists. */
    public boolean permits(DocumentKey key, List<String> scopes, String id)
            throws Refusal, StoreException, ProtocolException {
        Limit limit = limit(key, scopes);
        if (limit == null) {
            return true;
        }
        Permitted permitted = permitted(limit);
        synchronized (permitted) {
            if (permitted.oldest == 0 || permitted.objects.ids().contains(id)) {
                return true;
            }
            boolean found = search(key, permitted, id);
            grown(limit, permitted, 1 + permitted.objects.ids().size());
            return found;
        }
    }

    /** Throws as for a missing object if a token may not read it. */
    public void require(DocumentKey key, List<String> scopes, String id)
            throws Refusal, StoreException, ProtocolException {
        if (!permits(key, scopes, id)) {
            throw new Refusal(404, "No such object: " + id);
        }
    }

    /* Most requests are for the latest summary, or for an attachment that is newer than it. */
    private boolean search(DocumentKey key, Permitted permitted, String id) throws StoreException, ProtocolException {
        ObjectSet objects = permitted.objects;
        Version latest = Version.latest(store, key);
        if (latest == null) {
            return false;
        }
        objects.add(latest.id());
        if (!objects.ids().contains(id)) {
            objects.addAttachmentsAfter(latest.sequenceNumber());
        }
        Versions summaries = new Versions(store, key, latest);
        List<String> unread = new ArrayList<>();
        int page = 2;
        while (!objects.ids().contains(id)) {
            Version summary = summaries.next();
            if (summary == null || summary.sequenceNumber() < permitted.oldest) {
                objects.addAll(unread);
                break;
            }
            unread.add(summary.id());
            if (unread.size() == page) {
                objects.addAll(unread);
                unread.clear();
                page = Math.min(4 * page, ObjectBatches.SIZE);
            }
        }
        for (NamedVersion version : NamedVersions.read(store, key).all()) {
            if (version.sequenceNumber() >= permitted.oldest && !objects.ids().contains(id)) {
                objects.add(version.tree());
            }
        }
        return objects.ids().contains(id);
    }

    private @Nullable Limit limit(DocumentKey key, List<String> scopes) throws Refusal, StoreException {
        long since = -1;
        for (String scope : scopes) {
            if (scope.startsWith(HistoryRequest.SINCE)) {
                String seconds = scope.substring(HistoryRequest.SINCE.length());
                if (!seconds.matches("[0-9]{1,11}")) {
                    throw new Refusal(403,
                            "The scope " + scope + " must end with seconds since 1970, of 1 to 11 digits");
                }
                since = Math.max(since, Long.parseLong(seconds));
            }
        }
        DocumentStore.Header header = since < 0 ? null : store.header(key);
        return header == null ? null : new Limit(key, header.created(), since);
    }

    private Permitted permitted(Limit limit) throws StoreException, ProtocolException {
        synchronized (this) {
            Permitted known = cached.get(limit);
            if (known != null) {
                return known;
            }
        }
        Permitted found = new Permitted(firstPoint(limit), new ObjectSet(store, limit.key()));
        if (limit.since() + SETTLED_SECONDS < clock.getAsLong() / 1000.0) {
            synchronized (this) {
                cached.putIfAbsent(limit, found);
                grown(limit, found, 1);
            }
        }
        return found;
    }

    private int firstPoint(Limit limit) throws StoreException, ProtocolException {
        DocumentKey key = limit.key();
        Version summary = Version.latest(store, key);
        if (summary == null) {
            if (store.ref(key, key.documentId()) != null) {
                throw new StoreException("the latest summary of " + key + " is missing");
            }
            return 0;
        }
        if (summary.commit().seconds() <= limit.since() && !UneditedSummary.marks(summary.commit())) {
            return summary.sequenceNumber();
        }
        List<SummaryChain.Link> links = new ArrayList<>();
        Commits commits = new Commits(store, key, summary.id());
        Commits.Entry entry = commits.next();
        boolean repaired = false;
        for (; entry != null; entry = commits.next()) {
            if (UneditedSummary.marks(entry.commit())) {
                continue;
            }
            if (entry.commit().seconds() <= limit.since()) {
                break;
            }
            links.add(new SummaryChain.Link(entry));
            repaired = entry.commit().message().startsWith(REPAIR);
        }
        int point = entry == null || repaired ? SummaryChain.MISSING
                : firstReadable(key, List.of(new SummaryChain.Link(entry)));
        if (point != SummaryChain.MISSING) {
            return point;
        }
        // Unless the document is newer than the limit, the summary of that time is deleted or may be left out.
        point = Math.floor(limit.created() / 1000) > limit.since() ? 0 : firstReadable(key, links.reversed());
        return point == SummaryChain.MISSING ? summary.sequenceNumber() : point;
    }

    private int firstReadable(DocumentKey key, List<SummaryChain.Link> links) throws StoreException, ProtocolException {
        return links.isEmpty() ? SummaryChain.MISSING : new SummaryChain(store, key, links).from(0).get(0).point();
    }

    private synchronized void grown(Limit limit, Permitted permitted, int count) {
        if (permitted.equals(cached.get(limit))) {
            size += count - permitted.counted;
            permitted.counted = count;
        }
        for (Iterator<Permitted> eldest = cached.values().iterator(); size > MAX_CACHED && cached.size() > 1;) {
            size -= eldest.next().counted;
            eldest.remove();
        }
    }
}
