package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Effects;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of units with properties that several clients edit. A unit is a UTF-16 code unit, a marker or anything
 * else that counts as one position.
 *
 * <p>An edit is read in the {@link View} of its sender. An insertion goes directly behind the unit that was before it
 * in that view, and removals and annotations affect the units that the sender saw. This client's pending edits are in
 * the same list, with stamps behind all sequenced ones. When one is acknowledged, it is read like any other edit, so
 * that the sequenced state depends only on the log.
 */
/*
 * There is one list of runs for all states. Each run has the stamps of the edits that have inserted and removed it, and
 * a view is a filter on these stamps. So no operation is transformed: its positions are counted among the runs that its
 * sender saw. The invariant is that all clients have the units of the sequenced state in the same order, whatever they
 * have pending.
 *
 * The text is "[]". Ada inserts "one" at 1, and Bob concurrently inserts "two " at 1. Ada's edit is sequenced first.
 *
 * Ada's client reads Bob's edit in a view without "one". There, the unit before it is "[", so it goes directly behind
 * that, and the text is "[two one]". Bob's client receives Ada's edit while "two " is pending behind "[". His insertion
 * will be sequenced later, and will then go directly behind "[" for everybody. So `place` puts "one" behind it, and he
 * has "[two one]", too.
 */
public final class Sequence {
    /** The usual size of the tree's nodes. */
    public static final int NODE_CAPACITY = 16;

    /* Compaction waits for this much garbage, because it costs about the same for one edit in a leaf as for many. */
    private static final int MAX_GARBAGE = 64;

    final RunTree tree;
    final LogicalOrder order = new LogicalOrder(this);
    final Window window = new Window();
    final Obliterations obliterations = new Obliterations();
    final Markers markers = new Markers();
    /** The units that undos and restores have brought back. */
    public final Copies copies = new Copies(this);
    final Compaction compaction;
    final ArrayDeque<Stamp> pending = new ArrayDeque<>();
    /** The number of edits that were sent for the pending stamps. */
    int pendingSent;
    /** The number of pending edits that were rolled back while later ones stayed. */
    int withdrawals;
    /** The sender of this client's newest acknowledged edit. */
    Sender self = Stamp.NOBODY;
    /** The newest sequence number and the order of the newest pending stamp at {@link Reordering#mark}. */
    int markedAt;
    int markedOrder;
    /** Set by a service while it checks a batch. */
    public @Nullable Inspector inspector;
    /** Set by a service while it applies an operation that may be late. */
    public @Nullable Effects effects;
    /** Gives properties the present name of this client's user. It returns its argument if nothing changes. */
    public UnaryOperator<JsonObject> rename = properties -> properties;
    /** Called when a pending obliterate hides the insertion of another client. */
    public Runnable hiddenInsertion = () -> {};
    SequenceObserver observer;
    /**
     * Whether the observer is not told of changes, because they cancel out. A {@link Reconciliation} sets it while it
     * replaces one copy, and clears it afterwards.
     */
    boolean muted;
    private final Positions positions = new Positions(this);
    private final Selection selection;
    private final Acknowledgements acknowledgements;

    /** Creates an empty sequence whose tree has nodes of a given size, at least 4. Tests use small ones. */
    public Sequence(SequenceObserver observer, int nodeCapacity) {
        this.observer = observer;
        tree = new RunTree(nodeCapacity);
        compaction = new Compaction(tree, markers);
        selection = new Selection(this, tree);
        acknowledgements = new Acknowledgements(this, tree, selection);
    }

    /** Adds an observer, which is notified after the others. */
    public void observe(SequenceObserver second) {
        SequenceObserver first = observer;
        observer = new SequenceObserver() {
            @Override
            public void inserted(int position, Run run) {
                first.inserted(position, run);
                second.inserted(position, run);
            }

            @Override
            public void removed(int position, Run run) {
                first.removed(position, run);
                second.removed(position, run);
            }

            @Override
            public void annotated(int position, Run run, JsonObject previous) {
                first.annotated(position, run, previous);
                second.annotated(position, run, previous);
            }
        };
    }

    /** Returns the number of shown units. */
    public int length() {
        return tree.root.shown;
    }

    /** Returns the functions for reading and for anchors. */
    public Positions positions() {
        return positions;
    }

    /** Returns the view in which an operation was made. */
    public View view(String clientId, int reference) {
        return new View(window.senderWithEdits(clientId), reference, false, Integer.MAX_VALUE);
    }

