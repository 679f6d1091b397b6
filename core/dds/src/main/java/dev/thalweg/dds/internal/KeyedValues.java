package dev.thalweg.dds.internal;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys and values of a key-value DDS: the sequenced entries in insertion order, and this client's pending changes.
 * Each key is last-writer-wins in the total order. Kernels use it.
 *
 * @param <E> the events
 */
/*
 * Acknowledging a local operation does not change what readers see, so it produces no event. A remote operation is
 * visible only where no pending change overrides it. The visible state therefore changes exactly when there is an
 * event, and `size` is updated at the same points.
 */
public final class KeyedValues<E extends ChannelEvent> {
    /** A callback for entries. */
    public interface Visitor {
        /** Called for each entry. */
        void visit(String key, JsonValue value);
    }

    /**
     * Creates the events of a DDS.
     *
     * @param <E> the events
     */
    public interface Wording<E> {
        /**
         * Returns the event for a key that was set or deleted.
         *
         * @param previous the visible value before the change, or null if there was none
         */
        E changed(String key, @Nullable JsonValue previous, boolean local);

        /** Returns the event for a clear. */
        E cleared(boolean local);

        /** Returns whether a clear event is followed by a change event for each deleted key. */
        boolean namesCleared();
    }

    private final Wording<E> wording;
    private final PendingChanges pending = new PendingChanges();
    private final PendingOperations<KeyedOperation> order = new PendingOperations<>();
    private Map<String, JsonValue> sequenced = new LinkedHashMap<>();
    private int size;

    /** Creates an empty instance. */
    public KeyedValues(Wording<E> wording) {
        this.wording = wording;
    }

    /** Adds an entry from a summary. Must be called before any operation. */
    public void load(String key, JsonValue value) {
        sequenced.put(key, value);
        size = sequenced.size();
    }

    /** Returns the visible value of a key, or null if there is none. */
    public @Nullable JsonValue get(String key) {
        return pending.read(key, sequenced.get(key));
    }

    /** Returns the number of visible keys. */
    public int size() {
        return size;
    }

    /** Returns whether the visible value of a key, or its absence, results from a pending operation. */
    public boolean pending(String key) {
        return pending.names(key) || pending.clearing() && sequenced.containsKey(key);
    }

    /** Returns a read-only view of the sequenced entries in insertion order. */
    public Map<String, JsonValue> sequenced() {
        return Collections.unmodifiableMap(sequenced);
    }

    /**
     * Visits the visible entries: first the sequenced ones without a pending deletion, in insertion order, then the
     * pending ones in the order in which they were first set.
     */
    public void visit(Visitor visitor) {
        if (!pending.clearing()) {
            for (Map.Entry<String, JsonValue> entry : sequenced.entrySet()) {
                String key = entry.getKey();
                JsonValue value = pending.displaces(key) ? null : pending.read(key, entry.getValue());
                if (value != null) {
                    visitor.visit(key, value);
                }
            }
        }
        pending.visit((key, value) -> {
            if (pending.displaces(key) || !sequenced.containsKey(key)) {
                visitor.visit(key, value);
            }
        });
    }

    /**
     * Visits the keys with pending sets, in the order in which they were first set. A key that was deleted and set
     * again is visited again.
     */
    public void visitPendingSets(Consumer<String> visitor) {
        pending.visitLifetimes(visitor);
    }

    /** Returns the visible entries as a JSON object. */
    public JsonObject toJson() {
        JsonObject.Builder members = JsonObject.builder();
        visit(members::put);
        return members.build();
    }

    /** Applies an operation of a detached channel. */
    public List<E> detached(KeyedOperation operation) {
        return switch (operation) {
            case KeyedOperation.Set set -> {
                JsonValue previous = sequenced.put(set.key(), set.value());
                yield changed(set.key(), previous, 1, true);
            }
            case KeyedOperation.Delete delete -> {
                JsonValue previous = sequenced.remove(delete.key());
                yield previous == null ? List.of() : changed(delete.key(), previous, 0, true);
            }
            case KeyedOperation.Clear clear -> {
                List<E> events = cleared();
                sequenced = new LinkedHashMap<>();
                yield events;
            }
        };
    }

    /** Adds a pending operation. */
    public List<E> local(KeyedOperation operation) {
        order.add(operation);
        return switch (operation) {
            case KeyedOperation.Set set -> {
                JsonValue previous = get(set.key());
                pending.add(set);
                yield changed(set.key(), previous, 1, true);
            }
            case KeyedOperation.Delete delete -> {
                JsonValue previous = get(delete.key());
                pending.add(delete);
                yield previous == null ? List.of() : changed(delete.key(), previous, 0, true);
            }
            case KeyedOperation.Clear clear -> {
                List<E> events = cleared();
                pending.add(clear);
                yield events;
            }
        };
    }

    /** Applies a sequenced operation of another client. */
    public List<E> sequenced(KeyedOperation operation) {
        return switch (operation) {
            case KeyedOperation.Set set -> {
                JsonValue previous = sequenced.put(set.key(), set.value());
                yield pending.covers(set.key()) ? List.of() : changed(set.key(), previous, 1, false);
            }
            case KeyedOperation.Delete delete -> {
                JsonValue previous = sequenced.remove(delete.key());
                yield pending.covers(delete.key()) ? List.of() : changed(delete.key(), previous, 0, false);
            }
            case KeyedOperation.Clear clear -> {
                List<E> events = pending.clearing() ? List.of() : clearedByOther();
                sequenced = new LinkedHashMap<>();
                yield events;
            }
        };
    }

