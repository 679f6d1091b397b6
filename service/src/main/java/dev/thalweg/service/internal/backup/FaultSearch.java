package dev.thalweg.service.internal.backup;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ContainerSummaries;
import dev.thalweg.container.internal.replica.ReplicaProblem;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.internal.Throwables;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.LogReader;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.ProtocolTracker;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Loads a summary and applies the later operations as clients do, until one of them damages the document. */
final class FaultSearch {
    /** The index that stands for all operations of a message. */
    private static final int ALL = -1;

    /** The place of an operation in the log, with its index in its message. */
    record Position(int sequenceNumber, int index) {}

    /** An operation after which clients cannot use a structure, or the whole document. */
    record Fault(Position position, String reason) {}

    private final DocumentStore store;
    private final DocumentKey document;
    private final SummaryNode.Tree tree;
    private final int start;
    private final ContainerReplica replica;
    private final ProtocolTracker quorum;
    private Set<Position> omitted = Set.of();
    private int index;
    private @Nullable Position stopped;

    /**
     * Loads a summary.
     *
     * @param damaged the ids of the objects that do not match their checksums
     * @throws ProtocolException if it is damaged
     */
    FaultSearch(DocumentStore store, DocumentKey document, String commit, Set<String> damaged)
            throws StoreException, ProtocolException {
        this.store = store;
        this.document = document;
        try {
            SummaryStore objects = new SummaryStore(new StagedObjects(store, document));
            String root = objects.commit(commit).tree();
            tree = objects.readWithoutAttachments(root);
            if (!damaged.isEmpty()) {
                requireIntact(objects.list(root, true), damaged);
            }
        } catch (StagedObjects.ReadFailure e) {
            // Other failures, such as a lost connection, say nothing about the summary.
            for (Throwable cause : Throwables.causes(e)) {
                if (cause instanceof ProtocolException undecodable) {
                    throw undecodable;
                }
            }
            throw new StoreException("cannot read the summary " + commit + " of " + document, e);
        }
        replica = ContainerReplica.load(Replicas.TYPES, document.documentId(), new StoredSummary(commit, tree));
        String damage = replica.damage();
        if (damage != null) {
            throw new ProtocolException(damage);
        }
        quorum = new ProtocolTracker(ProtocolState.read(Objects.requireNonNull(tree.tree(ProtocolState.FOLDER))));
        start = quorum.sequenceNumber();
        replica.omit(operation -> omitted.contains(new Position(operation.sequenceNumber(), ++index)));
        var _ = replica.container().subscribe(event -> {
            if (stopped == null && event instanceof ContainerEvent.ChannelQuarantined channel) {
                stopped = new Position(channel.sequenceNumber(), index);
            }
        });
    }

    /* A damaged part can still be readable, with the wrong content. */
    private static void requireIntact(List<SummaryStore.Listed> parts, Set<String> damaged) throws ProtocolException {
        for (SummaryStore.Listed part : parts) {
            if (damaged.contains(part.id()) && !SummaryNode.Attachment.standsAt(part.path())) {
                throw new ProtocolException("the object " + part.id() + " does not match its checksum");
            }
        }
    }

    /** Returns the sequence number of the summary. */
    int start() {
        return start;
    }

    /** Returns that of the last applied message. */
    int end() {
        return replica.sequenceNumber();
    }

    /**
     * Returns a summary of the current state, with handles to the one that was loaded.
     *
     * @throws ProtocolException if it would lose something
     */
    SummaryNode.Tree summarize() throws ProtocolException {
        ContainerSummaries summaries = replica.summaries();
        String refusal = summaries.unreadable();
        refusal = refusal == null ? summaries.prepare(start) : refusal;
        if (refusal != null) {
            throw new ProtocolException(refusal);
        }
        Map<String, SummaryNode> entries = new LinkedHashMap<>(summaries.write(start, tree).entries());
        entries.put(ProtocolState.FOLDER, quorum.state().toSummary());
        return new SummaryNode.Tree(entries);
    }

    /**
     * Applies the log to its end, or to the first operation that damages the document.
     *
     * @param without the operations to leave out
     * @return that operation, or null
     * @throws ProtocolException if a message is missing or cannot be decoded
     */
    @Nullable
    Fault run(Set<Position> without) throws StoreException, ProtocolException {
        omitted = without;
        LogReader log = new LogReader(store, document, replica.sequenceNumber(), LogReader.END);
        for (LoggedMessage logged = log.next(); logged != null; logged = log.next()) {
            SequencedMessage message = logged.read();
            if (message.sequenceNumber() != replica.sequenceNumber() + 1) {
                throw new ProtocolException("the operation " + (replica.sequenceNumber() + 1) + " is missing");
            }
            Fault fault = apply(message);
            if (fault != null) {
                return fault;
            }
        }
        return null;
    }

    private @Nullable Fault apply(SequencedMessage message) throws ProtocolException {
        Position whole = new Position(message.sequenceNumber(), ALL);
        index = 0;
        stopped = null;
        ReplicaProblem problem = replica.apply(omitted.contains(whole) ? empty(message) : message);
        quorum.apply(message);
        // Clients ignore most invalid operations, which does no harm.
        Position position = replica.container().disposed() ? whole : stopped;
        return problem == null || !problem.refuses() || position == null ? null : new Fault(position, problem.reason());
    }

    private static SequencedMessage empty(SequencedMessage message) {
        return new SequencedMessage(message.clientId(), message.sequenceNumber(), message.minimumSequenceNumber(),
                message.clientSequenceNumber(), message.referenceSequenceNumber(), MessageType.NOOP, null, null, null,
                null, message.timestamp());
    }
}
