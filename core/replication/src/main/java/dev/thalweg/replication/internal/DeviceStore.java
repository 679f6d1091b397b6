package dev.thalweg.replication.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A journal in which clients keep documents on a device, with the documents that this program has open in it.
 * {@code docs/specifications/storage.md} describes the streams.
 *
 * <p>Not thread-safe.
 */
public class DeviceStore {
    /** The start of the names of streams of texts in the earlier format, which has no tenants. */
    public static final String UNASSIGNED = "text/";
    /** The stream that records whose the {@link #UNASSIGNED} streams are. */
    public static final String OWNER = "stored/owner";
    /** The start of the names of streams with contents that cannot be sent. The key of the document follows. */
    public static final String UNSENT = "stored/unsent/";
    /** The start of the names of {@link DocumentLog}s. The key of the document follows. */
    public static final String LOG = "stored/log/";
    /** The start of the names of streams with attachments that the service has. The key of the document follows. */
    public static final String BLOB = "stored/blob/";
    /** The failure of documents that were open while their store was cleared. */
    public static final Failure CLEARED = Reason.of("the store was cleared", "storeCleared").permanent(0);

    private static final int MAX_KEY = 1_000;
    private static final int CONFLICT = 409;

    /** Has the streams. */
    public final Journal journal;
    /** Names the file, folder or database in messages. */
    public final String place;
    /** Provides random ids. */
    public final Ids ids;
    /** The open documents. */
    public final List<Open> open;
    /** Whether the program is about to end, and cannot wait for the journal. See {@link #writeAhead}. */
    public boolean ending;

    private final Set<String> claimed = new HashSet<>();
    private @Nullable Failure failure;

    /** A document that is open. */
    public interface Open {
        /** Returns its {@link DeviceStore#key}. */
        String key();

        /** Returns whether it has edits that the service may lack. */
        boolean isDirty();

        /** Reads what other clients have stored, and then stores what is new here. */
        void whenStored(Outcome<Boolean> outcome);

        /** Stops using the store, and closes the document with {@link DeviceStore#CLEARED}. */
        void cleared();

        /** Called when the program is {@linkplain DeviceStore#ending about to end}. */
        default void ending() {}
    }

    /**
     * Creates a store.
     *
     * @param open the same list for all objects of this program that stand for this store
     */
    public DeviceStore(Journal journal, String place, Ids ids, List<Open> open) {
        this.journal = journal;
        this.place = place;
        this.ids = ids;
        this.open = open;
    }

    /** Returns an empty substitute for a store that cannot be opened. Clients must not write to it. */
    public static DeviceStore unusable(String place, Ids ids, Failure failure) {
        DeviceStore store = new DeviceStore(new MemoryJournal(), place, ids, new ArrayList<>());
        store.failure = failure;
        return store;
    }

    /** Returns why the store could not be opened, or null if it could. */
    public final @Nullable Failure failure() {
        return failure;
    }

    /** Returns the key of a document. */
    public static String key(String kind, String tenant, String name) {
        String key = Percent.encode(tenant) + "/" + Percent.encode(name);
        return kind + "/" + (key.length() > MAX_KEY ? Hex.encode(Sha256.digest(Utf8.encode(key))) : key);
    }

    /** Provides the journal that has the stream {@link #OWNER}. Stores with a journal per document override it. */
    public void ownerJournal(Outcome<Journal> outcome) {
        outcome.succeeded(journal);
    }

    /**
     * Reserves a stream for one client. Stores that several programs use at the same time override it.
     *
     * @param patient whether to wait a moment for a client that is ending
     * @param result  receives the task that ends the reservation, or null if another client has the stream
     */
    public void claim(String stream, boolean patient, Consumer<@Nullable Runnable> result) {
        result.accept(claimed.add(stream) ? () -> claimed.remove(stream) : null);
    }

    /**
     * Starts an append that takes effect even if the program ends now: at the latest before another client claims the stream.
     * Stores that can be {@link #ending} override it.
     *
     * @param expected the version of the stream. If it has another one by then, nothing is appended
     */
    public void writeAhead(String stream, int expected, List<byte[]> records) {}

    /** Makes the other clients that have a document open read its new records. */
    public void written(Open writer) {
        for (Open other : List.copyOf(open)) {
            if (other != writer && other.key().equals(writer.key())) {
                other.whenStored(Outcome.ignored());
            }
        }
    }

    /** Runs a task when the open documents have finished their writes, successfully or not. */
    public final void whenIdle(Runnable task) {
        inTurn(List.copyOf(open), (document, next) -> document.whenStored(always(() -> next.succeeded(true))),
                always(task));
    }