    /**
     * Applies a valid edit of this client and returns its pending stamp.
     *
     * @param edit    null for an operation that refers to positions but does not change the sequence
     * @param tracked receives the runs that the edit changes
     */
    public Stamp local(@Nullable SequenceEdit edit, int reference, @Nullable Tracked tracked) {
        Stamp stamp = new Stamp(edit, reference);
        Stamp previous = pending.peekLast();
        stamp.order = previous == null ? Stamp.FIRST_PENDING : previous.order + 1;
        pending.addLast(stamp);
        pendingSent += stamp.sentCount();
        if (tracked != null) {
            tracked.stamp = stamp;
            stamp.tracked = tracked;
        }
        if (edit instanceof SequenceEdit.Insert insert) {
            Run left = selection.unitBefore(insert.position(), null);
            Run run = newRun(insert, stamp);
            tree.insertAfter(left, run, stamp);
            observer.inserted(insert.position(), run);
            if (tracked != null) {
                tracked.tag(run, run.properties);
            }
            copies.inserted(run, insert.original(), left);
        } else if (edit != null) {
            selection.select(List.of(edit), null, stamp);
            for (int i = 0; i < selection.runs.size(); i++) {
                Run run = selection.runs.get(i);
                JsonObject before = run.properties;
                stamp(run, stamp);
                if (tracked != null) {
                    tracked.tag(run, before);
                }
            }
            selection.runs.clear();
        }
        return stamp;
    }

    /**
     * Applies an edit of another client.
     *
     * @throws IllegalArgumentException if an insertion or obliterate is outside its sender's view
     */
    public void remote(SequenceEdit edit, String clientId, int reference, int sequenceNumber) {
        remote(edit, clientId, reference, sequenceNumber, null);
    }

    /**
     * Does the same for an edit that this client may revert like one of its own.
     *
     * @param tracked receives the shown runs that the edit changes
     */
    public void remote(SequenceEdit edit, String clientId, int reference, int sequenceNumber,
            @Nullable Tracked tracked) {
        Sender sender = window.sender(clientId);
        View view = new View(sender, reference, false, Integer.MAX_VALUE);
        Stamp stamp = new Stamp(edit, reference);
        if (edit instanceof SequenceEdit.Insert insert) {
            Run left = selection.unitBefore(insert.position(), view);
            inspect(edit);
            window.add(stamp, sender, reference, sequenceNumber);
            Run run = newRun(insert, stamp);
            place(run, left);
            window.keep(left, sequenceNumber);
            if (!obliterations.isEmpty()) {
                obliterateInserted(run, stamp);
                for (Stamp around : obliterations.pendingAround(run, Integer.MAX_VALUE)) {
                    link(run, around);
                    hiddenInsertion.run();
                }
                RunTree.update(run, stamp);
            }
            if (run.shown > 0) {
                observer.inserted(RunTree.shownBefore(run), run);
            }
            if (tracked != null) {
                tracked.tag(run, run.properties);
            }
            copies.inserted(run, insert.original(), left);
            for (int i = 0; i < stamp.size(); i++) {
                order.sequenced(stamp.get(i));
            }
            return;
        }
        stamp.sequenceNumber = sequenceNumber;
        selection.select(List.of(edit), view, stamp);
        inspect(edit);
        window.add(stamp, sender, reference, sequenceNumber);
        for (int i = 0; i < selection.runs.size(); i++) {
            Run run = selection.runs.get(i);
            JsonObject before = run.properties;
            Tracked recording = run.shown > 0 ? tracked : null;
            if (!(edit instanceof SequenceEdit.Annotate) && run.removedAt() == Stamp.PENDING) {
                run.removedByOthers |= recording == null;
                copies.removing(run);
            }
            stamp(run, stamp);
            if (recording != null) {
                recording.tag(run, before);
            }
        }
        selection.finish(stamp);
    }

    private void inspect(SequenceEdit edit) {
        if (effects != null) {
            for (JsonValue value : NestedValues.erasedBy(edit, selection.runs)) {
                effects.replaces(value, value);
            }
        }
        if (inspector != null) {
            inspector.inspect(edit, selection.runs);
        }
    }

    /**
     * Applies this client's oldest pending edit as sequenced. What is shown changes only if other clients read the edit
     * differently from how it was meant, which concurrent obliterates can cause.
     */
    public void acknowledge(Stamp stamp, String clientId, int reference, int sequenceNumber) {
        if (pending.pollFirst() != stamp) {
            throw new IllegalStateException("edit " + sequenceNumber + " is not the oldest pending one");
        }
        stamp.tracked = null;
        stamp.original = null;
        stamp.reverted = null;
        dropAbandoned();
        pendingSent -= stamp.sentCount();
        if (stamp.edit != null) {
            self = window.sender(clientId);
            acknowledgements.apply(stamp, reference, sequenceNumber);
        }
    }

    /** Returns this client's newest pending edit, or null if there is none. */
    public @Nullable Stamp newestPending() {
        return pending.peekLast();
    }

