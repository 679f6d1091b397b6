package dev.thalweg.container.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches sequenced messages to the parts of the container. An invalid message is reported and ignored, which is
 * consistent because all replicas do so.
 */
/*
 * An edit that a listener makes while a grouped batch is processed refers to the message before that batch. The batch
 * has one sequence number, and the edit must not claim to have seen operations that are not applied yet. Claims and
 * registers then treat the edit as concurrent with the batch; strings, trees and matrices accept it, too. Fluid's
 * client rebases such edits when the batch is complete. Thalweg does not, because kernels can only resubmit all pending
 * operations, in their order.
 */
public final class Inbound implements DeltaManager.Handler {
    /** Takes over two steps for other clients' operations, and sees what fails. Only the service's replica has one. */
    public interface Interceptor {
        /** Replaces {@link MessageDecoder#decode}. */
        MessageDecoder.Content decode(SequencedMessage message, String clientId) throws ProtocolException;

        /** Must call {@link Inbound#apply}. */
        void apply(MessageDecoder.Envelope envelope, OperationContext context);

        /** Called when a message or an operation is ignored. */
        void ignored(ProtocolException cause);

        /** Called when a channel is quarantined. */
        void quarantined(ProtocolException cause);
    }

    public @Nullable Interceptor interceptor;
    /** The sequence number of the latest edit of another client, or else of the summary that was loaded. */
    public int remoteEditAt;
    private final ContainerRuntime container;
    private @Nullable String openBatch;
    private final List<Runnable> delayed = new ArrayList<>();
    private boolean processing;

    Inbound(ContainerRuntime container) {
        this.container = container;
    }

    /**
     * Returns whether a batch of several messages, or of several chunks from this client, has been processed only
     * partially.
     */
    public boolean insideBatch() {
        return openBatch != null || container.submissions.insideChunks();
    }

    /**
     * Runs a task after the current message has been processed, or after all pending operations have been resubmitted.
     * If neither is in progress, it runs immediately.
     */
    public void afterMessage(Runnable work) {
        if (processing) {
            delayed.add(work);
        } else {
            work.run();
        }
    }

    @Override
    public void aboutToProcess() {
        container.submissions.flush();
    }

    @Override
    public void process(SequencedMessage message) {
        boolean live = container.connection.state() == ConnectionState.CONNECTED;
        container.store.processing(message);
        withDelayedTasks(() -> dispatch(message, live));
        container.connection.advanced();
    }

    /* Returning with pending edits is slow enough to freeze a page. */
    @Override
    public boolean interruptible() {
        return container.connection.state() == ConnectionState.CATCHING_UP && container.submissions.count() > 0;
    }

    @Override
    public void released() {
        container.connection.nacks.proceed();
    }

    @Override
    public void caughtUp() {
        container.connection.caughtUp();
    }

    @Override
    public void unreadable(Failure failure) {
        container.connection.unreadable(failure);
    }

    /**
     * Resubmits all pending operations. Edits that listeners make meanwhile are delayed, because they would otherwise
     * overtake older ones.
     */
    void resubmit() {
        withDelayedTasks(container.submissions::resubmit);
        // Listeners learn of the missed edits before they learn that the container is connected.
        container.deltas.runs.runPostponed();
    }

    /** Runs work during which {@link #afterMessage} delays tasks. */
    public void withDelayedTasks(Runnable work) {
        processing = true;
        try {
            work.run();
        } finally {
            processing = false;
        }
        runDelayed();
    }

    private void dispatch(SequencedMessage message, boolean live) {
        boolean local = message.clientId() != null
                && (message.clientId().equals(container.connection.clientId())
                        || container.submissions.expects(message.clientId()));
        switch (message.type()) {
            case OP -> {
                operation(message);
                container.election.operation();
            }
            case NOOP -> container.connection.reloading.noop(message);
            case REJECT, ACCEPT, NO_CLIENT, CONTROL, UNKNOWN -> {}
            case JOIN, LEAVE, PROPOSE, SUMMARIZE, SUMMARY_ACK, SUMMARY_NACK -> system(message);
        }
        container.parts.recent.minimum(message.minimumSequenceNumber());
        container.quorum.minimum(message.minimumSequenceNumber());
        container.events.tell(new ContainerEvent.Sequenced(message, local));
        if (live && countsAsWork(message)) {
            container.noops.received();
        }
    }

