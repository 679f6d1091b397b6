package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.InitialObjects;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.Reachability;
import dev.thalweg.container.internal.edits.RejectedTyping;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.json.JsonNull;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Rejection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the edits that are rejected or arrive in a deleted place, and the state of the document that showed them.
 *
 * <p>Each such edit returns with a state that shows it, so that its author can copy what she has written. Copying a state is
 * expensive, and one cause often costs many edits. So the edits are collected in a <i>run</i>, which has one state. A run begins
 * with the first such edit, and ends when none of the batches that were pending then is pending any more. Only then is it
 * known which edits are really missing, because another user can undo a deletion meanwhile.
 *
 * <p>Ada types "Call" and then " Bob" into a card while she is offline, and Bob removes the card. When his removal arrives, a
 * run begins with the state before it, in which the card reads "Call Bob", and takes both of her edits. When the service has
 * decided on both batches, the run ends. If the card is still gone, Ada gets one piece of returned work with both edits. If
 * Bob has undone his removal by then, she gets none.
 */
/*
 *   state       run  prepared  entered by
 *   idle        -    -         end
 *   prepared    -    set       rejecting, which copies the state before a withdrawal changes it
 *   collecting  set  any       rejected, which begins the prepared run, and deleted, which begins a new one
 *
 * While collecting, `prepared` is set if a withdrawal may concern batches that the run does not show. It outlives the
 * run in endIfDecided while such a batch is pending.
 */
public final class Returns {
    /** The edits of a withdrawn batch. There is at least one. */
    public static final class Withdrawn {
        final @Nullable String id;
        final List<UnsentEdit> edits;

        public Withdrawn(@Nullable String id, List<UnsentEdit> edits) {
            this.id = id;
            this.edits = edits;
        }
    }

    private static final class Run {
        final ReturnedState state;
        /* The number of the newest batch that the state shows. */
        final int newest;
        /* For each edit, whether it is still missing. Another user can undo a deletion. */
        final List<BooleanSupplier> missing = new ArrayList<>();
        /* The channels all of whose pending edits it has. */
        final Set<Channel> complete = new HashSet<>();
        /*
         * The edits of the batches that edit texts, by id, with their positions in the state. Each withdrawal shifts
         * those of the later batches, after which the order of typed characters could not be told.
         */
        final Map<@Nullable String, List<UnsentEdit>> typed = new HashMap<>();
        /* The indexes of the edits that were missing when a withdrawal began, by their ids. */
        final Map<String, Integer> beforeWithdrawal = new HashMap<>();
        boolean rejections;
        /* The last message whose deletions it can take. */
        int until = Integer.MAX_VALUE;
        /* Whether an operation was acknowledged since it began, or since the last restore. */
        boolean acknowledged;

        Run(ReturnedState state, int newest) {
            this.state = state;
            this.newest = newest;
        }

        void add(UnsentEdit edit, BooleanSupplier test) {
            state.add(edit);
            missing.add(test);
        }

        /* Lets an edit return even if the withdrawal has brought its place back. */
        void keep(String id) {
            Integer index = beforeWithdrawal.get(id);
            if (index != null) {
                missing.set(index, () -> true);
            }
        }

        void noteTyped(PendingBatch batch) {
            boolean text = false;
            for (PendingOp operation : batch.operations) {
                text |= RejectedTyping.editsText(operation) && !operation.automatic();
            }
            if (text && batch.batchId != null) {
                List<UnsentEdit> edits = new ArrayList<>();
                for (PendingOp operation : batch.operations) {
                    if (!operation.automatic()) {
                        edits.add(UnsentEdits.of(operation, ""));
                    }
                }
                typed.put(batch.batchId, edits);
            }
        }
    }