    /** Returns the pending edit before one that is pending, or null if it is the oldest. */
    public @Nullable Stamp pendingBefore(Stamp stamp) {
        Stamp before = null;
        for (Stamp each : pending) {
            if (each == stamp) {
                break;
            }
            before = each;
        }
        return before;
    }

    /**
     * Removes a pending edit of this client. Later ones keep their effect on the remaining units, but their positions
     * are wrong until they are resubmitted.
     */
    public void rollback(Stamp stamp) {
        boolean typedInCopy = false;
        if (pending.peekLast() == stamp) {
            pending.removeLast();
        } else {
            ArrayDeque<Stamp> older = new ArrayDeque<>();
            for (Stamp each = pending.removeFirst(); each != stamp; each = pending.removeFirst()) {
                older.addFirst(each);
            }
            older.forEach(pending::addFirst);
            withdrawals++;
            // A resubmission may have moved later insertions before the units that return.
            copies.changed |= stamp.edit instanceof SequenceEdit.Remove;
            for (Run run : stamp.inOrder()) {
                typedInCopy |= run.insertion == stamp && run.original != null && run.next.pending();
            }
        }
        dropAbandoned();
        pendingSent -= stamp.sentCount();
        revoke(stamp);
        if (typedInCopy) {
            var _ = order.arrange();
        }
    }

    /** Returns the edits that replace a pending one after a reconnect. Called for all of them, oldest first. */
    public List<SequenceEdit> resubmit(Stamp stamp, int reference) {
        if (stamp.tracked != null) {
            stamp.tracked.renew();
        }
        copies.rewritten();
        List<SequenceEdit> edits = Rewriting.pending(this, stamp);
        pendingSent += edits.size() - stamp.sentCount();
        stamp.rewritten = edits;
        stamp.reference = reference;
        return edits;
    }

    /** Removes a pending stamp without an edit, whose operation is not sent again. */
    public void abandon(Stamp stamp) {
        stamp.expired = true;
        dropAbandoned();
    }

    private void dropAbandoned() {
        while (!pending.isEmpty() && pending.getFirst().expired) {
            pending.removeFirst();
        }
        while (!pending.isEmpty() && pending.getLast().expired) {
            pending.removeLast();
        }
    }

    /** Notes the minimum sequence number. The history before it is forgotten, unless pending edits refer to it. */
    public void advance(int minimum) {
        order.check();
        Stamp oldest = pending.peekFirst();
        int garbage = window.advance(oldest == null ? minimum : Math.min(minimum, oldest.reference));
        if (garbage > Math.min(MAX_GARBAGE, tree.root.live >> 4)) {
            compact();
        }
    }

    /** Empties the window if its newest edit is not after the minimum. Returns whether that has changed it. */
    public boolean forgetEdits(int minimum) {
        if (window.newest <= window.start || window.newest > minimum) {
            return false;
        }
        advance(minimum);
        return window.newest <= window.start;
    }

    void compact() {
        for (Stamp stamp = window.poll(); stamp != null; stamp = window.poll()) {
            if (stamp.edit instanceof SequenceEdit.Annotate annotate) {
                for (int i = 0; i < stamp.size(); i++) {
                    Run run = stamp.get(i);
                    run.oldProperties = Properties.apply(run.oldProperties, annotate);
                }
            }
            copies.expiring(stamp);
            compaction.expire(stamp);
        }
        obliterations.removeExpired();
        compaction.run();
    }

    /** Throws an {@link IllegalStateException} if an invariant is violated. */
    public void check() {
        RunTree.check(tree.root);
        order.checkLinks();
        int shown = tree.root.lengthIn(new View(null, View.LATEST, true, Integer.MAX_VALUE));
        if (shown != length()) {
            throw new IllegalStateException("the cached length is " + shown + " instead of " + length());
        }
    }

    /** Removes the effect of a pending stamp. */
    void revoke(Stamp stamp) {
        obliterations.remove(stamp);
        List<Run> runs = stamp.inOrder();
        for (int i = runs.size() - 1; i >= 0 && stamp.edit instanceof SequenceEdit.Insert; i--) {
            Reconciliation.revoking(this, runs.get(i));
        }
        for (Run run : runs) {
            if (run.insertion == stamp) {
                delete(run);
            } else {
                unstamp(run, stamp);
            }
        }
        stamp.clear();
    }

    /** Takes a pending run out of the sequence. */
    void delete(Run run) {
        if (run.shown > 0 && !muted) {
            observer.removed(RunTree.shownBefore(run), run);
        }
        Copies.connect(run.original, run.copy);
        Compaction.moveAnchors(run);
        markers.remove(run);
        Units.removed(run);
        LogicalOrder.unlink(run);
        tree.remove(run);
    }

