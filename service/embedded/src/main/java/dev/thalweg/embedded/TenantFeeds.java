package dev.thalweg.embedded;

import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.internal.AllTenants;
import dev.thalweg.jvm.internal.FeedReader;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.FairScan;
import dev.thalweg.server.storage.internal.Feeds;
import dev.thalweg.server.storage.internal.ServerStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The feeds of an embedded service that has several tenants. Thread-safe. */
final class TenantFeeds implements AllTenants {
    private static final System.Logger LOG = SafeLog.of(EmbeddedService.class);
    private static final Duration DELETION_WAIT = Duration.ofSeconds(30);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

    private final String first;
    private final ManagedStore store;
    private final Feeds feeds;
    private final Supplier<List<String>> ids;
    private final Function<String, @Nullable ThalwegClient> clients;

    /**
     * @param first the tenant of the builder
     * @param clients see {@link AllTenants#client}
     */
    TenantFeeds(String first, ManagedStore store, Supplier<List<String>> ids,
            Function<String, @Nullable ThalwegClient> clients) {
        this.first = first;
        this.store = store;
        this.ids = ids;
        this.clients = clients;
        feeds = ServerStore.of(store).feeds((_, message) -> new IllegalArgumentException(message));
    }

    /**
     * Removes the feeds of a tenant whose documents have been deleted, when the running projections have seen that. One
     * that fails must not prevent the deletion, so the wait is limited. Such a projection is notified later.
     */
    void remove(String tenant) throws StoreException, InterruptedException {
        long end = System.nanoTime() + DELETION_WAIT.toNanos();
        while (feeds.isPending(tenant, System.currentTimeMillis())) {
            if (System.nanoTime() - end >= 0) {
                LOG.log(System.Logger.Level.WARNING, "A projection has not yet handled all deleted documents of the"
                        + " tenant {0}. It continues after the deletion of the tenant.", tenant);
                break;
            }
            Thread.sleep(CHECK_INTERVAL);
        }
        feeds.deleteAll(tenant);
    }

    @Override
    public FeedReader reader(String name, int pauseMillis, Predicate<String> hasRoom) {
        return new Reader(name, pauseMillis, new FairScan(hasRoom));
    }

    @Override
    public CompletableFuture<Boolean> deleteFeeds(String name) {
        return inBackground(() -> {
            boolean existed = false;
            for (String tenant : ids()) {
                existed |= feeds.delete(tenant, name);
            }
            return existed;
        });
    }

    @Override
    public List<String> ids() {
        return ids.get();
    }

    @Override
    public @Nullable ThalwegClient client(String tenant) {
        return clients.apply(tenant);
    }

    @Override
    public boolean exists(String tenant, String documentId) throws StoreException {
        return store.header(new DocumentKey(tenant, documentId)) != null;
    }

    /* A tenant without a client waits until this instance knows it, or until all its documents have been deleted. */
    private boolean isServed(String tenant) throws StoreException {
        return client(tenant) != null || store.documents(new DocumentKey(tenant, ""), 1).stream()
                .noneMatch(key -> key.tenantId().equals(tenant));
    }

    private static <T> CompletableFuture<T> inBackground(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofVirtual().name("thalweg-feeds").start(() -> {
            try {
                result.complete(work.call());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private final class Reader implements FeedReader {
        private final String name;
        private final int pauseMillis;
        private final String consumer = UUID.randomUUID().toString();
        private final long started = System.currentTimeMillis();
        /* Guards the fields below. A projection that stops does not wait for its previous poll. */
        private final ReentrantLock lock = new ReentrantLock();
        private final FairScan scan;
        private long backlogOfFirst;
        private long backlogOfOthers;

        Reader(String name, int pauseMillis, FairScan scan) {
            this.name = name;
            this.pauseMillis = pauseMillis;
            this.scan = scan;
        }

        @Override
        public CompletableFuture<Page> poll(List<Entry> handled, String after, boolean release) {
            return inBackground(() -> {
                lock.lock();
                try {
                    return page(feeds.pollAll(new Feeds.Poll(first, name, consumer, stored(handled, true), after,
                            pauseMillis, release, started, System.currentTimeMillis()), stored(handled, false), scan));
                } finally {
                    lock.unlock();
                }
            });
        }

        private Page page(Feeds.Pages pages) throws StoreException {
            List<Entry> entries = new ArrayList<>();
            pages.first().entries().forEach(entry -> entries.add(listed(DocumentId.own(entry.id()), entry)));
            String next = entries.size() == Feeds.PAGE ? entries.getLast().id() : null;
            Map<String, List<Entry>> others = pages.others().entries().stream().map(entry -> {
                DocumentKey document = Feeds.document(Feeds.OTHERS, entry.id());
                return listed(new DocumentId(document.tenantId(), document.documentId()), entry);
            }).collect(Collectors.groupingBy(entry -> entry.key().tenant()));
            for (Map.Entry<String, List<Entry>> tenant : others.entrySet()) {
                if (isServed(tenant.getKey())) {
                    entries.addAll(tenant.getValue());
                }
            }
            backlogOfFirst = backlog(pages.first(), backlogOfFirst);
            backlogOfOthers = backlog(pages.others(), backlogOfOthers);
            return new Page(pages.first().active(), entries, next, backlogOfFirst + backlogOfOthers,
                    Instant.ofEpochMilli(pages.first().started()));
        }

        private static long backlog(Feeds.Page page, long last) {
            return page.backlog() < 0 ? last : page.backlog();
        }

        private static Entry listed(DocumentId key, Feeds.Entry entry) {
            return new Entry(key, (double) entry.mark(), entry.created(), entry.position());
        }

        private static List<Feeds.Entry> stored(List<Entry> entries, boolean own) {
            return entries.stream().filter(entry -> entry.key().isOwn() == own)
                    .map(entry -> new Feeds.Entry(own ? entry.id() : Feeds.qualified(entry.key().tenant(), entry.id()),
                            (long) entry.mark(), entry.created(), entry.sequenceNumber()))
                    .toList();
        }
    }
}
