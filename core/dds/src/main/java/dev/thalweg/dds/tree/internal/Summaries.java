package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.internal.DocumentIds;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import org.jspecify.annotations.Nullable;

/**
 * Loads a tree from a summary, knows what could not be read of it, and decides when the tree can be summarized or forget
 * its commits. {@link TreeSummary} is the format.
 */
final class Summaries {
    /** The sequence number up to which the commits of the summary could not be read. */
    int unreadUntil;
    /** Why they could not. */
    String unread = "";
    /** False if not even the state in the summary could be read. */
    boolean readable = true;

    /** See {@link TreeKernel#load}. */
    static TreeKernel load(SummaryNode.Tree summary, DocumentIds ids) throws ProtocolException {
        TreeKernel kernel = new TreeKernel(ids);
        TreeSummary reader = new TreeSummary(kernel.timeline);
        reader.readState(summary);
        JsonObject history = JsonObject.EMPTY;
        try {
            history = TreeSummary.history(summary);
            reader.readHistory(history);
        } catch (ProtocolException | IllegalStateException e) {
            // The state is still right, and the commits only matter for operations that are concurrent to them.
            kernel = new TreeKernel(ids);
            new TreeSummary(kernel.timeline).readState(summary);
            kernel.summaries.unreadUntil = TreeSummary.lastSequenceNumber(history);
            kernel.summaries.unread = "the commits in the summary of the tree cannot be read: " + e.getMessage();
        }
        return kernel;
    }

    /** Records that nothing could be read. */
    void setUnreadable(String message) {
        readable = false;
        unreadUntil = Commit.NEVER;
        unread = message;
    }

    void requireEditable() {
        if (unreadUntil == Commit.NEVER) {
            throw new IllegalStateException(unread);
        }
    }

    /** Returns why the tree cannot be summarized yet, or null. */
    @Nullable
    String obstacle(Timeline timeline) {
        if (timeline.minimum < unreadUntil) {
            return unread;
        }
        return new TreeSummary(timeline).complete() ? null
                : "concurrent moves have put nodes into each other, and not all clients have seen that yet";
    }

    /** Returns whether there are commits, and the next summary has none of them. */
    boolean forgetsCommits(Timeline timeline, int minimum) {
        // Writing the summary trims the trunk.
        return timeline.start() < timeline.end() && timeline.after(minimum) == timeline.end() && unreadUntil <= minimum;
    }
}
