package dev.thalweg.dds.string;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Named ranges of a {@link SharedString} that all clients see and that follow its edits, for example comments.
 *
 * <p>Each end of an interval is on a character or marker, so {@code end} is a position of the text and not the one
 * behind the range. When that character is removed, the end moves to the next one: to the right for
 * {@link Side#BEFORE}, which is the default, and otherwise to the left. The last change of the ends in the total order
 * wins, and so does that of each property.
 *
 * <p>Edits throw an {@link IllegalArgumentException} for invalid positions, and an {@link IllegalStateException} if the
 * channel does not accept edits.
 */
public final class IntervalCollection {
    private final SharedString string;
    private final Intervals intervals;
    private final String label;

    IntervalCollection(SharedString string, Intervals intervals, String label) {
        this.string = string;
        this.intervals = intervals;
        this.label = label;
    }

    /** Returns all intervals, ordered by their start, their end and their id. */
    public List<SequenceInterval> intervals() {
        List<SequenceInterval> all = intervals.all(label);
        all.sort((one, other) -> one.start() != other.start() ? one.start() - other.start() : one.end() - other.end());
        return all;
    }

    /** Returns an interval, or null if there is none with the id. */
    public @Nullable SequenceInterval getIntervalById(String id) {
        return intervals.get(label, id);
    }

    /**
     * Adds an interval and returns its id.
     *
     * @param properties may contain the id as {@code intervalId}; otherwise a unique one is generated
     */
    public String add(int start, int end, JsonObject properties) {
        return add(start, Side.BEFORE, end, Side.BEFORE, properties);
    }

    /** Adds an interval with sides. {@link Side#AFTER} needs {@link WriteOption#INTERVAL_STICKINESS}. */
    public String add(int start, Side startSide, int end, Side endSide, JsonObject properties) {
        requireEnds(start, startSide, end, endSide);
        JsonValue given = properties.get(IntervalEdit.ID);
        if (given != null && !(given instanceof JsonString text && !text.value().isEmpty())) {
            throw new IllegalArgumentException("intervalId must be a string that is not empty, was " + given.toJson());
        }
        String id = given instanceof JsonString text ? text.value() : string.newIntervalId();
        if (getIntervalById(id) != null) {
            throw new IllegalArgumentException("collection " + label + " already has an interval " + id);
        }
        string.edit(new IntervalEdit(IntervalEdit.Kind.ADD, label, id, new IntervalEdit.Endpoint(start, startSide),
                new IntervalEdit.Endpoint(end, endSide), IntervalEdit.withoutReserved(properties)));
        return id;
    }

    /** Moves an interval, and returns whether it exists. */
    public boolean change(String id, int start, int end) {
        return change(id, start, Side.BEFORE, end, Side.BEFORE);
    }

    /** Moves an interval to places with sides, and returns whether it exists. */
    public boolean change(String id, int start, Side startSide, int end, Side endSide) {
        requireEnds(start, startSide, end, endSide);
        return change(new IntervalEdit(IntervalEdit.Kind.CHANGE, label, id, new IntervalEdit.Endpoint(start, startSide),
                new IntervalEdit.Endpoint(end, endSide), JsonObject.EMPTY));
    }

    /** Sets properties of an interval, and returns whether it exists. The value null deletes a property. */
    public boolean change(String id, JsonObject properties) {
        if (properties.has(IntervalEdit.ID) || properties.has(IntervalEdit.LABELS)) {
            throw new IllegalArgumentException("intervalId and referenceRangeLabels cannot be changed");
        }
        return change(new IntervalEdit(IntervalEdit.Kind.CHANGE, label, id, null, null, properties));
    }

    /** Deletes an interval, and returns whether it existed. */
    public boolean removeIntervalById(String id) {
        SequenceInterval interval = getIntervalById(id);
        return interval != null && change(IntervalEdit.delete(label, interval));
    }

    private boolean change(IntervalEdit edit) {
        if (getIntervalById(edit.id()) == null) {
            return false;
        }
        string.edit(edit);
        return true;
    }

    private void requireEnds(int start, Side startSide, int end, Side endSide) {
        if (startSide != Side.BEFORE || endSide != Side.BEFORE) {
            string.require(WriteOption.INTERVAL_STICKINESS);
        }
        SharedString.requireUnits(start, end, string.getLength());
    }
}
