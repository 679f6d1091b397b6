package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.edits.AttachmentBlobs;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.Reachability;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.format.EncodedHandles;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.internal.Rejection;
import dev.thalweg.protocol.internal.WriteScopes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One withdrawal. It takes back pending batches, and the later ones that need them. The container and its data structures stay the same
 * objects. No pending batch may be on its way to the service.
 */
/*
 * A batch stays or goes as a whole, because it may be a transaction. It needs a withdrawn one if it edits a channel
 * that this has created, has the handle of such a channel or of a blob, comments on a node that this has created, or if
 * the Withdrawal of a kernel says so.
 * The listeners of data structures run when all channels and the store have their new state.
 *
 * That takes time in proportion to all pending batches. If there are many, two shortcuts keep a series of rejections from
 * taking quadratic time. A batch on which no other depends is removed alone. And if the token does not permit a part, all
 * batches that edit this part are removed at once, because the service would reject each. Otherwise most of the time would
 * go into encoding and storing the later batches, which trees put off; see PendingOp.Edit.lazy and StoredCopy.rejected.
 *
 * The shortcuts do not cover rows, columns, or scattered places of a text. Rejecting the later edits together would be
 * faster, but would take back permitted ones. Building a new container from the store, as discardPending does, would
 * end editors, carets and undo stacks, and stored positions are wrong without the rejected batch.
 *
 * No other batch depends on one that only writes to keys of maps and directories, to cells, counters and cells of
 * matrices, or to structures without further pending edits, unless an undo is pending there. A tree rebases its later
 * edits only if one uses the same nodes, or if others have edited the tree.
 */
final class Withdrawing {
    /** The number of pending batches above which the shortcuts are taken. */
    static final int MANY = 16;

    /** The pending operations of a channel, and the withdrawal of those from an index on. */
    private static final class Edited {
        final List<ChannelOperation> operations = new ArrayList<>();
        /* The number of operations in the batches so far. */
        int next;
        int from;
        @Nullable
        Withdrawal<?, ?> withdrawal;
    }

    private final Connection connection;
    private final DelayedTasks tasks;
    private final PendingState pending;
    private final Submissions submissions;
    private final AttachmentBlobs blobs;
    private final Reachability handles;
    private final Returns returns;
    private final Resubmissions resubmissions;
    private final Supplier<WorkStore> store;
    private final DeletedWork deletions;
    private final Map<Channel, Edited> channels = new LinkedHashMap<>();
    private final List<UnsentEdit> edits = new ArrayList<>();
    /* The same edits by batch. */
    private final List<Returns.Withdrawn> byBatch = new ArrayList<>();
    /* The withdrawn operations that are no edits of a channel, and the paths of what they have created. */
    private final List<PendingOp> others = new ArrayList<>();
    private final List<String> lostPaths = new ArrayList<>();
    /* The allocations of withdrawn batches. Later batches use their ids, and other clients accept no gap. */
    private final List<PendingOp> allocations = new ArrayList<>();

    /* The ids of the batches that a store names as rejected, or null. */
    private @Nullable List<String> stored;
    /* Whether the ids of the withdrawn batches are enough to repeat the withdrawal. */
    private boolean repeatable = true;
    /* Whether a move in a tree is withdrawn, which may have brought back a removed node. */
    private boolean moved;
    /* The number of the newest batch with an undo that would have written a withdrawn value again. */
    private int corrected;

    Withdrawing(Connection connection, DelayedTasks tasks, PendingState pending, Submissions submissions,
            AttachmentBlobs blobs, Reachability handles, Returns returns, Resubmissions resubmissions,
            Supplier<WorkStore> store) {
        this.connection = connection;
        this.tasks = tasks;
        this.pending = pending;
        this.submissions = submissions;
        this.blobs = blobs;
        this.handles = handles;
        this.returns = returns;
        this.resubmissions = resubmissions;
        this.store = store;
        deletions = returns.deletions;
    }

    /** Withdraws the oldest batch, which consists of a number of joined ones, and reports that. */
    void rejected(Rejection rejection, int count) {
        withdraw(rejection, count, null);
    }

    /** Withdraws the batches that are marked as late with a code, and reports that. */
    void late(String code) {
        withdraw(ReturnReasons.late(code), 0, code);
    }

    /** Withdraws all batches without a report. */
    void all() {
        withdraw(null, 0, null);
    }

