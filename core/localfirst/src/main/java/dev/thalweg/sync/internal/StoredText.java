package dev.thalweg.sync.internal;

import dev.thalweg.driver.DocumentUrl;
import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.DocumentLog;
import dev.thalweg.replication.internal.LogRecord;
import dev.thalweg.replication.internal.StoredState;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncSession;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A text that is open in a store on the device: keeps the store, the document and its session in step.
 *
 * <p>Not thread-safe.
 */
/*
 * Each opening is a replica with a new name, so no event id is used twice, whatever happens to the store. Therefore
 * events are sent without waiting for the store.
 *
 * All work with the store happens in rounds, one at a time. A round merges what other clients have written, and then
 * writes whatever is due. If another client writes in between, the round is repeated.
 */
public final class StoredText implements DeviceStore.Open {
    private static final double RETRY_MILLIS = 2_000;
    /* How long the record that all edits are sent may wait, so that it does not follow every keystroke. */
    private static final double SENT_MILLIS = 1_000;
    private static final int CONFLICT = 409;
    private static final byte[] NOTHING = {};

    private final DeviceStore store;
    private final String name;
    private final String address;
    private final String key;
    private final boolean adopt;
    private final Timers timers;
    private final TextDocument document;
    private final DocumentLog log;
    private final UnassignedText unassigned;
    private final UnsentTexts unsent;
    private final StoredState state = new StoredState();
    private final List<String> damage = new ArrayList<>();
    private List<Outcome<Boolean>> waiting = new ArrayList<>();
    private @Nullable Attached attached;
    /* The state in the last record that was read. */
    private @Nullable StoredState lastRead;
    /* How many of the document's first events the store has, and how many the service has according to the store. */
    private int stored;
    private int sent;
    /* The last events that were appended. A journal may keep them although it reported a failure. */
    private byte[] attempt = NOTHING;
    private int attemptSize;
    /* The runs that waited for missing events at the last change. The service may lack them when they become ready. */
    private int blocked;
    private boolean stateChanged;
    /* Whether the service has been recognized; and if so, whether its claim to an unassigned text is still open. */
    private boolean accepted;
    private boolean claiming;
    private boolean busy;
    private boolean again;
    private @Nullable Subscription timer;
    private @Nullable Failure failing;
    /* The failure with which the service rejected the text, until the store has been reset. */
    private @Nullable Failure rejection;
    /* Why no more edits are stored. */
    private @Nullable Failure end;
    private boolean closing;
    private boolean closed;

    /** Receives what happens in the store. */
    public interface Listener {
        /** Edits that another client has stored were merged. */
        void changed(RichChange change);

        /** Something could not be read or written. The text remains usable. */
        void storeFailed(Failure failure);

        /** The text cannot be used any more, and must be closed. */
        void ended(Failure failure);
    }

    private record Attached(RichText text, SyncSession<?> session, Listener listener) {}

    private StoredText(DeviceStore store, DocumentUrl url, boolean adopt, Timers timers) {
        this.store = store;
        this.adopt = adopt;
        this.timers = timers;
        name = url.documentId();
        address = url.endpoint().ordererUrl();
        key = DeviceStore.key("text", url.endpoint().tenant(), name);
        document = newReplica(store.ids);
        log = new DocumentLog(store.journal, DeviceStore.LOG + key, store.ids, this::damaged);
        unassigned = new UnassignedText(store, url, this::damaged);
        unsent = new UnsentTexts(store.journal, DeviceStore.UNSENT + key, this::damaged);
    }

    /** Returns an empty text with a new replica name. After damage, all events of a store may have to wait. */
    public static TextDocument newReplica(Ids ids) {
        return new TextDocument(replicaName(ids), Integer.MAX_VALUE / 2);
    }

    /** Returns a new replica name: 80 random bits. */
    public static String replicaName(Ids ids) {
        String uuid = ids.uuid();
        return uuid.substring(0, Math.min(8, uuid.length())) + uuid.substring(Math.max(0, uuid.length() - 12));
    }

    /**
     * Reads a text, or creates an empty one. Call {@link #attach} next.
     *
     * @param adopt whether the stored text is sent to the service of the URL even if it belongs to another one
     */
    public static void open(DeviceStore store, DocumentUrl url, boolean adopt, Timers timers,
            Outcome<StoredText> outcome) {
        StoredText text = new StoredText(store, url, adopt, timers);
        store.whenIdle(() -> text.unassigned.read(adopt, text::inherit, Outcome.then(outcome,
                inherited -> text.unsent.read(Outcome.then(outcome,
                        read -> text.log.read(Outcome.then(outcome, records -> {
                            text.stored = text.size();
                            text.take(records);
                            store.open.add(text);
                            outcome.succeeded(text);
                        })))))));
    }

