package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;

/** The earlier view of a tree. The timeline has all that is necessary. */
final class EarlierTree implements EarlierView {
    private final TreeKernel kernel;
    private final Timeline timeline;
    private final int sequenceNumber;

    EarlierTree(TreeKernel kernel, Timeline timeline, int sequenceNumber) {
        this.kernel = kernel;
        this.timeline = timeline;
        this.sequenceNumber = sequenceNumber;
    }

    /* Applying the pending commits for each message would be slow. Removals finds what they put into removed nodes. */
    @Override
    public void findErased(Erased found) {
        kernel.showTrunk();
        Removals removals = new Removals(kernel, timeline);
        List<Node> open = new ArrayList<>();
        for (int i = timeline.after(sequenceNumber - 1); i < timeline.end(); i++) {
            Commit commit = timeline.get(i);
            open.addAll(removals.movedIntoPendingRemoval(commit));
            for (Name name : commit.revision.names()) {
                if (name.tree != null) {
                    open.add(name.tree);
                }
            }
            open.addAll(removals.movedIntoRemoved(commit));
        }
        while (!open.isEmpty()) {
            Node node = open.remove(open.size() - 1);
            JsonValue value = node.value();
            if (value == null) {
                open.addAll(node.children());
            } else {
                found.accept(value, null);
            }
        }
    }

    @Override
    public SummaryNode.Tree summarize() {
        kernel.showTrunk();
        timeline.showOwn(sequenceNumber - 1);
        boolean cycle = false;
        for (Commit commit : timeline.pending) {
            cycle |= !commit.movesInCycle().isEmpty();
        }
        if (cycle) {
            // A move that is about to be returned would hide the user's work in both branches.
            timeline.showTrunk(timeline.after(sequenceNumber - 1));
            for (Commit commit : timeline.pending) {
                timeline.push(commit, sequenceNumber - 1);
                if (!commit.movesInCycle().isEmpty()) {
                    timeline.pop();
                }
            }
        }
        return new TreeSummary(timeline).writeView();
    }
}
