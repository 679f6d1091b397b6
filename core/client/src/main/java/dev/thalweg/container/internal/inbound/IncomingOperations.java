package dev.thalweg.container.internal.inbound;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.ContainerState;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.connection.Events;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.DocumentParts;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.container.internal.summary.SummaryWriter;
import dev.thalweg.container.internal.work.ReceivedEdits;
import dev.thalweg.container.internal.work.WorkStore;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.SequencedMessage;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes sequenced operations, and passes them to the data stores and the other parts of the document. An invalid operation is
 * reported and ignored, which is consistent because all replicas do so.
 */
/*
 * An edit that a listener makes while a grouped batch is processed refers to the message before that batch. The batch
 * has one sequence number, and the edit must not claim to have seen operations that are not applied yet. Claims and
 * registers then treat the edit as concurrent with the batch; strings, trees and matrices accept it, too. Fluid's
 * client rebases such edits when the batch is complete. Thalweg does not, because kernels can only resubmit all pending
 * operations, in their order.
 */
public final class IncomingOperations {
    private final Events events;
    private final QuorumState quorum;
    private final DeltaManager deltas;
    private final Connection connection;
    private final ContainerState state;
    private final PendingState pending;
    private final Submissions submissions;
    private final DocumentParts parts;
    private final DataStores stores;
    private final ReceivedEdits received;
    private final SummaryWriter writer;
    private final Supplier<WorkStore> store;
    /* The client whose batch of several messages has begun and not ended. */
    private @Nullable String openBatch;

    public IncomingOperations(Events events, QuorumState quorum, DeltaManager deltas, Connection connection,
            ContainerState state, PendingState pending, Submissions submissions, DocumentParts parts, DataStores stores,
            ReceivedEdits received, SummaryWriter writer, Supplier<WorkStore> store) {
        this.events = events;
        this.quorum = quorum;
        this.deltas = deltas;
        this.connection = connection;
        this.state = state;
        this.pending = pending;
        this.submissions = submissions;
        this.parts = parts;
        this.stores = stores;
        this.received = received;
        this.writer = writer;
        this.store = store;
    }

    /**
     * Returns whether a batch of several messages, or of several chunks from this client, has been processed only
     * partially.
     */
    public boolean insideBatch() {
        return openBatch != null || pending.insideChunks();
    }

    /** Forgets the incomplete batch or message of a client that has left. */
    void left(String clientId, int sequenceNumber) {
        if (clientId.equals(openBatch)) {
            openBatch = null;
        }
        int chunks = parts.chunks.left(clientId);
        if (chunks > 0) {
            unreadable(sequenceNumber, new ProtocolException("client " + clientId
                    + " left after " + chunks + " chunks of an incomplete message"));
        }
    }

    /** Processes a message with operations, which acknowledges a batch of this client or is remote. */
    void process(SequencedMessage message) {
        int sequenceNumber = message.sequenceNumber();
        String clientId = message.clientId();
        if (clientId == null) {
            unreadable(sequenceNumber, new ProtocolException("an operation without a client id"));
            return;
        }
        OperationContext context = new OperationContext(sequenceNumber, message.referenceSequenceNumber(),
                message.minimumSequenceNumber(), clientId, quorum);
        if (!pending.expects(clientId)) {
            remote(message, context);
        } else if (pending.chunkDue()
                || !isDuplicate(message, clientId,
                        ownMarks(message))) {
            submissions.acknowledge(message.clientSequenceNumber(), context);
        }
        submissions.endGroup();
    }

    /* The last chunk of a message lacks the id of its batch. */
    private MessageDecoder.Marks ownMarks(SequencedMessage message) {
        return new MessageDecoder.Marks(MessageDecoder.marks(message).batch(), pending.dueBatchId(), 1);
    }

    private void remote(SequencedMessage message, OperationContext context) {
        String clientId = context.clientId();
        MessageDecoder.Content content;
        try {
            content = state.interceptor == null ? MessageDecoder.decode(message, clientId, parts.chunks)
                    : state.interceptor.decode(message, clientId);
        } catch (ProtocolException e) {
            if (!isDuplicate(message, clientId, MessageDecoder.marks(message))) {
                unreadable(message.sequenceNumber(), e);
            }
            return;
        }
        switch (content) {
            case MessageDecoder.Content.Envelopes several -> {
                if (!isDuplicate(message, clientId, several.marks())
                        && !store.get().acknowledge(several, context)) {
                    deltas.remoteEditAt = message.sequenceNumber();
                    envelopes(several.envelopes(), context);
                }
            }
            case MessageDecoder.Content.Undecodable packed -> {
                if (!isDuplicate(message, clientId, packed.marks())) {
                    writer.unreadable(message.sequenceNumber(), packed.cause().getMessage());
                    unreadable(message.sequenceNumber(), packed.cause());
                }
            }
            case MessageDecoder.Content.Chunk ignored -> {}
        }
    }

