package dev.thalweg.sync;

import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.ephemeral.EphemeralLimits;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.Merged;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.internal.SharedJournal;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.Hubs;
import dev.thalweg.sync.internal.PersistedDocument;
import dev.thalweg.sync.internal.PushObserver;
import dev.thalweg.sync.internal.SocketJoin;
import dev.thalweg.sync.internal.SyncJournal;
import dev.thalweg.sync.internal.SyncJson;
import dev.thalweg.sync.internal.VersionVectors;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A sync server for one document: merges the events of all replicas, persists them in a journal, and sends new events
 * and presence to its subscribers. It is a replica itself but makes no edits.
 *
 * <p>Not thread-safe. The journal must call outcomes on the same thread.
 */
/*
 * No client receives an event before it is durable. Requests are processed one after another and wait while the journal
 * writes, so events that are in memory but not in the journal are never visible.
 *
 * If a write fails, for example because the disk is full, the push is rejected. The document in memory has the events
 * of that push, and the journal may or may not have them. Therefore the document is read again from the journal before
 * the next request. Subscribers stay connected. Only if the document cannot be read either, the hub is closed.
 *
 * The journal can also change without this hub: a database fails over to a standby that lags behind, or another process
 * deletes the document. A push notices that because it names the expected version, and other requests compare the version
 * first. If events are gone, all subscriptions end. The clients then connect again and pull, and so find out which events
 * to send again, or that their document was deleted.
 *
 * Several hubs can write to a SharedJournal. Each compares the version before pushes, too, and merges the records of the
 * others instead of reading the whole document again.
 *
 * The first push with events determines the kind of the document, and later the first record of the journal. Requests
 * for another kind are rejected, and subscribers that expect another kind are closed.
 */
public final class SyncHub extends Hubs.Owner implements SyncTransport {
    private static final int UNREADABLE = 400;
    private static final int CONFLICT = 409;

    private final Journal storage;
    private final String stream;
    private final HubSettings settings;
    private final SyncLimits limits;
    private HubDocument stored;
    private final HubMembers members;
    private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
    private boolean writing;
    private boolean working;
    private @Nullable Failure failure;

    private SyncHub(Journal storage, String stream, HubSettings settings, HubDocument stored) {
        this.storage = storage;
        this.stream = stream;
        this.settings = settings;
        this.stored = stored;
        limits = settings.limits();
        members = new HubMembers(settings);
    }

    /**
     * Opens the document in a stream. A new one is empty and has no kind yet.
     *
     * @param journal stores the events
     * @param stream the name of the stream
     * @param limits the limits for pushes, pulls and the journal
     * @param presence the limits for presence entries
     * @param outcome receives the hub
     */
    public static void open(Journal journal, String stream, SyncLimits limits, EphemeralLimits presence,
            Outcome<SyncHub> outcome) {
        open(journal, stream, limits, presence, EntryCheck.FORM, outcome);
    }

    /**
     * Opens the document in a stream. A new one is empty and has no kind yet.
     *
     * @param journal stores the events
     * @param stream the name of the stream
     * @param limits the limits for pushes, pulls and the journal
     * @param presence the limits for presence entries
     * @param check the check for signed entries before they are stored; replicas check them in any case
     * @param outcome receives the hub
     */
    public static void open(Journal journal, String stream, SyncLimits limits, EphemeralLimits presence,
            EntryCheck check, Outcome<SyncHub> outcome) {
        open(journal, stream, HubSettings.DEFAULT.withLimits(limits).withPresence(presence).withEntryCheck(check),
                outcome);
    }

    /**
     * Opens the document in a stream. A new one is empty and has no kind yet.
     *
     * @param journal stores the events
     * @param stream the name of the stream
     * @param settings the settings of the hub
     * @param outcome receives the hub
     */
    public static void open(Journal journal, String stream, HubSettings settings, Outcome<SyncHub> outcome) {
        HubDocument.open(journal, stream, settings,
                Outcome.then(outcome, opened -> outcome.succeeded(new SyncHub(journal, stream, settings, opened))));
    }

    /** Returns descriptions of the records that could not be read when the hub was opened. */
    public List<String> damage() {
        return stored.damage();
    }

    /** Returns why the hub is closed, or null if it is open. */
    public @Nullable Failure failure() {
        return failure;
    }

    /**
     * Returns whether there are no subscribers and no pending requests, so that the hub can be closed and opened again
     * unnoticed.
     */
    public boolean isIdle() {
        return members.size() == 0 && queue.isEmpty() && !writing;
    }

