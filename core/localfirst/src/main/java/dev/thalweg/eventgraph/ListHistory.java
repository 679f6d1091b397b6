package dev.thalweg.eventgraph;

import dev.thalweg.json.JsonValue;
import java.util.List;

/**
 * Access to past versions of a list: their content and the differences between them.
 *
 * <p>The history is built on first use, which reads all events, and later reads only new ones. The last requested
 * version is cached, so that a request for a similar version is fast.
 */
public final class ListHistory {
    private final ListDocument document;
    private final UnitHistory units;
    private final ListPlayer checkout;

    /** Creates the history of a document. */
    public ListHistory(ListDocument document) {
        this(document, 32, 16);
    }

    /** Creates a history with other node sizes. For tests. */
    ListHistory(ListDocument document, int leafCapacity, int fan) {
        this.document = document;
        units = new UnitHistory(document.graph(), document.store().log(), leafCapacity, fan);
        checkout = new ListPlayer(this);
    }

    /** Returns a new player, which shows the list after any number of events. */
    public ListPlayer player() {
        return new ListPlayer(this);
    }

    /** Returns the document. */
    public ListDocument document() {
        return document;
    }

    /** Returns the slots after reading new events. */
    UnitHistory units() {
        units.catchUp();
        return units;
    }

    /**
     * Returns the list at a version.
     *
     * @throws IllegalArgumentException if the version has unknown events
     */
    public List<JsonValue> listAt(List<EventId> version) {
        checkout.moveTo(document.graph().versionOf(version));
        return checkout.toList();
    }

    /**
     * Returns the difference between two versions.
     *
     * @return the steps that turn the list at {@code from} into the list at {@code to}
     * @throws IllegalArgumentException if a version has unknown events
     */
    public List<ListChange> change(List<EventId> from, List<EventId> to) {
        EventGraph graph = document.graph();
        int[] wanted = graph.versionOf(to);
        checkout.moveTo(graph.versionOf(from));
        return checkout.moveTo(wanted);
    }

    /** Checks internal consistency. For tests. */
    void check() {
        units.check();
    }
}
