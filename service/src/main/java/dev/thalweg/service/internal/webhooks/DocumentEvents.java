package dev.thalweg.service.internal.webhooks;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.UneditedSummary;
import dev.thalweg.service.internal.webhooks.ReportedStates.Change;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Observes the documents of a service and stores events about them. */
/*
 * Edits only change fields in memory. report() compares these with the ReportedState of each document, and stores the
 * missing events together with the new state. No change is lost in a crash, because the state is in the database before
 * anybody can create or edit the document: another service, or the next start, adopts it and compares it with the
 * document. The same happens when a client opens the document at another service first.
 */
final class DocumentEvents implements ServerMonitor {
    private static final System.Logger LOG = SafeLog.of(DocumentEvents.class);
    /* A document that is not created after this time never will be. */
    private static final long CREATION_MILLIS = 60_000;
    private static final int MAX_CHANGES = 500;

    private final DocumentStore store;
    private final ReportedStates states;
    private final WebhookOptions options;
    private final Predicate<String> tenants;
    private final LongSupplier clock;
    private final ConcurrentMap<DocumentKey, Tracked> documents = new ConcurrentHashMap<>();
    private final Queue<DocumentKey> created = new ConcurrentLinkedQueue<>();

    /** @param tenants whether a tenant has webhooks */
    DocumentEvents(DocumentStore store, ReportedStates states, WebhookOptions options, Predicate<String> tenants,
            LongSupplier clock) {
        this.store = store;
        this.states = states;
        this.options = options;
        this.tenants = tenants;
        this.clock = clock;
    }

    /** A document that is open, or about which something remains to be reported. */
    private static final class Tracked {
        final DocumentKey key;
        // Written by the document's session.
        volatile boolean open;
        volatile boolean editing;
        volatile int edited;
        volatile long editedAt;
        volatile @Nullable String summary;
        // The last edit of each user, until it is reported.
        final ConcurrentMap<String, Integer> users = new ConcurrentHashMap<>();
        // Found in the store when the document was loaded or taken over.
        volatile int storedEdit;
        volatile long storedEditAt;
        volatile @Nullable String storedSummary;
        // Edits up to this one are not reported if there is no reported state.
        volatile int first;
        volatile boolean created;
        volatile long creatingSince;
        volatile @Nullable ReportedState reported;
        volatile long reportedAt;
        // Guarded by this.
        boolean removed;

        Tracked(DocumentKey key) {
            this.key = key;
        }

        int lastEdit() {
            return Math.max(edited, storedEdit);
        }

        long lastEditAt() {
            return Math.max(editedAt, storedEditAt);
        }

        @Nullable
        String lastSummary() {
            String latest = summary;
            return latest == null ? storedSummary : latest;
        }

        void reset() {
            users.clear();
            edited = 0;
            editedAt = 0;
            summary = null;
            storedEdit = 0;
            storedEditAt = 0;
            storedSummary = null;
        }
    }

    private interface Step {
        void run(Tracked tracked) throws SQLException, StoreException;
    }

    /* Runs a step that may block on a document, which is not removed meanwhile. */
    private void with(DocumentKey key, Step step) {
        while (true) {
            Tracked tracked = documents.computeIfAbsent(key, Tracked::new);
            synchronized (tracked) {
                if (!tracked.removed) {
                    try {
                        step.run(tracked);
                    } catch (SQLException | StoreException e) {
                        // report() tries again. Until then, a crash can hide edits of this document.
                        LOG.log(System.Logger.Level.WARNING, "Webhooks cannot store the state of " + key, e);
                    }
                    return;
                }
            }
        }
    }

    // ---- what happens to documents

    @Override
    public void creating(DocumentKey document) {
        if (tenants.test(document.tenantId()) && !ReservedIds.isReserved(document.documentId())) {
            with(document, tracked -> {
                tracked.reset();
                tracked.creatingSince = clock.getAsLong();
                ReportedState initial = new ReportedState(document, true, 0, 0, 0, null);
                if (!states.claim(initial).equals(initial)) {
                    // The stored state is that of a deleted document with the same id.
                    states.report(List.of(new Change(initial, List.of())), tracked.creatingSince);
                }
                tracked.reported = initial;
            });
        }
    }

