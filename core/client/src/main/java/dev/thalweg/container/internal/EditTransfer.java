package dev.thalweg.container.internal;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.work.Subjects;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.internal.Rejection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sends the pending edits of a container in the one that {@linkplain Replacing replaces} it, or says why it cannot. */
/*
 * Most are sent as they were encoded, and applied when they are sequenced. Edits with positions are restored in the new
 * container if their channel has the content for which they were made, and encoded again there.
 */
final class EditTransfer implements PendingOp.Owner {
    static final String DELETED = "the document was deleted, and another one has its id";
    private static final String MAY_BE_STORED = "the service may have stored it before";
    private static final String OVERWRITTEN = "another client may have written its key since";
    private static final String MISSING = "its part of the document no longer exists";

    /** The edits that could not be sent. */
    final List<UnsentEdit> unsent = new ArrayList<>();
    /** Their operations. They remain pending in the previous container, so that it never counts as saved. */
    final List<PendingOp> refused = new ArrayList<>();
    /** The edits that were sent again. */
    final List<PendingOp.Edit> repeated = new ArrayList<>();
    private final ContainerRuntime previous;
    private final Replacing replacing;
    private final ChangedTargets targets;
    /* The snapshots of channels after the edits with positions that were taken, or null if some were not applied. */
    private final Map<Channel, @Nullable JsonValue> expected = new HashMap<>();
    /* The paths and keys that the taken edits write, and the sequenced contents of the maps with an undo. */
    private final Set<String> written = new HashSet<>();
    private final Map<Channel, JsonObject> maps = new HashMap<>();
    /* The undos that must not replace another value, by path and key. The service defers them if one arrives first. */
    private final Map<String, PendingOp.Edit> yielding = new HashMap<>();
    /* Whether edits were taken. Later ones need no rebasing, because the previous container processes no messages. */
    private boolean rebased;
    /* The sequence number of the new container when edits were taken last. */
    private int takenAt;

    EditTransfer(ContainerRuntime previous, Replacing replacing) {
        this.previous = previous;
        this.replacing = replacing;
        targets = new ChangedTargets(previous);
    }

    /** Refuses further edits with positions in the channels from which some were taken. */
    void forgetSnapshots() {
        expected.replaceAll((channel, snapshot) -> null);
    }

    /** Takes the edits that are pending now, and sends them in a connected container that has none. */
    void sendPending(ContainerRuntime container) {
        previous.flush();
        if (!rebased) {
            prepare(container);
        }
        previous.late.mark();
        send(container, previous.submissions.take());
    }

    /* Adapts the pending edits to the last state of the previous container. */
    private void prepare(ContainerRuntime container) {
        previous.tasks.withDelayedTasks(() -> {
            previous.restores.followCopies();
            for (Channel channel : previous.stores.channels()) {
                if (channel.pendingCount() > 0 && ChannelDriver.positional(channel.object()) != null
                        && isUnchanged(container, channel)) {
                    // No edit has arrived, so an undo can be dropped whose content another client has brought back.
                    var _ = previous.restores.reconcile(channel);
                }
            }
        });
        previous.flush();
        // Further edits build on the new form.
        previous.store.withdrawn(List.of(), false);
    }

    private void send(ContainerRuntime container, List<PendingBatch> batches) {
        Map<Channel, Boolean> unchanged = new HashMap<>();
        Set<PendingBatch> arrived = arrived(container, batches);
        Map<PendingBatch, Rejection> late = replacing.recreated ? Map.of() : targets.find(batches, container);
        for (PendingBatch batch : batches) {
            if (arrived.contains(batch)) {
                batch.remaining().forEach(edit -> skip(container, edit, unchanged));
                continue;
            }
            Rejection reason = late.get(batch);
            if (reason != null) {
                batch.remaining().forEach(edit -> giveBack(edit, reason, unchanged));
                continue;
            }
            boolean sent = batch.clientId() != null || batch.inherited;
            List<PendingOp> edits = new ArrayList<>();
            batch.remaining().forEach(edit -> edits.addAll(rebase(container, edit, unchanged)));
            List<PendingOp> operations = container.submissions.collect(() -> {
                for (PendingOp edit : edits) {
                    String refusal = edit instanceof PendingOp.Edit undo && mayOverwrite(container, undo, batch)
                            ? OVERWRITTEN
                            : submit(container, edit, sent, unchanged);
                    if (refusal != null) {
                        refuse(edit, refusal);
                    } else if (edit instanceof PendingOp.Edit change && !change.automatic()) {
                        repeated.add(change);
                    }
                }
            });
            if (!operations.isEmpty()) {
                // Copies of a store recognize the batch by its id.
                container.pending
                        .add(new PendingBatch(operations, previous.store.keepsBatches() ? batch.batchId : null));
            }
        }
        unchanged.forEach((channel, applied) -> expected.put(channel,
                applied ? PositionalKernel.comparable(Objects.requireNonNull(channel.object())) : null));
        rebased = true;
        takenAt = container.sequenceNumber();
        if (container.dirty()) {
            container.resubmissions.resubmit();
        }
    }

