package dev.thalweg.dds.tree.internal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The commits that concurrent ones can still depend on, and the views of the tree that they give.
 *
 * <p>The trunk has the sequenced commits. A client's view is the trunk up to its reference sequence number, followed by
 * its own later commits. There is only one {@link Forest}. It goes from one view to another by reverting commits and
 * applying others, which takes time in proportion to the concurrent commits, and none if there are none. It stays in a
 * view until another one is needed.
 */
/*
 * The invariant is that the forest has the trunk before `applied`, and on top of that the commits of `overlay`. Each
 * applied commit has a log of what it has changed, and commits are reverted only in the opposite order. So no caller
 * may assume a view: it asks for the one that it needs, which costs nothing if the forest shows it already.
 *
 * The tree is [["a"], []]. Ada moves the first list into the second, and her commit is pending. Then Bob's commit
 * arrives, which adds "b" to the list at the index 0. In Ada's view, that index now means the other list. So `show`
 * reverts her commit, and Bob's is read in the state that he saw, where the index becomes the node ["a"]. `receive`
 * adds it to the trunk. `showOwn` then applies Ada's commit again, which moves the same node, and she sees [[["a",
 * "b"]]].
 */
final class Timeline {
    final Forest forest;
    final Revisions revisions;
    /** This client's unacknowledged commits, oldest first. */
    final ArrayDeque<Commit> pending = new ArrayDeque<>();
    /**
     * Whether a pending commit may be {@linkplain Commit#fragile fragile}. Without it, only a change of the schema
     * makes {@link #receive} look at the pending commits. That method clears it when it finds that each fragile one has
     * been overtaken or dropped.
     */
    boolean fragilePending;
    /** Whether a pending commit has been dropped, so that {@link Repetition} must look for it. That class clears it. */
    boolean pendingDropped;
    /** Includes the nodes into which pending commits put content, or null if they have to be found again. */
    @Nullable
    Set<Node> written;
    /** The nodes that the pending commits remove. Valid unless {@link #written} is null. */
    final Set<Node> detaching = new HashSet<>();
    /** Has applied the {@link InitialContent} on top of this client's view, or null if that is not shown. */
    @Nullable
    Editor initial;
    int minimum;
    /** The sequence number of the last commit that another client made. */
    int lastRemote;
    /** Counts how often the view was given up for a part of the trunk. */
    int resets;
    /** Counts the commits that were applied to show a view. */
    int applications;
    /* The trunk. Indexes count all commits ever added; the list begins at `offset`, and the trunk at `start`. */
    private List<Commit> trunk = new ArrayList<>();
    private int offset;
    private int start;
    /* The forest has the trunk before `applied`, and then `overlay`: the viewer's commits before `scanned`. */
    private int applied;
    private final ArrayDeque<Commit> overlay = new ArrayDeque<>();
    private @Nullable Session viewer;
    /* Whether it is this client's view, with its pending commits. */
    private boolean own;
    private int scanned;
    private int lastSchemaChange = -1;

    Timeline(Forest forest, Revisions revisions) {
        this.forest = forest;
        this.revisions = revisions;
    }

    int start() {
        return start;
    }

    int end() {
        return offset + trunk.size();
    }

    Commit get(int index) {
        return trunk.get(index - offset);
    }

