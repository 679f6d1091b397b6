package dev.thalweg.server.storage;

import dev.thalweg.server.storage.internal.Feeds;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The feeds of a {@link MemoryStore}, which are guarded by its lock. */
final class MemoryFeeds implements Feeds {
    private record Pending(long mark, long since) {}

    private static final class Feed {
        final Set<String> changed = new HashSet<>();
        final NavigableMap<String, Pending> pending = new TreeMap<>();
        final Map<String, Entry> handled = new HashMap<>();
        long mark = 1;
        String consumer = "";
        long leased;
    }

    private final Object lock;
    private final Set<DocumentKey> documents;
    /* By tenant and name. */
    private final Map<String, Map<String, Feed>> feeds = new HashMap<>();

    /** @param documents a view of those that exist */
    MemoryFeeds(Object lock, Set<DocumentKey> documents) {
        this.lock = lock;
        this.documents = documents;
    }

    /** Notes that a document was created, changed or deleted. The caller has the lock. */
    void changed(DocumentKey document) {
        feeds.getOrDefault(document.tenantId(), Map.of()).values()
                .forEach(feed -> feed.changed.add(document.documentId()));
    }

    @Override
    public Page poll(Poll poll) {
        synchronized (lock) {
            Feed feed = feeds.computeIfAbsent(poll.tenant(), absent -> new HashMap<>()).computeIfAbsent(poll.name(),
                    absent -> start(poll.tenant()));
            boolean own = feed.consumer.equals(poll.consumer());
            for (Entry entry : poll.handled()) {
                if (!own) {
                    feed.handled.put(entry.id(), new Entry(entry.id(), 0, (double) -poll.now(), 0));
                    feed.changed.add(entry.id());
                    continue;
                }
                feed.pending.computeIfPresent(entry.id(),
                        (id, last) -> last.mark() == entry.mark() ? null : new Pending(last.mark(), poll.now()));
                if (documents.contains(new DocumentKey(poll.tenant(), entry.id()))) {
                    feed.handled.merge(entry.id(), entry, (old, added) -> -old.created() > added.mark() ? old : added);
                } else {
                    feed.handled.remove(entry.id());
                }
            }
            boolean active = !poll.release() && (own || feed.leased <= poll.now());
            if (own || active) {
                feed.consumer = poll.consumer();
                feed.leased = active ? poll.now() + LEASE_MILLIS : 0;
            }
            mark(feed, poll.now());
            return new Page(active, active ? due(feed, poll) : List.of(),
                    poll.after().isEmpty() ? feed.pending.size() : -1);
        }
    }

    private Feed start(String tenant) {
        Feed feed = new Feed();
        documents.stream().filter(key -> key.tenantId().equals(tenant))
                .forEach(key -> feed.pending.put(key.documentId(), new Pending(1, 0)));
        return feed;
    }

    private static void mark(Feed feed, long now) {
        if (!feed.changed.isEmpty()) {
            feed.mark = Math.max(feed.mark + 1, now);
            feed.changed.forEach(id -> feed.pending.merge(id, new Pending(feed.mark, feed.mark),
                    (old, added) -> new Pending(added.mark(), old.since())));
            feed.changed.clear();
        }
    }

    private static List<Entry> due(Feed feed, Poll poll) {
        return feed.pending.tailMap(poll.after(), false).entrySet().stream()
                .filter(each -> each.getValue().mark() <= poll.dueMark()
                        || each.getValue().since() <= poll.now() - MAX_WAIT_MILLIS)
                .limit(PAGE).map(each -> {
                    Entry last = feed.handled.getOrDefault(each.getKey(), new Entry("", 0, 0, 0));
                    return new Entry(each.getKey(), each.getValue().mark(), last.created(), last.position());
                }).toList();
    }

    @Override
    public boolean delete(String tenant, String name) {
        synchronized (lock) {
            Map<String, Feed> named = feeds.get(tenant);
            return named != null && named.remove(name) != null;
        }
    }
}
