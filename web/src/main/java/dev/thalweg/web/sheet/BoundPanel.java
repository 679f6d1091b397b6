package dev.thalweg.web.sheet;

import dev.thalweg.container.Container;
import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.SharedLattice;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A panel together with the DDS handle of one client.
 *
 * @param <C> the type of the handle
 */
public final class BoundPanel<C extends SharedObject<?, ?>> {
    /** The note of a row whose request has ended with its client. */
    public static final String NOT_SENT = "not sent: a reload does not repeat a request";

    private final Panel<C> panel;
    private final C object;
    private final Participants participants;
    private final Container container;
    private final Set<String> edited = new HashSet<>();
    /* What has become of the last edit of a row, if it had no effect. */
    private final Map<String, String> notes = new HashMap<>();
    /* The rows as this client's last edits of them have left them. */
    private final Map<String, Row> own = new HashMap<>();
    /* The rows of the requests from before a reload. The client learns only when it connects whether they had arrived. */
    private final List<String> withheld = new ArrayList<>();

    private BoundPanel(Panel<C> panel, Container container, C object, Participants names) {
        this.panel = panel;
        this.container = container;
        this.object = object;
        participants = new Participants() {
            @Override
            public String self() {
                return names.self();
            }

            @Override
            public String name(String clientId) {
                return names.name(clientId);
            }

            @Override
            public boolean edited(String key) {
                return edited.contains(key) && container.pendingCount(object) > 0;
            }
        };
    }

    /**
     * Binds a panel to a client's container.
     *
     * @param participants the client and the others
     * @return null if the document does not contain the object, because a program with fewer panels created it
     */
    public static <C extends SharedObject<?, ?>> @Nullable BoundPanel<C> of(Panel<C> panel, Container container,
            Participants participants) {
        C object;
        try {
            object = container.object(panel.id(), panel.type());
        } catch (IllegalArgumentException e) {
            return null;
        }
        return new BoundPanel<>(panel, container, object, participants);
    }

    /** Returns the panel. */
    public Panel<C> panel() {
        return panel;
    }

    /** Returns the DDS handle. */
    public C object() {
        return object;
    }

    /** Writes the initial content of a new document. */
    public void seed() {
        panel.seed(object);
    }

    /** Returns the rows as this client sees them. */
    public List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        for (Row row : panel.rows(object, participants)) {
            String note = withheld.contains(row.key()) ? NOT_SENT : notes.get(row.key());
            if (row.pending()) {
                // The user has edited the row again.
                notes.remove(row.key());
            }
            Row written = own.get(row.key());
            if (note == null && written != null) {
                String why = panel.overruled(written, row);
                note = why.isEmpty() ? null : why;
            }
            rows.add(note == null || row.pending() ? row
                    : new Row(row.key(), row.value(), row.delta(), false, row.look(), note, row.buttons()));
        }
        return rows;
    }

    /** Shows in the row of an operation why that had no effect. */
    public void note(JsonObject operation, String note) {
        notes.put(panel.rowOf(operation), note);
    }

    /** Forgets this client's edits, so that no row says that others have overruled them. */
    public void forgetEdits() {
        own.clear();
    }

    /** Whether it has pending requests, which a reload would not repeat. */
    public boolean hasRequests() {
        return panel.makesRequests() && container.pendingCount(object) > withheld.size();
    }

    /** Takes note of an operation that was pending before the client was reloaded. */
    public void restored(JsonObject operation) {
        if (panel.makesRequests()) {
            withheld.add(panel.rowOf(operation));
        }
    }

    /** Returns the number of pending operations that the client will not send. */
    public int withheldCount() {
        return withheld.size();
    }

    /** Call it when the client is connected, and so has reported the requests that the service lacks. */
    public void resubmitted() {
        withheld.clear();
    }

    /** Returns the drawing of the state that this client sees. */
    public List<SvgShape> drawing() {
        return panel.drawing(object, participants);
    }

    /** Performs the operation of a button. */
    public void act(String key, Action action) {
        edit(() -> panel.act(object, key, action, participants.self()));
        edited.add(key);
    }

    /** Chooses the subject of a race, or returns null if there is none. */
    public @Nullable Race plan(double chance) {
        return panel.plan(object, chance);
    }

    /** Performs this client's part of a race. */
    public void race(Race race, Side side) {
        edit(() -> panel.race(object, race, side, participants.self()));
    }

    /** Releases what only this client can release. */
    public void releaseAll() {
        notes.clear();
        forgetEdits();
        panel.releaseAll(object);
    }

    /** Resets the content. */
    public void reset() {
        edit(() -> panel.reset(object, participants.self()));
        forgetEdits();
    }

    /** Makes an edit, and remembers the rows that it changes. */
    public void edit(Runnable edit) {
        if (container.pendingCount(object) == 0) {
            edited.clear();
        }
        List<Row> before = rows();
        edit.run();
        List<Row> after = rows();
        for (int i = 0; i < Math.min(before.size(), after.size()); i++) {
            Row row = after.get(i);
            if (!before.get(i).value().equals(row.value()) || before.get(i).look() != row.look()) {
                edited.add(row.key());
                own.put(row.key(), row);
            }
        }
    }

    /** Whether the DDS tolerates duplicate operations, so that {@link #redeliver} is allowed. */
    public boolean toleratesDuplicates() {
        return object instanceof SharedLattice;
    }

    /**
     * Applies an operation again.
     *
     * @return whether the state changed
     */
    public boolean redeliver(JsonObject operation) {
        if (!(object instanceof SharedLattice<?, ?> lattice)) {
            throw new IllegalStateException(panel.structure() + " does not tolerate duplicate operations");
        }
        try {
            return lattice.merge(operation);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException(
                    "not an operation of " + panel.structure() + ": " + operation.toJson(), e);
        }
    }

    /** Returns the state that this client sees in canonical form. */
    public JsonValue snapshot() {
        return object.snapshot();
    }

    /** Registers a listener for changes. */
    public Subscription subscribe(Listener<ChannelEvent> listener) {
        return object.subscribe(listener);
    }
}
