package dev.thalweg.dds.string;

import dev.thalweg.dds.sequence.internal.Anchor;
import dev.thalweg.dds.sequence.internal.Positions;
import dev.thalweg.dds.sequence.internal.Properties;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of an interval before and after an edit of this client. */
final class IntervalUndo {
    private final Positions positions;
    private final IntervalEdit edit;
    private final @Nullable SequenceInterval before;
    private JsonObject propertiesBefore;
    private final @Nullable SequenceInterval after;
    /* The start and end before the edit, then those after it. */
    private final List<Anchor> anchors = new ArrayList<>();

    IntervalUndo(Positions positions, IntervalEdit edit, @Nullable SequenceInterval before,
            @Nullable SequenceInterval after) {
        this.positions = positions;
        this.edit = edit;
        this.before = before;
        this.after = after;
        propertiesBefore = before == null ? JsonObject.EMPTY : before.properties();
        follow(before);
        follow(after);
    }

    private void follow(@Nullable SequenceInterval interval) {
        anchors.add(positions.gapAnchor(interval == null ? -1 : interval.start(), null, true));
        anchors.add(positions.gapAnchor(interval == null ? -1 : interval.end(), null, true));
    }

    /** Returns the edit that reverts what has not been changed since, or null if there is none. */
    @Nullable
    IntervalEdit inverse(Intervals intervals, int length) {
        SequenceInterval now = intervals.get(edit.label(), edit.id());
        if (before == null) {
            return now == null ? null : IntervalEdit.delete(edit.label(), now);
        }
        IntervalEdit.Endpoint start = new IntervalEdit.Endpoint(position(0, length), before.startSide());
        IntervalEdit.Endpoint end = new IntervalEdit.Endpoint(position(1, length), before.endSide());
        boolean placed = length > 0 && before.start() >= 0 && before.end() >= 0;
        if (after == null) {
            return now != null || !placed ? null
                    : new IntervalEdit(IntervalEdit.Kind.ADD, edit.label(), edit.id(), start, end, propertiesBefore);
        }
        if (now == null) {
            return null;
        }
        boolean moves = edit.start() != null && placed && now.start() == position(2, length)
                && now.end() == position(3, length);
        JsonObject values = Properties.reverting(propertiesBefore, after.properties(), now.properties());
        return !moves && values.size() == 0 ? null
                : new IntervalEdit(IntervalEdit.Kind.CHANGE, edit.label(), edit.id(), moves ? start : null,
                        moves ? end : null, values);
    }

    /** Makes the undo also revert an earlier change of the same interval, which is being withdrawn. */
    void skip(IntervalUndo withdrawn) {
        if (!edit.id().equals(withdrawn.edit.id()) || withdrawn.after == null) {
            return;
        }
        propertiesBefore = Properties.set(propertiesBefore,
                Properties.reverting(withdrawn.propertiesBefore, withdrawn.after.properties(), propertiesBefore));
        for (int i = 0; i < 2; i++) {
            if (positions.gap(anchors.get(i)) == positions.gap(withdrawn.anchors.get(i + 2))) {
                anchors.set(i, positions.gapAnchor(positions.gap(withdrawn.anchors.get(i)), null, true)).release();
            }
        }
    }

    private int position(int anchor, int length) {
        return Math.min(positions.gap(anchors.get(anchor)), length - 1);
    }

    void release() {
        anchors.forEach(Anchor::release);
    }
}
