package dev.thalweg.eventgraph;

import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/**
 * Shows a list after any number of its events, in the order in which this replica received them. A step takes time in
 * proportion to the difference, not to the length of the list or its history.
 */
public final class ListPlayer {
    private final ListHistory history;
    private final SlotOrder order = new SlotOrder(32, 16);
    private final ListElements elements;
    private int[] version = {};
    private int at;

    /** Starts at the empty list. */
    ListPlayer(ListHistory history) {
        this.history = history;
        elements = history.document().elementsIn(order);
    }

    /** Returns the number of events, which grows with the document. */
    public int length() {
        return history.units().events();
    }

    /** Returns the number of events in the shown version. */
    public int at() {
        return at;
    }

    /** Returns the number of elements of the shown version. */
    public int size() {
        return order.total(SlotOrder.SHOWN);
    }

    /** Returns a copy of the list at the shown version. */
    public List<JsonValue> toList() {
        return elements.toList();
    }

    /**
     * Shows the list after the first {@code events} events.
     *
     * @return the steps by which the shown list changed
     * @throws IllegalArgumentException if there are fewer events
     */
    public List<ListChange> moveTo(int events) {
        List<ListChange> changes = moveTo(history.units().versionOf(events));
        at = events;
        return changes;
    }

    List<ListChange> moveTo(int[] wanted) {
        history.units().change(version, wanted, new UnitHistory.Edits() {
            private int position;

            @Override
            public void retain(int count) {
                position += count;
            }

            @Override
            public void insert(int unit, int count) {
                int slot = elements.slotOf(unit);
                for (int i = 0; i < count; i++) {
                    elements.insert(position++, slot + i);
                }
            }

            @Override
            public void delete(int count) {
                for (int i = 0; i < count; i++) {
                    elements.delete(position);
                }
            }
        });
        version = wanted;
        List<ListChange> changes = new ArrayList<>();
        elements.settle(changes);
        return changes;
    }
}