    @Override
    public void created(DocumentKey document) {
        if (tenants.test(document.tenantId()) && !ReservedIds.isReserved(document.documentId())) {
            created.add(document);
        }
    }

    @Override
    public void loaded(DocumentKey document, int sequenceNumber) {
        if (ReservedIds.isReserved(document.documentId())) {
            // What is not tracked causes no events.
            return;
        }
        with(document, tracked -> {
            tracked.open = true;
            tracked.first = sequenceNumber;
            tracked.summary = null;
            if (tenants.test(document.tenantId())) {
                restore(tracked);
            }
        });
    }

    @Override
    public void edited(DocumentEdited edits) {
        if (!edits.localFirst() && tenants.test(edits.tenantId())) {
            Tracked tracked = documents.get(new DocumentKey(edits.tenantId(), edits.documentId()));
            if (tracked != null) {
                edits.users().forEach(user -> tracked.users.put(user, edits.version()));
            }
        }
    }

    @Override
    public void broadcast(DocumentKey document, int operations, long nanos) {
        Tracked tracked = documents.get(document);
        if (tracked != null) {
            tracked.editing = true;
        }
    }

    @Override
    public void sequenced(DocumentKey document, int sequenceNumber) {
        Tracked tracked = documents.get(document);
        if (tracked != null && tracked.editing) {
            tracked.editing = false;
            tracked.editedAt = clock.getAsLong();
            tracked.edited = sequenceNumber;
        }
    }

    @Override
    public void summarized(DocumentKey document, String commit) {
        Tracked tracked = documents.get(document);
        if (tracked != null) {
            tracked.summary = commit;
        }
    }

    @Override
    public void unloaded(DocumentKey document) {
        Tracked tracked = documents.get(document);
        if (tracked != null) {
            tracked.open = false;
        }
    }

    /** Does nothing: another monitor logs errors. */
    @Override
    public void failed(DocumentKey document, String message, Throwable cause) {}

    // ---- what has been reported

    /* Stores or reads the reported state, and finds out what has happened since. */
    private void restore(Tracked tracked) throws SQLException, StoreException {
        DocumentKey key = tracked.key;
        DocumentStore.Header header = store.header(key);
        if (header == null) {
            return;
        }
        long born = (long) header.created();
        String summary = latestVersion(key);
        ReportedState stored = states
                .claim(new ReportedState(key, tracked.created, born, tracked.first, tracked.first, summary));
        if (stored.created() != born) {
            // The document is new. It may have the id of a deleted one.
            stored = new ReportedState(key, true, born, 0, 0, summary);
        }
        LastEdit last = LastEdit.find(store, key, stored.idle(),
                Math.max(header.headSequenceNumber(), tracked.first));
        tracked.storedEdit = last == null ? stored.edited() : Math.max(last.sequenceNumber(), stored.edited());
        tracked.storedEditAt = last == null ? 0 : last.time();
        tracked.storedSummary = summary;
        tracked.reported = stored;
    }

    private @Nullable String latestVersion(DocumentKey key) throws StoreException {
        String latest = store.ref(key, key.documentId());
        return latest == null ? null : UneditedSummary.skip(store, key, latest);
    }

    /** Takes over documents of services that have stopped or failed. */
    void adopt() throws SQLException {
        List<ReportedState> adopted;
        do {
            adopted = states.adopt(MAX_CHANGES);
            for (ReportedState state : adopted) {
                with(state.document(), tracked -> {
                    tracked.reported = state;
                    restore(tracked);
                });
            }
        } while (!adopted.isEmpty());
    }

    /** Stores the states of all documents again, because another service has adopted them. */
    void claimAgain() {
        for (Tracked tracked : documents.values()) {
            ReportedState reported = tracked.reported;
            if (reported != null) {
                tracked.first = reported.edited();
                tracked.reported = null;
            }
        }
    }

