package dev.thalweg.dds.string;

import dev.thalweg.dds.sequence.internal.OrderedEvents;
import dev.thalweg.dds.sequence.internal.Properties;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.SequenceObserver;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects the changes of a string and turns them into events. */
final class EventQueue extends OrderedEvents<StringEvent> implements SequenceObserver {
    private List<StringEdit> edits = new ArrayList<>(0);
    /** Receives each change of the content at once, also while events wait. */
    Consumer<StringEvent.SequenceDelta> recorder = delta -> {};
    /** If it is not null, it receives the properties that are removed or replaced. */
    @Nullable
    List<JsonObject> erased;

    @Override
    public void inserted(int position, Run run) {
        edits.add(new StringEdit.Insert(position, StringCodec.segment(run, 0, run.length())));
    }

    @Override
    public void removed(int position, Run run) {
        erase(run.properties());
        int length = run.length();
        int last = edits.size() - 1;
        if (last >= 0 && edits.get(last) instanceof StringEdit.Remove remove && remove.start() == position) {
            edits.set(last, new StringEdit.Remove(position, remove.end() + length));
        } else {
            edits.add(new StringEdit.Remove(position, position + length));
        }
    }

    @Override
    public void annotated(int position, Run run, JsonObject previous) {
        if (erased != null) {
            erase(Properties.difference(run.properties(), previous));
        }
        JsonObject values = Properties.difference(previous, run.properties());
        int last = edits.size() - 1;
        if (last >= 0 && edits.get(last) instanceof StringEdit.Annotate annotate && annotate.end() == position
                && annotate.properties().equals(values)) {
            edits.set(last, new StringEdit.Annotate(annotate.start(), position + run.length(), values));
        } else if (values.size() > 0) {
            edits.add(new StringEdit.Annotate(position, position + run.length(), values));
        }
    }

    private void erase(JsonObject properties) {
        if (erased != null && properties.size() > 0) {
            erased.add(properties);
        }
    }

    void intervalChanged(String label, @Nullable SequenceInterval previous, @Nullable SequenceInterval interval,
            boolean local) {
        if (!Objects.equals(previous, interval)) {
            add(new StringEvent.IntervalChanged(label, previous, interval, local));
        }
    }

    /** Ends an operation. Returns the events for the listeners, which must be iterated once. */
    List<StringEvent> end(boolean local) {
        if (edits.size() == 1) {
            record(new StringEvent.SequenceDelta(List.of(edits.remove(0)), local));
        } else if (!edits.isEmpty()) {
            record(new StringEvent.SequenceDelta(Collections.unmodifiableList(edits), local));
            edits = new ArrayList<>(1);
        }
        return take();
    }

    private void record(StringEvent.SequenceDelta delta) {
        add(delta);
        recorder.accept(delta);
    }

    /** Forgets the changes since the last {@link #end}, which have no effect or of which nobody needs to know. */
    void discard() {
        edits.clear();
    }
}