    /** Applies the oldest pending operation, which has been sequenced. The visible state does not change. */
    public void acknowledge(KeyedOperation operation) {
        removePending(operation);
        switch (operation) {
            case KeyedOperation.Set set -> sequenced.put(set.key(), set.value());
            case KeyedOperation.Delete delete -> sequenced.remove(delete.key());
            case KeyedOperation.Clear clear -> sequenced = new LinkedHashMap<>();
        }
    }

    /** Discards the oldest pending operation without an event. For directories that have been deleted. */
    public void drop(KeyedOperation operation) {
        switch (operation) {
            case KeyedOperation.Set set -> dropAt(set.key(), set);
            case KeyedOperation.Delete delete -> dropAt(delete.key(), delete);
            case KeyedOperation.Clear clear -> {
                removePending(clear);
                if (!sequenced.isEmpty()) {
                    recount();
                }
            }
        }
    }

    /** Removes the newest pending operation. */
    public List<E> rollback(KeyedOperation operation) {
        order.rollback(operation);
        return switch (operation) {
            case KeyedOperation.Set set -> {
                pending.rollback(set);
                yield changed(set.key(), set.value(), get(set.key()) == null ? 0 : 1, true);
            }
            case KeyedOperation.Delete delete -> {
                pending.rollback(delete);
                yield get(delete.key()) == null ? List.of() : changed(delete.key(), null, 1, true);
            }
            case KeyedOperation.Clear clear -> {
                pending.rollback(clear);
                List<E> events = new ArrayList<>();
                visit((key, value) -> events.add(wording.changed(key, null, true)));
                size = events.size();
                yield events;
            }
        };
    }

    /**
     * Reports the effects of an operation on the sequenced entries.
     *
     * @param prefix that of a key's place
     */
    public void describe(KeyedOperation operation, String prefix, Effects effects) {
        if (operation instanceof KeyedOperation.Clear) {
            sequenced.forEach((key, value) -> {
                effects.removes(prefix + key, value);
                effects.writes(prefix + key, null);
            });
        } else {
            String place = place(operation, prefix);
            effects.replaces(place, sequenced.get(place.substring(prefix.length())));
            effects.writes(place, operation instanceof KeyedOperation.Set set ? set.value() : null);
        }
    }

    /** Returns the target of an operation, which differs for a clear and for each key. */
    public static List<Object> targets(KeyedOperation operation, String prefix) {
        return List.of(operation instanceof KeyedOperation.Clear ? List.of(prefix) : place(operation, prefix));
    }

    private static String place(KeyedOperation write, String prefix) {
        return prefix + (write instanceof KeyedOperation.Set set ? set.key() : ((KeyedOperation.Delete) write).key());
    }

    /** Deletes the sequenced entries without an event. Pending operations remain. */
    public void forgetSequenced() {
        sequenced = new LinkedHashMap<>();
        recount();
    }

    /**
     * Throws an {@link IllegalStateException} unless the visible entries equal the result of applying all pending
     * operations to the sequenced entries, one after the other. For tests.
     */
    public void check() {
        Map<String, JsonValue> expected = new LinkedHashMap<>(sequenced);
        for (KeyedOperation operation : order.all()) {
            switch (operation) {
                case KeyedOperation.Set set -> expected.put(set.key(), set.value());
                case KeyedOperation.Delete delete -> expected.remove(delete.key());
                case KeyedOperation.Clear clear -> expected.clear();
            }
        }
        Map<String, JsonValue> seen = new LinkedHashMap<>();
        visit((key, value) -> {
            if (seen.put(key, value) != null) {
                throw new IllegalStateException("key " + key + " was visited twice");
            }
        });
        if (!seen.equals(expected) || size != seen.size()) {
            throw new IllegalStateException(
                    "visible entries are " + seen + " with size " + size + ", expected " + expected);
        }
        for (String key : seen.keySet()) {
            if (!seen.get(key).equals(get(key))) {
                throw new IllegalStateException("visit and get return different values for key " + key);
            }
        }
        int found = pending.check();
        if (found != order.size()) {
            throw new IllegalStateException("found " + found + " of " + order.size() + " pending operations");
        }
    }

    private void removePending(KeyedOperation operation) {
        order.acknowledge(operation);
        switch (operation) {
            case KeyedOperation.Set set -> pending.acknowledge(set);
            case KeyedOperation.Delete delete -> pending.acknowledge(delete);
            case KeyedOperation.Clear clear -> pending.acknowledge(clear);
        }
    }

    /**
     * Updates the size and returns the change event.
     *
     * @param now 1 if the key has a visible value now, otherwise 0
     */
    private List<E> changed(String key, @Nullable JsonValue previous, int now, boolean local) {
        size += now - (previous == null ? 0 : 1);
        return List.of(wording.changed(key, previous, local));
    }

    /** Returns the events for a local clear and sets the size to 0. */
    private List<E> cleared() {
        if (!wording.namesCleared()) {
            size = 0;
            return List.of(wording.cleared(true));
        }
        List<E> events = new ArrayList<>();
        events.add(wording.cleared(true));
        visit((key, value) -> events.add(wording.changed(key, value, true)));
        size = 0;
        return Collections.unmodifiableList(events);
    }

    /** Returns the events for a remote clear, which deletes the visible keys without pending operations. */
    private List<E> clearedByOther() {
        List<E> events = new ArrayList<>();
        events.add(wording.cleared(false));
        for (Map.Entry<String, JsonValue> entry : sequenced.entrySet()) {
            if (!pending.names(entry.getKey())) {
                if (wording.namesCleared()) {
                    events.add(wording.changed(entry.getKey(), entry.getValue(), false));
                }
                size--;
            }
        }
        return events;
    }

    private void dropAt(String key, KeyedOperation operation) {
        int before = get(key) == null ? 0 : 1;
        removePending(operation);
        size += (get(key) == null ? 0 : 1) - before;
    }

    private void recount() {
        size = 0;
        visit((key, value) -> size++);
    }
}
