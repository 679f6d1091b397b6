package dev.thalweg.undo;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.OrMapMode;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.platform.Subscription;
import dev.thalweg.undo.UndoOutcome.Reason;
import dev.thalweg.undo.UndoOutcome.Skipped;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Undo and redo for this client's edits of the tracked DDSes. Each call that edits is a step, and so is each
 * {@link Container#runTransaction transaction} as a whole. A new step clears the redo stack, unless it
 * is rolled back. An edit that the service rejects leaves the stacks, and so does one whose undo or redo it rejects.
 * {@link #beginUndoStep} makes one step of several edits, and {@link Container#editWithoutUndo} makes none.
 *
 * <p>Undo affects only this client's edits. It restores the value that would exist without the edit, including
 * concurrent remote writes that were not visible. A value that another client has written since is not changed, and
 * {@link UndoOutcome} reports it as skipped. A step of which all is skipped leaves the stacks. If another client writes a value while its undo or redo is pending, that
 * write stays, unless the redone write was pending itself. Undo and redo are ordinary edits: they apply optimistically, are
 * sent as one batch, and are resubmitted after a reconnect.
 *
 * <p>A restore of the document by this client's user is a step as well. The edits that a restore has reverted cannot be
 * undone or redone, until that restore has been undone.
 *
 * <p>The name and the stack are those of Fluid's undo-redo package, whose handlers restore the previous value even if
 * another client has written since.
 */
public final class UndoRedoStackManager {
    /** The default limit of steps. */
    public static final int STEPS = 100;

    /** The part that is being undone or redone. */
    @Nullable
    Part applying;
    /** The trackers of the channels whose edits are being withdrawn. */
    final Set<Tracker<?>> withdrawing = new LinkedHashSet<>();
    final Submissions submissions;
    private final Container container;
    private final int limit;
    private final ArrayDeque<Step> undo = new ArrayDeque<>();
    private final ArrayDeque<Step> redo = new ArrayDeque<>();
    /*
     * The redo stack that the latest step has cleared, and the oldest step if it has exceeded the limit. They are
     * released with the next change of the stacks, because the latest step may be rolled back until then.
     */
    private final ArrayDeque<Step> cleared = new ArrayDeque<>();
    private @Nullable Step evicted;
    private final Listeners<Changed> listeners = new Listeners<>();
    private final List<SharedMap> hiddenFromEditors = new ArrayList<>();
    private @Nullable Changed lastEvent;
    private int steps;
    /* Whether the application has begun a step, and that step once it has an edit. */
    private boolean begun;
    private @Nullable Step open;
    /* The client whose restore is being recorded, and the step of the latest one. */
    private @Nullable String restoring;
    private @Nullable String restorer;
    private @Nullable Step restoreStep;

    /** The availability of undo and redo has changed. */
    public record Changed(boolean canUndo, boolean canRedo) {}

    /** Creates a manager for a container with a history of {@value #STEPS} steps. */
    public UndoRedoStackManager(Container container) {
        this(container, STEPS);
    }

    /**
     * Creates a manager for a container.
     *
     * @param limit the maximum number of steps, at least 1; the oldest ones are discarded
     * @throws IllegalArgumentException if the limit is less than 1
     */
    public UndoRedoStackManager(Container container, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("limit must be at least 1, was " + limit);
        }
        this.container = container;
        this.limit = limit;
        submissions = ContainerRuntime.of(container).submissions;
    }

    /**
     * Records this client's edits of a map until the subscription is cancelled. A manager that has recorded them so far,
     * such as that of the document, no longer does. This applies to all channels.
     */
    public Subscription track(SharedMap map) {
        return tracked(new MapTracker(this, map));
    }

    /**
     * Records this client's edits of a directory tree: the values in all directories, and the creation and deletion of
     * subdirectories.
     */
    public Subscription track(SharedDirectory directory) {
        return tracked(new DirectoryTracker(this, directory));
    }

    /** Records this client's edits of a cell. */
    public Subscription track(SharedCell cell) {
        return tracked(new CellTracker(this, cell));
    }

    /** Records this client's increments of a counter. */
    public Subscription track(SharedCounter counter) {
        return tracked(new CounterTracker(this, counter));
    }

    /** Records this client's edits of an OR-map of either mode. */
    public Subscription track(SharedOrMap map) {
        return tracked(map.mode() == OrMapMode.REGISTER ? new RegisterTracker(this, map) : new TallyTracker(this, map));
    }

    /** Records this client's edits of a string and of its intervals. */
    public Subscription track(SharedString string) {
        return track(string, false);
    }

    /**
     * Records this client's edits of a string, and makes the {@linkplain dev.thalweg.text.TextUndo undo managers} of its
     * editors use the steps of this manager. Outside of transactions, an edit with an origin is recorded only if one of
     * them records that origin.
     */
    public Subscription trackWithEditors(SharedString string) {
        return track(string, true);
    }

    private Subscription track(SharedString string, boolean withEditors) {
        StringTracker tracker = new StringTracker(this, string, withEditors);
        return tracked(tracker, () -> ChannelDriver.observe(string, tracker));
    }

    /**
     * Makes the undo and redo of {@linkplain #trackWithEditors editors} skip the steps that edit a map, such as that of
     * comments. Restores are not skipped, and {@link #undoOperation} still reverts all steps.
     */
    public void hideFromEditors(SharedMap map) {
        if (!hiddenFromEditors.contains(map)) {
            hiddenFromEditors.add(map);
        }
    }

    /** Records this client's edits of a matrix. An undo skips the cells that have another value by now. */
    public Subscription track(SharedMatrix matrix) {
        return tracked(new MatrixTracker(this, matrix));
    }

    /**
     * Records this client's edits of a tree, except for changes of its schema. An undo skips the fields and keys
     * whose values others have replaced or edited, and the moves whose source has been removed. It puts a node back even if
     * others have moved it since.
     */
    public Subscription track(SharedTree tree) {
        TreeTracker tracker = new TreeTracker(this, tree);
        return tracked(tracker, tracker::start);
    }

    /**
     * Makes all edits from now on one step, until {@link #endUndoStep}, an undo, a redo or the next call of this method. Each edit is
     * still sent at once, and one that the service rejects leaves the step alone. Of the acknowledged writes to one key, field or cell,
     * the step keeps only the last one and the value from before the first.
     *
     * <p>The undo of an edit that is still pending is a batch of its own. If that throws an exception, the later edits stay undone.
     *
     * <p>A restore in the middle of the step is a step of its own, and the later edits form another one.
     *
     * <p>The step keeps all moves in arrays, increments and edits of texts. If another user writes the same key, field
     * or cell in the middle of the step, the undo goes back to that value.
     */
    public void beginUndoStep() {
        endGroup();
        begun = true;
    }

    /** Ends the step of {@link #beginUndoStep}. Does nothing if none is open. */
    public void endUndoStep() {
        if (begun) {
            endGroup();
        }
    }

    private void endGroup() {
        begun = false;
        open = null;
        if (!undo.isEmpty()) {
            undo.getLast().group = null;
        }
    }

    /** Returns whether there is a step to undo. */
    public boolean canUndo() {
        return !undo.isEmpty();
    }

    /** Returns whether there is a step to redo. */
    public boolean canRedo() {
        return !redo.isEmpty();
    }

    /**
     * Undoes the last step, starting with its last part. If this throws an exception, nothing is undone.
     *
     * @return the number of undone parts and the skipped ones, or {@link UndoOutcome#NOTHING} if there is no step
     * @throws IllegalStateException if a channel does not accept edits, or during a transaction
     */
    public UndoOutcome undoOperation() {
        return moveStep(undo, redo, true);
    }

    /**
     * Redoes the step that was undone last. If this throws an exception, nothing is redone.
     *
     * @return the number of redone parts and the skipped ones, or {@link UndoOutcome#NOTHING} if there is no step
     * @throws IllegalStateException if a channel does not accept edits, or during a transaction
     */
    public UndoOutcome redoOperation() {
        return moveStep(redo, undo, false);
    }

    /** Removes all steps. */
    public void clear() {
        forget(undo);
        forget(redo);
        release();
        tell();
    }

    /**
     * Adds a listener that is notified when {@link #canUndo} or {@link #canRedo} changes, until the subscription is
     * cancelled.
     */
    public Subscription subscribe(Listener<? super Changed> listener) {
        return listeners.add(listener);
    }

    /** Returns the step that an editor would undo or redo, or null if there is none. */
    @Nullable
    Step editorStep(boolean again) {
        for (Iterator<Step> latest = (again ? redo : undo).descendingIterator(); latest.hasNext();) {
            Step step = latest.next();
            if (!step.isBlocked() && !step.edits(hiddenFromEditors)) {
                return step;
            }
        }
        return null;
    }

    /** Undoes or redoes that step. */
    UndoOutcome moveEditorStep(boolean again) {
        ArrayDeque<Step> stack = again ? redo : undo;
        Step step = editorStep(again);
        if (!inTransaction()) {
            endUndoStep();
        }
        if (step == null) {
            return UndoOutcome.NOTHING;
        }
        if (!inTransaction()) {
            // The step changes places with the later ones, which are hidden or blocked.
            for (int i = stack.size(); i > 0; i--) {
                Step other = stack.removeFirst();
                if (other != step) {
                    stack.addLast(other);
                }
            }
            stack.addLast(step);
        }
        return again ? redoOperation() : undoOperation();
    }

    int sequenceNumber() {
        return container.sequenceNumber();
    }

    /** Returns whether the present edit stays off the stacks. */
    boolean offStack() {
        return ContainerRuntime.of(container).state.offStack;
    }

    boolean inTransaction() {
        return container.transaction() != 0;
    }

    /** Returns the step for an edit of an editor or a call: the latest one if that has the same group and nothing was undone. */
    Step step(Object group) {
        Step latest = undo.peekLast();
        Step step = latest != null && !begun && group.equals(latest.group) && redo.isEmpty() ? latest : step();
        step.group = group;
        return step;
    }

    /** Returns the step to which the current edit belongs, and creates it if necessary. */
    Step step() {
        String client = restoring;
        // Listeners run when a step is created. Their edits are ordinary edits of the application.
        restoring = null;
        if (client == null) {
            return offStack() ? Step.offStack() : editStep(begun);
        }
        Step step = restoreStep;
        if (step == null || step.forgotten || step.undone || !client.equals(restorer)) {
            step = editStep(false);
            step.restore = true;
            restoreStep = step;
            restorer = client;
        }
        return step;
    }

    /** Runs a task that records one operation of a restore. The operations of one client are one step. */
    void recordRestore(String clientId, Runnable record) {
        restoring = clientId;
        try {
            record.run();
        } finally {
            restoring = null;
        }
    }

    private Step editStep(boolean opens) {
        int transaction = container.transaction();
        Step latest = undo.peekLast();
        boolean sameEdit = latest != null && transaction != 0 && latest.transaction == transaction;
        Step step = latest != null && (sameEdit || opens && latest == open) ? latest : new Step(transaction);
        if (opens) {
            open = step;
            step.compacts = true;
            step.transaction = transaction;
            step.turn += sameEdit ? 0 : 1;
        }
        if (step == latest) {
            return step;
        }
        steps++;
        release();
        undo.addLast(step);
        move(redo, cleared, true);
        if (undo.size() > limit) {
            evicted = undo.removeFirst();
            evicted.forgotten = true;
        }
        submissions.notifyOfEdit(true, this::tell);
        return step;
    }

    /**
     * Removes a part after its edit was rolled back. Parts are usually rolled back newest first; those that a pending
     * clear has added later can be elsewhere in the list.
     */
    void removePart(Step step, Part part) {
        int index = step.parts.lastIndexOf(part);
        if (index >= 0) {
            step.parts.remove(index);
        }
        forgetIfEmpty(step);
    }

    /** Removes a step without parts from the undo stack, and restores the steps that it has displaced. */
    void forgetIfEmpty(Step step) {
        if (step.parts.isEmpty() && undo.peekLast() == step) {
            undo.removeLast();
            move(cleared, redo, false);
            if (evicted != null) {
                evicted.forgotten = false;
                undo.addFirst(evicted);
                evicted = null;
            }
            tell();
        }
    }

    /**
     * Updates the trackers of all channels after a withdrawal, and then the stacks, because a step can span channels.
     *
     * @return false if there was nothing to update
     */
    boolean finishWithdrawal() {
        if (withdrawing.isEmpty()) {
            return false;
        }
        withdrawing.forEach(Tracker::finishWithdrawal);
        withdrawing.clear();
        removeWithdrawn();
        return true;
    }

    /** Removes the parts whose edits were withdrawn, wherever they are, and the steps that have no others. */
    void removeWithdrawn() {
        Step latest = undo.peekLast();
        if (evicted != null && removeWithdrawn(evicted)) {
            evicted = null;
        }
        for (ArrayDeque<Step> stack : List.of(cleared, redo, undo)) {
            for (int i = stack.size(); i > 0; i--) {
                Step step = stack.removeFirst();
                if (!removeWithdrawn(step)) {
                    stack.addLast(step);
                } else if (step == latest) {
                    stack.addLast(step);
                    forgetIfEmpty(step);
                }
            }
        }
        tell();
    }

    /* Returns whether that has emptied the step. */
    private static boolean removeWithdrawn(Step step) {
        int before = step.parts.size();
        for (int i = before - 1; i >= 0; i--) {
            if (step.parts.get(i).isWithdrawn()) {
                step.parts.remove(i).forget();
            }
        }
        return before > 0 && step.parts.isEmpty();
    }

    private UndoOutcome moveStep(ArrayDeque<Step> from, ArrayDeque<Step> to, boolean revert) {
        if (container.transaction() != 0) {
            // A rollback of the transaction would revert the edits of the undo, but not the change of the stacks.
            throw new IllegalStateException("undo and redo are not possible during a transaction");
        }
        endUndoStep();
        // An editor does not tell when it undoes a step from its own stack.
        removeBlocked(from);
        Step step = from.pollLast();
        if (step == null) {
            return UndoOutcome.NOTHING;
        }
        step.seal();
        release();
        List<Runnable> back = new ArrayList<>();
        List<Skipped> skipped = new ArrayList<>();
        int stepsBefore = steps;
        int parts = step.parts.size();
        int applied = 0;
        boolean done = false;
        try {
            for (List<Part> batch : step.batches(revert, submissions.oldestPending())) {
                container.runTransaction(() -> apply(batch, revert, back, skipped));
                applied += batch.size();
                back.clear();
            }
            done = true;
        } finally {
            applying = null;
            // A pending clear of an empty map has no parts yet, but must still spare the keys that others write meanwhile.
            if (done && (parts == 0 || skipped.size() < parts)) {
                step.undone = revert;
                step.group = null;
                to.addLast(step);
            } else if (done) {
                step.forget();
            } else {
                for (int i = back.size() - 1; i >= 0; i--) {
                    back.get(i).run();
                }
                if (applied > 0) {
                    to.addLast(step.split(revert, applied));
                }
                from.addLast(step);
            }
            tell();
        }
        UndoOutcome outcome = new UndoOutcome(parts - skipped.size(), skipped);
        if (revert && steps != stepsBefore) {
            // A listener has submitted an edit, which clears the redo stack like any new step.
            forget(redo);
            tell();
        }
        return outcome;
    }

    private void apply(List<Part> batch, boolean revert, List<Runnable> back, List<Skipped> skipped) {
        for (Part part : batch) {
            applying = part;
            Reason reason = part.tracker.closed ? Reason.UNTRACKED : part.isBlocked() ? Reason.OVERWRITTEN
                    : revert ? part.revert(back) : part.reapply(back);
            if (reason != null) {
                skipped.add(new Skipped(part.tracker.channel.id(), part.what, reason));
            }
        }
    }

    private static void forget(ArrayDeque<Step> stack) {
        stack.forEach(Step::forget);
        stack.clear();
    }

    private void release() {
        forget(cleared);
        if (evicted != null) {
            evicted.forget();
            evicted = null;
        }
    }

    private static void move(ArrayDeque<Step> from, ArrayDeque<Step> to, boolean forgotten) {
        while (!from.isEmpty()) {
            from.getFirst().forgotten = forgotten;
            to.addLast(from.removeFirst());
        }
    }

    /* Steps below the restore of this client's user stay, because they return when that is undone. */
    private static void removeBlocked(ArrayDeque<Step> stack) {
        while (!stack.isEmpty() && stack.getLast().isBlocked()) {
            stack.removeLast().forget();
        }
    }

    /** Removes the next steps if a restore has reverted them, and notifies the listeners if that is due. */
    void tell() {
        if (!inTransaction()) {
            removeBlocked(undo);
            removeBlocked(redo);
        }
        Changed now = new Changed(canUndo(), canRedo());
        if (!now.equals(lastEvent)) {
            lastEvent = now;
            listeners.tell(now);
        }
    }

    private static <O> Subscription tracked(Tracker<O> tracker) {
        return tracked(tracker, () -> ChannelDriver.observe(tracker.channel, tracker));
    }

    private static Subscription tracked(Tracker<?> tracker, Supplier<Subscription> start) {
        if (tracker.currentEdit.recording != null) {
            tracker.currentEdit.recording.cancel();
        }
        Subscription observing = start.get();
        tracker.restores.recordWith(tracker::recordRestore);
        Subscription recording = () -> {
            if (!tracker.closed) {
                tracker.closed = true;
                tracker.restores.recordWith(null);
                observing.cancel();
            }
        };
        tracker.currentEdit.recording = recording;
        return recording;
    }
}