    /* Returns the batches that the document has. A connection's batches arrive in their order. */
    private Set<PendingBatch> arrived(ContainerRuntime container, List<PendingBatch> batches) {
        Set<PendingBatch> arrived = new HashSet<>();
        String sender = null;
        for (int i = batches.size() - 1; i >= 0; i--) {
            PendingBatch batch = batches.get(i);
            if (container.parts.recent.has(batch.resubmissionId(""))
                    || sender != null && sender.equals(batch.clientId())) {
                arrived.add(batch);
                sender = previous.store.keepsBatches() ? null : batch.clientId();
            }
        }
        return arrived;
    }

    /* The positions of the later edits in its channel count it. */
    private void giveBack(PendingOp operation, Rejection reason, Map<Channel, Boolean> unchanged) {
        if (operation instanceof PendingOp.Edit edit && ChannelDriver.positional(edit.owner().object()) != null) {
            unchanged.put(edit.owner(), false);
        }
        if (!operation.automatic()) {
            refuse(operation, reason);
        }
    }

    /* Only a write is certain to be done. An earlier replacement may have left out any other edit of the batch. */
    private void skip(ContainerRuntime container, PendingOp operation, Map<Channel, Boolean> unchanged) {
        if (operation instanceof PendingOp.Edit edit) {
            if (ChannelDriver.positional(edit.owner().object()) != null) {
                unchanged.put(edit.owner(), false);
            } else if (edit.operation().repeatable(true) && container.stores.resolve(edit.owner().path()) != null) {
                written.add(edit.owner().path() + "/" + key(edit));
                return;
            }
        }
        if (!operation.automatic() && !(operation.owner() instanceof DataStores)) {
            refuse(operation, MAY_BE_STORED);
        }
    }

    /*
     * Returns the edits that stand for one in the last state of the previous container. Before the first edit with
     * positions in a channel, notes whether the new container shows the state that they need.
     */
    private List<PendingOp> rebase(ContainerRuntime container, PendingOp operation, Map<Channel, Boolean> unchanged) {
        if (!(operation instanceof PendingOp.Edit edit) || ChannelDriver.positional(edit.owner().object()) == null) {
            return List.of(operation);
        }
        // A channel that the same batch creates is missing so far.
        boolean same = unchanged.computeIfAbsent(edit.owner(), channel -> channel.attachedAt() < 0
                && container.stores.resolve(channel.path()) == null || isUnchanged(container, channel));
        return same && !rebased ? previous.submissions.collect(() -> edit.owner().resubmit(edit)) : List.of(operation);
    }

    /* An edit that the service has stored has changed the channel, so it is not applied twice. */
    private boolean isUnchanged(ContainerRuntime container, Channel channel) {
        Channel loaded = container.stores.resolve(channel.path());
        // A removal that was taken hides what others have written there since, and its undo would lack that.
        SharedObject<?, ?> now = loaded == null || loaded.quarantine() != null
                || expected.containsKey(channel) && loaded.remoteAt() > takenAt ? null : loaded.object();
        SharedObject<?, ?> before = channel.quarantine() != null ? null : channel.object();
        // After a restore, operations may name edits that the service has lost.
        return now != null && before != null && (!replacing.restored || channel.attachedAt() < 0)
                && PositionalKernel.comparable(now).equals(
                        expected.containsKey(channel) ? expected.get(channel)
                                : previous.stores.sequencedSnapshot(before));
    }

    void refuse(PendingOp edit, String reason) {
        refuse(edit, ReturnReasons.outdated(reason));
    }

    void refuse(PendingOp edit, Rejection reason) {
        refused.add(edit);
        unsent.add(UnsentEdits.of(edit, reason));
    }

