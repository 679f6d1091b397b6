package dev.thalweg.sync.internal;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.replication.internal.DocumentLog;
import dev.thalweg.replication.internal.LogRecord;
import dev.thalweg.replication.internal.StoreUser;
import dev.thalweg.replication.internal.StoredState;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncSession;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A local-first document that is open in a store on the device: keeps the store, the replica and its link in step.
 *
 * <p>Not thread-safe.
 *
 * @param <C> the type of a change
 */
/*
 * Each opening is a replica with a new name, so no event id is used twice, whatever happens to the store. Therefore
 * events are sent without waiting for the store.
 *
 * All work with the store happens in rounds. A round merges what other clients have written, and then writes whatever
 * is due.
 */
public final class StoredDocument<C> implements DeviceStore.Open {
    private static final double RETRY_MILLIS = 2_000;
    /* How long the record that all edits are sent may wait, so that it does not follow every keystroke. */
    private static final double SENT_MILLIS = 1_000;
    private static final int CONFLICT = 409;
    private static final byte[] NOTHING = {};

    private final DeviceStore store;
    private final StoreUser user;
    private final String name;
    private final String address;
    private final String key;
    private final boolean adopt;
    private final Timers timers;
    private final Replica<C> document;
    private final DocumentLog log;
    private final UnassignedText unassigned;
    private final UnsentTexts unsent;
    private final StoredState state = new StoredState();
    private final StoreReports<C> reports;
    private final StoreRounds rounds;
    private @Nullable Link link;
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
    private @Nullable Failure failing;
    /* The failure with which the service rejected the document, until the store has been reset. */
    private @Nullable Failure rejection;
    /* Why no more edits are stored. */
    private @Nullable Failure end;
    private boolean closing;
    private boolean closed;

    /**
     * Receives what happens in the store.
     *
     * @param <C> the type of a change
     */
    public interface Listener<C> {
        /** Edits that another client has stored were merged. */
        void changed(C change);

        /** Something could not be read or written. The document remains usable. */
        void storeFailed(Failure failure);

        /** The document cannot be used any more, and must be closed. */
        void ended(Failure failure);
    }

    /** @param suffix follows the names of the streams. It is empty for the first user of the document on this device */
    private StoredDocument(DeviceStore store, StoreUser user, DocumentUrl url, String suffix, boolean adopt,
            Replica<C> document, Timers timers) {
        this.store = store;
        this.user = user;
        this.adopt = adopt;
        this.document = document;
        this.timers = timers;
        name = (document.kind() == DocumentKind.TEXT ? "text " : "document ") + url.documentId();
        address = url.endpoint().ordererUrl();
        key = key(document.storedKind(), url) + suffix;
        reports = new StoreReports<>(store.place, timers);
        rounds = new StoreRounds(timers, new Round());
        log = new DocumentLog(store.journal, DeviceStore.LOG + key, store.ids, reports::damaged);
        unassigned = new UnassignedText(store, url, reports::damaged);
        // All kinds share this stream: a document that was rejected for its kind cannot be opened with that kind again.
        unsent = new UnsentTexts(store.journal, DeviceStore.UNSENT + key("text", url) + suffix, reports::damaged);
    }

    private static String key(String kind, DocumentUrl url) {
        return DeviceStore.key(kind, url.endpoint().tenant(), url.documentId());
    }

    /**
     * Reads a document, if it is stored. Call {@link #attach} next.
     *
     * @param adopt whether the stored document is sent to the service of the URL even if it belongs to another one
     * @param empty receives the events; its name must be new
     */
    public static <C> void open(DeviceStore store, DocumentUrl url, boolean adopt, Replica<C> empty, Timers timers,
            Outcome<StoredDocument<C>> outcome) {
        open(store, StoreUser.ANY, url, adopt, empty, timers, outcome);
    }

    /** Does the same with the copy of one user. */
    public static <C> void open(DeviceStore store, StoreUser user, DocumentUrl url, boolean adopt, Replica<C> empty,
            Timers timers, Outcome<StoredDocument<C>> outcome) {
        String first = DeviceStore.LOG + key(empty.storedKind(), url);
        List<StoredDocument<C>> copies = new ArrayList<>();
        List<List<LogRecord>> logs = new ArrayList<>();
        List<JsonObject> owners = new ArrayList<>();
        Runnable choose = () -> {
            // A user can have several copies, such as one from the time as a guest. Each gets its turn to be sent.
            int own = -1;
            for (int i = 0; i < owners.size(); i++) {
                if (user.owns(owners.get(i)) && (own < 0 || lastState(logs.get(i)).unsent)) {
                    own = i;
                }
            }
            if (own >= 0) {
                copies.get(own).load(logs.get(own), outcome);
            } else {
                // Tabs of one user that begin a copy at the same time choose the same name.
                JsonObject owner = user.owner();
                String suffix = "/" + Percent.encode(
                        owner != null && owner.get("id") instanceof JsonString id ? id.value() : store.ids.uuid());
                new StoredDocument<>(store, user, url, suffix, adopt, empty, timers).load(List.of(), outcome);
            }
        };
        store.whenIdle(() -> store.journal.streams(first + "/", Outcome.then(outcome, others -> {
            List<String> streams = new ArrayList<>(others);
            streams.add(first);
            DeviceStore.inTurn(streams, (stream, next) -> {
                StoredDocument<C> copy = new StoredDocument<>(store, user, url, stream.substring(first.length()), adopt,
                        empty, timers);
                copy.log.read(Outcome.then(next, records -> {
                    JsonObject owner = lastState(records).user;
                    copies.add(copy);
                    logs.add(records);
                    owners.add(owner == null ? JsonObject.EMPTY : owner);
                    next.succeeded(true);
                }));
            }, Outcome.then(outcome, read -> user.identify(owners, store, choose)));
        })));
    }

