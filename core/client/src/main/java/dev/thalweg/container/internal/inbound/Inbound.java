package dev.thalweg.container.internal.inbound;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.connection.AudienceState;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.connection.Events;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.NoopScheduler;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.format.RecentBatches;
import dev.thalweg.container.internal.summary.Election;
import dev.thalweg.container.internal.summary.Summarizer;
import dev.thalweg.container.internal.work.WorkStore;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.SequencedMessage;
import java.util.function.Supplier;

/**
 * Dispatches sequenced messages to the parts of the container. An invalid message is reported and ignored, which is
 * consistent because all replicas do so.
 */
public final class Inbound implements DeltaManager.Handler {
    private final Events events;
    private final QuorumState quorum;
    private final AudienceState audience;
    private final Connection connection;
    private final DelayedTasks tasks;
    private final PendingState pending;
    private final NoopScheduler noops;
    private final Submissions submissions;
    private final RecentBatches recent;
    private final DataStores stores;
    private final Summarizer summarizer;
    private final Election election;
    private final Nacks nacks;
    private final Reloading reloading;
    private final IncomingOperations operations;
    private final Supplier<WorkStore> store;

    public Inbound(Events events, QuorumState quorum, AudienceState audience, Connection connection, DelayedTasks tasks,
            PendingState pending, NoopScheduler noops, Submissions submissions, RecentBatches recent, DataStores stores,
            Summarizer summarizer, Election election, Nacks nacks, Reloading reloading, IncomingOperations operations,
            Supplier<WorkStore> store) {
        this.events = events;
        this.quorum = quorum;
        this.audience = audience;
        this.connection = connection;
        this.tasks = tasks;
        this.pending = pending;
        this.noops = noops;
        this.submissions = submissions;
        this.recent = recent;
        this.stores = stores;
        this.summarizer = summarizer;
        this.election = election;
        this.nacks = nacks;
        this.reloading = reloading;
        this.operations = operations;
        this.store = store;
    }

    @Override
    public void aboutToProcess() {
        submissions.flush();
    }

    @Override
    public void process(SequencedMessage message) {
        boolean live = connection.state() == ConnectionState.CONNECTED;
        store.get().processing(message);
        tasks.withDelayedTasks(() -> dispatch(message, live));
        connection.advanced();
    }

    /* Returning with pending edits is slow enough to freeze a page. */
    @Override
    public boolean interruptible() {
        return connection.state() == ConnectionState.CATCHING_UP && submissions.count() > 0;
    }

    @Override
    public void released() {
        nacks.proceed();
    }

    @Override
    public void caughtUp() {
        connection.caughtUp();
    }

    @Override
    public void unreadable(Failure failure) {
        connection.unreadable(failure);
    }

    private void dispatch(SequencedMessage message, boolean live) {
        boolean local = message.clientId() != null
                && (message.clientId().equals(connection.clientId())
                        || pending.expects(message.clientId()));
        switch (message.type()) {
            case OP -> {
                operations.process(message);
                election.operation();
            }
            case NOOP -> reloading.noop(message);
            case REJECT, ACCEPT, NO_CLIENT, CONTROL, UNKNOWN -> {}
            case JOIN, LEAVE, PROPOSE, SUMMARIZE, SUMMARY_ACK, SUMMARY_NACK -> system(message);
        }
        recent.minimum(message.minimumSequenceNumber());
        quorum.minimum(message.minimumSequenceNumber());
        events.tell(new ContainerEvent.Sequenced(message, local));
        if (live && countsAsWork(message)) {
            noops.received();
        }
    }

    private static boolean countsAsWork(SequencedMessage message) {
        return switch (message.type()) {
            case OP, PROPOSE -> true;
            case NOOP, JOIN, LEAVE, REJECT, ACCEPT, SUMMARIZE, SUMMARY_ACK, SUMMARY_NACK, NO_CLIENT, CONTROL, UNKNOWN ->
                    false;
        };
    }

    private void system(SequencedMessage message) {
        int sequenceNumber = message.sequenceNumber();
        try {
            switch (message.body()) {
                case MessageBody.Join join -> {
                    quorum.join(join.clientId(), join.client(), sequenceNumber);
                    audience.add(join.clientId(), join.client());
                    connection.joined(join.clientId());
                }
                case MessageBody.Leave leave -> {
                    quorum.leave(leave.clientId(), sequenceNumber);
                    audience.remove(leave.clientId());
                    stores.memberLeft(leave.clientId(), sequenceNumber);
                    operations.left(leave.clientId(), sequenceNumber);
                    connection.left(leave.clientId());
                }
                case MessageBody.Propose propose ->
                        quorum.propose(propose.key(), propose.value(), sequenceNumber);
                case MessageBody.Summarize summarize -> summarizer.sequenced(message);
                case MessageBody.SummaryAck ack -> {
                    summarizer.acknowledged(ack);
                    election.summarized();
                    events
                            .tell(new ContainerEvent.SummaryAcknowledged(ack.handle(), ack.summarySequenceNumber()));
                }
                case MessageBody.SummaryNack nack -> summarizer.refused(nack);
                case MessageBody.Op ignored -> {}
                case MessageBody.Noop ignored -> {}
                case MessageBody.Reject ignored -> {}
                case MessageBody.Accept ignored -> {}
                case MessageBody.NoClient ignored -> {}
                case MessageBody.Control ignored -> {}
                case MessageBody.Unknown ignored -> {}
            }
        } catch (ProtocolException e) {
            operations.unreadable(sequenceNumber, e);
        }
    }
}