    /** Null unless callers can wait for the outcomes of their edits. */
    public @Nullable ReturnClaims claims;
    public final DeletedWork deletions;
    private final DeltaManager deltas;
    private final Connection connection;
    private final DelayedTasks tasks;
    private final PendingState pending;
    private final Submissions submissions;
    private final Reachability handles;
    private final Supplier<WorkStore> store;
    private @Nullable Run run;
    private @Nullable Run prepared;

    public Returns(DeltaManager deltas, Connection connection, DelayedTasks tasks, PendingState pending,
            Submissions submissions, InitialObjects initial, Reachability handles, Supplier<WorkStore> store) {
        this.deltas = deltas;
        this.connection = connection;
        this.tasks = tasks;
        this.pending = pending;
        this.submissions = submissions;
        this.handles = handles;
        this.store = store;
        deletions = new DeletedWork(deltas, tasks, pending, submissions, initial, handles, store, this);
    }

    /** Returns whether more edits may be added to a state. */
    public boolean isOpen(ReturnedState state) {
        return run != null && run.state == state;
    }

    /** Returns whether an acknowledged edit may still be returned, until the batches that are pending now are decided. */
    public boolean mayReturnAcknowledged() {
        return run != null || deletions.hasOvertaken();
    }

    /* Returns whether the run shows the batches up to a number, and was begun by a rejection. */
    private boolean collectsRejections(int number) {
        return run != null && run.rejections && run.newest >= number;
    }

    /** Called before rejected batches are withdrawn. */
    public void rejecting() {
        if (run != null && !run.rejections) {
            handles.renew();
            for (int i = 0; i < run.missing.size(); i++) {
                if (run.missing.get(i).getAsBoolean()) {
                    run.beforeWithdrawal.put(run.state.edits.get(i).id(), i);
                }
            }
        }
        int newest = submissions.latest();
        if (store.get().collects() && !collectsRejections(newest)
                && (prepared == null || prepared.newest < newest)) {
            prepared = new Run(store.get().capture(Map.of()), newest);
            prepared.rejections = true;
            prepared.state.rejection = true;
            for (PendingBatch batch : pending.batches) {
                for (PendingBatch part : batch.parts.isEmpty() ? List.of(batch) : batch.parts) {
                    prepared.noteTyped(part);
                    for (PendingOp operation : part.operations) {
                        Objects.requireNonNull(submissions.descriptions).note(operation, true);
                    }
                }
            }
        }
    }

    /**
     * Adds withdrawn edits.
     *
     * @param number that of the newest batch that the state must show
     */
    public void rejected(List<Withdrawn> batches, int number) {
        Run deleted = run;
        if (deleted != null && !deleted.beforeWithdrawal.isEmpty()) {
            // A withdrawn move brings a node back with its edits, but without those that are withdrawn now or next.
            batches.forEach(batch -> batch.edits.forEach(edit -> deleted.keep(edit.id())));
            pending.forEach(operation -> {
                if (operation instanceof PendingOp.Edit edit && edit.marks().late() != null) {
                    deleted.keep(edit.marks().id);
                }
            });
            deleted.beforeWithdrawal.clear();
        }
        Run later = prepared;
        if (later != null && !batches.isEmpty() && !collectsRejections(number)) {
            end();
            run = later;
        }
        Run present = run;
        if (present != null && !batches.isEmpty()) {
            boolean first = present.missing.isEmpty();
            for (Withdrawn batch : batches) {
                List<UnsentEdit> typed = present.typed.get(batch.id);
                // A resubmission can drop operations, and the merge of a draft joins batches.
                List<UnsentEdit> edits = typed != null && typed.size() == batch.edits.size() ? typed : batch.edits;
                for (int i = 0; i < edits.size(); i++) {
                    UnsentEdit edit = edits.get(i);
                    UnsentEdit withdrawn = batch.edits.get(i);
                    // Only the withdrawn edit of a tree has the users whose work it has met.
                    present.add(new UnsentEdit(edit.path(), edit.operation(), withdrawn.reason(),
                            (withdrawn.code() != null && withdrawn.code().startsWith("late-") ? withdrawn : edit)
                                    .places(),
                            withdrawn.labels()), () -> true);
                }
            }
            if (first) {
                store.get().began(present.state);
            }
        }
    }

