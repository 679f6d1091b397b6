package dev.thalweg.dds.sequence.internal;

import java.util.ArrayList;
import java.util.List;

/** Forgets the history before the window: removes tombstones, and joins runs that no longer differ. */
/*
 * A tombstone is needed as long as an operation can arrive whose sender still saw its units. That ends when its removal
 * leaves the window. It stays longer if this client can undo the removal, or if a copy or an undo needs it to find its
 * place. Only the leaves around the runs of expired edits are visited, so the work does not grow with the text.
 *
 * The invariant is that no view from the start of the window on changes: each has the same units at the same positions.
 * Anchors on a tombstone move to a neighbour before it is dropped.
 *
 * Ada types "ab", removes "b", and types "c". That gives the runs "a" and "c" and the tombstone "b". Bob may still send
 * an edit that counts "b". Once the minimum sequence number has passed all three edits, he cannot. Unless Ada's undo
 * stack has these edits, the next compaction drops the tombstone, and joins the runs of one leaf to "ac".
 */
final class Compaction {
    /* Joining copies text, so runs are joined only up to this length. */
    private static final int MAX_JOINED = 256;

    private final RunTree tree;
    private final Markers markers;
    private final List<Node> leaves = new ArrayList<>();

    Compaction(RunTree tree, Markers markers) {
        this.tree = tree;
        this.markers = markers;
    }

    /** Marks a set as expired and queues its runs for {@link #run}. */
    void expire(RunSet set) {
        set.expired = true;
        for (int i = 0; i < set.size(); i++) {
            Run left = set.get(i);
            Run right = left;
            queue(left);
            // The tombstones next to it may have been kept for it.
            for (int j = 0; j < LogicalOrder.REACH && (left.previous.live == 0 || right.next.live == 0); j++) {
                left = left.previous.live == 0 ? left.previous : left;
                right = right.next.live == 0 ? right.next : right;
                queue(left);
                queue(right);
            }
        }
        set.clear();
    }

    private void queue(Run run) {
        Node leaf = run.parent;
        if (leaf != null && !leaf.queued) {
            leaf.queued = true;
            leaves.add(leaf);
        }
    }

    void run() {
        for (int i = 0; i < leaves.size(); i++) {
            Node leaf = leaves.get(i);
            leaf.queued = false;
            while (leaf != null && leaf.count > 0) {
                dropTombstones(leaf);
                joinRuns(leaf);
                leaf = tree.rebalance(leaf);
            }
        }
        leaves.clear();
    }

    private void dropTombstones(Node leaf) {
        for (int i = 0; i < leaf.count; i++) {
            Run run = (Run) leaf.items[i];
            Run copy = run.copy;
            if (copy != null && !copy.pending() && run.original == null && expired(run)) {
                run.copy = null;
                copy.original = null;
                queue(copy);
            }
        }
        for (int i = 0; i < leaf.count; i++) {
            Run run = (Run) leaf.items[i];
            if (run.anchors != null && obsolete(run)) {
                moveAnchors(run);
            }
        }
        int kept = 0;
        int dropped = 0;
        for (int i = 0; i < leaf.count; i++) {
            Run run = (Run) leaf.items[i];
            if (obsolete(run)) {
                dropped += run.sequenced;
                run.parent = null;
                LogicalOrder.unlink(run);
                markers.remove(run);
                if (run.name != null) {
                    tree.named.remove(run.name);
                }
                Units.removed(run);
            } else {
                forgetExpired(run);
                keep(leaf, kept++, run);
            }
        }
        leaf.truncate(kept);
        leaf.grow(0, 0, -dropped, null);
    }

    /* Avoids writing references that do not change, which is work for the garbage collector. */
    private static void keep(Node leaf, int index, Run run) {
        if (run.index != index) {
            leaf.set(index, run);
        }
    }

    private static boolean obsolete(Run run) {
        return run.original == null && run.copy == null && expired(run)
                && (run.name == null || !LogicalOrder.isNeeded(run));
    }

    private static boolean expired(Run run) {
        Stamp removal = run.firstRemoval();
        return removal != null && removal.expired && run.insertion.expired && Tracked.current(run.tags) == null
                && !Units.isNeeded(run);
    }

    /** Moves the anchors of a run that is about to leave the tree to its neighbours. */
    static void moveAnchors(Run run) {
        List<Anchor> anchors = run.takeAnchors();
        for (Anchor anchor : anchors) {
            // Both ends of a pending interval have passed each other for good only on runs that cannot move any more.
            boolean emptied = false;
            for (int i = 0; anchor.owner != null && run.pending() && i < anchors.size(); i++) {
                emptied |= anchors.get(i) != anchor && anchors.get(i).owner == anchor.owner;
            }
            Run to = RunTree.adjacent(run, anchor.forward);
            while (to != null && (emptied ? to.live == 0 : obsolete(to))) {
                to = RunTree.adjacent(to, anchor.forward);
            }
            anchor.moveOn(to);
        }
    }

    private static void forgetExpired(Run run) {
        if (run.insertion != Stamp.OLD && run.insertion.expired) {
            run.insertion = Stamp.OLD;
        }
        if (run.annotations != null) {
            run.annotations = Link.filter(run.annotations, stamp -> !stamp.expired);
            if (run.annotations == null) {
                run.oldProperties = run.properties;
                run.sequencedProperties = run.properties;
            }
        }
        if (run.tags != null) {
            run.tags = Tracked.current(run.tags);
        }
    }

    private static void joinRuns(Node leaf) {
        int kept = 0;
        int from = 0;
        while (from < leaf.count) {
            Run first = (Run) leaf.items[from];
            int length = first.length;
            int to = from + 1;
            for (; to < leaf.count; to++) {
                Run next = (Run) leaf.items[to];
                if (length + next.length > MAX_JOINED || !plainText(first) || !plainText(next)
                        || next.previous != leaf.items[to - 1] || !first.properties.equals(next.properties)) {
                    break;
                }
                length += next.length;
            }
            if (to > from + 1) {
                join(leaf, from, to, length);
            }
            keep(leaf, kept++, first);
            from = to;
        }
        leaf.truncate(kept);
    }

    private static boolean plainText(Run run) {
        return run.insertion == Stamp.OLD && run.removals == null && run.annotations == null && run.tags == null
                && run.original == null && run.copy == null && run.content instanceof String && !run.isCrowded();
    }

    private static void join(Node leaf, int from, int to, int length) {
        Run first = (Run) leaf.items[from];
        char[] text = new char[length];
        int at = 0;
        for (int i = from; i < to; i++) {
            Run run = (Run) leaf.items[i];
            ((String) run.content).getChars(run.start, run.start + run.length, text, at);
            if (run != first) {
                LogicalOrder.unlink(run);
                run.parent = null;
                if (run.anchors != null) {
                    for (Anchor anchor : run.takeAnchors()) {
                        anchor.attach(first, at + anchor.offset);
                    }
                }
            }
            at += run.length;
        }
        first.content = new String(text);
        first.start = 0;
        first.length = length;
        first.recount();
    }
}