    private void runDelayed() {
        if (delayed.isEmpty()) {
            return;
        }
        List<Runnable> due = new ArrayList<>(delayed);
        delayed.clear();
        for (Runnable work : due) {
            if (container.connection.state() != ConnectionState.CLOSED) {
                try {
                    work.run();
                } catch (Throwable e) {
                    container.events.failed(e);
                }
            }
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
                    container.quorum.join(join.clientId(), join.client(), sequenceNumber);
                    container.audience.add(join.clientId(), join.client());
                    container.connection.joined(join.clientId());
                }
                case MessageBody.Leave leave -> {
                    container.quorum.leave(leave.clientId(), sequenceNumber);
                    container.audience.remove(leave.clientId());
                    container.stores.memberLeft(leave.clientId(), sequenceNumber);
                    if (leave.clientId().equals(openBatch)) {
                        openBatch = null;
                    }
                    int chunks = container.parts.chunks.left(leave.clientId());
                    if (chunks > 0) {
                        unreadable(sequenceNumber, new ProtocolException("client " + leave.clientId()
                                + " left after " + chunks + " chunks of an incomplete message"));
                    }
                    container.connection.left(leave.clientId());
                }
                case MessageBody.Propose propose ->
                        container.quorum.propose(propose.key(), propose.value(), sequenceNumber);
                case MessageBody.Summarize summarize -> container.summarizer.sequenced(message);
                case MessageBody.SummaryAck ack -> {
                    container.summarizer.acknowledged(ack);
                    container.election.summarized();
                    container.events
                            .tell(new ContainerEvent.SummaryAcknowledged(ack.handle(), ack.summarySequenceNumber()));
                }
                case MessageBody.SummaryNack nack -> container.summarizer.refused(nack);
                case MessageBody.Op ignored -> {}
                case MessageBody.Noop ignored -> {}
                case MessageBody.Reject ignored -> {}
                case MessageBody.Accept ignored -> {}
                case MessageBody.NoClient ignored -> {}
                case MessageBody.Control ignored -> {}
                case MessageBody.Unknown ignored -> {}
            }
        } catch (ProtocolException e) {
            unreadable(sequenceNumber, e);
        }
    }

    private void operation(SequencedMessage message) {
        int sequenceNumber = message.sequenceNumber();
        String clientId = message.clientId();
        if (clientId == null) {
            unreadable(sequenceNumber, new ProtocolException("an operation without a client id"));
            return;
        }
        OperationContext context = new OperationContext(sequenceNumber, message.referenceSequenceNumber(),
                message.minimumSequenceNumber(), clientId, container.quorum);
        if (!container.submissions.expects(clientId)) {
            remote(message, context);
        } else if (container.submissions.chunkDue()
                || !isDuplicate(message, clientId,
                        container.submissions.withPendingBatchId(MessageDecoder.marks(message)))) {
            container.submissions.acknowledge(message.clientSequenceNumber(), context);
        }
        container.submissions.endGroup();
    }

    private void remote(SequencedMessage message, OperationContext context) {
        String clientId = context.clientId();
        MessageDecoder.Content content;
        try {
            content = interceptor == null ? MessageDecoder.decode(message, clientId, container.parts.chunks)
                    : interceptor.decode(message, clientId);
        } catch (ProtocolException e) {
            if (!isDuplicate(message, clientId, MessageDecoder.marks(message))) {
                unreadable(message.sequenceNumber(), e);
            }
            return;
        }
        switch (content) {
            case MessageDecoder.Content.Envelopes several -> {
                if (!isDuplicate(message, clientId, several.marks())
                        && !container.store.acknowledge(several, context)) {
                    remoteEditAt = message.sequenceNumber();
                    envelopes(several.envelopes(), context);
                }
            }
            case MessageDecoder.Content.Undecodable packed -> {
                if (!isDuplicate(message, clientId, packed.marks())) {
                    container.writer.unreadable(message.sequenceNumber(), packed.cause().getMessage());
                    unreadable(message.sequenceNumber(), packed.cause());
                }
            }
            case MessageDecoder.Content.Chunk ignored -> {}
        }
    }

    /** Applies an operation that this client has sent, but not applied when it was made. */
    void repeated(String text, OperationContext context) {
        try {
            envelope(new MessageDecoder.Envelope(JsonValue.parse(text, MessageBody.CONTENTS), JsonObject.EMPTY),
                    context);
        } catch (ProtocolException e) {
            unreadable(context.sequenceNumber(), e);
        }
    }

    private void envelopes(List<MessageDecoder.Envelope> envelopes, OperationContext context) {
        if (envelopes.size() > 1) {
            container.submissions.beginGroup();
        }
        for (MessageDecoder.Envelope envelope : envelopes) {
            if (interceptor == null) {
                apply(envelope, context);
            } else {
                interceptor.apply(envelope, context);
            }
        }
    }

    /** Applies an operation that is not pending in any part of the container. */
    public void apply(MessageDecoder.Envelope envelope, OperationContext context) {
        try {
            envelope(envelope, context);
        } catch (ProtocolException e) {
            unreadable(context.sequenceNumber(), e);
        }
    }

    private void envelope(MessageDecoder.Envelope each, OperationContext context) throws ProtocolException {
        if (each.contents != null) {
            container.submissions.late.received.marks = each.marks instanceof JsonObject marks ? marks
                    : JsonObject.EMPTY;
            container.stores.channel(each.store, each.channel).process(each.contents, context);
            return;
        }
        JsonObject envelope = JsonCasts.object(each.value(), "envelope");
        String type = envelope.string("type");
        int sequenceNumber = context.sequenceNumber();
        switch (type) {
            case "component" -> {
                container.submissions.late.received.marks = EditMarks.in(envelope);
                container.stores.process(envelope.require("contents"), context);
            }
            case "attach" -> attach(envelope, context);
            case "alias" -> {
                JsonObject alias = envelope.object("contents");
                container.stores.alias(alias.string("alias"), alias.string("internalId"), sequenceNumber);
            }
            case "idAllocation" -> part(DocumentFormat.ID_COMPRESSOR, each, sequenceNumber);
            case "blobAttach" -> part(DocumentFormat.BLOBS, each, sequenceNumber);
            case "schema" -> part(DocumentFormat.METADATA, each, sequenceNumber);
            case "GC" -> collected(envelope.object("contents"), sequenceNumber);
            case "rejoin" -> {}
            default -> {
                container.writer.unreadable(sequenceNumber, "unknown type " + type);
                throw new ProtocolException(Fault.UNSUPPORTED, "unknown runtime operation " + type);
            }
        }
    }

    /* Other clients may have been able to read the data store that is missing here. */
    private void attach(JsonObject envelope, OperationContext context) throws ProtocolException {
        try {
            container.stores.attach(envelope.require("contents"), context);
        } catch (ProtocolException e) {
            container.writer.unreadable(context.sequenceNumber(), e.getMessage());
            throw e;
        }
    }

    private void part(String part, MessageDecoder.Envelope each, int sequenceNumber) throws ProtocolException {
        try {
            if (!container.parts.process(part, each, sequenceNumber)) {
                container.writer.unsupportedChange(part, sequenceNumber);
            }
        } catch (ProtocolException e) {
            container.writer.unsupportedChange(part, sequenceNumber);
            throw e;
        }
    }

    /*
     * An operation of Fluid's garbage collection. A sweep deletes parts of the document, which is not supported here.
     * The message that a deleted part was accessed has no effect.
     */
    private void collected(JsonObject contents, int sequenceNumber) throws ProtocolException {
        if (!contents.string("type").equals("TombstoneLoaded")) {
            container.writer.unsupportedChange(DocumentFormat.GC, sequenceNumber);
        }
    }

    /*
     * A duplicate batch was sent by two clients with the same pending state, or by one that resubmitted before the
     * leave of its previous connection. The state is then undefined, so replicas that detect it close the container.
     */
    private boolean isDuplicate(SequencedMessage message, String clientId, MessageDecoder.Marks marks) {
        boolean continues = clientId.equals(openBatch);
        if (marks.batch() != null) {
            openBatch = marks.batch() ? clientId : null;
        }
        if (continues) {
            return false;
        }
        int before = container.parts.recent.note(message.sequenceNumber(), clientId, message.clientSequenceNumber(),
                marks.batchId());
        if (before < 0) {
            return false;
        }
        container.connection.close(Failure.permanent(0, "the batch at sequence number " + message.sequenceNumber()
                + " is a duplicate of the one at " + before));
        return true;
    }

    private void unreadable(int sequenceNumber, ProtocolException fault) {
        if (interceptor != null) {
            interceptor.ignored(fault);
        }
        container.events.tell(new ContainerEvent.OperationUnreadable(sequenceNumber, fault.getMessage()));
    }
}