    private static StoredState lastState(List<LogRecord> records) {
        return records.isEmpty() ? new StoredState() : records.get(records.size() - 1).state;
    }

    private void load(List<LogRecord> records, Outcome<StoredDocument<C>> outcome) {
        readUnassigned(Outcome.then(outcome, inherited -> unsent.read(Outcome.then(outcome, read -> {
            stored = size();
            take(records);
            store.open.add(this);
            outcome.succeeded(this);
        }))));
    }

    private void readUnassigned(Outcome<Boolean> outcome) {
        if (document.kind() == DocumentKind.TEXT) {
            unassigned.read(adopt, this::inherit, outcome);
        } else {
            outcome.succeeded(true);
        }
    }

    private void inherit(TextReplica replica) {
        try {
            var _ = document.merge(replica.encode());
        } catch (ProtocolException e) {
            setAside(replica);
        }
    }

    /** Returns the name of the replica. */
    public String agent() {
        return document.agent();
    }

    /** Returns whether the document can be shown before the service has responded: it is stored, for this address. */
    public boolean isAvailable() {
        return size() > 0 && check("") == null;
    }

    /**
     * Connects this document with a link that is not started yet. The listener of the link must call {@link #changed},
     * {@link #exchanged} and {@link #failed}.
     */
    public void attach(Link attached, Listener<C> listener) {
        link = attached;
        attached.checkService(this::accept);
        attached.pushUpTo(() -> isWithheld() ? 0 : Integer.MAX_VALUE);
        blocked = document.waiting();
        reports.attach(listener);
        rounds.run();
    }

