package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
        long started;
        /* Its extension to all tenants. */
        @Nullable
        Feed others;
    }

    private final Object lock;
    private final Set<DocumentKey> documents;
    /* By tenant and name. */
    private final Map<String, Map<String, Feed>> feeds = new HashMap<>();
    /* The feeds that have an extension, with their tenants. */
    private final Map<Feed, String> extended = new HashMap<>();

    /** @param documents a view of those that exist */
    MemoryFeeds(Object lock, Set<DocumentKey> documents) {
        this.lock = lock;
        this.documents = documents;
    }

    /** Notes that a document was created, changed or deleted. The caller has the lock. */
    void changed(DocumentKey document) {
        feeds.getOrDefault(document.tenantId(), Map.of()).values()
                .forEach(feed -> feed.changed.add(document.documentId()));
        extended.forEach((feed, first) -> {
            if (feed.others != null && isOther(document, first)) {
                feed.others.changed.add(qualified(document));
            }
        });
    }

    private static boolean isOther(DocumentKey document, String first) {
        return !document.tenantId().equals(first) && !document.tenantId().contains("/");
    }

    private static String qualified(DocumentKey document) {
        return Feeds.qualified(document.tenantId(), document.documentId());
    }

    @Override
    public Page poll(Poll poll) {
        synchronized (lock) {
            Feed feed = feed(poll);
            boolean own = feed.consumer.equals(poll.consumer());
            report(feed, own, poll);
            boolean active = !poll.release() && (own || feed.leased <= poll.now());
            if (own || active) {
                feed.consumer = poll.consumer();
                feed.leased = active ? poll.now() + LEASE_MILLIS : 0;
            }
            mark(feed, poll.now());
            return new Page(active, active ? due(feed, poll, poll.after(), PAGE) : List.of(),
                    poll.after().isEmpty() ? feed.pending.size() : -1, feed.started);
        }
    }

    @Override
    public Pages pollAll(Poll poll, List<Entry> handled, FairScan scan) {
        synchronized (lock) {
            Feed feed = feed(poll);
            if (feed.others == null) {
                feed.others = start(poll,
                        documents.stream().filter(key -> isOther(key, poll.tenant())).map(MemoryFeeds::qualified));
                extended.put(feed, poll.tenant());
            }
            Feed others = feed.others;
            report(others, feed.consumer.equals(poll.consumer()), poll.ofOthers(handled));
            mark(others, poll.now());
            Page first = poll(poll);
            List<Entry> due = first.active() ? scan.read((after, limit) -> due(others, poll, after, limit)) : List.of();
            return new Pages(first, new Page(first.active(), due, others.pending.size(), feed.started));
        }
    }

    @Override
    public boolean isPending(String tenant, long now) {
        synchronized (lock) {
            for (Feed feed : extended.keySet()) {
                if (feed.others != null && feed.leased > now - LEASE_MILLIS) {
                    mark(feed.others, now);
                    if (!feed.others.pending.subMap(Feeds.qualified(tenant, ""), Feeds.endOf(tenant)).isEmpty()) {
                        return true;
                    }
                }
            }
            return false;
        }
    }

    private void report(Feed feed, boolean own, Poll poll) {
        for (Entry entry : poll.handled()) {
            if (!own) {
                feed.handled.put(entry.id(), new Entry(entry.id(), 0, (double) -poll.now(), 0));
                feed.changed.add(entry.id());
                continue;
            }
            feed.pending.computeIfPresent(entry.id(),
                    (id, last) -> last.mark() == entry.mark() ? null : new Pending(last.mark(), poll.now()));
            if (documents.contains(Feeds.document(poll.tenant(), entry.id()))) {
                feed.handled.merge(entry.id(), entry, (old, added) -> -old.created() > added.mark() ? old : added);
            } else {
                feed.handled.remove(entry.id());
            }
        }
    }

    private Feed feed(Poll poll) {
        return feeds.computeIfAbsent(poll.tenant(), absent -> new HashMap<>()).computeIfAbsent(poll.name(),
                absent -> start(poll, documents.stream().filter(key -> key.tenantId().equals(poll.tenant()))
                        .map(DocumentKey::documentId)));
    }

    private static Feed start(Poll poll, Stream<String> ids) {
        Feed feed = new Feed();
        feed.started = poll.started();
        ids.forEach(id -> feed.pending.put(id, new Pending(1, 0)));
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

    private static List<Entry> due(Feed feed, Poll poll, String after, int limit) {
        return feed.pending.tailMap(after, false).entrySet().stream()
                .filter(each -> each.getValue().mark() <= poll.dueMark()
                        || each.getValue().since() <= poll.now() - MAX_WAIT_MILLIS)
                .limit(limit).map(each -> {
                    Entry last = feed.handled.getOrDefault(each.getKey(), new Entry("", 0, 0, 0));
                    return new Entry(each.getKey(), each.getValue().mark(), last.created(), last.position());
                }).toList();
    }

    @Override
    public boolean delete(String tenant, String name) {
        synchronized (lock) {
            Map<String, Feed> named = feeds.get(tenant);
            Feed removed = named == null ? null : named.remove(name);
            extended.remove(removed);
            return removed != null;
        }
    }

    @Override
    public void deleteAll(String tenant) {
        synchronized (lock) {
            feeds.remove(tenant);
        }
    }
}