    /**
     * Moves a pending run directly before another one, or for null to the end.
     *
     * @param hasCaret whether the observer sees the passed units move instead, so that an editor's caret stays with it
     */
    void move(Run run, @Nullable Run right, boolean hasCaret) {
        int from = RunTree.shownBefore(run);
        run.insertion.scattered = true;
        tree.remove(run);
        tree.insertBefore(right, run, run.insertion);
        int to = RunTree.shownBefore(run);
        if (hasCaret) {
            int start = to < from ? to + run.length : from;
            int old = to < from ? to : from + run.length;
            int end = start + Math.abs(to - from);
            positions.forEach(start, end, (passed, first, last) -> observer.removed(old, passed));
            positions.forEach(start, end,
                    (passed, first, last) -> observer.inserted(RunTree.shownBefore(passed), passed));
        } else if (run.shown > 0 && from != to) {
            observer.removed(from, run);
            observer.inserted(to, run);
        }
    }

    private Run newRun(SequenceEdit.Insert insert, Stamp stamp) {
        Run run = new Run(insert.content(), 0, insert.length(), insert.properties(), stamp);
        stamp.add(run);
        markers.add(run);
        Units.added(run);
        return run;
    }

    /* Pending insertions behind the left neighbour will be sequenced later, and so stay before the run. */
    void place(Run run, @Nullable Run left) {
        if (pending.isEmpty()) {
            tree.insertAfter(left, run, run.insertion);
            return;
        }
        Run right = left != null ? RunTree.nearest(left, Item.SEQUENCED, true)
                : tree.root.sequenced > 0 ? RunTree.edge(tree.root, Item.SEQUENCED, true) : null;
        tree.insertBefore(right, run, run.insertion);
    }

    /* Only the client that has obliterated a range last can insert there without knowing the other obliterates. */
    void obliterateInserted(Run run, Stamp insertion) {
        List<Stamp> around = obliterations.concurrent(run, insertion.reference);
        if (around.isEmpty()) {
            return;
        }
        window.bar(insertion.reference + 1, insertion.sequenceNumber);
        if (around.get(0).sender != insertion.sender) {
            run.removedByOthers = true;
            for (Stamp obliterate : around) {
                if (obliterate.sender != insertion.sender) {
                    link(run, obliterate);
                }
            }
        }
    }

    private static void link(Run run, Stamp removal) {
        run.removals = new Link(removal, run.removals);
        removal.add(run);
    }

    /** Applies a removal or an annotation to a run. */
    void stamp(Run run, Stamp stamp) {
        if (!(stamp.edit instanceof SequenceEdit.Annotate annotate)) {
            link(run, stamp);
            refresh(run, stamp);
            return;
        }
        run.annotations = new Link(stamp, run.annotations);
        stamp.add(run);
        if (stamp.pending()) {
            run.pendingAnnotations++;
            show(run, Properties.apply(run.properties, annotate));
        } else {
            run.sequencedProperties = Properties.apply(run.sequencedProperties, annotate);
            show(run, withPending(run));
        }
    }

    void unstamp(Run run, Stamp stamp) {
        if (stamp.edit instanceof SequenceEdit.Annotate) {
            run.annotations = Link.filter(run.annotations, other -> other != stamp);
            run.pendingAnnotations--;
            show(run, withPending(run));
        } else {
            run.removals = Link.filter(run.removals, other -> other != stamp);
            refresh(run, stamp);
        }
    }

    static JsonObject withPending(Run run) {
        return withPending(run, Integer.MAX_VALUE);
    }

    /** Returns the properties of a run with the pending annotations before an order. */
    static JsonObject withPending(Run run, int before) {
        Link oldestFirst = null;
        int missing = run.pendingAnnotations;
        for (Link link = run.annotations; link != null && missing > 0; link = link.next) {
            if (link.stamp.pending()) {
                missing--;
                oldestFirst = new Link(link.stamp, oldestFirst);
            }
        }
        JsonObject properties = run.sequencedProperties;
        for (Link link = oldestFirst; link != null; link = link.next) {
            if (link.stamp.edit instanceof SequenceEdit.Annotate annotate && link.stamp.order < before) {
                properties = Properties.apply(properties, annotate);
            }
        }
        return properties;
    }

    void show(Run run, JsonObject properties) {
        JsonObject previous = run.properties;
        run.properties = properties;
        if (run.shown > 0 && !muted) {
            observer.annotated(RunTree.shownBefore(run), run, previous);
        }
    }

    void refresh(Run run, Stamp cause) {
        int shown = run.shown;
        RunTree.update(run, cause);
        if (run.shown > shown && !muted) {
            observer.inserted(RunTree.shownBefore(run), run);
        } else if (run.shown < shown) {
            observer.removed(RunTree.shownBefore(run), run);
        }
    }
}