    private int size() {
        return document.size();
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public boolean isDirty() {
        return document.hasUnsignedEdits() || Math.max(sent, link == null ? 0 : document.acknowledged(link)) < size();
    }

    /** Returns the failure of the store if there are edits that neither it nor the service has. */
    public @Nullable Failure loss() {
        return isDirty() ? failing : null;
    }

    /** Returns whether the user could only read at the last contact with the service. */
    boolean isReadOnly() {
        return state.readOnly;
    }

    void setReadOnly(boolean readOnly) {
        state.readOnly = readOnly;
        stateChanged = true;
        timers.schedule(0, rounds::run);
    }

    /** Returns the contents that can never be sent as edits, oldest first. */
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
            timers.schedule(0, rounds::run);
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
            rounds.run();
        }
    }

    /** Notes that the service and the document have the same events. */
    public void exchanged() {
        sent = 0;
        if (document.waiting() > 0 && document.waiting() != state.reported) {
            state.reported = document.waiting();
            stateChanged = true;
            unsent.add(document.waitingContents());
            reports.damaged("edits of the " + name + " depend on lost ones; what they inserted is in unsentTexts");
        }
        rounds.runLater(SENT_MILLIS);
    }

    /** Resets the stored document if the service has rejected it for good, so that it can be opened again. */
    public void failed(Failure failure) {
        boolean rejected = failure.code() == SyncSession.DELETED
                || (failure.code() == CONFLICT && (accepted || check("") == null));
        if (rejected && !failure.retryable() && end == null && size() > 0) {
            rejection = failure;
            rounds.run();
        }
    }

    /** Reads what other clients have stored, and stores all events. Fails if the store does, or is closed. */
    @Override
    public void whenStored(Outcome<Boolean> outcome) {
        document.whenSigned(new Outcome<>() {
            @Override
            public void succeeded(Boolean signed) {
                rounds.run(outcome);
            }

            @Override
            public void failed(Failure failure) {
                rounds.run(DeviceStore.always(() -> outcome.failed(failure)));
            }
        });
    }

    /** Waits until the service has the edits of all clients of the store, and the store has them unless it fails. */
    public void whenSynced(Link through, Outcome<SyncClient.SyncReport> outcome) {
        whenStored(DeviceStore.always(() -> OpenDocument.whenSynced(document, through, new Outcome<>() {
            @Override
            public void succeeded(SyncClient.SyncReport report) {
                if (isWithheld()) {
                    whenSynced(through, outcome);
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
            stop(Failure.permanent(0, "the " + name + " was closed"));
            done.run();
        }));
        document.close();
    }

    private void stop(Failure why) {
        end = end == null ? why : end;
        closed = true;
        store.open.remove(this);
        rounds.stop();
    }

    @Override
    public void cleared() {
        stop(DeviceStore.CLEARED);
        failing = null;
        reports.ended(DeviceStore.CLEARED);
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
                Replica<C> other = document.empty();
                var _ = other.merge(record.contents);
                setAside(other);
                return;
            }
            if (state.address.isEmpty()) {
                state.assign(its.address, its.service);
            }
            tellChanged(merge(record.contents));
        } catch (ProtocolException e) {
            reports.damaged("the last edits of a closed page cannot be read: " + e.getMessage());
        }
    }

    private void setAside(Replica<?> replica) {
        unsent.add(replica.contents());
        unsent.add(replica.waitingContents());
        reports.damaged("edits of the " + name + " cannot be sent; its contents are in unsentTexts");
    }

    private final class Round implements StoreRounds.Work {
        @Override
        public void run(Outcome<Boolean> done) {
            Failure unusable = store.failure();
            if (closed) {
                done.succeeded(true);
            } else if (unusable != null) {
                done.failed(unusable);
            } else if (end != null) {
                unsent.write(done);
            } else {
                log.read(Outcome.then(done, records -> {
                    Runnable rest = () -> {
                        take(records);
                        unsent.write(Outcome.then(done, written -> write(done)));
                    };
                    if (link == null || records.isEmpty()) {
                        rest.run();
                    } else {
                        document.whenMerging(rest);
                    }
                }));
            }
        }

        @Override
        public @Nullable Failure finish(@Nullable Failure failure) {
            if (failure != null) {
                return notStored(failure);
            }
            failing = closed ? failing : null;
            return end;
        }
    }

    private Failure notStored(Failure cause) {
        boolean first = failing == null;
        Failure failure = Failure.temporary(0,
                "the " + name + " cannot be stored in " + store.place + ": " + cause.message());
        failing = failure;
        stateChanged = true;
        rounds.runLater(RETRY_MILLIS);
        if (first && !closed && (!closing || stored < size())) {
            reports.failed(failure);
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
        stateChanged |= log.needsCompaction() && link == null;
    }

    private void take(byte[] events) {
        stored = Arrays.equals(events, attempt) ? Math.max(stored, attemptSize) : stored;
        // Waiting events that become ready are not necessarily in the store, unless it is being opened.
        boolean complete = stored == size() && (document.waiting() == 0 || link == null);
        try {
            C change = merge(events);
            stored = complete ? size() : stored;
            tellChanged(change);
        } catch (ProtocolException e) {
            reports.damaged("a record of the " + name + " cannot be read: " + e.getMessage());
        }
    }

    /* Continues from the state that another client has written. Returns false if that is of another document. */
    private boolean follow(StoredState read) {
        StoredState before = lastRead;
        lastRead = read;
        Failure other = null;
        if (read.generation > state.generation && link != null) {
            other = Failure.permanent(read.status,
                    "the service has rejected the stored " + name + " in another session; open it again");
        } else if (accepted && (before == null || !before.address.equals(read.address))) {
            other = read.check(address, state.service);
        }
        if (other != null) {
            end = other;
            if (isDirty()) {
                setAside(document);
            }
            reports.ended(other);
            return false;
        }
        if (!accepted && !read.address.isEmpty()) {
            state.assign(read.address, read.service);
        }
        state.generation = read.generation;
        state.status = read.status;
        state.unsent = read.unsent;
        state.user = read.user;
        state.readOnly = link == null ? read.readOnly : state.readOnly;
        state.reported = Math.max(state.reported, read.reported);
        return true;
    }

    /* Returns null if there are no new events. */
    private @Nullable C merge(byte[] events) throws ProtocolException {
        int before = size();
        C change = document.merge(events);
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
                    reports.ended(foreign);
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
        JsonObject owner = state.user;
        state.assign(user);
        stateChanged |= !Objects.equals(owner, state.user);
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
                store.written(StoredDocument.this);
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

    /* The contents of a deleted document are kept only if it has edits that the service never got. */
    private void reset(Failure rejected, Outcome<Boolean> done) {
        if (rejected.code() == CONFLICT || isDirty() || document.waiting() > state.reported) {
            setAside(document);
        }
        StoredState next = new StoredState();
        next.generation = state.generation + 1;
        next.status = rejected.code();
        next.user = state.user;
        unsent.write(Outcome.then(done, written -> unassigned.delete(Outcome.then(done,
                deleted -> log.restart(next, Outcome.then(done, restarted -> {
                    end = rejected;
                    store.written(this);
                    reports.ended(rejected);
                    done.succeeded(true);
                }))))));
    }

    private void send() {
        if (link != null && end == null && isDirty()) {
            link.send();
        }
    }

    private void tellChanged(@Nullable C change) {
        if (link != null && change != null) {
            reports.changed(change);
            send();
        }
    }
}