    /** Returns whether the document has no events and no presence. */
    public boolean isEmpty() {
        return stored.journal.document() == null && members.presence().isEmpty();
    }

    /** Returns the estimated memory of the document in bytes. */
    public double memory() {
        PersistedDocument<?> document = stored.journal.document();
        // Two bytes per character.
        return (document == null ? 0 : document.memory()) + 2.0 * members.presence().characters();
    }

    /** Returns the presence of all peers. */
    public EphemeralState presence() {
        return members.presence().state();
    }

    /**
     * Returns the latest tombstones of presence. Pass them to {@link #restoreDepartures} when the hub is opened again.
     */
    public EphemeralState departures() {
        return members.departures();
    }

    /**
     * Restores tombstones, which hide the presence of peers that left before this hub was opened but is still known to
     * clients.
     */
    public void restoreDepartures(EphemeralState departures) {
        try {
            members.presence().merge(departures);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns the number of subscribers. */
    public int members() {
        return members.size();
    }

    /** Returns the failure for a push with too many events. */
    public static Failure tooMuch(int limit) {
        return Failure.permanent(413,
                "a push must have at most " + limit + " events; divide it into several");
    }

    @Override
    public void state(Outcome<SyncState> outcome) {
        enqueueChecked(outcome, () -> outcome.succeeded(stored.state()));
    }

    @Override
    public void pull(DocumentKind kind, Map<String, Integer> known, int limit, Outcome<PullReply> outcome) {
        if (limit < 1) {
            throw new IllegalArgumentException("limit must be at least 1, was " + limit);
        }
        enqueueChecked(outcome, () -> {
            Failure refusal = stored.refusal(kind, known);
            if (refusal == null) {
                outcome.succeeded(stored.pull(known, limit, HubDocument.MAX_PULL, stored.state()));
            } else {
                outcome.failed(refusal);
            }
        });
    }

    @Override
    public void pull(JsonObject request, Outcome<JsonObject> outcome) {
        pull(request, HubDocument.MAX_PULL, outcome);
    }

    /** Pulls events up to a size in characters. */
    void pull(JsonObject request, double size, Outcome<JsonObject> outcome) {
        enqueueChecked(outcome, () -> {
            try {
                DocumentKind kind = SyncJson.readKind(request);
                Map<String, Integer> known = SyncJson.readKnown(request);
                Failure refusal = stored.refusal(kind, known);
                if (refusal == null) {
                    outcome.succeeded(stored.pull(request, kind, known, size));
                } else {
                    outcome.failed(refusal);
                }
            } catch (ProtocolException e) {
                outcome.failed(Failure.permanent(UNREADABLE, String.valueOf(e.getMessage())));
            }
        });
    }

    /**
     * Reads the document again if the journal has lost events or another process has deleted it. Requests do this by
     * themselves; call this method from time to time so that subscribers notice it, too.
     */
    public void refresh() {
        if (queue.isEmpty() && !writing) {
            enqueueChecked(Outcome.ignored(), () -> {});
        }
    }

    /**
     * Deletes the document with its history and presence, and ends all subscriptions. Requests of replicas that have its
     * events then fail with {@link SyncSession#DELETED}. Other replicas can create a new document in the same stream.
     *
     * @param outcome receives whether there was a document
     */
    public void delete(Outcome<Boolean> outcome) {
        enqueueChecked(outcome, () -> {
            PersistedDocument<?> document = stored.journal.document();
            int version = stored.journal.version();
            int known = stored.size();
            if (document == null && version == 0) {
                outcome.succeeded(false);
                return;
            }
            Outcome<StreamExtent> deleted = new Outcome<>() {
                @Override
                public void succeeded(StreamExtent extent) {
                    reload(known, version, () -> outcome.succeeded(true));
                }

                @Override
                public void failed(Failure why) {
                    reload(known, version, () -> outcome
                            .failed(Failure.temporary(503, "the document cannot be deleted: " + why.message())));
                }
            };
            writing = true;
            if (document == null) {
                storage.delete(stream, deleted);
            } else {
                Deletions.record(storage, stream, document,
                        Outcome.then(deleted, extent -> storage.delete(stream, deleted)));
            }
        });
    }

    @Override
    public void push(DocumentKind kind, String peer, List<EventRun> events, Outcome<PushReply> outcome) {
        push(kind, peer, events, PushObserver.NONE, outcome);
    }

    @Override
    protected void push(DocumentKind kind, String peer, List<EventRun> events, PushObserver observer,
            Outcome<PushReply> outcome) {
        if (VersionVectors.count(events) > limits.maxPush()) {
            outcome.failed(tooMuch(limits.maxPush()));
        } else if (storage instanceof SharedJournal) {
            enqueueChecked(outcome, () -> merge(kind, peer, events, observer, outcome));
        } else {
            enqueue(outcome, () -> merge(kind, peer, events, observer, outcome));
        }
    }

    private void merge(DocumentKind kind, String peer, List<EventRun> events, PushObserver observer,
            Outcome<PushReply> outcome) {
        Failure full = settings.refusal().get();
        if (full != null) {
            outcome.failed(full);
            return;
        }
        SyncJournal journal = stored.journal;
        int version = journal.version();
        boolean first = journal.document() == null;
        int refusal = UNREADABLE;
        PersistedDocument<?> document;
        int known;
        Merged<?> merged;
        try {
            if (stored.areDeleted(kind, events)) {
                outcome.failed(HubDocument.DELETED);
                return;
            }
            refusal = CONFLICT;
            document = journal.documentOf(kind);
            known = document.size();
            refusal = UNREADABLE;
            SyncDocument.Ready<?> ready = document.read(events);
            refusal = CONFLICT;
            merged = ready.merge();
        } catch (ProtocolException e) {
            outcome.failed(Failure.permanent(refusal, String.valueOf(e.getMessage())));
            return;
        } finally {
            journal.discardEmpty();
        }
        List<String> refused = new ArrayList<>();
        if (kind == DocumentKind.SIGNED) {
            merged.refused().forEach(why -> refused.add(String.valueOf(why.getMessage())));
        }
        PushReply reply = new PushReply(merged.size(), document.waiting(), refused);
        if (known == document.size()) {
            outcome.succeeded(reply);
            return;
        }
        Outcome<StreamExtent> written = new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                observer.stored(document.size());
                journal.compact();
                // Others first: the sender may continue with presence that refers to these events.
                resume(() -> {
                    try {
                        if (first) {
                            members.closeOthers(document);
                        }
                        List<EventRun> fresh = document.eventsFrom(known);
                        members.broadcast(kind, fresh, hasOnly(events, fresh) ? peer : "");
                    } finally {
                        outcome.succeeded(reply);
                    }
                });
            }

            @Override
            public void failed(Failure why) {
                reload(known, version, () -> {});
                outcome.failed(Failure.temporary(503, "the document cannot be stored: " + why.message()));
            }
        };
        writing = true;
        observer.storing(known);
        try {
            journal.append(document.encodeFrom(known), written);
        } catch (IllegalArgumentException e) {
            // The events exceed the journal's limit, possibly because of pending ones that became ready.
            reload(known, version, () -> {});
            outcome.failed(Failure.permanent(413, String.valueOf(e.getMessage())));
        }
    }