    /** Called when the container is replaced, with the edits that the next one has sent without an effect. */
    public void replaced(List<UnsentEdit> edits) {
        end();
        if (!edits.isEmpty()) {
            rejecting();
            List<Withdrawn> each = new ArrayList<>();
            edits.forEach(edit -> each.add(new Withdrawn(null, List.of(edit))));
            rejected(each, 0);
            end();
        }
    }

    /** Lists edits that cannot be sent. A store on the device takes them over instead. */
    public void unsent(List<UnsentEdit> edits) {
        if (claims != null) {
            claims.unsent(edits);
        }
        store.get().unsent(edits);
    }

    /** Returns all pending edits to the application, because the container is about to close and nothing replaces it. */
    public void returnPending(Rejection reason) {
        end();
        returnWhole(ReturnedState.of(pendingEdits(reason)));
    }

    private List<UnsentEdit> unclaimed(List<UnsentEdit> edits) {
        return claims == null ? edits : claims.claim(edits);
    }

    private void returnWhole(ReturnedState state) {
        state.edits = unclaimed(state.edits);
        if (store.get().collects() && !state.edits.isEmpty()) {
            store.get().began(state);
            store.get().ended(state);
        }
    }

    /** Lists the pending edits of the application. */
    public List<UnsentEdit> pendingEdits(String reason) {
        return pendingEdits(ReturnReasons.unsendable(reason));
    }

    public List<UnsentEdit> pendingEdits(Rejection reason) {
        List<UnsentEdit> edits = new ArrayList<>();
        submissions.forEach(edit -> {
            if (!edit.automatic()) {
                edits.add(UnsentEdits.of(edit, reason));
            }
        });
        return edits;
    }

    /** Returns whether all pending edits of a channel are being returned. */
    boolean has(Channel channel) {
        return run != null && run.newest >= submissions.latest() && run.complete.contains(channel);
    }

    /** Notes that all pending edits of a channel have been added. */
    void complete(Channel channel) {
        if (run != null) {
            run.complete.add(channel);
        }
    }

    /**
     * Adds an edit whose place the current message has deleted.
     *
     * @param missing checks later whether that is still so
     * @param before  see {@link WorkStore#capture}
     */
    void deleted(UnsentEdit edit, BooleanSupplier missing, Map<Channel, EarlierView> before) {
        if (!store.get().collects()) {
            return;
        }
        if (run != null && run.newest >= submissions.latest() && deltas.sequenceNumber() <= run.until) {
            run.add(edit, missing);
            return;
        }
        Run begun = new Run(store.get().capture(before), submissions.latest());
        begun.add(edit, missing);
        Run previous = run;
        end();
        if (previous != null && previous.state.edits.size() < previous.missing.size()) {
            // This message may have brought back a place, which the state before it does not show.
            begun.until = deltas.sequenceNumber();
        }
        run = begun;
        store.get().began(begun.state);
    }

    /** Runs a task that changes or adds pending edits, and returns those that lose their place. */
    public void rearrange(@Nullable Channel channel, Runnable task) {
        if (!store.get().collects()) {
            task.run();
            return;
        }
        ReturnedState state = store.get().capture(present(channel));
        List<PendingOp> all = new ArrayList<>();
        submissions.forEach(all::add);
        List<PendingOp> placed = deletions.select(all, true);
        List<PendingOp.Edit> saved = deletions.overtaken();
        task.run();
        handles.renew();
        saved.removeAll(deletions.overtaken());
        // The replay of a later message can rearrange the edits as well.
        state.document = state.document.atLastEdit();
        returnUnplaced(saved, placed, state);
    }