    /**
     * Checks that a store can be cleared without losing edits.
     *
     * @param outcome fails with 409 and the name of a document that has unsent edits
     */
    public final void requireSent(Outcome<Boolean> outcome) {
        listUnsent(StoreUser.ANY, Outcome.then(outcome, unsent -> {
            if (unsent.isEmpty()) {
                outcome.succeeded(true);
            } else {
                outcome.failed(unsent(unsent.get(0)));
            }
        }));
    }

    /** Lists a user's streams with work that the service may lack, and then the keys of the open documents with such work. */
    public final void listUnsent(StoreUser user, Outcome<List<String>> outcome) {
        List<String> unsent = new ArrayList<>();
        Outcome<Boolean> read = Outcome.then(outcome, done -> {
            for (Open document : open) {
                if (document.isDirty()) {
                    unsent.add(document.key());
                }
            }
            outcome.succeeded(unsent);
        });
        whenIdle(() -> journal.streams("", Outcome.then(outcome,
                streams -> inTurn(streams, (stream, next) -> addIfUnsent(stream, user, unsent, next), read))));
    }

    private void addIfUnsent(String stream, StoreUser user, List<String> found, Outcome<Boolean> outcome) {
        Consumer<Boolean> answer = unsent -> {
            if (unsent) {
                found.add(stream);
            }
            outcome.succeeded(true);
        };
        if (stream.startsWith(LOG)) {
            readState(stream, Outcome.then(outcome,
                    state -> answer.accept(state.unsent && (state.user == null || user.owns(state.user)))));
        } else if (stream.startsWith(UNSENT)) {
            journal.extent(stream, Outcome.then(outcome, all -> answer.accept(all.version() > all.truncated())));
        } else {
            answer.accept(stream.startsWith(UNASSIGNED));
        }
    }

    /** Lists the owners that the streams have recorded. It reads the whole store. */
    public final void listOwners(Outcome<List<JsonObject>> outcome) {
        List<JsonObject> owners = new ArrayList<>();
        journal.streams(LOG, Outcome.then(outcome, streams -> inTurn(streams,
                (stream, next) -> readState(stream, Outcome.then(next, state -> {
                    if (state.user != null) {
                        owners.add(state.user);
                    }
                    next.succeeded(true);
                })), Outcome.then(outcome, done -> outcome.succeeded(owners)))));
    }

    private void readState(String stream, Outcome<StoredState> outcome) {
        new DocumentLog(journal, stream, ids, damage -> {}).read(Outcome.then(outcome, records -> outcome
                .succeeded(records.isEmpty() ? new StoredState() : records.get(records.size() - 1).state)));
    }

    /** Returns the failure of clearing a store while a document has unsent edits. */
    public final Failure unsent(String document) {
        return Failure.permanent(CONFLICT,
                "the store " + place + " is not cleared, because it has unsent edits: " + document);
    }

    /**
     * Closes the open documents and deletes all documents. Other streams of the journal remain.
     *
     * @param outcome receives whether the journal is empty now
     */
    public final void clear(Outcome<Boolean> outcome) {
        List.copyOf(open).forEach(Open::cleared);
        journal.streams("", Outcome.then(outcome, streams -> {
            List<String> own = new ArrayList<>();
            for (String stream : streams) {
                if (stream.startsWith("stored/") || stream.startsWith(UNASSIGNED)) {
                    own.add(stream);
                }
            }
            inTurn(own, (stream, next) -> journal.delete(stream, Outcome.then(next, gone -> next.succeeded(true))),
                    Outcome.then(outcome, done -> outcome.succeeded(own.size() == streams.size())));
        }));
    }

    /** Returns an outcome that runs a task after success and after failure. */
    public static <T> Outcome<T> always(Runnable task) {
        return new Outcome<>() {
            @Override
            public void succeeded(T value) {
                task.run();
            }

            @Override
            public void failed(Failure failure) {
                task.run();
            }
        };
    }

    /** Runs an asynchronous step for one item after the other, until a step fails. */
    public static <T> void inTurn(List<T> items, BiConsumer<T, Outcome<Boolean>> step, Outcome<Boolean> outcome) {
        new Turns<>(items, step, outcome).succeeded(true);
    }

    /* A loop, because steps that end immediately would otherwise overflow the stack. */
    private static final class Turns<T> implements Outcome<Boolean> {
        private final List<T> items;
        private final BiConsumer<T, Outcome<Boolean>> step;
        private final Outcome<Boolean> outcome;
        private int next;
        private int due;

        Turns(List<T> items, BiConsumer<T, Outcome<Boolean>> step, Outcome<Boolean> outcome) {
            this.items = items;
            this.step = step;
            this.outcome = outcome;
        }

        @Override
        public void succeeded(Boolean done) {
            if (due++ > 0) {
                return;
            }
            for (; due > 0; due--) {
                if (next < items.size()) {
                    step.accept(items.get(next++), this);
                } else {
                    outcome.succeeded(true);
                }
            }
        }

        @Override
        public void failed(Failure failure) {
            outcome.failed(failure);
        }
    }
}
