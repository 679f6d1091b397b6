package dev.thalweg.dds.tree;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelHost;
import dev.thalweg.dds.internal.PostponingHost;
import dev.thalweg.dds.tree.internal.Node;
import dev.thalweg.dds.tree.internal.TreeJournal;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.ThrowableCollector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Notifies the listeners of a tree and of its nodes. Changes are only recorded while there are listeners. */
final class TreeEvents {
    /** The maximum number of commits that are reverted or applied again to notify listeners after a single message. */
    private static final int MAX_CONCURRENT = 32;

    private final SharedTree tree;
    private int nodeListeners;
    private boolean scheduled;
    /* Whether the events of earlier messages wait for the last one that is processed together with them. */
    private boolean postponed;

    TreeEvents(SharedTree tree) {
        this.tree = tree;
    }

    /** Counts a listener of a node until its subscription is cancelled. */
    Subscription counted(Subscription subscription) {
        nodeListeners++;
        boolean[] cancelled = {false};
        return () -> {
            if (!cancelled[0]) {
                cancelled[0] = true;
                nodeListeners--;
                subscription.cancel();
            }
        };
    }

    /** Called before the tree changes. */
    void watch() {
        if (nodeListeners > 0 || tree.subscribed()) {
            tree.kernel.journal.watch();
        }
    }

    /** Returns whether {@link #afterMessage} has yet to be scheduled for the current message. */
    boolean schedule() {
        boolean first = !scheduled;
        scheduled = true;
        return first;
    }

    /** Called before an edit. A listener of the container can make one before the events of a message are due. */
    void beforeEdit() {
        if (scheduled || postponed) {
            postponed = false;
            tell(false, null);
        }
        watch();
    }

    void afterEdit(@Nullable TreeCommit commit) {
        ChannelHost host = ChannelDriver.host(tree);
        try {
            if (host == null) {
                tell(true, commit);
            } else {
                // The listeners of nodes are not those of the channel.
                host.notifyOfEdit(() -> tell(true, commit));
            }
        } finally {
            if (scheduled) {
                watch();
            }
        }
    }

    void afterMessage() {
        scheduled = false;
        if (tree.kernel.concurrent() <= MAX_CONCURRENT || !(ChannelDriver.host(tree) instanceof PostponingHost host)) {
            tellRemote();
        } else if (!postponed) {
            postponed = true;
            host.afterMessages(this::afterMessages);
        }
    }

    /** Delivers the postponed events, if there are any. */
    void afterMessages() {
        if (postponed) {
            postponed = false;
            tellRemote();
        }
    }

    private void tellRemote() {
        tree.kernel.tidy();
        tell(false, null);
    }

    private void tell(boolean local, @Nullable TreeCommit commit) {
        TreeJournal.Changes changes = tree.kernel.journal.changes();
        if (changes == null && commit == null) {
            return;
        }
        List<TreeEvent> events = new ArrayList<>();
        if (commit != null) {
            events.add(new TreeEvent.Committed(commit));
        }
        if (changes != null) {
            collect(changes, local, events);
        }
        try {
            ThrowableCollector.forEach(events, this::tell);
        } finally {
            if (commit != null) {
                commit.announced();
            }
        }
    }

    private void collect(TreeJournal.Changes changes, boolean local, List<TreeEvent> events) {
        if (changes.schema()) {
            events.add(new TreeEvent.SchemaChanged(local));
        }
        if (changes.root()) {
            events.add(new TreeEvent.RootChanged(local));
        }
        List<TreeEvent> subtrees = new ArrayList<>();
        Set<Node> seen = new HashSet<>();
        changes.nodes().forEach((node, keys) -> {
            if (node.wrapper != null || tree.subscribed()) {
                Collections.sort(keys);
                events.add(new TreeEvent.NodeChanged(tree.wrap(node), List.copyOf(keys), local));
            }
            for (Node each = node; nodeListeners > 0 && each != null && seen.add(each); each = each.parent()) {
                if (each.wrapper != null && each.wrapper.subtreeListeners != null) {
                    subtrees.add(new TreeEvent.SubtreeChanged(each.wrapper, local));
                }
            }
        });
        events.addAll(subtrees);
    }

    private void tell(TreeEvent event) {
        if (event instanceof TreeEvent.SubtreeChanged changed) {
            if (changed.node().subtreeListeners != null) {
                changed.node().subtreeListeners.tell(changed);
            }
            return;
        }
        try {
            if (event instanceof TreeEvent.NodeChanged changed && changed.node().nodeListeners != null) {
                changed.node().nodeListeners.tell(changed);
            }
        } finally {
            tree.announce(List.of(event));
        }
    }
}
