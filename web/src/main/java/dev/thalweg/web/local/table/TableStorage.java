package dev.thalweg.web.local.table;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.internal.LocalReplica;
import dev.thalweg.sync.internal.SyncJournal;
import dev.thalweg.web.platform.BrowserTimers;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stores a replica in the browser: its events in one stream, and its sharing state in the snapshot of another one. */
final class TableStorage {
    private final Journal journal;
    private final String stream;
    private final TableDocument tables;
    private final Consumer<String> trouble;
    private final LocalReplica replica;
    private Runnable whenMore = () -> {};
    private Runnable whenStored = () -> {};
    private String noted = "";
    private int notesOnTheirWay;

    /** Receives the stored replica. */
    interface Opened {
        /** @param storage null if nothing can be stored */
        void opened(@Nullable TableStorage storage, TableDocument tables, Map<String, Integer> acknowledged,
                boolean offline);
    }

    private TableStorage(Journal journal, String stream, SyncJournal events, TableDocument tables,
            Consumer<String> trouble) {
        this.journal = journal;
        this.stream = stream;
        this.tables = tables;
        this.trouble = trouble;
        replica = new LocalReplica(tables, tables.graph().size(), events::append, new BrowserTimers(),
                new LocalReplica.Listener() {
                    @Override
                    public void stored(StreamExtent extent) {
                        events.compact();
                        whenMore.run();
                        whenStored.run();
                    }

                    @Override
                    public void failed(Failure failure) {
                        trouble.accept("Edits are not stored yet: " + failure.message());
                    }
                });
    }

    /** Returns the number of stored events, which may be sent to others. */
    int stored() {
        return replica.stored();
    }

    /** Whether all events and the sharing state are stored, so that a reload loses nothing. */
    boolean isStored() {
        return replica.isStored() && notesOnTheirWay == 0;
    }

    /** Sets a callback for when {@link #isStored} may have become true. */
    void onStored(Runnable task) {
        whenStored = task;
    }

    /** Sets a callback for when more events are stored. */
    void whenMore(Runnable task) {
        whenMore = task;
    }

    /** Runs a task as soon as all current events are stored. */
    void whenStored(Runnable sending) {
        replica.whenStored(sending);
    }

    /**
     * Opens the storage.
     *
     * @param trouble receives messages about problems for the user
     */
    static void open(Journal journal, String stream, String agent, Consumer<String> trouble, Opened opened) {
        SyncJournal.open(journal, stream, agent, SyncLimits.DEFAULT, new Outcome<>() {
            @Override
            public void succeeded(SyncJournal events) {
                events.damage().forEach(trouble);
                try {
                    if (events.declare(DocumentKind.TABLES) instanceof TableDocument tables) {
                        new TableStorage(journal, stream, events, tables, trouble).open(opened);
                        return;
                    }
                } catch (ProtocolException e) {
                    trouble.accept("Edits are not stored: " + e.getMessage());
                }
                opened.opened(null, new TableDocument(agent), Map.of(), false);
            }

            @Override
            public void failed(Failure failure) {
                trouble.accept(failure.message());
                opened.opened(null, new TableDocument(agent), Map.of(), false);
            }
        });
    }

    private static String notes(String stream) {
        return stream + "/notes";
    }

    private void open(Opened opened) {
        journal.snapshot(notes(stream), new Outcome<>() {
            @Override
            public void succeeded(@Nullable JournalEntry entry) {
                Map<String, Integer> acknowledged = Map.of();
                boolean offline = false;
                if (entry instanceof JournalEntry.Intact intact) {
                    try {
                        JsonObject read = JsonCasts.object(JsonValue.parse(Utf8.decode(intact.bytes())), "notes");
                        acknowledged = TableJson.readKnown(read.require("seen"));
                        offline = read.optionalBool("offline", false);
                    } catch (ProtocolException e) {
                        trouble.accept("the sharing state cannot be read: " + e.getMessage());
                    }
                }
                opened.opened(TableStorage.this, tables, acknowledged, offline);
            }

            @Override
            public void failed(Failure failure) {
                trouble.accept(failure.message());
                opened.opened(TableStorage.this, tables, Map.of(), false);
            }
        });
    }

    /** Stores new events and the sharing state. */
    void save(Map<String, Integer> acknowledged, boolean offline) {
        replica.changed();
        String notes = JsonObject.builder().put("seen", TableJson.known(acknowledged)).put("offline", offline).build()
                .toJson();
        if (!notes.equals(noted)) {
            noted = notes;
            notesOnTheirWay++;
            journal.save(notes(stream), 0, Utf8.encode(notes), notesSaved());
        }
    }

    /** Deletes the stored replica. */
    static void forget(Journal journal, String stream, Runnable then) {
        journal.delete(stream, new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                journal.delete(notes(stream), Outcome.ignored());
                then.run();
            }

            @Override
            public void failed(Failure failure) {
                then.run();
            }
        });
    }

    private Outcome<StreamExtent> notesSaved() {
        return new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                notesOnTheirWay--;
                whenStored.run();
            }

            @Override
            public void failed(Failure failure) {
                notesOnTheirWay--;
                noted = "";
                trouble.accept("Edits are not stored: " + failure.message());
            }
        };
    }
}