    /** Applies an operation that this client has sent, but not applied when it was made. */
    public void repeated(String text, OperationContext context) {
        try {
            envelope(new MessageDecoder.Envelope(JsonValue.parse(text, MessageBody.CONTENTS), JsonObject.EMPTY),
                    context);
        } catch (ProtocolException e) {
            unreadable(context.sequenceNumber(), e);
        }
    }

    private void envelopes(List<MessageDecoder.Envelope> envelopes, OperationContext context) {
        if (envelopes.size() > 1) {
            submissions.beginGroup();
        }
        for (MessageDecoder.Envelope envelope : envelopes) {
            if (state.interceptor == null) {
                apply(envelope, context);
            } else {
                state.interceptor.apply(envelope, context);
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
            received.marks = each.marks instanceof JsonObject marks ? marks
                    : JsonObject.EMPTY;
            stores.channel(each.store, each.channel).process(each.contents, context);
            return;
        }
        JsonObject envelope = JsonCasts.object(each.value(), "envelope");
        String type = envelope.string("type");
        int sequenceNumber = context.sequenceNumber();
        switch (type) {
            case "component" -> {
                received.marks = EditMarks.in(envelope);
                stores.process(envelope.require("contents"), context);
            }
            case "attach" -> attach(envelope, context);
            case "alias" -> {
                JsonObject alias = envelope.object("contents");
                stores.alias(alias.string("alias"), alias.string("internalId"), sequenceNumber);
            }
            case "idAllocation" -> part(DocumentFormat.ID_COMPRESSOR, each, sequenceNumber);
            case "blobAttach" -> part(DocumentFormat.BLOBS, each, sequenceNumber);
            case "schema" -> part(DocumentFormat.METADATA, each, sequenceNumber);
            case "GC" -> collected(envelope.object("contents"), sequenceNumber);
            case "rejoin" -> {}
            default -> {
                writer.unreadable(sequenceNumber, "unknown type " + type);
                throw Fault.UNSUPPORTED.exception("unknown runtime operation " + type);
            }
        }
    }

    /* Other clients may have been able to read the data store that is missing here. */
    private void attach(JsonObject envelope, OperationContext context) throws ProtocolException {
        try {
            stores.attach(envelope.require("contents"), context);
        } catch (ProtocolException e) {
            writer.unreadable(context.sequenceNumber(), e.getMessage());
            throw e;
        }
    }

    private void part(String part, MessageDecoder.Envelope each, int sequenceNumber) throws ProtocolException {
        try {
            if (!parts.process(part, each, sequenceNumber)) {
                writer.unsupportedChange(part, sequenceNumber);
            }
        } catch (ProtocolException e) {
            writer.unsupportedChange(part, sequenceNumber);
            throw e;
        }
    }

    /*
     * An operation of Fluid's garbage collection. A sweep deletes parts of the document, which is not supported here.
     * The message that a deleted part was accessed has no effect.
     */
    private void collected(JsonObject contents, int sequenceNumber) throws ProtocolException {
        if (!contents.string("type").equals("TombstoneLoaded")) {
            writer.unsupportedChange(DocumentFormat.GC, sequenceNumber);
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
        int before = parts.recent.note(message.sequenceNumber(), clientId, message.clientSequenceNumber(),
                marks.batchId());
        if (before < 0) {
            return false;
        }
        connection.close(Failure.permanent(0, "the batch at sequence number " + message.sequenceNumber()
                + " is a duplicate of the one at " + before));
        return true;
    }

    /** Reports a message or an operation that is ignored. */
    void unreadable(int sequenceNumber, ProtocolException fault) {
        if (state.interceptor != null) {
            state.interceptor.ignored(fault);
        }
        events.tell(new ContainerEvent.OperationUnreadable(sequenceNumber, fault.getMessage()));
    }
}
