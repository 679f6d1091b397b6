package dev.thalweg.sync.internal;

import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.internal.SharedJournal;
import dev.thalweg.sync.SyncLimits;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Persists the events of a document in a stream of a journal: one record for each push, and a snapshot that replaces
 * the records before it. Only one instance may write to a stream at a time.
 *
 * <p>Not thread-safe.
 */
/*
 * A record has the events that a push added, in the format of EventFormat, which also identifies the kind of the
 * document. Without records the document has no kind. Damaged records are skipped. Replicas that have the lost events
 * push them again; until then, events that depend on them stay pending.
 */
public final class SyncJournal {
    private static final int PAGE = 100;

    private final Journal journal;
    private final String stream;
    private final String agent;
    private final SyncLimits limits;
    private final Documents documents;
    private final List<String> damage = new ArrayList<>();
    private @Nullable PersistedDocument<?> document;
    private int version;
    private int snapshotVersion;
    /* The number of records since the snapshot. */
    private int records;
    private boolean saving;

    /** Creates the documents of a journal. Programs contain only the kinds that theirs can create. */
    interface Documents {
        /**
         * Creates an empty document.
         *
         * @throws ProtocolException if there are no documents of this kind
         */
        PersistedDocument<?> create(DocumentKind kind, String agent) throws ProtocolException;

        /** Returns the kind of a document from events encoded by {@link PersistedDocument}. */
        DocumentKind kindOf(byte[] bytes) throws ProtocolException;
    }

    private SyncJournal(Journal journal, String stream, String agent, SyncLimits limits, Documents documents) {
        this.documents = documents;
        this.journal = journal;
        this.stream = stream;
        this.agent = agent;
        this.limits = limits;
    }

    /**
     * Opens a stream and reads the document.
     *
     * @param journal stores the records
     * @param stream the name of the stream
     * @param agent the agent for local edits. If events are sent before they are persisted, the stream may lack the
     *              last ones after a crash; use a new agent after each start then
     * @param limits the number of records after which a snapshot is written
     * @param outcome receives the journal when the document has been read
     */
    public static void open(Journal journal, String stream, String agent, SyncLimits limits,
            Outcome<SyncJournal> outcome) {
        open(journal, stream, agent, limits, EntryCheck.FORM, outcome);
    }

    /**
     * Opens a stream with a check for signed entries.
     *
     * @param check the check for signed entries that are pushed later
     */
    public static void open(Journal journal, String stream, String agent, SyncLimits limits, EntryCheck check,
            Outcome<SyncJournal> outcome) {
        open(journal, stream, agent, limits, new SyncDocuments(check), outcome);
    }

    /** Opens a stream whose document can only be one of {@code documents}. */
    static void open(Journal journal, String stream, String agent, SyncLimits limits, Documents documents,
            Outcome<SyncJournal> outcome) {
        SyncJournal opened = new SyncJournal(journal, stream, agent, limits, documents);
        journal.snapshot(stream, Outcome.then(outcome, snapshot -> {
            if (snapshot != null) {
                opened.take(snapshot, true);
            }
            opened.read(outcome);
        }));
    }

    private void read(Outcome<SyncJournal> outcome) {
        journal.read(stream, version, PAGE, Outcome.then(outcome, entries -> {
            if (entries.isEmpty()) {
                outcome.succeeded(SyncJournal.this);
            } else if (journal instanceof SharedJournal && entries.get(0).version() > version + 1) {
                // Another process has replaced records with a snapshot in the meantime.
                journal.snapshot(stream, Outcome.then(outcome, snapshot -> {
                    if (snapshot != null && snapshot.version() > version) {
                        take(snapshot, true);
                    } else {
                        entries.forEach(entry -> take(entry, false));
                    }
                    read(outcome);
                }));
            } else {
                entries.forEach(entry -> take(entry, false));
                read(outcome);
            }
        }));
    }

    /**
     * Merges the records that other processes have appended to a {@link SharedJournal}.
     *
     * @param upTo the version to reach at least
     * @param impossible called instead of {@code reached} if the document must be read again
     */
    public void catchUp(int upTo, Runnable reached, Runnable impossible) {
        // Pending events that became ready would be part of the document, but in no record.
        if (!(journal instanceof SharedJournal) || upTo <= version || hasPending()) {
            impossible.run();
            return;
        }
        journal.read(stream, version, PAGE, new Outcome<>() {
            @Override
            public void succeeded(List<JournalEntry> entries) {
                int damaged = damage.size();
                boolean follows = !entries.isEmpty() && entries.get(0).version() == version + 1;
                if (follows) {
                    entries.forEach(entry -> take(entry, false));
                }
                if (!follows || damage.size() > damaged || hasPending()) {
                    impossible.run();
                } else if (version < upTo) {
                    catchUp(upTo, reached, impossible);
                } else {
                    reached.run();
                }
            }

            @Override
            public void failed(Failure failure) {
                impossible.run();
            }
        });
    }

