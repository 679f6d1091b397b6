package dev.thalweg.dds.map.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.CurrentEdit;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.IndependentKernel;
import dev.thalweg.dds.internal.KeyedOperation;
import dev.thalweg.dds.internal.KeyedValues;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.internal.UndoKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.dds.map.MapEvent;
import dev.thalweg.dds.map.MapEvent.Cleared;
import dev.thalweg.dds.map.MapEvent.ValueChanged;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a map. It translates map operations and events for {@link KeyedValues}, which implements the
 * rules.
 */
/*
 * Iteration has Fluid's order: sequenced keys as they were added, then pending keys as they were first set. A pending
 * key keeps this position after its first set is acknowledged. An order derived from the pending operations alone would
 * be simpler, but differs from Fluid in one of fifty recorded scripts. A summary stores large values separately, which
 * also changes the order after loading.
 */
public final class MapKernel
        implements IndependentKernel<MapOperation, MapEvent>, UndoKernel<MapEvent>, EarlierView.Source, RemovingKernel {
    private static final KeyedValues.Wording<MapEvent> EVENTS = new KeyedValues.Wording<>() {
        @Override
        public MapEvent changed(String key, @Nullable JsonValue previous, boolean local) {
            return new ValueChanged(key, previous, local);
        }

        @Override
        public MapEvent cleared(boolean local) {
            return new Cleared(local);
        }

        @Override
        public boolean namesCleared() {
            return true;
        }
    };

    /** Null until a map has this kernel. */
    public @Nullable CurrentEdit currentEdit;

    private final KeyedValues<MapEvent> values = new KeyedValues<>(EVENTS);
    private final ArrayDeque<MapOperation> order = new ArrayDeque<>();
    /* The latest pending undo or redo of each key. It stays after a rollback, because a withdrawal may put it back. */
    private final Map<String, Undo> undos = new HashMap<>();

    /** A write that must not replace a concurrent one. */
    private static final class Undo {
        /* Null after it has been dropped. Previous ones can still be pending then. */
        @Nullable
        MapOperation operation;
        /* The previous one of the same key. */
        final @Nullable Undo previous;
        /* The latest write that another client has made since. */
        @Nullable
        MapOperation remote;
        /* What is pending in its place, or null if it is dropped. */
        @Nullable
        MapOperation pending;

        Undo(MapOperation operation, @Nullable Undo previous) {
            this.operation = operation;
            this.previous = previous;
            pending = operation;
        }
    }

    public MapKernel(Map<String, JsonValue> sequenced) {
        sequenced.forEach(values::load);
    }

    public @Nullable JsonValue get(String key) {
        return values.get(key);
    }

    @Override
    public @Nullable JsonValue sequencedValue(String key) {
        return values.sequenced().get(key);
    }

    public int size() {
        return values.size();
    }

    /** Returns whether the visible value of a key, or its absence, results from a pending operation. */
    public boolean pending(String key) {
        return values.pending(key);
    }

    /** Visits the visible entries in order. */
    public void visit(KeyedValues.Visitor visitor) {
        values.visit(visitor);
    }

    @Override
    public MapOperation read(JsonValue contents) throws ProtocolException {
        return MapOperation.read(contents);
    }

    @Override
    public List<MapEvent> detached(MapOperation operation) {
        return values.detached(keyed(operation));
    }

    @Override
    public List<MapEvent> local(MapOperation operation) {
        if (currentEdit != null && currentEdit.context().undoes() > 0 && isIndependent(operation)) {
            undos.put(key(operation), new Undo(operation, undos.get(key(operation))));
        }
        order.addLast(operation);
        return values.local(keyed(operation));
    }

    @Override
    public List<MapEvent> sequenced(MapOperation operation, OperationContext context, boolean own) {
        if (own) {
            values.acknowledge(keyed(operation));
            order.removeFirst();
            Undo undo = undoOf(operation);
            if (undo != null && undo == undos.get(key(operation))) {
                undos.remove(key(operation));
            }
            return List.of();
        }
        if (isIndependent(operation)) {
            overtake(operation);
        } else {
            undos.keySet().forEach(key -> overtake(new MapOperation.Delete(key)));
        }
        return values.sequenced(keyed(operation));
    }

    private void overtake(MapOperation remote) {
        for (Undo undo = undos.get(key(remote)); undo != null; undo = undo.previous) {
            undo.remote = remote;
        }
    }

    @Override
    public List<MapEvent> rollback(MapOperation operation) {
        List<MapEvent> events = values.rollback(keyed(operation));
        order.removeLast();
        return events;
    }

    /** Lets the pending undos write the values that others have written since, or drops them if the keys have these anyway. */
    @Override
    public Reconciled<MapEvent> reconcile() {
        List<MapEvent> events = new ArrayList<>();
        undos.forEach((key, latest) -> {
            Undo undo = latest;
            while (undo != null && undo.remote == null) {
                undo = undo.previous;
            }
            if (undo != null) {
                events.add(new ValueChanged(key, get(key), false));
            }
        });
        List<MapOperation> pending = events.isEmpty() ? List.of() : new ArrayList<>(order);
        boolean changed = false;
        for (int i = pending.size() - 1; i >= 0; i--) {
            var _ = rollback(pending.get(i));
        }
        for (MapOperation operation : pending) {
            Undo undo = undoOf(operation);
            if (undo != null && undo.remote != null) {
                JsonValue theirs = value(undo.remote);
                undo.pending = Objects.equals(get(key(operation)), theirs) ? null : write(operation, theirs);
                operation = undo.pending;
                changed = true;
            }
            if (operation != null) {
                var _ = local(operation);
            }
        }
        events.removeIf(event -> event instanceof ValueChanged change
                && Objects.equals(change.previous(), get(change.key())));
        return new Reconciled<>(changed, () -> events);
    }

    @Override
    public @Nullable MapOperation resubmit(MapOperation operation) {
        Undo undo = undoOf(operation);
        if (undo == null || undo.pending == operation) {
            return operation;
        }
        undo.operation = undo.pending;
        undo.remote = null;
        return undo.pending;
    }

    /* Compares by identity: two pending operations can be equal. */
    private @Nullable Undo undoOf(MapOperation operation) {
        Undo undo = isIndependent(operation) ? undos.get(key(operation)) : null;
        while (undo != null && undo.operation != operation) {
            undo = undo.previous;
        }
        return undo;
    }

    @Override
    public boolean isIndependent(MapOperation operation) {
        return !(operation instanceof MapOperation.Clear);
    }

    @Override
    public List<MapEvent> dropOldest(MapOperation operation) {
        String key = key(operation);
        JsonValue before = values.get(key);
        values.drop(keyed(operation));
        order.removeFirst();
        return Objects.equals(before, values.get(key)) ? List.of() : List.of(EVENTS.changed(key, before, true));
    }

    @Override
    public Withdrawal<MapOperation, MapEvent> withdrawal() {
        return new Withdrawal<>(this) {
            @Override
            protected MapOperation writing(MapOperation operation, @Nullable JsonValue value) {
                return write(operation, value);
            }
        };
    }

    @Override
    public void describe(ChannelOperation operation, Effects effects) {
        values.describe((KeyedOperation) operation, "", effects);
    }

    @Override
    public List<Object> targets(ChannelOperation operation) {
        return KeyedValues.targets((KeyedOperation) operation, "");
    }

    @Override
    public EarlierView earlierView(SharedObject<?, ?> object, int sequenceNumber) {
        return new EarlierMap((SharedMap) object);
    }

    @Override
    public SummaryNode.Tree summarize() {
        return MapSummary.write(values.sequenced());
    }

    @Override
    public JsonValue snapshot() {
        return values.toJson();
    }

    @Override
    public void check() {
        values.check();
    }

    /* Returns a new operation for the key of another one. */
    private static MapOperation write(MapOperation other, @Nullable JsonValue value) {
        return value == null ? new MapOperation.Delete(key(other)) : new MapOperation.Set(key(other), value);
    }

    private static @Nullable JsonValue value(MapOperation write) {
        return write instanceof MapOperation.Set set ? set.value() : null;
    }

    private static String key(MapOperation write) {
        return write instanceof MapOperation.Set set ? set.key() : ((MapOperation.Delete) write).key();
    }

    private static KeyedOperation keyed(MapOperation operation) {
        return switch (operation) {
            case MapOperation.Set set -> set;
            case MapOperation.Delete delete -> delete;
            case MapOperation.Clear clear -> clear;
        };
    }
}