    /** Returns the index after the last commit up to a sequence number. */
    int after(int sequenceNumber) {
        int low = start;
        int high = end();
        if (low == high || get(high - 1).sequenceNumber <= sequenceNumber) {
            return high;
        }
        while (low < high) {
            int middle = low + high >>> 1;
            if (get(middle).sequenceNumber <= sequenceNumber) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns about how many commits separate the current view from that of this client. */
    int concurrent() {
        return end() - applied + pending.size();
    }

    /** Takes the initial content out of the view. */
    void hideInitial() {
        if (initial != null) {
            initial.finish();
            initial = null;
        }
    }

    /** Shows the trunk before an index. */
    void showTrunk(int index) {
        resets++;
        hideInitial();
        promote();
        while (!overlay.isEmpty()) {
            pop();
        }
        viewer = null;
        own = false;
        while (applied > index) {
            forest.revert(get(--applied).log, 0);
        }
        while (applied < index) {
            apply(get(applied), Commit.TRUNK);
            applied++;
        }
    }

    /** Shows the view of this client, which includes the pending commits. */
    void showOwn(int reference) {
        show(revisions.local(), reference, true);
    }

    /** Shows the view in which a session has written its next operation. */
    void show(Session session, int reference) {
        show(session, reference, false);
    }

    private void show(Session session, int reference, boolean local) {
        hideInitial();
        int base = after(reference);
        promote();
        boolean same = session == viewer && local == own && applied >= base && onlyBy(session, base, applied);
        if (!same) {
            if (onlyBy(session, base, end())) {
                base = end();
            }
            showTrunk(base);
            viewer = session;
            own = local;
            scanned = base;
        }
        for (scanned = Math.max(scanned, applied); scanned < end(); scanned++) {
            Commit commit = get(scanned);
            if (local ? commit.local : commit.revision.session == session) {
                push(commit, reference);
            }
        }
        if (local && !same) {
            for (Commit commit : pending) {
                push(commit, reference);
            }
        }
    }

    /** Applies a commit on top of the current view. */
    void push(Commit commit, int reference) {
        apply(commit, reference);
        overlay.addLast(commit);
    }

    /** Gives a commit whose changes are about to be applied one by one the next position. */
    void begin(Commit commit) {
        hideInitial();
        commit.revision.order = applied + overlay.size() + 1;
    }

    /** Adds a commit whose changes have been applied to the current view. */
    void pushed(Commit commit) {
        commit.applied = commit.changes;
        overlay.addLast(commit);
    }

    /** Takes back the last {@link #push}. */
    void pop() {
        forest.revert(overlay.removeLast().log, 0);
    }

    /** Removes the newest pending commit. */
    void rollback() {
        Commit commit = pending.removeLast();
        if (overlay.peekLast() == commit) {
            pop();
        }
    }

    /** Removes a pending commit that the current view does not have. */
    void remove(Commit commit) {
        ArrayDeque<Commit> older = new ArrayDeque<>();
        for (Commit each = pending.removeFirst(); each != commit; each = pending.removeFirst()) {
            older.addFirst(each);
        }
        older.forEach(pending::addFirst);
    }

    /** Returns the newest commit in the current view that is not in its part of the trunk. */
    @Nullable
    Commit newest() {
        Commit commit = overlay.peekLast();
        return commit != null || applied == start || get(applied - 1).revision.session != viewer ? commit
                : get(applied - 1);
    }

    /** Adds the oldest pending commit to the trunk. */
    void acknowledge(int sequenceNumber) {
        Commit commit = pending.removeFirst();
        commit.origins = Collections.emptyMap();
        add(commit, sequenceNumber);
        if (pending.isEmpty()) {
            written = null;
        }
        if (own) {
            scanned = end();
        }
    }

    /** Adds another client's commit, which is on top of its view, to the trunk. */
    void receive(Commit commit, int sequenceNumber) {
        findConflicts(commit, end());
        add(commit, sequenceNumber);
        scanned = end();
        lastRemote = sequenceNumber;
        if (lastSchemaChange == sequenceNumber || fragilePending) {
            fragilePending = false;
            for (Commit each : pending) {
                each.overtakenBy(commit);
                pendingDropped |= each.droppedAt != Commit.NEVER;
                fragilePending |= each.fragile() && each.droppedAt == Commit.NEVER && each.overtakenAt == Commit.NEVER;
            }
        }
    }

    /** Tells a commit about the concurrent ones before an index, if they can matter. */
    void findConflicts(Commit commit, int end) {
        int from = after(commit.reference);
        if ((lastSchemaChange > commit.reference || commit.fragile()) && !onlyBy(commit.revision.session, from, end)) {
            for (int i = from; i < end; i++) {
                if (get(i).revision.session != commit.revision.session) {
                    commit.overtakenBy(get(i));
                }
            }
        }
    }

    /** Adds a commit to the trunk without applying it. */
    void add(Commit commit, int sequenceNumber) {
        commit.sequenceNumber = sequenceNumber;
        commit.revision.sequenced = true;
        commit.operation = null;
        commit.reverts = null;
        Commit last = end() > start ? get(end() - 1) : null;
        commit.runStart = last != null && last.revision.session == commit.revision.session ? last.runStart : end();
        trunk.add(commit);
        if (Commit.changesSchema(commit.changesAt(Commit.TRUNK))) {
            lastSchemaChange = sequenceNumber;
        }
    }

    /** Forgets the applied commits that every client has seen. */
    void trim() {
        promote();
        while (start < applied && get(start).sequenceNumber <= minimum) {
            Commit commit = get(start++);
            // Later commits and undo stacks may still refer to it.
            commit.previous = null;
            commit.previousSchema = null;
        }
        if (start - offset > 8 + trunk.size() / 2 || (start > offset && start == end())) {
            List<Commit> rest = new ArrayList<>();
            for (int i = start; i < end(); i++) {
                rest.add(get(i));
            }
            trunk = rest;
            offset = start;
        }
    }

    /** Forgets the whole trunk, so that sequence numbers can begin again. */
    void restart() {
        showTrunk(end());
        minimum = Commit.TRUNK;
        trim();
        minimum = 0;
        lastRemote = 0;
        lastSchemaChange = -1;
    }

    /* Commits of the overlay that directly follow the applied part of the trunk become a part of it. */
    private void promote() {
        while (applied < end() && overlay.peekFirst() == get(applied)) {
            Commit commit = get(applied);
            List<Change> effect = commit.changesAt(Commit.TRUNK);
            if (!commit.applied.equals(effect)) {
                return;
            }
            overlay.removeFirst();
            applied++;
        }
    }

    private boolean onlyBy(Session session, int from, int end) {
        return from >= end || (get(end - 1).revision.session == session && get(end - 1).runStart <= from);
    }

    private void apply(Commit commit, int reference) {
        applications++;
        begin(commit);
        List<Change> changes = commit.changesAt(reference);
        commit.applied = changes;
        boolean overtaken = commit.overtakenAt <= reference;
        for (int i = 0; i < changes.size(); i++) {
            forest.apply(changes.get(i), overtaken, commit.log);
        }
    }
}
