package dev.thalweg.spring.internal.rows;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.internal.session.FailureLog;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.refresh.Refresher;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Moves the document of a lost row away when Hibernate generates its key for a new one. Thread-safe. */
/*
 * The application's thread waits for nothing: it still has its connection after the commit, and the service may need one
 * of the same pool. So one thread looks for the documents of all transactions that have ended meanwhile, and whatever
 * prepares a document first waits for the result.
 */
final class NewRows {
    private static final System.Logger LOG = SafeLog.of(RowLink.class);
    private static final int PAGE = 500;
    private static final int UNKNOWN = -1;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int STOP_SECONDS = 10;
    private static final String CONSEQUENCE = " may show the comments and the history of a lost row with the same key";

    /* Each has its own identity, whatever its keys are. */
    private static final class Check {
        final Insertions insertions;
        final CompletableFuture<Boolean> done = new CompletableFuture<>();

        Check(Insertions insertions) {
            this.insertions = insertions;
        }
    }

    /**
     * @param inserted when the new row was, in milliseconds since 1970
     * @param head     the document's last sequence number at the first attempt
     */
    private record Move(long inserted, AtomicInteger head, CompletableFuture<Boolean> done) {
        Move(long inserted) {
            this(inserted, new AtomicInteger(UNKNOWN), new CompletableFuture<>());
        }

        Move again() {
            return new Move(inserted, head, new CompletableFuture<>());
        }
    }

    private final LinkDefinition link;
    private final LinkedTables tables;
    private final ThalwegServer server;
    private final ManagedStore store;
    private final String firstTenant;
    private final boolean hasTenants;
    private final Executor executor;
    private final Collection<Check> unchecked = ConcurrentHashMap.newKeySet();
    private final Queue<Check> committed = new ConcurrentLinkedQueue<>();
    /* The moves that have failed stay, and are repeated before their document is opened. */
    private final Map<DocumentKey, Move> moves = new ConcurrentHashMap<>();
    private final AtomicBoolean checking = new AtomicBoolean();
    private final AtomicBoolean warnedOfTenants = new AtomicBoolean();
    private final Object moving = new Object();

    /** @param firstTenant that of the service's builder */
    NewRows(LinkDefinition link, LinkedTables tables, ThalwegServer server, String firstTenant, boolean hasTenants,
            Executor executor) {
        this.link = link;
        this.tables = tables;
        this.server = server;
        this.firstTenant = firstTenant;
        this.hasTenants = hasTenants;
        this.executor = executor;
        store = ServerAccess.replicas(server).store().managed();
    }

    /** Notes a transaction before its commit. Does not block. */
    void committing(Insertions insertions) {
        Check check = new Check(insertions);
        unchecked.add(check);
        var _ = insertions.committed().thenAccept(exist -> {
            if (exist) {
                committed.add(check);
                checkSoon();
            } else {
                finish(check);
            }
        });
    }

    /* The pause collects the commits of a job, which would otherwise wake this thread for each row. */
    private void checkSoon() {
        if (!committed.isEmpty() && !checking.getAndSet(true)) {
            executor.execute(() -> {
                try {
                    checkCommitted();
                    LockSupport.parkNanos(PAUSE_NANOS);
                } finally {
                    checking.set(false);
                    checkSoon();
                }
            });
        }
    }

    private void finish(Check check) {
        unchecked.remove(check);
        check.done.complete(true);
    }

    /**
     * Waits until no lost row's document has an id.
     *
     * @throws RuntimeException if it cannot be moved now
     */
    void awaitMove(DocumentKey document) {
        String key = link.key(document.documentId());
        unchecked.stream().filter(check -> key != null && check.insertions.keys().contains(key)).toList()
                .forEach(check -> Refresher.waitFor(check.done));
        Move move = moves.computeIfPresent(document, (_, earlier) -> earlier.done.isCompletedExceptionally()
                ? start(document, earlier.again(), Level.DEBUG) : earlier);
        if (move != null) {
            var _ = Refresher.waitFor(move.done);
        }
    }

    /** Waits for the work that has begun. A job can end right after its last commit. */
    void stop() {
        await(unchecked.stream().map(check -> check.done).toList());
        await(moves.values().stream().map(Move::done).toList());
        if (!unchecked.isEmpty() || moves.values().stream().anyMatch(move -> !move.done.isDone())) {
            LOG.log(Level.WARNING, "The application stops before the link '" + link.prefix
                    + "' has dealt with its latest new rows, which" + CONSEQUENCE);
        }
    }

