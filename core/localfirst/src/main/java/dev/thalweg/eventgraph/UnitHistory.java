package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.OperationHead;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All units of a text, or slots of a list, that were ever inserted, in document order. Finds the position and the
 * author of a unit and the differences between versions.
 *
 * <p>New events are read with the next query; the first query reads the whole history.
 */
final class UnitHistory {
    /*
     * The walker discards its tracker, because a text needs only the changes. This class has a tracker that starts from
     * the empty text and is never reset, so it has all units, including deleted ones. Their order is the same on every
     * replica; cursors at deleted units rely on that.
     *
     * The price: each event is applied to the version that its author had, to which the tracker must move first. If two
     * agents never see each other's events while a third one receives them alternately, each turn moves over all events
     * that only one of them has.
     *
     * `prepared` is the version that was needed last. Queries about the current text use the effect version, which
     * always has all events.
     */
    private static final Splices SILENT = new Splices(true);

    private final EventGraph graph;
    private final OperationLog log;
    private final Tracker tracker;
    private final SpanTree spans;
    private int processed;
    private int[] prepared = {};
    private final Versions versions;

    /**
     * Units with consecutive ids that are also neighbors in the text.
     *
     * @param inserts whether a change inserts or deletes them
     * @param span where they were when the piece was made, for sorting
     */
    record Piece(int unit, int count, boolean inserts, int span) {}

    /** Receives the difference between two versions, from left to right. */
    interface Edits {
        void retain(int count);

        /** Inserts units with consecutive ids. */
        void insert(int unit, int count);

        void delete(int count);
    }

    UnitHistory(EventGraph graph, OperationLog log, int leafCapacity, int fan) {
        this.graph = graph;
        this.log = log;
        tracker = new Tracker(graph, log, leafCapacity, fan);
        spans = tracker.spans();
        versions = new Versions(graph);
    }

    /** Applies new events. */
    void catchUp() {
        while (processed < graph.size()) {
            int run = graph.runAt(processed);
            int end = graph.end(run);
            int[] parents = graph.parents(processed);
            prepare(parents);
            try {
                tracker.apply(processed, end, 0, SILENT);
            } catch (ProtocolException e) {
                throw new IllegalStateException("the document has invalid events: " + e.getMessage(), e);
            }
            prepared = new int[] {end - 1};
            processed = end;
        }
    }

    private void prepare(int[] wanted) {
        tracker.moveTo(prepared, wanted);
        prepared = wanted;
    }

    /** Returns the number of events. */
    int events() {
        catchUp();
        return processed;
    }

    /** Returns the version after the first {@code events} events in the order of their arrival. */
    int[] versionOf(int events) {
        return versions.after(events);
    }

    /** Returns the unit that an event inserted or deleted, or -1 if it added a mark. */
    int unitOf(int event) {
        return switch (log.kind(log.find(event))) {
            case OperationHead.INSERT -> event;
            case OperationHead.MARK -> -1;
            default -> spans.target(event);
        };
    }

    /** Returns the unit of an event that is a deletion. */
    int deletedBy(int event) {
        return spans.target(event);
    }

    /** Returns how many deletions from one on have deleted units with consecutive ids, up to a limit. */
    int consecutiveDeletions(int event, int limit) {
        int unit = spans.target(event);
        int count = 1;
        while (count < limit && spans.target(event + count) == unit + count) {
            count++;
        }
        return count;
    }

    /** Returns how many units from one on are neighbours with the same state. There may be more. */
    int alike(int unit) {
        spans.toId(unit);
        return spans.length() - spans.offset;
    }

    /** Returns how many units before the one at a position are its neighbours with consecutive ids. There may be more. */
    int consecutiveBefore(int position) {
        spans.toUnit(SpanTree.EFFECT, position);
        return spans.offset;
    }

    /**
     * Computes the difference between two versions. Takes time in proportion to the events that only one of them has.
     */
    void change(int[] from, int[] to, Edits edits) {
        catchUp();
        IntList ranges = new IntList();
        IntList only = new IntList();
        graph.ancestry().diff(from, to, ranges, only);
        ranges.addAll(only.toArray());
        IntList units = new IntList();
        for (int i = 0; i < ranges.size(); i += 2) {
            addUnits(ranges.get(i), ranges.get(i + 1), units);
        }
        prepare(from);
        IntList before = visible(units);
        prepare(to);
        IntList after = visible(units);
        int at = 0;
        for (Piece piece : pieces(without(after, before), without(before, after))) {
            spans.toId(piece.unit());
            int position = spans.widthBefore(SpanTree.PREPARED);
            edits.retain(position - at);
            at = piece.inserts() ? position + piece.count() : position;
            if (piece.inserts()) {
                edits.insert(piece.unit(), piece.count());
            } else {
                edits.delete(piece.count());
            }
        }
    }

    /** Adds the units that events inserted or deleted. */
    void addUnits(int from, int to, IntList units) {
        for (int event = from; event < to; event++) {
            int unit = unitOf(event);
            if (unit >= 0) {
                units.add(unit);
            }
        }
    }

