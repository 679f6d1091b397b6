package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.InitialObjects;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.Reachability;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.dds.internal.EarlierView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pending edits that a message of another client makes ineffective, and passes them to {@link Returns}. The
 * message has deleted their place in a data structure, or the last handle that leads to their data structure.
 */
/*
 * The cost follows what the message has erased. Only if that leads to a channel with pending edits is the document searched
 * for another handle.
 */
public final class DeletedWork {
    public final ShownChannels shown = new ShownChannels();
    private final DeltaManager deltas;
    private final DelayedTasks tasks;
    private final PendingState pending;
    private final Submissions submissions;
    private final InitialObjects initial;
    private final Reachability handles;
    private final Supplier<WorkStore> store;
    private final Returns returns;
    /* Includes the channels that have pending edits and are no initial objects. */
    private final Set<Channel> edited = new LinkedHashSet<>();
    /* The channels that the current message has changed, and those of them in which it may have deleted a place. */
    private final Map<Channel, EarlierView> views = new LinkedHashMap<>();
    private final List<Channel> deletedIn = new ArrayList<>();
    /* The late moves of the current withdrawal. */
    private final Set<ChannelOperation> withdrawn = new HashSet<>();
    /* For channels behind handles, the last edit that was acknowledged after a missed one while others stayed pending. */
    private final Map<Channel, PendingOp.Edit> overtaken = new LinkedHashMap<>();

    DeletedWork(DeltaManager deltas, DelayedTasks tasks, PendingState pending, Submissions submissions,
            InitialObjects initial, Reachability handles, Supplier<WorkStore> store, Returns returns) {
        this.deltas = deltas;
        this.tasks = tasks;
        this.pending = pending;
        this.submissions = submissions;
        this.initial = initial;
        this.handles = handles;
        this.store = store;
        this.returns = returns;
    }

    /** Called when a channel gets its first pending edit. */
    public void edited(Channel channel) {
        edited.add(channel);
    }

    /** Called when an edit has been acknowledged. Only a pending move may still keep its place in the document. */
    public void acknowledged(PendingOp.Edit edit, int reference) {
        if (submissions.count() == 0) {
            overtaken.clear();
        } else if (deltas.remoteEditAt > reference && !edit.automatic()
                && !initial.all().containsValue(edit.owner())) {
            overtaken.put(edit.owner(), edit);
        }
    }

    /** Returns whether there is such an edit. */
    boolean hasOvertaken() {
        return !overtaken.isEmpty();
    }

    /** Returns those of these edits to whose channels a handle leads, as of the last {@link Reachability#renew}. */
    List<PendingOp.Edit> overtaken() {
        List<PendingOp.Edit> placed = new ArrayList<>(overtaken.values());
        placed.removeIf(edit -> handles.isDetached(edit.owner()));
        return placed;
    }

    /** Returns these and the pending edits of channels to which a handle leads now, the older ones first. */
    public List<PendingOp.Edit> placedBehindHandles() {
        handles.renew();
        List<PendingOp.Edit> placed = overtaken();
        submissions.forEach(operation -> {
            if (operation instanceof PendingOp.Edit edit && !edit.automatic()
                    && !initial.all().containsValue(edit.owner()) && !handles.isDetached(edit.owner())) {
                placed.add(edit);
            }
        });
        return placed;
    }

    /** Called before an operation of another client is applied to a channel. */
    public void receiving(Channel channel) {
        if (store.get().watches() && !views.containsKey(channel)
                && (channel.pendingCount() > 0 || editsBehindHandles() || !shown.isEmpty())) {
            EarlierView view = ChannelDriver.earlierView(channel.object(), deltas.sequenceNumber());
            if (view != null) {
                views.put(channel, view);
            }
        }
    }

    /** Called after that. */
    public void received(Channel channel) {
        if (!views.containsKey(channel)) {
            return;
        }
        DeletingKernel kernel = ChannelDriver.deleting(channel.object());
        if (kernel != null && channel.pendingCount() > 0 && channel.quarantine() == null && !deletedIn.contains(channel)
                && kernel.hasDeleted(deltas.sequenceNumber())) {
            deletedIn.add(channel);
        }
        // A later operation of the same message may put the place back. Only the first of these tasks finds work.
        tasks.afterMessage(this::finish);
    }

    /** Sets the late moves, which are returned as a rejection instead. */
    public void withdrawing(List<ChannelOperation> operations) {
        withdrawn.clear();
        withdrawn.addAll(operations);
    }

    /** Returns those edits of this container whose place it shows, but its replacement with these parts does not. */
    public List<PendingOp.Edit> missingIn(DeletedWork later, DataStores replacement, List<PendingOp.Edit> edits) {
        handles.renew();
        later.handles.renew();
        List<PendingOp.Edit> missing = new ArrayList<>();
        for (PendingOp.Edit edit : edits) {
            Channel channel = replacement.resolve(edit.owner().path());
            if (channel != null && (ChannelDriver.positional(channel.object()) == null
                    ? later.lacksPlace(channel, edit.operation()) : later.handles.isDetached(channel))
                    && !lacksPlace(edit.owner(), edit.operation())) {
                missing.add(edit);
            }
        }
        return missing;
    }