    /**
     * Reads the document again, because the journal may differ from the memory.
     *
     * @param known the number of events that subscribers have received
     * @param version the version of the stream that had these events
     * @param then called before the next request, even if the document cannot be read
     */
    private void reload(int known, int version, Runnable then) {
        writing = true;
        HubDocument.open(storage, stream, settings, new Outcome<>() {
            @Override
            public void succeeded(HubDocument opened) {
                boolean deleted = opened.deletions.records() != stored.deletions.records();
                // The snapshot of another hub has its order, so the new events need not be the last ones.
                boolean reordered = storage instanceof SharedJournal && opened.journal.snapshotVersion() > version;
                stored = opened;
                PersistedDocument<?> document = opened.journal.document();
                if (deleted || reordered || opened.journal.version() < version || opened.size() < known) {
                    members.close(Failure.temporary(503, "the document was deleted or has lost events"));
                    if (deleted) {
                        members.clearPresence();
                    }
                } else if (document != null && document.size() > known) {
                    broadcastFrom(known, document);
                }
                resume(then);
            }

            @Override
            public void failed(Failure why) {
                close(Failure.temporary(503, "the document cannot be read: " + why.message()));
                resume(then);
            }
        });
    }

    private void broadcastFrom(int known, PersistedDocument<?> document) {
        if (known == 0) {
            members.closeOthers(document);
        }
        if (members.size() > 0) {
            members.broadcast(document.kind(), document.eventsFrom(known), "");
        }
    }

