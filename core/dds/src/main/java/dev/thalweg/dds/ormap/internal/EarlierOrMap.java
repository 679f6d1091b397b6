package dev.thalweg.dds.ormap.internal;

import dev.thalweg.crdt.HidingMap;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.platform.Subscription;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;

/** The earlier view of an OR-map, whose states are immutable. */
final class EarlierOrMap implements EarlierView {
    private final SharedOrMap map;
    private final OrMapKernel kernel;
    private final HidingMap<OrMapValue> before;
    private final List<String> changed = new ArrayList<>();
    private final Subscription subscription;

    EarlierOrMap(SharedOrMap map, OrMapKernel kernel) {
        this.map = map;
        this.kernel = kernel;
        before = kernel.seen();
        subscription = map.subscribe(event -> changed.add(event.key()));
    }

    @Override
    public void findErased(Erased found) {
        for (String key : changed) {
            if (before.has(key) && before.value(key) instanceof OrMapValue.Register) {
                found.accept(kernel.jsonValue(before.value(key)), map.register(key));
            }
        }
    }

    @Override
    public SummaryNode.Tree summarize() {
        return OrMapSummary.write(map.mode(), before);
    }

    @Override
    public void close() {
        subscription.cancel();
    }
}