    /* Returns those of some units that exist in the prepared version. Sorts the units and removes duplicates. */
    private IntList visible(IntList units) {
        units.sort();
        IntList visible = new IntList();
        int last = -1;
        for (int i = 0; i < units.size(); i++) {
            int unit = units.get(i);
            if (unit != last) {
                spans.toId(unit);
                if (spans.isPrepared()) {
                    visible.add(unit);
                }
                last = unit;
            }
        }
        return visible;
    }

    private static Ranges without(IntList all, IntList others) {
        Ranges rest = new Ranges();
        int at = 0;
        for (int i = 0; i < all.size(); i++) {
            while (at < others.size() && others.get(at) < all.get(i)) {
                at++;
            }
            if (at == others.size() || others.get(at) != all.get(i)) {
                rest.add(all.get(i), 1);
            }
        }
        return rest;
    }

    /** Returns the units that a change inserts and deletes, in the order of the text. No unit may occur twice. */
    List<Piece> pieces(Ranges inserted, Ranges deleted) {
        List<Piece> pieces = new ArrayList<>();
        addPieces(deleted, false, pieces);
        addPieces(inserted, true, pieces);
        pieces.sort((a, b) -> a.span() == b.span() ? a.unit() - b.unit() : spans.compare(a.span(), b.span()));
        return pieces;
    }

    /* Divides ranges of units into pieces, each inside one span. */
    private void addPieces(Ranges units, boolean insert, List<Piece> pieces) {
        for (int i = 0; i < units.size(); i++) {
            for (int unit = units.start(i); unit < units.end(i);) {
                int count = Math.min(units.end(i) - unit, alike(unit));
                pieces.add(new Piece(unit, count, insert, spans.at));
                unit += count;
            }
        }
    }

    /** Returns whether a unit is in the current text. */
    boolean isVisible(int unit) {
        catchUp();
        spans.toId(unit);
        return spans.isInEffect();
    }

    /** Returns the number of concurrent deletions of a unit. */
    int deletions(int unit) {
        catchUp();
        if (!Arrays.equals(prepared, graph.sharedFrontier())) {
            prepare(graph.frontier());
        }
        spans.toId(unit);
        return (spans.state() >> 1) - 1;
    }

    /** Returns who wrote a range of the current text. */
    List<Authorship> blame(int from, int to) {
        catchUp();
        return blame(SpanTree.EFFECT, from, to);
    }

    /** Returns who wrote a range of the text at a version. */
    List<Authorship> blame(int[] wanted, int from, int to) {
        catchUp();
        prepare(wanted);
        return blame(SpanTree.PREPARED, from, to);
    }

    private List<Authorship> blame(int measure, int from, int to) {
        List<Authorship> ranges = new ArrayList<>();
        int left = to - from;
        if (left > 0) {
            spans.toUnit(measure, from);
        }
        EventId first = null;
        int length = 0;
        while (left > 0) {
            if (spans.counts(measure)) {
                int unit = spans.id() + spans.offset;
                int run = graph.runAt(unit);
                int take = Math.min(left, Math.min(spans.length() - spans.offset, graph.end(run) - unit));
                EventId id = graph.id(unit);
                if (first != null && first.agent().equals(id.agent()) && first.sequence() + length == id.sequence()) {
                    length += take;
                } else {
                    add(first, length, ranges);
                    first = id;
                    length = take;
                }
                left -= take;
                spans.offset += take;
                if (spans.offset < spans.length()) {
                    continue;
                }
            }
            spans.next();
        }
        add(first, length, ranges);
        return ranges;
    }

    private static void add(@Nullable EventId first, int length, List<Authorship> ranges) {
        if (first != null) {
            ranges.add(new Authorship(first, length));
        }
    }

    /** Returns the unit at a position of the current text. */
    int unitAt(int position) {
        spans.toUnit(SpanTree.EFFECT, position);
        return spans.id() + spans.offset;
    }

    /**
     * Returns the unit that an event inserted.
     *
     * @throws IllegalArgumentException if the event is unknown or inserted nothing
     */
    int requireUnit(EventId id) {
        int unit = graph.find(id);
        if (unit < 0 || log.kind(log.find(unit)) != OperationHead.INSERT) {
            throw new IllegalArgumentException(
                    "event " + id.sequence() + " of " + id.agent() + " is unknown or inserted nothing");
        }
        return unit;
    }

    /**
     * Returns the position of a unit in the current text, or where it was if it is deleted. Moves the cursor of the
     * spans there.
     */
    int positionOf(int unit) {
        spans.toId(unit);
        return spans.widthBefore(SpanTree.EFFECT);
    }

    /** Returns the unit that follows another one, or -1 at the end. Either may be deleted. */
    int after(int unit) {
        spans.toId(unit);
        if (spans.offset + 1 < spans.length()) {
            return unit + 1;
        }
        return spans.next() && spans.id() < SpanTree.PLACEHOLDER ? spans.id() : -1;
    }

    /** Returns whether a unit precedes another; either may be deleted. */
    boolean isBefore(int unit, int other) {
        return spans.isBefore(unit, other);
    }

    /** Checks internal consistency. For tests. */
    void check() {
        catchUp();
        tracker.check();
        int[] here = versions.after(processed).clone();
        Arrays.sort(here);
        if (!Arrays.equals(here, graph.frontier())) {
            throw new IllegalStateException("the version differs from the document's");
        }
    }
}
