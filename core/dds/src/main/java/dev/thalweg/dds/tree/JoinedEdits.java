package dev.thalweg.dds.tree;

import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.JoiningHost;
import dev.thalweg.dds.tree.internal.Commit;
import dev.thalweg.dds.tree.internal.Editor;
import dev.thalweg.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * Makes one commit of the consecutive edits in a transaction of the container. A commit has a revision, an envelope and a table of
 * shapes, which cost far more than a small edit. Each edit is still checked, applied and announced by itself.
 */
final class JoinedEdits {
    private final SharedTree tree;

    JoinedEdits(SharedTree tree) {
        this.tree = tree;
    }

    /** Makes edits, and returns the commit if they are its first ones. */
    @Nullable
    Commit edit(Listener<Editor> edits) {
        // Marks and a context hold for a whole commit.
        if (!(ChannelDriver.host(tree) instanceof JoiningHost host) || ChannelDriver.marks(tree).size() > 0
                || !ChannelDriver.currentEdit(tree).context().equals(EditContext.ORDINARY) || !tree.kernel.mayJoin()
                || !tree.kernel.isOpen() && !host.mayHoldBack()) {
            return tree.kernel.edit(edits);
        }
        Commit opened = tree.kernel.join(edits);
        if (opened != null) {
            host.holdBack(this::submit);
        }
        return opened;
    }

    /* The present marks and context are those of the edit that ends the commit. */
    private boolean submit() {
        if (tree.kernel.editing()) {
            return false;
        }
        JsonObject marks = ChannelDriver.mark(tree, JsonObject.EMPTY);
        try {
            var _ = ChannelDriver.currentEdit(tree).with(EditContext.ORDINARY, tree.kernel::close);
        } finally {
            var _ = ChannelDriver.mark(tree, marks);
        }
        return true;
    }
}
