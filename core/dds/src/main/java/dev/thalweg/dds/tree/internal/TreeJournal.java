package dev.thalweg.dds.tree.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records how the nodes that this client shows change, for events and rules. */
public final class TreeJournal {
    /**
     * The changes since {@link #watch}.
     *
     * @param schema whether the schema has changed
     * @param root   whether the root is another one
     * @param nodes  the nodes that have other children, with the changed keys
     */
    public record Changes(boolean schema, boolean root, Map<Node, List<String>> nodes) {}

    /** Receives each journal of the forest when it ends. */
    @Nullable
    Consumer<Map<Place, @Nullable Node>> listener;
    private final TreeKernel kernel;
    private final Forest forest;
    private @Nullable StoredSchema watchedSchema;

    TreeJournal(TreeKernel kernel, Forest forest) {
        this.kernel = kernel;
        this.forest = forest;
    }

    /** Starts to record changes, unless that has been done. */
    public void watch() {
        if (forest.journal == null) {
            kernel.settle();
            forest.journal = new LinkedHashMap<>();
            watchedSchema = forest.schema;
        }
    }

    /** Stops recording changes and returns them, or null if none were being recorded. */
    public @Nullable Changes changes() {
        Map<Place, @Nullable Node> journal = forest.journal;
        if (journal == null) {
            return null;
        }
        kernel.settle();
        forest.journal = null;
        if (listener != null) {
            listener.accept(journal);
        }
        Map<Node, List<String>> nodes = Forest.changedKeys(journal);
        return new Changes(!forest.schema.equals(watchedSchema), nodes.remove(forest.top) != null, nodes);
    }
}