    /* Merges the records of other hubs up to a version, or else reads the document again. */
    private void catchUp(int upTo, Runnable then) {
        int known = stored.size();
        int version = stored.journal.version();
        stored.journal.catchUp(upTo, () -> resume(() -> {
            PersistedDocument<?> document = stored.journal.document();
            if (document != null && document.size() > known) {
                broadcastFrom(known, document);
            }
            then.run();
        }), () -> reload(known, version, then));
    }

    /* Runs a task before all waiting requests. */
    private void resume(Runnable first) {
        writing = false;
        queue.addFirst(first);
        work();
    }

    /**
     * Completes pending requests, ends all subscriptions, and closes the hub. Later requests fail.
     *
     * @param why the reason, which subscribers receive
     * @param closed called when the journal has everything
     */
    public void close(Failure why, Runnable closed) {
        queue.add(() -> {
            close(why);
            closed.run();
        });
        work();
    }

    private void close(Failure why) {
        writing = false;
        failure = why;
        members.close(why);
    }

    /* Whether the new events are only the pushed ones. Otherwise pending ones have become ready. */
    private static boolean hasOnly(List<EventRun> events, List<EventRun> fresh) {
        Map<String, Integer> pushed = VersionVectors.with(Map.of(), events);
        return VersionVectors.countMissing(VersionVectors.with(Map.of(), fresh), pushed) == 0;
    }

    private void enqueue(Outcome<?> outcome, Runnable task) {
        queue.add(ifOpen(outcome, task));
        work();
    }

    private Runnable ifOpen(Outcome<?> outcome, Runnable task) {
        return () -> {
            Failure closed = failure;
            if (closed == null) {
                task.run();
            } else {
                outcome.failed(closed);
            }
        };
    }

    /* Enqueues a request that must not be answered from a memory that differs from the journal. */
    private void enqueueChecked(Outcome<?> outcome, Runnable task) {
        enqueue(outcome, () -> {
            writing = true;
            storage.extent(stream, new Outcome<>() {
                @Override
                public void succeeded(StreamExtent extent) {
                    if (extent.version() == stored.journal.version()) {
                        resume(task);
                    } else {
                        catchUp(extent.version(), ifOpen(outcome, task));
                    }
                }

                @Override
                public void failed(Failure why) {
                    // Documents in memory stay readable while the journal is unavailable.
                    resume(task);
                }
            });
        });
    }

    private void work() {
        if (working) {
            return;
        }
        working = true;
        try {
            while (!writing && !queue.isEmpty()) {
                queue.remove().run();
            }
        } finally {
            working = false;
            if (!writing && !queue.isEmpty()) {
                // A request has thrown an exception; the next ones must be processed nevertheless.
                work();
            }
        }
    }

    /** Receives the messages of a hub. */
    public interface Listener {
        /**
         * Called for each message.
         *
         * @param text one of {@code HubMessages}
         */
        void told(String text);

        /**
         * Called once when the subscription has ended.
         *
         * @param why retryable if joining again can succeed
         */
        void closed(Failure why);
    }

    /**
     * Adds a subscriber, which first receives a snapshot of all presence.
     *
     * @param peer the id of the peer; several subscribers may have the same one
     * @param kind the kind of document that the subscriber expects, or null for any; it is closed if the document is of
     *             another kind
     * @param listener receives the messages
     */
    public HubMember join(String peer, @Nullable DocumentKind kind, Listener listener) {
        return add(new HubMember(members, peer, kind, listener, null), true);
    }

    @Override
    protected HubConnection connect(SocketJoin join, String service, HubConnection.Client client, double now) {
        return join.relay() != null ? members.relay().connect(join, client, now, false)
                : new HubSocket(this, join, service, client, now, false);
    }

    @Override
    protected HubConnection resume(SocketJoin join, String service, HubConnection.Client client, double now) {
        return new HubSocket(this, join, service, client, now, true);
    }

    /** Adds a subscriber, or closes it if it expects another kind of document. */
    HubMember add(HubMember member, boolean withSnapshot) {
        PersistedDocument<?> document = stored.journal.document();
        DocumentKind kind = member.kind();
        if (document != null && kind != null && kind != document.kind()) {
            member.close(HubDocument.otherKind(document, kind));
        } else {
            members.add(member, withSnapshot);
        }
        return member;
    }

    HubMembers subscribers() {
        return members;
    }

    int maxPush() {
        return limits.maxPush();
    }
}
