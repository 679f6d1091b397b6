package dev.thalweg.dds.string;

import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.dds.sequence.internal.View;
import dev.thalweg.json.JsonObject;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;

/** The earlier view of a string. Only properties can contain handles. */
final class EarlierString implements EarlierView {
    private final StringKernel kernel;
    private final int sequenceNumber;
    private final List<JsonObject> erased = new ArrayList<>(0);

    EarlierString(StringKernel kernel, int sequenceNumber) {
        this.kernel = kernel;
        this.sequenceNumber = sequenceNumber;
        kernel.events.erased = erased;
    }

    @Override
    public void findErased(Erased found) {
        erased.forEach(properties -> found.accept(properties, null));
    }

    @Override
    public SummaryNode.Tree summarize() {
        StringKernel copy = new StringKernel();
        kernel.sequence().positions().forEach(View.shownAt(sequenceNumber - 1), run -> {
            Object content = run.content() instanceof String text
                    ? text.substring(run.start(), run.start() + run.length()) : run.content();
            copy.detached(new StringOperation(
                    List.of(new SequenceEdit.Insert(copy.sequence().length(), content, run.length(), run.properties())),
                    null));
        });
        // Intervals know only their present positions.
        if (kernel.lastRemote < sequenceNumber) {
            for (String label : kernel.intervals().labels()) {
                for (SequenceInterval interval : kernel.intervals().all(label)) {
                    copy.detached(new StringOperation(List.of(), new IntervalEdit(IntervalEdit.Kind.ADD, label,
                            interval.id(), new IntervalEdit.Endpoint(interval.start(), interval.startSide()),
                            new IntervalEdit.Endpoint(interval.end(), interval.endSide()), interval.properties())));
                }
            }
        }
        return copy.summarize();
    }

    @Override
    public void close() {
        kernel.events.erased = null;
    }
}
