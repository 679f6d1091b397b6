package dev.thalweg.container.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Quorum;
import dev.thalweg.container.internal.work.ReturnReasons;
import dev.thalweg.dds.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Returns the pending batches that would destroy edits which their author has not seen. The service defers such a batch
 * if it is on its way already, so that it is found here, too.
 */
/*
 * A pending edit can hide a received one from the user, so all that arrive while any edit is pending count as missed by
 * the later ones as well. A rebase forgets what a batch has missed. So the batches are checked before each, and a late one
 * gets a mark, which a store keeps until the batch can be withdrawn.
 */
public final class LateEdits {
    public final ReceivedEdits received;
    /** The sequence number up to which the pending edits have seen all others, or were checked against them. */
    int seen;
    /** Whether a late edit comes from a store, which lacks what that has missed. */
    boolean unknown;
    /** For 0.1.0: whether its service has deferred a batch since the last check. It would defer that again and again. */
    boolean firstRules;

    private final ContainerRuntime container;
    /* The channels and targets of the returned removals that have not been repeated on this connection. */
    private final Set<List<Object>> released = new HashSet<>();
    /* Whether an item of returned work is being repeated, whose removals count as released. */
    private boolean releasing;
    /* Whether the present edits are no repetitions, whatever they remove. */
    private boolean checking;
    /* Whether a job has edited here. Other threads and instances of its backend have the same user. */
    private boolean job;
    private boolean marked;
    /* Whether an edit has repeated one of them. */
    private boolean repeated;
    /* The sequence number of this container's first join, or 0. */
    private int joinedAt;

    LateEdits(ContainerRuntime container) {
        this.container = container;
        received = new ReceivedEdits(container);
    }

    /** Returns whether a received operation is work of another user, which pending edits must not destroy. */
    boolean counts(JsonObject marks, OperationContext context) {
        JsonValue user = container.user().get("id");
        Quorum.Member sender = container.quorum.member(context.clientId());
        // The page before a reload can have left a batch on its way.
        boolean earlierPage = !job && sender != null && context.referenceSequenceNumber() < joinedAt
                && sender.sequenceNumber() < joinedAt && JsonValue.of(sender.client().userId()).equals(user);
        JsonValue derived = marks.get(Marks.DERIVED);
        return !earlierPage && !container.submissions.acknowledging && !context.clientId().equals(Original.STORED)
                && (derived == null || !derived.equals(JsonValue.of(true)) && !derived.equals(user));
    }

    /** Returns the marks of a new edit. It is not checked if it repeats a removal that was returned. */
    JsonObject marks(Channel channel, ChannelOperation operation, JsonObject marks) {
        List<String> subject = Subjects.in(marks);
        if (subject != null) {
            // A reply to a thread whose row is gone already is not late.
            return received.subjects.exists(subject) ? marks : JsonObject.EMPTY;
        }
        List<List<Object>> targets = released.isEmpty() && !releasing ? List.of() : targets(channel, operation);
        boolean repeats = !checking && !targets.isEmpty() && (releasing || released.containsAll(targets));
        targets.forEach(released::remove);
        if (!repeats) {
            return marks;
        }
        repeated = true;
        return marks.with(Marks.REPEATED, JsonValue.of(true));
    }

    /** Runs edits that repeat returned work. With {@code removal} and a connection, their removals are not checked again. */
    public void repeating(boolean removal, Runnable edits) {
        releasing = removal && container.connectionState() == ConnectionState.CONNECTED;
        try {
            edits.run();
        } finally {
            releasing = false;
        }
    }

    /** Runs edits whose removals are checked even if they repeat returned ones. A job has not seen why those have returned. */
    public <T> T checked(Supplier<T> edits) {
        checking = true;
        job = true;
        try {
            return edits.get();
        } finally {
            checking = false;
        }
    }

    /** Called when a connection has ended. A repetition cannot have seen what is saved while its author is away. */
    void disconnected() {
        released.clear();
        if (repeated) {
            repeated = false;
            container.submissions.forEach(operation -> {
                PendingOp.Edit edit = edit(operation);
                if (edit != null) {
                    edit.marks().value = EditMarks.without(edit.marks().value, Marks.REPEATED);
                }
            });
        }
    }

    /** Called for an edit that a store has marked as late. */
    void restored() {
        marked = true;
        unknown = true;
    }

    /** Called when operations have been acknowledged. */
    void acknowledged() {
        PendingState pending = container.submissions.pending;
        if (pending.cancelled.isEmpty() && !pending.batches.isEmpty()) {
            seen = Math.max(seen, pending.batches.getFirst().reference);
        }
    }

