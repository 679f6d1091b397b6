package dev.thalweg.dds.map.internal;

import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.map.MapEvent;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.storage.SummaryNode;
import java.util.LinkedHashMap;
import java.util.Map;

/** The earlier view of a map. */
final class EarlierMap implements EarlierView {
    private final SharedMap map;
    private final Map<String, JsonValue> erased = new LinkedHashMap<>();
    private final Subscription subscription;

    EarlierMap(SharedMap map) {
        this.map = map;
        subscription = map.subscribe(event -> {
            if (event instanceof MapEvent.ValueChanged change && !change.local() && change.previous() != null) {
                erased.putIfAbsent(change.key(), change.previous());
            }
        });
    }

    @Override
    public void findErased(Erased found) {
        erased.forEach((key, value) -> found.accept(value, map.get(key)));
    }

    @Override
    public SummaryNode.Tree summarize() {
        Map<String, JsonValue> values = new LinkedHashMap<>();
        map.forEach(values::put);
        values.putAll(erased);
        return MapSummary.write(values);
    }

    @Override
    public void close() {
        subscription.cancel();
    }
}