    private boolean hasPending() {
        return document != null && document.waiting() > 0;
    }

    private void take(JournalEntry entry, boolean snapshot) {
        version = entry.version();
        snapshotVersion = snapshot ? version : snapshotVersion;
        records = snapshot ? 0 : records + 1;
        switch (entry) {
            case JournalEntry.Intact intact -> {
                try {
                    documentOf(documents.kindOf(intact.bytes())).read(intact.bytes()).merge();
                } catch (ProtocolException e) {
                    discardEmpty();
                    damage.add(place(snapshot) + e.getMessage());
                }
            }
            case JournalEntry.Damaged damaged -> damage.add(place(snapshot) + damaged.reason());
        }
    }

    private String place(boolean snapshot) {
        return stream + (snapshot ? ", snapshot of record " : ", record ") + version + ": ";
    }

    /** Returns the version of the last record that was read or appended. */
    public int version() {
        return version;
    }

    /** Returns the version of the snapshot that was read, or 0. */
    public int snapshotVersion() {
        return snapshotVersion;
    }

    /** Returns the document, or null if there are no events yet. */
    public @Nullable PersistedDocument<?> document() {
        return document;
    }

    /**
     * Returns the document and creates it if there is none.
     *
     * @param kind the expected kind
     * @throws ProtocolException if the document is of another kind
     * @throws IllegalArgumentException if the kind is {@link DocumentKind#SIGNED}
     */
    public EventDocument<?> declare(DocumentKind kind) throws ProtocolException {
        if (documentOf(kind) instanceof EventReplica<?> replica) {
            return replica.document();
        }
        throw new IllegalArgumentException("a document of kind " + kind.label() + " is not an event document");
    }

    /**
     * Returns the document and creates it if there is none.
     *
     * @throws ProtocolException if the document is of another kind
     */
    public PersistedDocument<?> documentOf(DocumentKind kind) throws ProtocolException {
        PersistedDocument<?> current = document;
        if (current == null) {
            current = documents.create(kind, agent);
            document = current;
        } else if (current.kind() != kind) {
            throw new ProtocolException(otherKind(current, kind));
        }
        return current;
    }

    /** Returns the error message for a request that expects another kind of document. */
    public static String otherKind(PersistedDocument<?> document, DocumentKind asked) {
        return "the document is of kind " + document.kind().label() + ", not " + asked.label();
    }

    /** Discards the document if it has no events, so that its kind is open again. */
    public void discardEmpty() {
        PersistedDocument<?> current = document;
        if (current != null && current.size() == 0 && current.waiting() == 0) {
            document = null;
        }
    }

    /** Returns descriptions of the records that could not be read. */
    public List<String> damage() {
        return List.copyOf(damage);
    }

    /**
     * Appends new events, which the document already has.
     *
     * @param events the encoded events
     * @param outcome receives the new extent of the stream when the events are durable
     */
    public void append(byte[] events, Outcome<StreamExtent> outcome) {
        int before = version;
        version++;
        records++;
        journal.append(stream, before, List.of(events), new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                outcome.succeeded(extent);
            }

            @Override
            public void failed(Failure failure) {
                // The log of a signed document must have the same order in all processes.
                if (failure.code() == Journal.STALE && journal instanceof SharedJournal && document != null
                        && document.kind() != DocumentKind.SIGNED) {
                    version = before;
                    records--;
                    catchUp(before + 1, () -> append(events, outcome), () -> outcome.failed(failure));
                    return;
                }
                // The record may have been written nevertheless. The next one must follow it.
                journal.extent(stream, new Outcome<>() {
                    @Override
                    public void succeeded(StreamExtent extent) {
                        version = extent.version();
                        outcome.failed(failure);
                    }

                    @Override
                    public void failed(Failure unknown) {
                        version = before;
                        outcome.failed(failure);
                    }
                });
            }
        });
    }

    /**
     * Replaces the records with a snapshot if there are too many. A failure has no effect except that the records
     * remain.
     */
    public void compact() {
        PersistedDocument<?> current = document;
        if (current == null || records < limits.maxRecords() || saving) {
            return;
        }
        records = 0;
        byte[] snapshot = current.encode();
        if (snapshot.length > JournalLimits.MAX_RECORD) {
            return;
        }
        saving = true;
        int upTo = version;
        journal.save(stream, upTo, snapshot, new Outcome<>() {
            @Override
            public void succeeded(StreamExtent saved) {
                saving = false;
                if (saved.version() == 0) {
                    // Another process has deleted the stream, and the snapshot must not bring the document back.
                    journal.delete(stream, Outcome.ignored());
                } else {
                    // Other processes that are slightly behind need not read the snapshot.
                    int kept = journal instanceof SharedJournal ? Math.min(upTo, limits.maxRecords()) : 0;
                    journal.truncate(stream, upTo - kept, Outcome.ignored());
                }
            }

            @Override
            public void failed(Failure failure) {
                saving = false;
            }
        });
    }
}
