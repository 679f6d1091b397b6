package dev.thalweg.dds.map;

import dev.thalweg.dds.KeyedOperation;
import dev.thalweg.dds.KeyedValues;
import dev.thalweg.dds.OperationContext;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.IndependentKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.dds.map.MapEvent.Cleared;
import dev.thalweg.dds.map.MapEvent.ValueChanged;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a map. It translates map operations and events for {@link KeyedValues}, which implements the
 * rules.
 */
final class MapKernel implements IndependentKernel<MapOperation, MapEvent>, EarlierView.Source {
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

    private final KeyedValues<MapEvent> values = new KeyedValues<>(EVENTS);

    MapKernel(Map<String, JsonValue> sequenced) {
        sequenced.forEach(values::load);
    }

    @Nullable
    JsonValue get(String key) {
        return values.get(key);
    }

    int size() {
        return values.size();
    }

    /** Returns whether the visible value of a key, or its absence, results from a pending operation. */
    boolean pending(String key) {
        return values.pending(key);
    }

    /** Visits the visible entries in order. */
    void visit(KeyedValues.Visitor visitor) {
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
        return values.local(keyed(operation));
    }

    @Override
    public List<MapEvent> sequenced(MapOperation operation, OperationContext context, boolean own) {
        if (own) {
            values.acknowledge(keyed(operation));
            return List.of();
        }
        return values.sequenced(keyed(operation));
    }

    @Override
    public List<MapEvent> rollback(MapOperation operation) {
        return values.rollback(keyed(operation));
    }

    @Override
    public MapOperation resubmit(MapOperation operation) {
        return operation;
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
        return Objects.equals(before, values.get(key)) ? List.of() : List.of(EVENTS.changed(key, before, true));
    }

    @Override
    public Withdrawal<MapOperation, MapEvent> withdrawal() {
        return new Withdrawal<>(this) {
            @Override
            protected MapOperation writing(MapOperation operation, @Nullable JsonValue value) {
                String key = key(operation);
                return value == null ? new MapOperation.Delete(key) : new MapOperation.Set(key, value);
            }
        };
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
