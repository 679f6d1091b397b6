package dev.thalweg.container.internal.work;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Quorum;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.ContainerState;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.Reachability;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.dds.internal.ChannelDriver;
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
 * Finds the pending batches that are <i>late</i>: they would destroy edits of others which their author has not seen. No late
 * batch is stored. If it is on its way already, the service defers it, so that its client catches up and finds it here, too.
 *
 * <p>{@link ReceivedEdits} notes where others edit after the sequence number {@link #seen}. Before the batches are sent again,
 * a {@link LateCheck} compares the effects of each pending edit with these notes.
 *
 * <p>Ada goes offline at message 10 and removes a card. Bob changes the card's title in message 11. When Ada catches up, the
 * title is noted as changed after 10. Her removal would erase that place, so it gets the mark {@code late-removal}, and its
 * batch is withdrawn and returned to her. She now sees Bob's title. If she removes the card again on this connection, that is a
 * repetition, which is not checked.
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

    private final QuorumState quorum;
    private final Connection connection;
    private final ContainerState state;
    private final PendingState pending;
    private final Submissions submissions;
    private final DataStores stores;
    private final Reachability handles;
    private final DeletedWork deletions;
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

    public LateEdits(QuorumState quorum, Connection connection, ContainerState state, PendingState pending,
            Submissions submissions, DataStores stores, Reachability handles, DeletedWork deletions,
            Subjects subjects) {
        this.quorum = quorum;
        this.connection = connection;
        this.state = state;
        this.pending = pending;
        this.submissions = submissions;
        this.stores = stores;
        this.handles = handles;
        this.deletions = deletions;
        received = new ReceivedEdits(state, submissions, handles, this, subjects);
    }

    /** Returns whether a received operation is work of another user, which pending edits must not destroy. */
    boolean counts(JsonObject marks, OperationContext context) {
        JsonValue user = connection.user.get("id");
        Quorum.Member sender = quorum.member(context.clientId());
        // The page before a reload can have left a batch on its way.
        boolean earlierPage = !job && sender != null && context.referenceSequenceNumber() < joinedAt
                && sender.sequenceNumber() < joinedAt && JsonValue.of(sender.client().userId()).equals(user);
        JsonValue derived = marks.get(Marks.DERIVED);
        return !earlierPage && !submissions.acknowledging && !context.clientId().equals(Original.STORED)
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
        releasing = removal && connection.state() == ConnectionState.CONNECTED;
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
    public void disconnected() {
        released.clear();
        if (repeated) {
            repeated = false;
            submissions.forEach(operation -> {
                PendingOp.Edit edit = PendingOp.editOf(operation);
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
        if (pending.cancelled.isEmpty() && !pending.batches.isEmpty()) {
            seen = Math.max(seen, pending.batches.getFirst().reference);
        }
    }

    /** Returns whether a pending batch may be late. Called before each resubmission, when none is on its way. */
    boolean mayHaveAny() {
        joinedAt = joinedAt > 0 ? joinedAt : quorum.joinedAt(String.valueOf(connection.clientId()));
        // The merge of a draft fails instead.
        return !state.draft && (marked || missed().any());
    }

    /** Marks the late edits. Returns the code of the oldest one, whose batches must be withdrawn next, or null. */
    @Nullable
    String nextWithdrawal() {
        mark();
        String code = code();
        if (code == null) {
            marked = false;
            unknown = false;
            seen = submissions.reference();
            return null;
        }
        // Any other late edit is also returned if it has lost its place, because the rejection's state does not show it then.
        List<ChannelOperation> moves = new ArrayList<>();
        pending.forEach(operation -> {
            PendingOp.Edit edit = PendingOp.editOf(operation);
            if (edit != null && code(operation) != null) {
                if (ReturnReasons.LATE_MOVE.equals(code(operation)) || Withdrawing.moves(operation)) {
                    moves.add(edit.operation());
                }
                if (ReturnReasons.LATE_REMOVAL.equals(code(operation))) {
                    released.addAll(targets(channel(edit), edit.operation()));
                }
            }
        });
        deletions.withdrawing(moves);
        return code;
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
    public static @Nullable String code(PendingBatch batch) {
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
        PendingOp.Edit edit = PendingOp.editOf(operation);
        return edit == null ? null : edit.marks().late();
    }

    /** Marks the late edits. */
    public void mark() {
        // Without a late batch, a later removal can contain more.
        boolean found = missed().any();
        while (found) {
            found = markOnce(missed());
            marked |= found;
        }
    }

    private boolean markOnce(LateCheck.Missed missed) {
        Map<Channel, List<Effects.Of>> channels = new LinkedHashMap<>();
        Map<EditMarks, LateCheck> checks = new LinkedHashMap<>();
        for (PendingBatch batch : batches()) {
            for (PendingOp operation : code(batch) == null ? batch.remaining() : List.<PendingOp>of()) {
                PendingOp.Edit edit = PendingOp.editOf(operation);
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
        handles.renew();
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
    public static void describe(Channel channel, List<Effects.Of> operations) {
        RemovingKernel kernel = channel.removing();
        if (kernel != null) {
            kernel.describe(operations);
        }
    }

    private LateCheck.Missed missed() {
        return received.since("", seen, unknown);
    }

    /* Returns the pending batches as they were before they were joined. */
    private List<PendingBatch> batches() {
        List<PendingBatch> all = new ArrayList<>(pending.cancelled);
        for (PendingBatch batch : pending.batches) {
            all.addAll(batch.parts.isEmpty() || !batch.isUnacknowledged() ? List.of(batch) : batch.parts);
        }
        return all;
    }

    private @Nullable Channel channel(PendingOp.Edit edit) {
        // Another client can have taken the path of a pending creation.
        Channel own = stores.of(edit.owner().object());
        return own != null ? own : stores.resolve(edit.owner().path());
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