    /** Withdraws the batches with some ids without a report. */
    void named(List<String> ids) {
        stored = ids;
        withdraw(null, 0, null);
    }

    private void withdraw(@Nullable Rejection rejection, int count, @Nullable String late) {
        String reason = rejection == null ? null : rejection.reason();
        if (reason != null) {
            returns.rejecting();
        }
        PendingBatch first = pending.batches.peekFirst();
        List<PendingOp.Edit> placed = reason != null && mayUnplace(first, late)
                ? deletions.placedBehindHandles()
                : List.of();
        boolean many = reason != null && late == null && first != null && pending.batches.size() > MANY;
        Channel forbidden = many && first != null ? forbidden(first) : null;
        PendingBatch alone = many && first != null && forbidden == null && count == 1 && beginAlone(first) ? first
                : null;
        if (alone == null) {
            channels.clear();
            pending.forEach(this::note);
        }
        List<PendingBatch> batches = alone == null ? resubmissions.takeSeparately() : List.of(alone);
        List<String> ids = new ArrayList<>();
        int oldest = -1;
        int newest = 0;
        for (int i = 0; i < batches.size(); i++) {
            PendingBatch batch = batches.get(i);
            List<Integer> indexes = indexes(batch);
            boolean rejected = i < count || forbidden != null && forbidden == forbidden(batch)
                    || late != null && late.equals(LateEdits.code(batch));
            String id = String.valueOf(batch.batchId);
            boolean discarded = stored == null ? reason == null : stored.contains(id);
            if (discarded || rejected || !keep(batch, indexes)) {
                ids.add(id);
                int before = edits.size();
                remove(batch, indexes, rejected && late == null ? rejection : null);
                oldest = oldest < 0 ? batch.number : oldest;
                if (edits.size() > before) {
                    byBatch.add(new Returns.Withdrawn(batch.batchId, Outbox.part(edits, before, edits.size())));
                }
                newest = Math.max(newest, batch.number);
            }
        }
        if (alone != null && !allocations.isEmpty()) {
            pending.precede(allocations);
            allocations.clear();
        }
        channels.values().forEach(channel -> {
            if (channel.withdrawal != null) {
                tasks.afterMessage(channel.withdrawal.finish());
            }
        });
        if (reason != null) {
            int affected = newestAffected(batches, newest);
            returnUnplaced(placed);
            returns.rejected(byBatch, affected);
        }
        store.get().withdrawn(reason != null && repeatable ? ids : List.of(), alone != null);
        others.addAll(allocations);
        for (int i = others.size() - 1; i >= 0; i--) {
            if (rejection != null) {
                blobs.fail(others.get(i), RejectedEdits.failure(rejection));
            }
            others.get(i).owner().rollback(others.get(i));
        }
        if (rejection != null && !edits.isEmpty()) {
            int number = oldest;
            tasks.afterMessage(() -> submissions.reject(RejectedEdits.of(rejection, edits), number));
        }
    }

    /*
     * Ada types in a card and drags it, while Bob removes it. Her move keeps the card in her view, so her words lose their
     * place only when that move is withdrawn.
     */
    private boolean mayUnplace(@Nullable PendingBatch first, @Nullable String late) {
        if (first == null || !store.get().collects() || !deletions.dependsOnHandles()) {
            return false;
        }
        boolean found = late != null;
        for (PendingOp operation : first.operations) {
            found |= moves(operation) || operation instanceof PendingOp.Edit edit && edit.undoes() > 0;
        }
        return found;
    }

    private void returnUnplaced(List<PendingOp.Edit> placed) {
        Set<String> withdrawn = new HashSet<>();
        edits.forEach(edit -> withdrawn.add(edit.id()));
        for (PendingOp.Edit edit : placed) {
            if (!withdrawn.contains(edit.marks().id) && handles.isDetached(edit.owner())) {
                byBatch.add(new Returns.Withdrawn(null, List.of(returns.unplaced(edit))));
            }
        }
    }

    /*
     * The returned state must also show the later batches that have lost their place, and those that have undone a
     * removal, which may be that of withdrawn content.
     */
    private int newestAffected(List<PendingBatch> batches, int withdrawn) {
        handles.renew();
        int newest = Math.max(withdrawn, corrected);
        for (PendingBatch batch : batches) {
            if (batch.number > newest && (moved || undoes(batch) || deletions.editsDetached(batch))) {
                newest = batch.number;
            }
        }
        return newest;
    }