    /**
     * Stores the events that are due.
     *
     * @param all whether to report edits even if the last event about the document was a moment ago
     * @return whether there were any
     */
    boolean report(boolean all) throws SQLException {
        for (DocumentKey key = created.poll(); key != null; key = created.poll()) {
            with(key, tracked -> tracked.created = true);
        }
        long now = clock.getAsLong();
        List<Tracked> changed = new ArrayList<>();
        List<Change> changes = new ArrayList<>();
        boolean any = false;
        for (Tracked tracked : documents.values()) {
            ReportedState known = tracked.reported;
            if (!tenants.test(tracked.key.tenantId())) {
                tracked.first = Math.max(tracked.first, tracked.edited);
                forget(tracked, known);
                continue;
            }
            if (tracked.reported == null && (tracked.open || tracked.created)) {
                with(tracked.key, this::restore);
            }
            ReportedState reported = tracked.reported;
            Change change = reported == null ? null : change(tracked, reported, now, all);
            if (change != null) {
                changed.add(tracked);
                changes.add(change);
            } else if (!tracked.open
                    && (reported == null || !reported.creating() && tracked.lastEdit() <= reported.idle())) {
                forget(tracked, reported);
            }
            if (changes.size() == MAX_CHANGES) {
                any |= store(changed, changes, now);
            }
        }
        return store(changed, changes, now) || any;
    }

    private boolean store(List<Tracked> changed, List<Change> changes, long now) throws SQLException {
        if (changes.isEmpty()) {
            return false;
        }
        states.report(changes, now);
        for (int i = 0; i < changes.size(); i++) {
            Tracked tracked = changed.get(i);
            ReportedState state = changes.get(i).state();
            ReportedState before = tracked.reported;
            if (before == null || before.edited() != state.edited()) {
                tracked.reportedAt = now;
            }
            tracked.users.values().removeIf(last -> last <= state.edited());
            tracked.reported = state;
        }
        changed.clear();
        changes.clear();
        return true;
    }

    /* Does nothing if a client creates or opens the document meanwhile, which replaces the given state. */
    /* Compares by identity: an equal state that was stored again is a new one. */
    private void forget(Tracked tracked, @Nullable ReportedState known) throws SQLException {
        synchronized (tracked) {
            if (tracked.reported != known) {
                return;
            }
            if (known != null) {
                states.remove(tracked.key);
                tracked.reported = null;
            }
            if (!tracked.open) {
                tracked.removed = true;
                documents.remove(tracked.key, tracked);
            }
        }
    }

    /* Returns the events that are due, or null if there are none. */
    private @Nullable Change change(Tracked tracked, ReportedState reported, long now, boolean all) {
        DocumentKey key = tracked.key;
        List<Event> events = new ArrayList<>();
        boolean creating = reported.creating();
        long born = reported.created();
        String summary = reported.summary();
        if (creating && (tracked.created || tracked.open || now - tracked.creatingSince > CREATION_MILLIS)) {
            try {
                DocumentStore.Header header = store.header(key);
                if (header != null) {
                    born = (long) header.created();
                    summary = summary == null ? latestVersion(key) : summary;
                    events.add(Event.of(EventType.CREATED, key, born, "", born, JsonObject.EMPTY));
                }
                creating = false;
                tracked.created = false;
            } catch (StoreException e) {
                LOG.log(System.Logger.Level.WARNING, "Webhooks cannot read " + key, e);
            }
        }
        int last = tracked.lastEdit();
        long lastAt = tracked.lastEditAt();
        JsonObject number = JsonObject.of("sequenceNumber", JsonValue.of(last));
        int edited = reported.edited();
        if (last > edited && (all || now - tracked.reportedAt >= options.editInterval().toMillis())) {
            events.add(Event.of(EventType.EDITED, key, born, String.valueOf(last), lastAt, number)
                    .by(tracked.users.keySet()));
            edited = last;
        }
        int idle = reported.idle();
        if (last == edited && last > idle && now - lastAt >= options.idleTime().toMillis()) {
            events.add(Event.of(EventType.IDLE, key, born, String.valueOf(last), now, number));
            idle = last;
        }
        String latest = tracked.lastSummary();
        if (latest != null && !latest.equals(summary)) {
            events.add(Event.of(EventType.SUMMARIZED, key, born, latest, now,
                    JsonObject.of("summary", JsonValue.of(latest))));
            summary = latest;
        }
        return events.isEmpty() && creating == reported.creating() ? null
                : new Change(new ReportedState(key, creating, born, edited, idle, summary), events);
    }
}