    private static void await(List<CompletableFuture<Boolean>> work) {
        CompletableFuture.allOf(work.toArray(CompletableFuture<?>[]::new)).exceptionally(_ -> null)
                .completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS).join();
    }

    private void checkCommitted() {
        List<Check> checks = new ArrayList<>();
        for (Check check = committed.poll(); check != null; check = committed.poll()) {
            checks.add(check);
        }
        try {
            checks.stream().map(check -> check.insertions)
                    .collect(Collectors.groupingBy(each -> Objects.toString(each.sessionTenant(), "")))
                    .values().forEach(this::check);
        } finally {
            checks.forEach(this::finish);
        }
    }

    /** @param transactions all have the same tenant of Hibernate */
    private void check(List<Insertions> transactions) {
        String sessionTenant = transactions.getFirst().sessionTenant();
        Map<String, Long> times = new HashMap<>();
        transactions.forEach(each -> each.keys().forEach(key -> times.put(key, each.time())));
        try {
            for (Map.Entry<String, List<String>> tenant : byTenant(times.keySet(), sessionTenant).entrySet()) {
                List<DocumentKey> found = existing(tenant.getKey(), tenant.getValue());
                // With a schema for each tenant, the same key can be that of another tenant's live row.
                if (!found.isEmpty() && (readsTenants()
                        || Objects.equals(sessionTenant, tables.sessionTenant(tenant.getKey())))) {
                    for (DocumentKey document : found) {
                        Move move = new Move(Objects.requireNonNull(times.get(link.key(document.documentId()))));
                        moves.compute(document, (_, _) -> start(document, move, Level.WARNING));
                    }
                }
            }
        } catch (StoreException | RuntimeException e) {
            String message = "Cannot look for the documents of " + times.size() + " new rows, such as "
                    + link.documentId(times.keySet().iterator().next()) + ", which" + CONSEQUENCE;
            LOG.log(FailureLog.SHARED.isNew(message, e) ? Level.WARNING : Level.DEBUG, message, e);
        }
    }

    /* Inside a scope, a query would only find the rows of a tenant that is known already. */
    private boolean readsTenants() {
        return hasTenants && link.tenantScope == null;
    }

    private Map<String, List<String>> byTenant(Collection<String> keys, @Nullable String sessionTenant) {
        if (readsTenants()) {
            Map<String, List<String>> found = new HashMap<>();
            keys.stream().gather(Gatherers.windowFixed(PAGE)).forEach(page -> tables.tenantsOf(firstTenant, page)
                    .forEach((key, tenant) -> found.computeIfAbsent(tenant, _ -> new ArrayList<>()).add(key)));
            return Map.copyOf(found);
        } else if (link.tenantScope != null && sessionTenant == null) {
            if (!warnedOfTenants.getAndSet(true)) {
                LOG.log(Level.INFO, "Hibernate does not tell the link '" + link.prefix
                        + "' the tenants of its new rows. After a restore of the tables, these" + CONSEQUENCE);
            }
            return Map.of();
        }
        return Map.of(hasTenants ? Objects.requireNonNull(sessionTenant) : firstTenant, List.copyOf(keys));
    }

    /* Each query decides on at least one id, and on all others up to the end of its page. */
    private List<DocumentKey> existing(String tenantId, List<String> keys) throws StoreException {
        NavigableSet<String> ids = keys.stream().map(link::documentId).collect(Collectors.toCollection(TreeSet::new));
        List<DocumentKey> found = new ArrayList<>();
        while (!ids.isEmpty()) {
            DocumentKey first = new DocumentKey(tenantId, ids.removeFirst());
            // Unlike the header, this does not make SQLite commit the latest edits of all documents.
            if (store.ref(first, first.documentId()) != null) {
                found.add(first);
            }
            if (ids.size() > 1) {
                int limit = Math.min(PAGE, ids.size());
                List<DocumentKey> page = store.documents(first, limit).stream()
                        .takeWhile(each -> each.tenantId().equals(tenantId)).toList();
                page.stream().filter(each -> ids.contains(each.documentId())).forEach(found::add);
                (page.size() < limit ? ids : ids.headSet(page.getLast().documentId(), true)).clear();
            }
        }
        return found;
    }

    /* Each has a thread, because a revocation waits for the next second. Call it while the entry of the map is locked. */
    private Move start(DocumentKey document, Move move, Level ofFailure) {
        Thread.ofVirtual().name("thalweg-rows-move").start(() -> {
            try {
                if (move(document, move)) {
                    server.revokeDocument(document.tenantId(), document.documentId());
                }
                moves.remove(document, move);
                move.done.complete(true);
            } catch (Refusal | ServerException | StoreException | InterruptedException | RuntimeException e) {
                LOG.log(ofFailure, "The new row of " + document + CONSEQUENCE + ", because that document cannot be"
                        + " moved: " + e.getMessage() + ". Call RowLink.deleteDocument for it");
                move.done.completeExceptionally(Refresher.unavailable(e));
            }
        });
        return move;
    }

    private boolean move(DocumentKey document, Move move) throws Refusal, StoreException, InterruptedException {
        synchronized (moving) {
            DocumentStore.Header header = store.header(document);
            if (header == null || header.created() >= move.inserted) {
                return false;
            }
            move.head.compareAndSet(UNKNOWN, header.headSequenceNumber());
            if (move.head.get() != header.headSequenceNumber()) {
                // Since the first attempt, users of another instance may have commented on the new row.
                return false;
            }
            // First, because another instance can create the new document at once.
            tables.deleteKeys(document);
            String newId = ServerAccess.history(server).erasures().moveLost(document);
            LOG.log(Level.WARNING, "A new row has got the key of a lost one, so the document " + document
                    + " with its comments and its history is now " + newId
                    + ". RowLink.deleteDocument and eraseHistory delete it");
            return true;
        }
    }
}