    /* Submits an edit if the document needs it. Returns why that is impossible, or null. */
    private @Nullable String submit(ContainerRuntime container, PendingOp edit, boolean sent,
            Map<Channel, Boolean> unchanged) {
        if (edit.automatic()) {
            return null;
        }
        if (replacing.recreated) {
            return DELETED;
        }
        if (!container.writable()) {
            return "the client may not write any more";
        }
        return switch (edit) {
            case PendingOp.Edit change when unchanged.containsKey(change.owner()) -> {
                boolean applied = Boolean.TRUE.equals(unchanged.get(change.owner()))
                        && StashedEdits.apply(container, StoredOperation.of(edit));
                unchanged.put(change.owner(), applied);
                yield applied ? null : "it has positions in a structure that has changed since";
            }
            case PendingOp.Edit change -> repeat(container, change, sent);
            case PendingOp.Attach attach ->
                    create(container, edit, container.stores.resolve(attach.channel().path()) != null);
            case PendingOp.AttachStore attach ->
                    create(container, edit, container.stores.all().containsKey(attach.store().id()));
            case PendingOp.Alias alias -> null;
            case PendingOp.Allocate ignored -> null;
            case PendingOp.AttachBlob blob -> "the service may have deleted its bytes";
            case PendingOp.Stored stored -> stored.path().isEmpty() ? null
                    : "it was stored for an earlier state of the document";
            case PendingOp.Repeated again -> submit(container, again.edit(), sent, unchanged);
        };
    }

    private @Nullable String repeat(ContainerRuntime container, PendingOp.Edit edit, boolean sent) {
        ChannelOperation operation = edit.operation();
        if (!operation.repeatable(false)) {
            return "it has a result, which is unknown, or depends on the previous state";
        }
        // A restore that this client has missed may have reverted the same edit as an undo.
        if (!operation.repeatable(sent || edit.undoes() > 0)) {
            return MAY_BE_STORED;
        }
        if (replacing.restored && !operation.repeatableAfterRestore(container.sequenceNumber())) {
            return "it depends on edits that the service has lost";
        }
        // A comment goes back with the element that it is about.
        List<String> subject = Subjects.in(edit.marks().value);
        if (container.stores.resolve(edit.owner().path()) == null
                || subject != null && !container.late.received.subjects.exists(subject)) {
            return MISSING;
        }
        written.add(edit.owner().path() + "/" + key(edit));
        container.submissions.submit(new PendingOp.Repeated(this, edit));
        return null;
    }

    /* An undo in a map yields to the write of another client, unless it follows a pending write of its own key. */
    private boolean mayOverwrite(ContainerRuntime container, PendingOp.Edit undo, PendingBatch batch) {
        Channel map = undo.owner();
        if (undo.undoes() == 0 || !undo.operation().repeatable(true)
                || written.contains(map.path() + "/" + key(undo))) {
            return false;
        }
        yielding.put(map.path() + "/" + key(undo), undo);
        return map.remoteAt() > batch.reference || isOverwritten(container, undo);
    }

    private boolean isOverwritten(ContainerRuntime container, PendingOp.Edit undo) {
        Channel loaded = container.stores.resolve(undo.owner().path());
        return loaded != null && loaded.object() instanceof SharedMap map
                && !Objects.equals(map.get(key(undo)), sequenced(undo.owner()).get(key(undo)));
    }

    private JsonObject sequenced(Channel map) {
        return maps.computeIfAbsent(map, channel -> {
            SharedObject<?, ?> object = channel.object();
            JsonValue all = object == null ? null : previous.stores.sequencedSnapshot(object);
            return all instanceof JsonObject entries ? entries : JsonObject.EMPTY;
        });
    }

    private static String key(PendingOp.Edit edit) {
        return StoredOperation.string(edit.operation().toJson(), "key");
    }

    private static @Nullable String create(ContainerRuntime container, PendingOp creation, boolean exists) {
        return exists || StashedEdits.apply(container, StoredOperation.of(creation)) ? null : MISSING;
    }

    @Override
    public void acknowledge(PendingOp operation, OperationContext context) {
        ContainerRuntime container = replacing.next;
        if (container != null) {
            container.operations.repeated(operation.text(), context);
        }
    }

    /* Compares by identity: two pending operations can be equal. */
    @Override
    public void resubmit(PendingOp operation) {
        ContainerRuntime next = replacing.next;
        if (next != null && operation instanceof PendingOp.Repeated sent && sent.edit() instanceof PendingOp.Edit undo
                && yielding.get(undo.owner().path() + "/" + key(undo)) == undo && isOverwritten(next, undo)) {
            refuse(undo, OVERWRITTEN);
        } else if (next != null) {
            PendingOp renamed = operation instanceof PendingOp.Repeated again
                    && again.edit() instanceof PendingOp.Edit edit
                            ? previous.stores.neighbours.comments.rename(edit, next.user())
                            : null;
            next.submissions.submit(renamed == null ? operation : new PendingOp.Repeated(this, renamed));
        }
    }

    @Override
    public void rollback(PendingOp operation) {}
}
