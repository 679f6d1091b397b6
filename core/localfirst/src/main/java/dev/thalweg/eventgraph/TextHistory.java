package dev.thalweg.eventgraph;

import java.util.List;

/**
 * Access to past versions of a text and to the origin of its units: differences between versions, authorship and stable
 * positions.
 *
 * <p>The history is built on first use, which reads all events, and later reads only new ones. It takes four bytes of
 * memory for each event and about twenty for each range of units that were inserted or deleted together.
 */
public final class TextHistory {
    private final TextDocument document;
    private final UnitHistory units;

    /** Creates the history of a document. */
    public TextHistory(TextDocument document) {
        this(document, 32, 16);
    }

    /** Creates a history with other node sizes. For tests. */
    TextHistory(TextDocument document, int leafCapacity, int fan) {
        this.document = document;
        units = new UnitHistory(document.graph(), document.log(), leafCapacity, fan);
    }

    /** Returns a new player, which shows the text after any number of events. */
    public TextPlayer player() {
        return new TextPlayer(this);
    }

    /** Returns the document. */
    public TextDocument document() {
        return document;
    }

    /** Returns the units after reading new events. */
    UnitHistory units() {
        units.catchUp();
        return units;
    }

    /** Returns whether the version after the first {@code events} events has only one unit of a surrogate pair. */
    boolean splitsPair(int events) {
        if (events == 0 || events >= units.events() || !document.chars().haveSurrogates()) {
            return false;
        }
        int here = units.unitOf(events - 1);
        int next = units.unitOf(events);
        return here >= 0 && next >= 0 && Math.abs(here - next) == 1 && (here == events - 1) == (next == events)
                && Character.isHighSurrogate(charOf(Math.min(here, next)))
                && Character.isLowSurrogate(charOf(Math.max(here, next)));
    }

    private char charOf(int unit) {
        return document.chars().chars()[document.log().contentOf(unit)];
    }

    /**
     * Returns the difference between two versions. Takes time in proportion to the events that only one of them has.
     *
     * @return the edits that turn the text at {@code from} into the text at {@code to}
     * @throws IllegalArgumentException if a version has unknown events
     */
    public TextChange change(List<EventId> from, List<EventId> to) {
        EventGraph graph = document.graph();
        return change(graph.versionOf(from), graph.versionOf(to));
    }

    TextChange change(int[] from, int[] to) {
        TextChange.Builder text = new TextChange.Builder();
        units.change(from, to, new UnitHistory.Edits() {
            @Override
            public void retain(int count) {
                text.retain(count);
            }

            @Override
            public void insert(int unit, int count) {
                text.insert(document.chars().chars(), document.log().contentOf(unit), count);
            }

            @Override
            public void delete(int count) {
                text.delete(count);
            }
        });
        return text.build();
    }

    /**
     * Returns who wrote a part of the text. Text restored by undo or redo counts as written by the agent that undid or
     * redid.
     *
     * @throws IllegalArgumentException if the range is not inside the text
     */
    public List<Authorship> blame(int from, int to) {
        document.requireRange(from, to);
        return units.blame(from, to);
    }

    /**
     * Returns a stable position.
     *
     * @throws IllegalArgumentException if the position is outside the text or inside a surrogate pair
     */
    public TextCursor cursor(int position, Affinity affinity) {
        document.requireBoundary(position);
        int neighbour = affinity == Affinity.BEFORE ? position - 1 : position;
        if (neighbour < 0 || neighbour == document.length()) {
            return new TextCursor(null, affinity);
        }
        return new TextCursor(document.graph().id(units().unitAt(neighbour)), affinity);
    }

    /**
     * Returns the current position of a cursor. If its unit was deleted, this is where the unit was.
     *
     * @throws IllegalArgumentException if the unit is unknown, because the cursor is from a replica with more events
     */
    public int position(TextCursor cursor) {
        EventId id = cursor.unit();
        if (id == null) {
            return cursor.affinity() == Affinity.BEFORE ? 0 : document.length();
        }
        int unit = units().requireUnit(id);
        return units.positionOf(unit) + (cursor.affinity() == Affinity.BEFORE && units.isVisible(unit) ? 1 : 0);
    }

    /** Checks internal consistency. For tests. */
    void check() {
        units.check();
    }
}
