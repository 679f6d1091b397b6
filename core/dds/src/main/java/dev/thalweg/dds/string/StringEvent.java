package dev.thalweg.dds.string;

import dev.thalweg.dds.ChannelEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change of a {@link SharedString}. All listeners receive the events in the order of the changes, also if one of them
 * edits the string; the string can then be ahead of the event.
 */
public sealed interface StringEvent extends ChannelEvent {
    /**
     * The content has changed by one operation or its rollback.
     *
     * @param edits what turns the previous content into the new one; never empty
     */
    record SequenceDelta(List<StringEdit> edits, boolean local) implements StringEvent {}

    /**
     * An interval was added, changed or deleted. Intervals that move with the text cause no event.
     *
     * @param label    the name of its collection
     * @param previous null if it was added
     * @param interval null if it was deleted
     */
    record IntervalChanged(String label, @Nullable SequenceInterval previous, @Nullable SequenceInterval interval,
            boolean local) implements StringEvent {}
}