    /**
     * Withdraws late batches before a resubmission. None may be on its way.
     *
     * @return whether it has, so that listeners have run and it must be called again
     */
    boolean withdraw() {
        joinedAt = joinedAt > 0 ? joinedAt : container.quorum.joinedAt(String.valueOf(container.clientId()));
        Submissions submissions = container.submissions;
        // The merge of a draft fails instead.
        if (container.draft || !marked && !missed(false).any()) {
            return false;
        }
        container.flush();
        if (!container.store.keepsBatches()) {
            // Undos first yield to the received edits, and removals pass to copies. A store has done that already.
            container.inbound.withDelayedTasks(() -> {
                if (container.restores.reconcile()) {
                    submissions.rebase().forEach(submissions.pending::add);
                }
            });
        }
        mark();
        String code = code();
        if (code == null) {
            marked = false;
            unknown = false;
            firstRules = false;
            seen = submissions.reference();
            return false;
        }
        // Any other late edit is also returned if it has lost its place, because the rejection's state does not show it then.
        List<ChannelOperation> moves = new ArrayList<>();
        submissions.pending.forEach(operation -> {
            PendingOp.Edit edit = edit(operation);
            if (edit != null && code(operation) != null) {
                if (LateCheck.MOVE.equals(code(operation)) || Withdrawing.moves(operation)) {
                    moves.add(edit.operation());
                }
                if (LateCheck.REMOVAL.equals(code(operation))) {
                    released.addAll(targets(channel(edit), edit.operation()));
                }
            }
        });
        submissions.returns.deletions.withdrawing(moves);
        Withdrawing.run(container, ReturnReasons.late(code), 0);
        return true;
    }

    /** Returns the code of the oldest pending edit that is marked as late, or null. */
    public @Nullable String code() {
        for (PendingBatch batch : marked ? batches() : List.<PendingBatch>of()) {
            String code = code(batch);
            if (code != null) {
                return code;
            }
        }
        return null;
    }

    /** Returns the same for one batch. */
    static @Nullable String code(PendingBatch batch) {
        for (PendingOp operation : batch.operations) {
            String code = code(operation);
            if (code != null) {
                return code;
            }
        }
        return null;
    }

    /** Returns the same for one operation. */
    static @Nullable String code(PendingOp operation) {
        PendingOp.Edit edit = edit(operation);
        return edit == null ? null : edit.marks().late();
    }

    /** Marks the late edits. */
    void mark() {
        // Without a late batch, a later removal can contain more.
        boolean found = missed(false).any();
        while (found) {
            found = markOnce(missed(false)) || firstRules && markOnce(missed(true));
            marked |= found;
        }
    }

    private boolean markOnce(LateCheck.Missed missed) {
        Map<Channel, List<Effects.Of>> channels = new LinkedHashMap<>();
        Map<EditMarks, LateCheck> checks = new LinkedHashMap<>();
        for (PendingBatch batch : batches()) {
            for (PendingOp operation : code(batch) == null ? batch.remaining() : List.<PendingOp>of()) {
                PendingOp.Edit edit = edit(operation);
                Channel channel = edit == null ? null : channel(edit);
                if (edit != null && channel != null && channel.removing() != null
                        && !ChannelDriver.isRepaired(channel.object(), edit.operation())) {
                    LateCheck check = new LateCheck(channel, edit.marks().value, missed, edit.owner());
                    check.met = new HashMap<>();
                    checks.put(edit.marks(), check);
                    channels.computeIfAbsent(channel, absent -> new ArrayList<>())
                            .add(new Effects.Of(edit.operation(), check));
                }
            }
        }
        received.subjects.begin();
        channels.forEach(LateEdits::describe);
        container.submissions.returns.deletions.renew();
        boolean found = false;
        for (Map.Entry<EditMarks, LateCheck> entry : checks.entrySet()) {
            String code = entry.getValue().code();
            if (code != null) {
                entry.getKey().value = entry.getKey().value.with(Marks.LATE, JsonValue.of(code));
                entry.getKey().met = entry.getValue().met;
                found = true;
            }
        }
        return found;
    }

    /** Reports the effects of pending operations of a channel. */
    static void describe(Channel channel, List<Effects.Of> operations) {
        RemovingKernel kernel = channel.removing();
        if (kernel != null) {
            kernel.describe(operations);
        }
    }

    private LateCheck.Missed missed(boolean byFirstRules) {
        return received.since("", seen, unknown, byFirstRules);
    }

    /* Returns the pending batches as they were before they were joined. */
    private List<PendingBatch> batches() {
        PendingState pending = container.submissions.pending;
        List<PendingBatch> all = new ArrayList<>(pending.cancelled);
        for (PendingBatch batch : pending.batches) {
            all.addAll(batch.parts.isEmpty() || !batch.isUnacknowledged() ? List.of(batch) : batch.parts);
        }
        return all;
    }

    /** Returns the edit that an operation is or repeats, or null. */
    public static PendingOp.@Nullable Edit edit(PendingOp operation) {
        return operation instanceof PendingOp.Repeated repeated ? edit(repeated.edit())
                : operation instanceof PendingOp.Edit edit ? edit : null;
    }

    private @Nullable Channel channel(PendingOp.Edit edit) {
        // Another client can have taken the path of a pending creation.
        Channel own = container.stores.of(edit.owner().object());
        return own != null ? own : container.stores.resolve(edit.owner().path());
    }

    private static List<List<Object>> targets(@Nullable Channel channel, ChannelOperation operation) {
        RemovingKernel kernel = channel == null ? null : channel.removing();
        List<List<Object>> targets = new ArrayList<>();
        if (kernel != null) {
            kernel.targets(operation).forEach(target -> targets.add(List.of(kernel, target)));
        }
        return targets;
    }
}