    /* A batch is empty if it has cancelled out with the removal. */
    private static boolean undoes(PendingBatch batch) {
        for (PendingOp operation : batch.operations) {
            if (operation instanceof PendingOp.Edit edit && edit.undoes() > 0) {
                return true;
            }
        }
        return batch.operations.isEmpty();
    }

    /** Returns whether an operation moves a node of a tree. */
    static boolean moves(PendingOp operation) {
        return operation.owner() instanceof Channel owner && owner.recognizes()
                && operation.knownText().contains("\"moveIn\"");
    }

    private void note(PendingOp operation) {
        if (operation instanceof PendingOp.Edit edit) {
            if (stored == null && submissions.descriptions != null) {
                submissions.descriptions.note(edit, false);
            }
            channels.computeIfAbsent(edit.owner(), channel -> new Edited()).operations.add(edit.operation());
        }
    }

    /* Takes the oldest batch from the pending ones if the others can be sent as they are without it. */
    private boolean beginAlone(PendingBatch first) {
        if (!pending.intact || first.parts.size() > 1) {
            return false;
        }
        boolean allocates = false;
        boolean lazy = false;
        Set<String> placed = new HashSet<>();
        for (PendingOp operation : first.operations) {
            if (operation instanceof PendingOp.Edit edit && edit.owner().quarantine() == null
                    && !(first.number == 0 && edit.owner().undoing)) {
                lazy |= edit.owner().encodesLazily();
                note(operation);
                RemovingKernel kernel = edit.owner().removing();
                if (kernel != null) {
                    kernel.addIdentifiers(edit.operation(), placed);
                }
            } else if (operation instanceof PendingOp.Allocate) {
                allocates = true;
            } else {
                return false;
            }
        }
        // The next batch gets the allocation, so a store must not take it for unchanged.
        if (allocates && !lazy || !placed.isEmpty() && isAnyAbout(placed)) {
            return false;
        }
        for (Map.Entry<Channel, Edited> entry : channels.entrySet()) {
            SharedObject<?, ?> object = entry.getKey().object();
            Edited channel = entry.getValue();
            if (object != null && channel.operations.size() < entry.getKey().pendingCount()) {
                channel.withdrawal = ChannelDriver.withdrawOldest(object, channel.operations);
                if (channel.withdrawal == null) {
                    return false;
                }
            }
        }
        pending.removeFirst();
        return true;
    }

    /* Returns the first initial object that a batch edits although the token does not permit that, or null. */
    private @Nullable Channel forbidden(PendingBatch batch) {
        for (PendingOp operation : batch.operations) {
            if (operation instanceof PendingOp.Edit edit && !edit.automatic() && isForbidden(edit.owner())
                    && !mayBelongToAnotherPart(edit.operation().toJson())) {
                return edit.owner();
            }
        }
        return null;
    }

    private boolean isForbidden(Channel channel) {
        String part = channel.key();
        return part != null && !WriteScopes.allowSuggesting(connection.scopes, part);
    }

    /* These are a string's operations on intervals, and its empty groups. */
    private static boolean mayBelongToAnotherPart(JsonValue operation) {
        return StoredOperation.string(operation, "type").equals("act")
                || operation instanceof JsonObject group && JsonArray.of().equals(group.get("ops"));
    }

    /* Returns the index of each operation among those of its channel. */
    private List<Integer> indexes(PendingBatch batch) {
        List<Integer> indexes = new ArrayList<>(1);
        for (PendingOp operation : batch.operations) {
            Edited channel = edited(operation);
            indexes.add(channel == null ? -1 : channel.next++);
        }
        return indexes;
    }

    private @Nullable Edited edited(PendingOp operation) {
        return operation instanceof PendingOp.Edit edit ? channels.get(edit.owner()) : null;
    }