    private void inherit(TextDocument replica) {
        try {
            var unused = document.merge(replica.encode());
        } catch (ProtocolException e) {
            setAside(replica);
        }
    }

    /** Returns the document. */
    public TextDocument document() {
        return document;
    }

    /** Returns whether the text can be shown before the service has responded: it is stored, for this address. */
    public boolean isAvailable() {
        return size() > 0 && check("") == null;
    }

    /**
     * Connects this text with a session that is not started yet. The listener of the session must call
     * {@link #changed}, {@link #exchanged} and {@link #failed}.
     *
     * @param text has the {@link #document}
     */
    public void attach(RichText text, SyncSession<?> session, Listener listener) {
        attached = new Attached(text, session, listener);
        session.checkService(this::accept);
        session.pushUpTo(() -> isWithheld() ? 0 : Integer.MAX_VALUE);
        blocked = document.waiting();
        damage.forEach(what -> tellFailed(Failure.temporary(0, what)));
        work();
    }

    private int size() {
        return document.graph().size();
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public boolean isDirty() {
        return Math.max(sent, attached == null ? 0 : attached.session.acknowledgedEvents()) < size();
    }

    /** Returns the failure of the store if there are edits that neither it nor the service has. */
    public @Nullable Failure loss() {
        return isDirty() ? failing : null;
    }

    /** Returns the texts that can never be sent as edits, oldest first. */
    public List<String> unsentTexts() {
        return unsent.all();
    }

    /** Deletes the {@link #unsentTexts}. */
    public void discardUnsentTexts(Outcome<Boolean> outcome) {
        whenStored(DeviceStore.always(() -> unsent.discard(outcome)));
    }

    private @Nullable Failure check(String service) {
        Failure foreign = state.check(address, service);
        return adopt ? null : foreign == null && unassigned.exists() ? unassigned.check(service) : foreign;
    }

    private @Nullable Failure accept(String service) {
        Failure foreign = check(service);
        if (foreign == null) {
            claiming |= !accepted && unassigned.exists();
            accepted = true;
            stateChanged |= state.assign(address, service);
            timers.schedule(0, this::work);
        }
        return foreign;
    }

    /* Another tenant may be claiming the text at the same time. A store that fails does not delay sending. */
    private boolean isWithheld() {
        return claiming && failing == null;
    }

    /** Stores the new events of the document. */
    public void changed() {
        if (document.waiting() < blocked) {
            timers.schedule(0, this::send);
        }
        blocked = document.waiting();
        if (failing == null) {
            work();
        }
    }

    /** Notes that the service and the document have the same events. */
    public void exchanged() {
        sent = 0;
        if (document.waiting() > 0 && document.waiting() != state.reported) {
            state.reported = document.waiting();
            stateChanged = true;
            unsent.add(document.waitingText());
            damaged("edits of " + name + " depend on lost ones; what they inserted is in unsentTexts");
        }
        workLater(SENT_MILLIS);
    }

    /** Resets the stored text if the service has rejected it for good, so that it can be opened again. */
    public void failed(Failure failure) {
        boolean rejected = failure.code() == SyncSession.DELETED
                || (failure.code() == CONFLICT && (accepted || check("") == null));
        if (rejected && !failure.retryable() && end == null && size() > 0) {
            rejection = failure;
            work();
        }
    }

    /** Reads what other clients have stored, and stores all events. Fails if the store does, or is closed. */
    @Override
    public void whenStored(Outcome<Boolean> outcome) {
        waiting.add(outcome);
        work();
    }

    /** Waits until the service has the edits of all clients of the store, and the store has them unless it fails. */
    public void whenSynced(SyncSession<?> session, Outcome<SyncClient.SyncReport> outcome) {
        whenStored(DeviceStore.always(() -> session.whenSynced(new Outcome<>() {
            @Override
            public void succeeded(SyncClient.SyncReport report) {
                if (isWithheld()) {
                    whenSynced(session, outcome);
                } else {
                    whenStored(DeviceStore.always(() -> outcome.succeeded(report)));
                }
            }

            @Override
            public void failed(Failure failure) {
                whenStored(DeviceStore.always(() -> outcome.failed(failure)));
            }
        })));
    }

    /** Makes a last attempt to store all events, stops using the store, and runs a task. */
    public void close(Runnable done) {
        closing = true;
        whenStored(DeviceStore.always(() -> {
            stop(Failure.permanent(0, "the text " + name + " was closed"));
            done.run();
        }));
        if (attached != null) {
            attached.text.host().close();
        }
    }

    private void stop(Failure why) {
        end = end == null ? why : end;
        closed = true;
        store.open.remove(this);
        if (timer != null) {
            timer.cancel();
        }
    }

    @Override
    public void cleared() {
        stop(DeviceStore.CLEARED);
        failing = null;
        tellEnded(DeviceStore.CLEARED);
    }

    /** Returns a record with the edits that neither the store nor the service has, or null if there are none. */
    public byte @Nullable [] unstored() {
        return end == null && stored < size() && isDirty() ? LogRecord.encode("", state, document.encodeFrom(stored))
                : null;
    }

    /** Merges the result of {@link #unstored} of a client that has ended. The next round stores it. */
    public void recover(byte[] bytes) {
        try {
            LogRecord record = new LogRecord(bytes);
            StoredState its = record.state;
            if (its.generation < state.generation
                    || (!its.address.isEmpty() && state.check(its.address, its.service) != null)) {
                TextDocument other = newReplica(store.ids);
                var unused = other.merge(record.contents);
                setAside(other);
                return;
            }
            if (state.address.isEmpty()) {
                state.assign(its.address, its.service);
            }
            tellChanged(merge(record.contents));
        } catch (ProtocolException e) {
            damaged("the last edits of a closed page cannot be read: " + e.getMessage());
        }
    }

    private void setAside(TextDocument text) {
        unsent.add(text.text());
        unsent.add(text.waitingText());
        damaged("edits of " + name + " cannot be sent; the text is in unsentTexts");
    }

    private void workLater(double millis) {
        if (timer == null && !closed) {
            timer = timers.schedule(millis, () -> {
                timer = null;
                work();
            });
        }
    }

    private void work() {
        again = busy;
        if (busy) {
            return;
        }
        busy = true;
        List<Outcome<Boolean>> round = waiting;
        waiting = new ArrayList<>();
        Outcome<Boolean> done = new Outcome<>() {
            @Override
            public void succeeded(Boolean written) {
                failing = closed ? failing : null;
                finish(round, end);
            }

            @Override
            public void failed(Failure failure) {
                if (failure.code() == Journal.STALE) {
                    waiting.addAll(round);
                    busy = false;
                    work();
                } else {
                    finish(round, notStored(failure));
                }
            }
        };
        if (closed) {
            done.succeeded(true);
        } else if (end != null) {
            unsent.write(done);
        } else {
            log.read(Outcome.then(done, records -> {
                Runnable rest = () -> {
                    take(records);
                    unsent.write(Outcome.then(done, written -> write(done)));
                };
                if (attached == null || records.isEmpty()) {
                    rest.run();
                } else {
                    attached.text.host().merge(rest);
                }
            }));
        }
    }

    private void finish(List<Outcome<Boolean>> round, @Nullable Failure failure) {
        for (Outcome<Boolean> outcome : round) {
            guarded(failure == null ? () -> outcome.succeeded(true) : () -> outcome.failed(failure));
        }
        busy = false;
        if (again) {
            work();
        }
    }

    private Failure notStored(Failure cause) {
        boolean first = failing == null;
        Failure failure = Failure.temporary(0,
                "the text " + name + " cannot be stored in " + store.place + ": " + cause.message());
        failing = failure;
        stateChanged = true;
        workLater(RETRY_MILLIS);
        if (first && !closed && (!closing || stored < size())) {
            tellFailed(failure);
            send();
        }
        return failure;
    }

    private void take(List<LogRecord> records) {
        StoredState last = records.isEmpty() ? null : records.get(records.size() - 1).state;
        if (closed || (last != null && !follow(last))) {
            return;
        }
        stored = log.hasLostRecords() ? 0 : stored;
        for (LogRecord record : records) {
            if (record.contents.length > 0) {
                take(record.contents);
            }
        }
        if (last != null && !last.unsent && stored == size() && !unassigned.exists()) {
            sent = stored;
        }
        stateChanged |= log.needsCompaction() && attached == null;
    }

    private void take(byte[] events) {
        stored = Arrays.equals(events, attempt) ? Math.max(stored, attemptSize) : stored;
        // Waiting events that become ready are not necessarily in the store, unless it is being opened.
        boolean complete = stored == size() && (document.waiting() == 0 || attached == null);
        try {
            RichChange change = merge(events);
            stored = complete ? size() : stored;
            tellChanged(change);
        } catch (ProtocolException e) {
            damaged("a record of " + name + " cannot be read: " + e.getMessage());
        }
    }

    /* Continues from the state that another client has written. Returns false if that is of another document. */
    private boolean follow(StoredState read) {
        StoredState before = lastRead;
        lastRead = read;
        Failure other = null;
        if (read.generation > state.generation && attached != null) {
            other = Failure.permanent(read.status,
                    "the service has rejected the stored text " + name + " in another session; open it again");
        } else if (accepted && (before == null || !before.address.equals(read.address))) {
            other = read.check(address, state.service);
        }
        if (other != null) {
            end = other;
            if (isDirty()) {
                setAside(document);
            }
            tellEnded(other);
            return false;
        }
        if (!accepted && !read.address.isEmpty()) {
            state.assign(read.address, read.service);
        }
        state.generation = read.generation;
        state.status = read.status;
        state.unsent = read.unsent;
        state.reported = Math.max(state.reported, read.reported);
        return true;
    }

    /* Returns null if there are no new events. */
    private @Nullable RichChange merge(byte[] events) throws ProtocolException {
        int before = size();
        if (attached == null) {
            var unused = document.merge(events);
            return null;
        }
        RichChange change = attached.text.merge(events).change();
        return size() > before ? change : null;
    }

    private void write(Outcome<Boolean> done) {
        Failure rejected = rejection;
        if (end != null) {
            done.succeeded(true);
        } else if (rejected != null) {
            reset(rejected, done);
        } else if (claiming) {
            unassigned.claim(state.service, Outcome.then(done, claimed -> {
                Failure foreign = check(state.service);
                if (foreign != null) {
                    // The store keeps the edits of this opening, but not the text that they depend on.
                    accepted = false;
                    tellEnded(foreign);
                } else {
                    stored = 0;
                }
                claiming = false;
                send();
                write(done);
            }));
        } else {
            append(Outcome.then(done, appended -> {
                if (accepted && !claiming && unassigned.exists() && !closed) {
                    unassigned.delete(done);
                } else {
                    done.succeeded(true);
                }
            }));
        }
    }

    private void append(Outcome<Boolean> done) {
        int size = size();
        boolean pending = isDirty() || document.waiting() > state.reported;
        boolean due = stored < size || stateChanged || (state.unsent && !pending);
        if (!due || size + document.waiting() == 0) {
            done.succeeded(true);
            return;
        }
        attempt = stored == 0 ? document.encode() : stored < size ? document.encodeFrom(stored) : NOTHING;
        attemptSize = size;
        state.unsent = pending;
        boolean changed = stateChanged;
        stateChanged = false;
        log.append(state, attempt, new Outcome<>() {
            @Override
            public void succeeded(Boolean appended) {
                stored = size;
                attempt = NOTHING;
                store.written(StoredText.this);
                // A snapshot would copy an unassigned text to a tenant that may not own it.
                if (log.needsCompaction() && !unassigned.exists() && !closed && size == size()) {
                    log.compact(state, document.encode(), DeviceStore.always(() -> done.succeeded(true)));
                } else {
                    done.succeeded(true);
                }
            }

            @Override
            public void failed(Failure failure) {
                stateChanged |= changed;
                done.failed(failure);
            }
        });
    }

    /* The text of a deleted document is kept only if it has edits that the service never got. */
    private void reset(Failure rejected, Outcome<Boolean> done) {
        if (rejected.code() == CONFLICT || isDirty() || document.waiting() > state.reported) {
            setAside(document);
        }
        StoredState next = new StoredState();
        next.generation = state.generation + 1;
        next.status = rejected.code();
        unsent.write(Outcome.then(done, written -> unassigned.delete(Outcome.then(done,
                deleted -> log.restart(next, Outcome.then(done, restarted -> {
                    end = rejected;
                    store.written(this);
                    tellEnded(rejected);
                    done.succeeded(true);
                }))))));
    }

    private void send() {
        if (attached != null && end == null && isDirty()) {
            attached.session.send();
        }
    }

    private void damaged(String what) {
        String message = store.place + ": " + what;
        if (!damage.contains(message)) {
            damage.add(message);
            tellFailed(Failure.temporary(0, message));
        }
    }

    private void tellFailed(Failure failure) {
        Attached to = attached;
        if (to != null) {
            guarded(() -> to.listener.storeFailed(failure));
        }
    }

    private void tellChanged(@Nullable RichChange change) {
        Attached to = attached;
        if (to != null && change != null) {
            guarded(() -> to.listener.changed(change));
            send();
        }
    }

    private void tellEnded(Failure failure) {
        Attached to = attached;
        if (to != null) {
            guarded(() -> to.listener.ended(failure));
        }
    }

    /* An exception of the application is reported by the platform, and must not end the round. */
    private void guarded(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            timers.schedule(0, () -> {
                throw e;
            });
        }
    }
}
