package dev.thalweg.container.internal.device;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.BatchStore;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.ReturnedStates;
import dev.thalweg.container.internal.StoredBatches;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes the unsaved work of a container without a store, so that the next page of a browser's tab can continue with it.
 * {@code docs/specifications/storage.md} has the format.
 */
/*
 * The container gets the batch ids and the StoredCopy of a stored one, but that copy has neither a summary nor messages.
 * TabRestore reads those from the service.
 *
 * Any batch may be on its way when the page ends, so each needs an id by which the next page recognizes it. Other
 * services than Thalweg's cannot refuse a batch that is sent twice, so the next page does not send it to them.
 */
public final class TabWork extends BatchStore {
    static final int VERSION = 1;
    static final String NOT_RESTORED = "The page was reloaded, and this edit could not be sent again";
    static final String LOST = "The tab was full, and the last edits are lost";

    /** A program that always has an edit on its way would let the acknowledged batches grow without an end. */
    private static final int MAX_ACKNOWLEDGED = 1_000;

    private final StoredCopy copy;
    private final ReturnedStates returned;
    private final Runnable changed;
    /* The value of StoredCopy.batchReplacements while the copy lacks batches on which the pending ones depend. */
    private int truncated = -1;
    /* Whether the pending edits were returned, or given to another container. */
    private boolean outdated;

    /**
     * Follows a container that is attached, and that has no pending edits unless {@link #restore} has built it.
     *
     * @param changed is run whenever the work may have changed, also in the middle of an edit
     */
    public TabWork(Container document, Runnable changed) {
        super(ContainerRuntime.of(document).store instanceof BatchStore restored ? restored.batches
                : new StoredBatches(ContainerRuntime.of(document)));
        this.changed = changed;
        copy = batches.copy;
        if (container.connection.sends()) {
            copy.clientId = String.valueOf(container.clientId());
        }
        returned = returned();
        returned.history = this::history;
        returned.keeping = changed;
        Subscription _ = container.subscribe(this::on);
    }

    /**
     * Continues with the work that earlier pages have described. Edits that cannot be sent become returned work.
     *
     * @param loaded     has just been loaded from the service. It is closed if another container takes its place
     * @param unattended whether it fails instead of returning such edits, which the application's own opening may be able to send
     * @param outcome    receives a container that has caught up with the service; also fails if that does not fit its schema
     */
    public static void restore(Container loaded, List<JsonObject> records, boolean unattended,
            Outcome<Container> outcome) {
        new TabRestore(ContainerRuntime.of(loaded), unattended, outcome).start(records);
    }

    /** Returns the returned and the pending edits of a record, for which no document is needed. */
    public static List<UnsentEdit> edits(JsonObject record) {
        List<ReturnedState> states = new ArrayList<>();
        StoredCopy pending = TabRestore.read(record, states);
        states.add(TabRestore.giveUp(pending.batches, pending.rejected, null));
        List<UnsentEdit> edits = new ArrayList<>();
        for (ReturnedState state : states) {
            edits.addAll(state.edits);
        }
        return edits;
    }

    /** Returns whether a record has the format that {@link #restore} reads. */
    public static boolean isKnown(JsonObject record) {
        return JsonValue.of(VERSION).equals(record.get("version"));
    }

    private void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.Sequenced && batches.conflictAt > 0) {
            // Without the messages, no container can be built in which that batch is remote.
            container.tasks.afterMessage(() -> container.connection
                    .unreadable(Failure.permanent(Connection.GONE, "another page has sent the same edits")));
        } else if (event instanceof ContainerEvent.Closed closed) {
            outdated = closed.failure().code() == Connection.GONE;
            changed(true);
        } else if (event instanceof ContainerEvent.Saved && !container.dirty()) {
            copy.replaceBatches(new ArrayList<>());
            changed(true);
        } else if (event instanceof ContainerEvent.Dirty) {
            changed(true);
        }
    }

    @Override
    public void changed(boolean urgent) {
        if (copy.batches.size() > container.pendingCount() + container.pending.batches.size()
                + MAX_ACKNOWLEDGED) {
            copy.replaceBatches(new ArrayList<>());
            truncated = copy.batchReplacements;
        }
        if (!copy.unsent.isEmpty()) {
            ReturnedState state = ReturnedState.of(copy.unsent);
            copy.replaceUnsent(List.of());
            returned.offer(container, state);
        }
        changed.run();
    }

    /* Returns the batches that have led to the state at a sequence number, or null if they are not known. */
    private @Nullable StoredCopy history(int sequenceNumber) {
        if (truncated == copy.batchReplacements) {
            return null;
        }
        StoredCopy state = copy.upTo(0);
        state.start = sequenceNumber;
        state.batches.removeIf(batch -> batch.at > sequenceNumber);
        return state;
    }

    private boolean hasPending() {
        return container.dirty() && !outdated;
    }

    /* A page that only listens for rejections or unsent edits could never dismiss their work. */
    private List<ReturnedState> kept() {
        List<ReturnedState> states = new ArrayList<>(returned.states());
        states.removeIf(state -> state.rejection && !returned.hasListener() || state.unsent && !returned.watched);
        return states;
    }

    /** Returns whether there are pending edits or returned work. */
    public boolean exists() {
        return hasPending() || !kept().isEmpty();
    }

    /** Returns the record of the work, as far as it has been flushed. */
    public String record(JsonObject owner) {
        SequencedMessage last = container.history.last();
        JsonWriter writer = new JsonWriter();
        writer.beginObject().name("version").number(VERSION).name("user").value(owner);
        writer.name("document").string(identity(container)).name("clientId").string(copy.clientId);
        writer.name("time").value(JsonValue.of(last == null ? 0 : last.timestamp()));
        StoredCopy pending = history(container.sequenceNumber());
        write(hasPending() ? pending : null, List.of(), writer);
        writer.name("returned").beginArray();
        for (ReturnedState state : kept()) {
            write(state.history, state.edits, writer.beginObject()).endObject();
        }
        if (pending == null && hasPending()) {
            write(null, container.returns.pendingEdits(NOT_RESTORED), writer.beginObject()).endObject();
        }
        return writer.endArray().endObject().toString();
    }

    /** Returns what tells a document from another one that has had its id. */
    static String identity(ContainerRuntime container) {
        return StoredOperation.string(container.parts.metadata.value(), "telemetryDocumentId");
    }

    private static JsonWriter write(@Nullable StoredCopy state, List<UnsentEdit> edits, JsonWriter writer) {
        if (state != null) {
            writer.name("end").number(state.end()).name("rejected").value(JsonArray.ofStrings(state.rejected));
            writer.name("batches").beginArray();
            state.batches.forEach(batch -> batch.write(writer));
            writer.endArray();
        }
        StoreFormat.write(edits, 0, writer.name("unsent"));
        return writer;
    }
}