    /**
     * Returns those of some pending edits that have no place, with a state that shows them.
     *
     * @param saved acknowledged edits that have just lost their place
     */
    public void returnUnplaced(List<PendingOp.Edit> saved, List<PendingOp> edits, ReturnedState state) {
        saved.forEach(edit -> state.add(unplaced(edit)));
        deletions.select(edits, false).forEach(edit -> state.add(UnsentEdits.of(edit, ReturnReasons.PLACE_DELETED)));
        returnWhole(state);
    }

    /** Describes an edit of a channel to which no handle leads any more. */
    public UnsentEdit unplaced(PendingOp.Edit edit) {
        UnsentEdit unplaced = UnsentEdits.of(edit, ReturnReasons.PLACE_DELETED);
        if (claims != null) {
            claims.unplaced(unplaced);
        }
        return unplaced;
    }

    /** Reports that an edit in a channel may not have had its intended effect. */
    public void warn(Channel channel, Reason reason) {
        if (store.get().watches()) {
            deleted(UnsentEdits.of(channel.path(), JsonNull.NULL, new Rejection(reason, null, null)),
                    () -> true, present(channel));
            endIfDecided();
        }
    }

    /* Without a channel, a store in memory would rebase the pending batches, which may be on their way. */
    @SuppressWarnings("NullAway") // It takes null for the present state.
    private Map<Channel, EarlierView> present(@Nullable Channel channel) {
        Map<Channel, EarlierView> views = new HashMap<>();
        if (!store.get().isOnDevice()) {
            views.put(channel, null);
        }
        return views;
    }

    /** Called when an operation of this client has been sequenced, before its channel learns that. */
    public void acknowledging(PendingOp operation) {
        if (store.get().lists() && operation instanceof PendingOp.Edit edit) {
            store.get().saving(edit);
            if (claims != null) {
                claims.acknowledging(edit);
            }
        }
        if (run != null) {
            run.acknowledged = true;
        }
    }

    /** Called before an operation of a restore, which can bring back a place without what has arrived in it. */
    public void restoring() {
        if (run != null && run.acknowledged) {
            run.acknowledged = false;
            keepMissing(run);
        }
    }

    /* Lets the edits that are missing now return even if their places come back. */
    private void keepMissing(Run open) {
        handles.renew();
        for (int i = 0; i < open.missing.size(); i++) {
            if (open.missing.get(i).getAsBoolean()) {
                open.missing.set(i, () -> true);
            }
        }
    }

    /** Ends the run if all its batches are decided, or cannot be sent. */
    public void endIfDecided() {
        if (run != null) {
            tasks.afterMessage(() -> {
                PendingBatch oldest = pending.batches.peekFirst();
                // Empty batches can still be pending when the document counts as saved.
                if (run != null && (connection.onlyReads() || submissions.count() == 0
                        || pending.cancelled.isEmpty() && (oldest == null || oldest.number > run.newest))) {
                    // The rejections of this run may have taken away the place of a later edit.
                    Run later = prepared != null && oldest != null && oldest.number <= prepared.newest ? prepared
                            : null;
                    end();
                    prepared = later;
                    store.get().deliver();
                }
            });
        }
    }

    /** Runs a task when the application has received the work that has returned so far. */
    public void whenListed(Runnable task) {
        if (!store.get().hasReturned()) {
            task.run();
        } else {
            tasks.afterMessage(() -> {
                store.get().deliver();
                task.run();
            });
        }
    }

    /** Ends the run, if there is one. */
    public void end() {
        Run ended = run;
        run = null;
        prepared = null;
        if (ended == null) {
            return;
        }
        handles.renew();
        List<UnsentEdit> edits = new ArrayList<>();
        for (int i = 0; i < ended.missing.size(); i++) {
            if (ended.missing.get(i).getAsBoolean()) {
                edits.add(ended.state.edits.get(i));
            }
        }
        ended.state.edits = unclaimed(edits);
        store.get().ended(ended.state);
    }
}