    /** Returns those of some pending edits that have a place now, or that have none. */
    List<PendingOp> select(List<PendingOp> operations, boolean placed) {
        handles.renew();
        List<PendingOp> selected = new ArrayList<>(operations);
        selected.removeIf(each -> !(each instanceof PendingOp.Edit edit) || edit.automatic()
                || lacksPlace(edit.owner(), edit.operation()) == placed);
        return selected;
    }

    /** Returns the ids of the pending batches with an edit that has no place. */
    public Set<@Nullable String> unplacedBatches() {
        handles.renew();
        Set<@Nullable String> ids = new HashSet<>();
        for (PendingBatch batch : pending.batches) {
            for (PendingOp operation : batch.operations) {
                if (operation instanceof PendingOp.Edit edit && lacksPlace(edit.owner(), edit.operation())) {
                    ids.add(batch.batchId);
                }
            }
        }
        return ids;
    }

    /** Returns whether a batch edits a data structure to which no handle leads, as of the last {@link Reachability#renew}. */
    public boolean editsDetached(PendingBatch batch) {
        for (PendingOp operation : batch.operations) {
            if (operation instanceof PendingOp.Edit edit && !initial.all().containsValue(edit.owner())
                    && handles.isDetached(edit.owner())) {
                return true;
            }
        }
        return false;
    }

    private boolean lacksPlace(Channel channel, ChannelOperation operation) {
        DeletingKernel kernel = channel.quarantine() == null ? ChannelDriver.deleting(channel.object()) : null;
        return kernel != null && kernel.lacksPlace(operation)
                || !initial.all().containsValue(channel) && handles.isDetached(channel);
    }

    /** Returns whether a change of the pending edits can take the place of edits behind handles. */
    public boolean dependsOnHandles() {
        return !overtaken.isEmpty() || editsBehindHandles();
    }

    /** Returns whether a channel that is no initial object has pending edits. */
    private boolean editsBehindHandles() {
        for (Iterator<Channel> channels = edited.iterator(); channels.hasNext();) {
            Channel channel = channels.next();
            if (channel.pendingCount() > 0 && !initial.all().containsValue(channel)) {
                return true;
            }
            channels.remove();
        }
        return false;
    }

    private void finish() {
        if (views.isEmpty()) {
            return;
        }
        Map<Channel, EarlierView> before = new LinkedHashMap<>(views);
        List<Channel> channels = new ArrayList<>(deletedIn);
        views.clear();
        deletedIn.clear();
        before.values().forEach(EarlierView::close);
        before.keySet().removeIf(channel -> channel.quarantine() != null);
        for (Channel channel : channels) {
            DeletingKernel kernel = before.containsKey(channel) ? ChannelDriver.deleting(channel.object()) : null;
            if (kernel != null) {
                List<PendingOp.Edit> edits = pendingIn(channel);
                List<ChannelOperation> operations = new ArrayList<>();
                edits.forEach(edit -> operations.add(edit.operation()));
                int[] next = {0};
                kernel.findDeleted(deltas.sequenceNumber(), operations, (operation, missing) -> {
                    // Most kernels find them in their order. Two operations can be equal.
                    while (operations.get(next[0]) != operation) {
                        next[0] = (next[0] + 1) % operations.size();
                    }
                    found(edits.get(next[0]), missing, before);
                });
            }
        }
        if (editsBehindHandles() || !shown.isEmpty()) {
            findDetached(before);
        }
    }

    private void findDetached(Map<Channel, EarlierView> before) {
        Set<Channel> erased = new LinkedHashSet<>();
        before.values().forEach(view -> view.findErased((value, now) -> {
            Set<Channel> targets = handles.targets(value);
            if (now != null && !targets.isEmpty()) {
                targets.removeAll(handles.targets(now));
            }
            erased.addAll(targets);
        }));
        handles.renew();
        List<Channel> unlinked = handles.withTargets(erased);
        for (Channel channel : unlinked) {
            if (channel.pendingCount() > 0 && handles.isDetached(channel) && !returns.has(channel)) {
                for (PendingOp.Edit edit : pendingIn(channel)) {
                    if (!edit.automatic()) {
                        found(edit, () -> handles.isDetached(channel), before);
                    }
                }
                returns.complete(channel);
            }
        }
        shown.update(unlinked, handles::isDetached);
    }

    private void found(PendingOp.Edit edit, BooleanSupplier missing, Map<Channel, EarlierView> before) {
        UnsentEdit unsent = UnsentEdits.of(edit, ReturnReasons.PLACE_DELETED, UnsentEdits.DELETION);
        // The state of a rejection no longer shows what a move has taken along.
        returns.deleted(unsent,
                () -> (!withdrawn.contains(edit.operation()) || addsContent(unsent)) && missing.getAsBoolean(), before);
    }

    /* An insertion that follows the removal of its element is a drag. */
    private static boolean addsContent(UnsentEdit edit) {
        Set<@Nullable Object> removed = new HashSet<>();
        edit.places().forEach(place -> removed.add(place.action().equals("remove") ? place.address() : null));
        for (EditPlace place : edit.places()) {
            if (place.action().equals("set") || place.action().equals("insert")
                    && (place.address() == null || !removed.contains(place.address()))) {
                return true;
            }
        }
        return false;
    }

    private List<PendingOp.Edit> pendingIn(Channel channel) {
        List<PendingOp.Edit> edits = new ArrayList<>();
        submissions.forEach(operation -> {
            if (operation instanceof PendingOp.Edit edit && edit.owner() == channel) {
                edits.add(edit);
            }
        });
        return edits;
    }
}
