package dev.thalweg.service.internal.webhooks;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.internal.sync.SyncHost;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.webhooks.LocalFirstStates.Change;
import dev.thalweg.service.internal.webhooks.LocalFirstStates.State;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Observes the local-first documents of a service and stores events about them. */
/*
 * As in DocumentEvents, no edit is lost in a crash: the state of a document is in the database before an edit is written,
 * and stays there until the document is reported as idle. Whoever adopts it asks the document for its size.
 */
final class LocalFirstEvents implements ServerMonitor {
    private static final System.Logger LOG = SafeLog.of(LocalFirstEvents.class);
    /* A write that has no result after this time has failed. */
    private static final long WRITE_MILLIS = 300_000;
    private static final long ASK_AGAIN_MILLIS = 5000;
    private static final int MAX_CHANGES = 500;
    /* Asking loads a document, so only some are asked in each turn. */
    private static final int MAX_QUESTIONS = 50;

    private final LocalFirstStates states;
    private final WebhookOptions options;
    private final Predicate<String> tenants;
    private final LongSupplier clock;
    private final ConcurrentMap<DocumentKey, Tracked> documents = new ConcurrentHashMap<>();
    private volatile @Nullable SyncHost host;

    /** A document about which something remains to be reported. Guarded by itself. */
    private static final class Tracked {
        /* The size of the document after the last edit of each user, until that is reported. */
        final Map<String, Integer> users = new HashMap<>();
        State reported;
        int size;
        long editedAt;
        long reportedAt;
        long writingUntil;
        /* Whether the database has the state, as one of this service. */
        boolean claimed;
        /* Whether the size has to be asked for, and when. */
        boolean unknown;
        long askAt;
        boolean removed;

        Tracked(State state) {
            reported = state;
            size = state.edited();
        }

        void resize(int events, long now) {
            if (events < Math.max(size, reported.edited())) {
                // The document was deleted, or restored from a backup.
                reported = new State(reported.document(), Math.max(now, reported.since() + 1), events, events);
                users.clear();
                claimed = false;
            }
            if (events != size || unknown) {
                editedAt = now;
            }
            size = events;
            unknown = false;
        }
    }

    /** @param tenants whether a tenant has webhooks for local-first documents */
    LocalFirstEvents(LocalFirstStates states, WebhookOptions options, Predicate<String> tenants, LongSupplier clock) {
        this.states = states;
        this.options = options;
        this.tenants = tenants;
        this.clock = clock;
    }

    /** Sets whom to ask for the sizes of adopted documents. */
    void use(SyncHost documentsOfAllNodes) {
        host = documentsOfAllNodes;
    }

    @Override
    public void editingLocalFirst(DocumentKey document, int events) {
        long now = clock.getAsLong();
        while (tenants.test(document.tenantId())) {
            Tracked tracked = documents.computeIfAbsent(document,
                    key -> new Tracked(new State(key, now, events, events)));
            synchronized (tracked) {
                if (!tracked.removed) {
                    // Another node has had the document meanwhile, and may have taken over or removed the state.
                    tracked.claimed &= events == tracked.size;
                    tracked.resize(events, now);
                    tracked.writingUntil = now + WRITE_MILLIS;
                    claim(tracked, now);
                    return;
                }
            }
        }
    }

    private void claim(Tracked tracked, long now) {
        if (tracked.claimed) {
            return;
        }
        try {
            State own = tracked.reported;
            State stored = states.claim(own);
            if (stored.edited() <= tracked.size && tracked.reportedAt == 0 && own.edited() > 0) {
                // Another service may not have reported its last edits.
                tracked.reported = stored;
                tracked.editedAt = now;
            } else if (!stored.equals(own)) {
                states.report(List.of(new Change(own, List.of())), now);
            }
            tracked.claimed = true;
        } catch (SQLException e) {
            // The next edit tries again. Until then, a crash can hide edits of this document.
            LOG.log(System.Logger.Level.WARNING, "Webhooks cannot store the state of " + tracked.reported.document(),
                    e);
        }
    }

    @Override
    public void edited(DocumentEdited edits) {
        Tracked tracked = edits.localFirst() ? documents.get(new DocumentKey(edits.tenantId(), edits.documentId()))
                : null;
        if (tracked != null) {
            synchronized (tracked) {
                tracked.size = edits.version();
                tracked.editedAt = clock.getAsLong();
                tracked.writingUntil = 0;
                edits.users().forEach(user -> tracked.users.put(user, edits.version()));
            }
        }
    }

    /** Does nothing: another monitor logs errors. */
    @Override
    public void failed(DocumentKey document, String message, Throwable cause) {}