    /* Makes a batch pending again, or returns false if it needs a withdrawn one. */
    private boolean keep(PendingBatch batch, List<Integer> indexes) {
        List<PendingOp> kept = new ArrayList<>(allocations);
        for (int i = 0; i < indexes.size(); i++) {
            PendingOp operation = batch.operations.get(i);
            Edited channel = edited(operation);
            if (refersToLost(operation) || isAboutLost(operation)) {
                return false;
            }
            if (channel != null && channel.withdrawal != null && operation instanceof PendingOp.Edit edit) {
                // An undo stack corrects its undos. The stack of an earlier page is gone, and with it the right value.
                if (stored == null && batch.number == 0 && edit.marks().value.has(Marks.AGAIN)
                        && channel.withdrawal.repeatsRemoved(edit.operation())) {
                    return false;
                }
                ChannelOperation again = channel.withdrawal.keep(indexes.get(i) - channel.from);
                if (again == null) {
                    return false;
                } else if (again != edit.operation()) {
                    corrected = again.repeatable(true) ? batch.number : corrected;
                    operation = edit.with(again, edit.owner().envelope(again.toJson()));
                }
                repeatable &= again == edit.operation() && (edit.owner().recognizes() || again.repeatable(false));
            }
            kept.add(operation);
        }
        allocations.clear();
        pending.add(batch.unsent(kept, batch.batchId));
        return true;
    }

    /* Returns the identifier of the node that an operation is about, or null. */
    private static @Nullable String about(PendingOp operation) {
        PendingOp.Edit edit = PendingOp.editOf(operation);
        return edit != null && edit.marks().value.get(Marks.ABOUT_NODE) instanceof JsonString node ? node.value()
                : null;
    }

    /* Returns whether a batch after the oldest one is about one of some nodes. */
    private boolean isAnyAbout(Set<String> identifiers) {
        for (PendingBatch batch : pending.batches) {
            for (int i = 0; batch != pending.batches.peekFirst() && i < batch.operations.size(); i++) {
                if (identifiers.contains(about(batch.operations.get(i)))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isAboutLost(PendingOp operation) {
        String identifier = about(operation);
        if (identifier != null) {
            for (Edited channel : channels.values()) {
                if (channel.withdrawal != null && channel.withdrawal.hasTaken(identifier)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean refersToLost(PendingOp operation) {
        if (lostPaths.isEmpty()) {
            return false;
        }
        List<String> used = new ArrayList<>();
        used.add(operation.path());
        // The edit of a tree has copies of removed nodes, which are written anew without the withdrawn edits.
        String copies = operation.owner() instanceof Channel channel && channel.recognizes() ? "refreshers" : null;
        for (Handle handle : EncodedHandles.outside(copies, JsonValue.of(operation.knownText()))) {
            used.add(handle.path());
        }
        for (String path : used) {
            for (String lost : lostPaths) {
                if ((path + "/").startsWith(lost + "/")) {
                    return true;
                }
            }
        }
        return false;
    }

    /* `reason` is null unless the service has rejected the batch. */
    private void remove(PendingBatch batch, List<Integer> indexes, @Nullable Rejection reason) {
        int first = edits.size();
        for (int i = 0; i < indexes.size(); i++) {
            PendingOp operation = batch.operations.get(i);
            String late = LateEdits.code(operation);
            if (!operation.automatic()) {
                UnsentEdit unsent = UnsentEdits.of(operation,
                        reason != null ? reason : late != null ? ReturnReasons.late(late) : ReturnReasons.DEPENDENT,
                        UnsentEdits.WITHDRAWAL);
                edits.add(UnsentEdits.with(unsent, unsent.places(),
                        unsent.labels().with(UnsentEdits.STEP, JsonValue.of(edits.size() - first))));
            }
            Edited channel = edited(operation);
            if (channel != null && operation.owner() instanceof Channel owner) {
                owner.withdrawn();
                moved |= moves(operation);
                SharedObject<?, ?> object = owner.object();
                if (channel.withdrawal == null && object != null && owner.quarantine() == null) {
                    channel.from = indexes.get(i);
                    channel.withdrawal = ChannelDriver.withdraw(object,
                            Outbox.part(channel.operations, channel.from, channel.operations.size()));
                }
            } else {
                (operation instanceof PendingOp.Allocate ? allocations : others).add(operation);
                if (operation instanceof PendingOp.Attach || operation instanceof PendingOp.AttachStore
                        || operation.metadata() != null) {
                    lostPaths.add(operation.path());
                }
            }
        }
        for (int i = indexes.size() - 1; i >= 0; i--) {
            Edited channel = edited(batch.operations.get(i));
            if (channel != null && channel.withdrawal != null) {
                channel.withdrawal.remove(indexes.get(i) - channel.from);
            }
        }
    }
}
