package dev.thalweg.dds.string;

import dev.thalweg.dds.sequence.internal.Anchor;
import dev.thalweg.dds.sequence.internal.Positions;
import dev.thalweg.dds.sequence.internal.Properties;
import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.dds.sequence.internal.View;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The interval collections of a string. For each interval, the last sequenced change of the ends and of each property
 * wins, and readers see this client's pending edits on top.
 */
final class Intervals {
    /** An end of an interval in the sequence. */
    private record End(Anchor anchor, Side side) {}

    private record State(End start, End end, JsonObject properties) {}

    /** An edit whose positions have been resolved. */
    private record Change(IntervalEdit edit, @Nullable End start, @Nullable End end) {
        @Nullable
        State applyTo(@Nullable State state) {
            if (edit.kind() == IntervalEdit.Kind.ADD && start != null && end != null) {
                return new State(start, end, Properties.withoutNulls(edit.properties()));
            }
            return state == null || edit.kind() == IntervalEdit.Kind.DELETE ? null
                    : new State(start == null ? state.start() : start, end == null ? state.end() : end,
                            Properties.set(state.properties(), edit.properties()));
        }

        Change ownedBy(Stamp stamp) {
            if (start != null && end != null) {
                start.anchor().belongTo(stamp);
                end.anchor().belongTo(stamp);
            }
            return this;
        }

        void release() {
            releaseUnless(start, null);
            releaseUnless(end, null);
        }
    }

    private static final class Entry {
        @Nullable
        State sequenced;
        final List<Change> pending = new ArrayList<>(0);
        /* The result of the first `applied` pending changes, so that a new one does not repeat them all. */
        private @Nullable State shown;
        int applied;
        /* Where the search for a pending change begins: they are resubmitted in order. */
        int lastFound;

        @Nullable
        State shown() {
            shown = applied == 0 ? sequenced : shown;
            while (applied < pending.size()) {
                shown = pending.get(applied++).applyTo(shown);
            }
            return shown;
        }

        /** Returns the index of a pending change that is about to be replaced or removed. */
        /* Compares by identity: two pending edits can be equal. */
        int take(IntervalEdit edit) {
            applied = 0;
            lastFound %= pending.size();
            while (pending.get(lastFound).edit() != edit) {
                lastFound = (lastFound + 1) % pending.size();
            }
            return lastFound;
        }
    }

    private final Positions positions;
    private final Map<String, Map<String, Entry>> collections = new TreeMap<>();

    Intervals(Positions positions) {
        this.positions = positions;
    }

    /** Returns the labels of the collections that have, or may soon have, intervals. */
    List<String> labels() {
        return new ArrayList<>(collections.keySet());
    }

    @Nullable
    SequenceInterval get(String label, String id) {
        Entry entry = collections.getOrDefault(label, Map.of()).get(id);
        State state = entry == null ? null : entry.shown();
        return state == null ? null
                : new SequenceInterval(id, positions.unit(state.start().anchor()), state.start().side(),
                        positions.unit(state.end().anchor()), state.end().side(), state.properties());
    }

    /** Returns the shown intervals of a collection, ordered by id. */
    List<SequenceInterval> all(String label) {
        List<SequenceInterval> all = new ArrayList<>();
        for (String id : collections.getOrDefault(label, Map.of()).keySet()) {
            SequenceInterval interval = get(label, id);
            if (interval != null) {
                all.add(interval);
            }
        }
        return all;
    }

    /** Returns the edits that add the sequenced intervals of a collection to the sequenced text. */
    List<IntervalEdit> sequenced(String label) {
        List<IntervalEdit> all = new ArrayList<>();
        collections.getOrDefault(label, Map.of()).forEach((id, entry) -> {
            State state = entry.sequenced;
            if (state != null) {
                all.add(new IntervalEdit(IntervalEdit.Kind.ADD, label, id, sequenced(state.start()),
                        sequenced(state.end()), state.properties()));
            }
        });
        return all;
    }

    private IntervalEdit.Endpoint sequenced(End end) {
        return new IntervalEdit.Endpoint(positions.sequencedUnit(end.anchor()), end.side());
    }

    void local(IntervalEdit edit, Stamp stamp) {
        entry(edit).pending.add(resolve(edit, null, false).ownedBy(stamp));
    }

    /**
     * Applies a sequenced edit.
     *
     * @param view that of its sender, or null for the intervals of a summary
     */
    void sequenced(IntervalEdit edit, @Nullable View view) {
        Entry entry = entry(edit);
        Change change = resolve(edit, view, true);
        State old = entry.sequenced;
        State state = change.applyTo(old);
        entry.sequenced = state;
        entry.applied = 0;
        if (old != null) {
            releaseUnless(old.start(), state == null ? null : state.start());
            releaseUnless(old.end(), state == null ? null : state.end());
        }
        if (state == null) {
            change.release();
        }
        removeIfEmpty(edit);
    }

    /** Removes a pending edit because it has been sequenced, rolled back or dropped. */
    void removePending(IntervalEdit edit) {
        Entry entry = entry(edit);
        entry.pending.remove(entry.take(edit)).release();
        removeIfEmpty(edit);
    }

    /** Replaces a pending edit by one for the present state and returns it, or null if that has no text. */
    @Nullable
    IntervalEdit resubmit(IntervalEdit edit, Stamp stamp) {
        View view = View.before(stamp);
        Entry entry = entry(edit);
        Change change = entry.pending.get(entry.take(edit));
        if (change.start() == null || change.end() == null) {
            return edit;
        }
        int start = positions.nearestUnit(change.start().anchor(), view);
        int end = positions.nearestUnit(change.end().anchor(), view);
        if (start < 0 || end < 0) {
            return null;
        }
        IntervalEdit moved = new IntervalEdit(edit.kind(), edit.label(), edit.id(),
                new IntervalEdit.Endpoint(start, change.start().side()),
                new IntervalEdit.Endpoint(end, change.end().side()), edit.properties());
        replace(edit, moved, stamp);
        return moved;
    }

    /** Replaces a pending edit by one whose positions refer to the present state. */
    void replace(IntervalEdit edit, IntervalEdit other, Stamp stamp) {
        Entry entry = entry(edit);
        entry.pending.set(entry.take(edit), resolve(other, View.before(stamp), false).ownedBy(stamp)).release();
    }

    private Change resolve(IntervalEdit edit, @Nullable View view, boolean slides) {
        return edit.kind() == IntervalEdit.Kind.DELETE ? new Change(edit, null, null)
                : new Change(edit, resolve(edit.start(), view, slides), resolve(edit.end(), view, slides));
    }

    private @Nullable End resolve(IntervalEdit.@Nullable Endpoint end, @Nullable View view, boolean slides) {
        if (end == null) {
            return null;
        }
        positions.makeRoomForAnchor(end.position(), view);
        return new End(positions.anchor(end.position(), view, end.side() == Side.BEFORE, slides), end.side());
    }

    private static void releaseUnless(@Nullable End end, @Nullable End kept) {
        if (end != null && !end.equals(kept)) {
            end.anchor().release();
        }
    }

    private Entry entry(IntervalEdit edit) {
        return collections.computeIfAbsent(edit.label(), absent -> new TreeMap<>()).computeIfAbsent(edit.id(),
                absent -> new Entry());
    }

    private void removeIfEmpty(IntervalEdit edit) {
        Entry entry = entry(edit);
        Map<String, Entry> collection = collections.get(edit.label());
        if (collection != null && entry.sequenced == null && entry.pending.isEmpty()) {
            collection.remove(edit.id());
            if (collection.isEmpty()) {
                collections.remove(edit.label());
            }
        }
    }
}