    /** Takes over documents of services that have stopped or failed. */
    void adopt() throws SQLException {
        if (host == null) {
            return;
        }
        for (State state : states.adopt()) {
            Tracked tracked = documents.computeIfAbsent(state.document(), key -> new Tracked(state));
            synchronized (tracked) {
                tracked.claimed = true;
                tracked.unknown = true;
            }
        }
    }

    /** Stores the states again before the next edits, because another service has adopted them. */
    void claimAgain() {
        for (Tracked tracked : documents.values()) {
            synchronized (tracked) {
                tracked.claimed = false;
            }
        }
    }

    /**
     * Stores the events that are due.
     *
     * @param last whether the service has stopped. Edits are then reported even if the last event was a moment ago
     */
    void report(boolean last) throws SQLException {
        long now = clock.getAsLong();
        List<Change> changes = new ArrayList<>();
        int questions = last ? 0 : MAX_QUESTIONS;
        for (Tracked tracked : documents.values()) {
            boolean ask;
            synchronized (tracked) {
                boolean wanted = tenants.test(tracked.reported.document().tenantId());
                ask = wanted && tracked.unknown && now >= tracked.askAt && questions > 0;
                Change change = wanted && !tracked.unknown ? change(tracked, now, last) : null;
                if (change != null) {
                    changes.add(change);
                } else if (!wanted
                        || !tracked.unknown && tracked.size == tracked.reported.idle() && now >= tracked.writingUntil) {
                    states.remove(tracked.reported.document());
                    tracked.removed = true;
                    documents.remove(tracked.reported.document());
                }
            }
            if (ask) {
                questions--;
                ask(tracked, now);
            }
            if (changes.size() == MAX_CHANGES) {
                store(changes, now);
            }
        }
        store(changes, now);
    }

    private void ask(Tracked tracked, long now) {
        DocumentKey document;
        int before;
        synchronized (tracked) {
            tracked.askAt = now + ASK_AGAIN_MILLIS;
            document = tracked.reported.document();
            before = tracked.size;
        }
        Objects.requireNonNull(host).request(document, "state", JsonObject.EMPTY, Runnable::run, new Outcome<>() {
            @Override
            public void succeeded(JsonObject state) {
                int events = 0;
                if (state.get("versions") instanceof JsonObject versions) {
                    for (int i = 0; i < versions.size(); i++) {
                        events += versions.value(i) instanceof JsonNumber last ? (int) last.value() + 1 : 0;
                    }
                }
                synchronized (tracked) {
                    // An edit in the meantime has a later size.
                    if (tracked.unknown && tracked.size == before) {
                        tracked.resize(events, clock.getAsLong());
                    }
                }
            }

            @Override
            public void failed(Failure failure) {
                LOG.log(System.Logger.Level.DEBUG, "Webhooks cannot read {0} yet: {1}", document, failure.message());
            }
        });
    }

    /* Returns the events that are due, or null if there are none. */
    private @Nullable Change change(Tracked tracked, long now, boolean all) {
        State state = tracked.reported;
        List<Event> events = new ArrayList<>();
        int edited = state.edited();
        if (tracked.size > edited && (all || now - tracked.reportedAt >= options.editInterval().toMillis())) {
            if (edited == 0) {
                events.add(event(EventType.CREATED, state, 0, state.since()));
            }
            edited = tracked.size;
            events.add(event(EventType.EDITED, state, edited, tracked.editedAt).by(tracked.users.keySet()));
        }
        int idle = state.idle();
        if (tracked.size == edited && edited > idle && now - tracked.editedAt >= options.idleTime().toMillis()) {
            idle = edited;
            events.add(event(EventType.IDLE, state, idle, now));
        }
        return events.isEmpty() ? null : new Change(new State(state.document(), state.since(), edited, idle), events);
    }

    private static Event event(EventType type, State state, int size, long time) {
        JsonObject details = JsonObject.of(Event.LOCAL_FIRST, JsonValue.of(true));
        return Event.of(type, state.document(), state.since(), "local-first " + size, time,
                size == 0 ? details : details.with("sequenceNumber", JsonValue.of(size)));
    }

    private void store(List<Change> changes, long now) throws SQLException {
        if (changes.isEmpty()) {
            return;
        }
        states.report(changes, now);
        for (Change change : changes) {
            State state = change.state();
            // Only this thread removes documents.
            Tracked tracked = Objects.requireNonNull(documents.get(state.document()));
            synchronized (tracked) {
                if (tracked.reported.since() != state.since()) {
                    tracked.claimed = false;
                    continue;
                }
                if (tracked.reported.edited() != state.edited()) {
                    tracked.reportedAt = now;
                }
                tracked.reported = state;
                tracked.users.values().removeIf(size -> size <= state.edited());
            }
        }
        changes.clear();
    }
}
