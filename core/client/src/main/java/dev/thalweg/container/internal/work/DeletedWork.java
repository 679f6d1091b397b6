package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.Channel;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.DataStore;
import dev.thalweg.container.internal.EncodedHandles;
import dev.thalweg.container.internal.PendingBatch;
import dev.thalweg.container.internal.PendingOp;
import dev.thalweg.dds.ChannelDriver;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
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
    private final ContainerRuntime container;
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
    /* The channels to which the initial objects lead, or null if they have to be found again. */
    private @Nullable Set<Channel> reachable;

    DeletedWork(ContainerRuntime container, Returns returns) {
        this.container = container;
        this.returns = returns;
    }

    /** Called when a channel gets its first pending edit. */
    public void edited(Channel channel) {
        edited.add(channel);
    }

    /** Called when an edit has been acknowledged. Only a pending move may still keep its place in the document. */
    public void acknowledged(PendingOp.Edit edit, int reference) {
        if (container.submissions.count() == 0) {
            overtaken.clear();
        } else if (container.inbound.remoteEditAt > reference && !edit.automatic()
                && !container.initial.all().containsValue(edit.owner())) {
            overtaken.put(edit.owner(), edit);
        }
    }

    /** Returns whether there is such an edit. */
    boolean hasOvertaken() {
        return !overtaken.isEmpty();
    }

    /** Returns those of these edits to whose channels a handle leads, as of the last {@link #renew}. */
    List<PendingOp.Edit> overtaken() {
        List<PendingOp.Edit> placed = new ArrayList<>(overtaken.values());
        placed.removeIf(edit -> isDetached(edit.owner()));
        return placed;
    }

    /** Returns these and the pending edits of channels to which a handle leads now, the older ones first. */
    public List<PendingOp.Edit> placedBehindHandles() {
        renew();
        List<PendingOp.Edit> placed = overtaken();
        container.submissions.forEach(operation -> {
            if (operation instanceof PendingOp.Edit edit && !edit.automatic()
                    && !container.initial.all().containsValue(edit.owner()) && !isDetached(edit.owner())) {
                placed.add(edit);
            }
        });
        return placed;
    }

    /** Called before an operation of another client is applied to a channel. */
    public void receiving(Channel channel) {
        if (container.store.watches() && !views.containsKey(channel)
                && (channel.pendingCount() > 0 || editsBehindHandles() || !shown.isEmpty())) {
            EarlierView view = ChannelDriver.earlierView(channel.object(), container.sequenceNumber());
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
                && kernel.hasDeleted(container.sequenceNumber())) {
            deletedIn.add(channel);
        }
        // A later operation of the same message may put the place back. Only the first of these tasks finds work.
        container.inbound.afterMessage(this::finish);
    }

    /** Sets the late moves, which are returned as a rejection instead. */
    public void withdrawing(List<ChannelOperation> operations) {
        withdrawn.clear();
        withdrawn.addAll(operations);
    }

    /** Returns the channels to which the handles in a value lead, directly or through others. */
    public List<Channel> behindHandles(JsonValue value) {
        return withTargets(targets(value));
    }

    /** Makes the tests of the edits that were found look at the present state. */
    public void renew() {
        reachable = null;
    }

    /** Returns those edits of this container whose place it shows, but its replacement does not. */
    public List<PendingOp.Edit> missingIn(ContainerRuntime replacement, List<PendingOp.Edit> edits) {
        DeletedWork later = replacement.submissions.returns.deletions;
        renew();
        later.renew();
        List<PendingOp.Edit> missing = new ArrayList<>();
        for (PendingOp.Edit edit : edits) {
            Channel channel = replacement.stores.resolve(edit.owner().path());
            if (channel != null && (ChannelDriver.positional(channel.object()) == null
                    ? later.lacksPlace(channel, edit.operation()) : later.isDetached(channel))
                    && !lacksPlace(edit.owner(), edit.operation())) {
                missing.add(edit);
            }
        }
        return missing;
    }

    /** Returns those of some pending edits that have a place now, or that have none. */
    List<PendingOp> select(List<PendingOp> operations, boolean placed) {
        renew();
        List<PendingOp> selected = new ArrayList<>(operations);
        selected.removeIf(each -> !(each instanceof PendingOp.Edit edit) || edit.automatic()
                || lacksPlace(edit.owner(), edit.operation()) == placed);
        return selected;
    }

    /** Returns the ids of the pending batches with an edit that has no place. */
    public Set<@Nullable String> unplacedBatches() {
        renew();
        Set<@Nullable String> ids = new HashSet<>();
        for (PendingBatch batch : container.submissions.pending.batches) {
            for (PendingOp operation : batch.operations) {
                if (operation instanceof PendingOp.Edit edit && lacksPlace(edit.owner(), edit.operation())) {
                    ids.add(batch.batchId);
                }
            }
        }
        return ids;
    }

    /** Returns whether a batch edits a data structure to which no handle leads, as of the last {@link #renew}. */
    public boolean editsDetached(PendingBatch batch) {
        for (PendingOp operation : batch.operations) {
            if (operation instanceof PendingOp.Edit edit && !container.initial.all().containsValue(edit.owner())
                    && isDetached(edit.owner())) {
                return true;
            }
        }
        return false;
    }

    private boolean lacksPlace(Channel channel, ChannelOperation operation) {
        DeletingKernel kernel = channel.quarantine() == null ? ChannelDriver.deleting(channel.object()) : null;
        return kernel != null && kernel.lacksPlace(operation)
                || !container.initial.all().containsValue(channel) && isDetached(channel);
    }

    /** Returns whether a change of the pending edits can take the place of edits behind handles. */
    public boolean dependsOnHandles() {
        return !overtaken.isEmpty() || editsBehindHandles();
    }

    /** Returns whether a channel that is no initial object has pending edits. */
    private boolean editsBehindHandles() {
        for (Iterator<Channel> channels = edited.iterator(); channels.hasNext();) {
            Channel channel = channels.next();
            if (channel.pendingCount() > 0 && !container.initial.all().containsValue(channel)) {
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
                List<PendingOp.Edit> edits = pending(channel);
                List<ChannelOperation> operations = new ArrayList<>();
                edits.forEach(edit -> operations.add(edit.operation()));
                int[] next = {0};
                kernel.findDeleted(container.sequenceNumber(), operations, (operation, missing) -> {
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
            Set<Channel> targets = targets(value);
            if (now != null && !targets.isEmpty()) {
                targets.removeAll(targets(now));
            }
            erased.addAll(targets);
        }));
        renew();
        List<Channel> unlinked = withTargets(erased);
        for (Channel channel : unlinked) {
            if (channel.pendingCount() > 0 && isDetached(channel) && !returns.has(channel)) {
                for (PendingOp.Edit edit : pending(channel)) {
                    if (!edit.automatic()) {
                        found(edit, () -> isDetached(channel), before);
                    }
                }
                returns.complete(channel);
            }
        }
        shown.update(unlinked, this::isDetached);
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

    private List<PendingOp.Edit> pending(Channel channel) {
        List<PendingOp.Edit> pending = new ArrayList<>();
        container.submissions.forEach(operation -> {
            if (operation instanceof PendingOp.Edit edit && edit.owner() == channel) {
                pending.add(edit);
            }
        });
        return pending;
    }

    /** Returns whether no handle leads to a channel, as of the last {@link #renew}. */
    public boolean isDetached(Channel channel) {
        if (reachable == null) {
            reachable = new HashSet<>(withTargets(container.initial.all().values()));
        }
        return !reachable.contains(channel);
    }

    /* Returns some channels, and all to which their handles lead after the pending edits. */
    private List<Channel> withTargets(Collection<Channel> from) {
        List<Channel> all = new ArrayList<>(from);
        Set<Channel> known = new HashSet<>(all);
        for (int i = 0; i < all.size(); i++) {
            for (Channel target : targets(all.get(i))) {
                if (known.add(target)) {
                    all.add(target);
                }
            }
        }
        return all;
    }

    /* Most channels are texts without handles, as those of a board's cards. A search must not load or copy them all. */
    private Set<Channel> targets(Channel channel) {
        boolean sequenced = channel.pendingCount() == 0 && channel.changedAt() >= 0;
        if (sequenced && channel.changedAt() < channel.withoutHandlesAt) {
            return targets(List.of());
        }
        SharedObject<?, ?> object = channel.isDeferred() && !EncodedHandles.mayBeIn(channel.unread()) ? null
                : channel.object();
        JsonValue content = JsonObject.EMPTY;
        if (object != null && channel.quarantine() == null) {
            RemovingKernel kernel = channel.removing();
            JsonValue expected = kernel == null ? null : kernel.expected();
            content = expected == null ? object.snapshot() : expected;
        }
        List<Handle> handles = EncodedHandles.in(content);
        channel.withoutHandlesAt = sequenced && handles.isEmpty() ? container.sequenceNumber() : 0;
        return targets(handles);
    }

    private Set<Channel> targets(JsonValue value) {
        return targets(EncodedHandles.in(value));
    }

    private Set<Channel> targets(List<Handle> handles) {
        Set<Channel> targets = new LinkedHashSet<>();
        for (Handle handle : handles) {
            Channel channel = container.stores.resolve(handle.path());
            DataStore store = channel != null ? null : container.stores.all().get(handle.path().substring(1));
            if (channel != null) {
                targets.add(channel);
            } else if (store != null) {
                targets.addAll(store.channels().values());
            }
        }
        return targets;
    }
}
