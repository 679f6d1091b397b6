package dev.thalweg.loopback;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.internal.BatchAssembler;
import dev.thalweg.container.internal.Decision;
import dev.thalweg.container.internal.Replica;
import dev.thalweg.container.internal.SubstituteSummary;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.rules.EditRule;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.schema.DataTypes;
import dev.thalweg.sequencing.Ticket;
import dev.thalweg.storage.MemoryObjectStore;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.Scribe;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.SummaryStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rules of the service, and the replicas on which they check edits. */
final class LoopbackRules implements LoopbackChecks {
    private final ChannelTypes types = ChannelTypes.of(DataTypes.all().toArray(new ChannelType<?>[0]));
    private final Map<String, Replica> replicas = new HashMap<>();
    private Rules rules = Rules.NONE;

    @Override
    public void add(EditRule<?> rule) {
        rules = rules.and(rule);
    }

    @Override
    public @Nullable Failure checkNew(String documentId, SummaryNode.Tree summary, JsonObject user) {
        try {
            Rules own = rules.of(documentId);
            if (own.isEmpty()) {
                return null;
            }
            SummaryStore store = new SummaryStore(new MemoryObjectStore());
            String commit = Scribe.create(store, documentId, summary, ProtocolState.initial(), 0).latest();
            String reason = own.checkNew(types, new Replica.Source(documentId,
                    new StoredSummary(commit, store.read(store.commit(commit).tree())), Long.MAX_VALUE,
                    new HashMap<>()), user);
            return reason == null ? null : Failure.permanent(Rules.REJECTED_DOCUMENT, reason);
        } catch (ProtocolException e) {
            return Failure.permanent(400, "cannot create the document: " + e.getMessage());
        } catch (RuntimeException | Error e) {
            return Failure.temporary(503, "The document could not be checked: " + e);
        }
    }

    @Override
    public SequencedMessage proposal(LoopbackDocument document, SummaryStore objects, SequencedMessage message)
            throws ProtocolException {
        if (rules.of(document.documentId).isEmpty()) {
            return message;
        }
        StoredSummary latest = document.latestSummary();
        Replica replica = Replica.load(types, document.documentId, latest);
        SubstituteSummary.Parent parent = new SubstituteSummary.Parent(latest.handle(), replica.sequenceNumber(),
                latest.tree());
        while (replica.sequenceNumber() < message.referenceSequenceNumber()) {
            replica.apply(document.log().get(replica.sequenceNumber()));
        }
        return SubstituteSummary.write(message, replica, parent, objects);
    }

    @Override
    public List<Ticket> decide(LoopbackDocument document, LoopbackConnection connection, DocumentMessage message) {
        Rules own = rules.of(document.documentId);
        if (own.isEmpty()) {
            return List.of(document.decide(connection, message));
        }
        connection.held = connection.held == null ? new BatchAssembler() : connection.held;
        List<DocumentMessage> batch = connection.refused ? null : connection.held.add(message);
        if (batch == null) {
            return List.of();
        }
        Runnable takeBack = document.sequencer().savepoint(String.valueOf(connection.clientId()));
        List<Ticket> tickets = new ArrayList<>();
        List<SequencedMessage> messages = new ArrayList<>();
        boolean edits = false;
        for (DocumentMessage each : batch) {
            Ticket ticket = document.decide(connection, each);
            if (ticket instanceof Ticket.Refused) {
                takeBack.run();
                return List.of(ticket);
            }
            tickets.add(ticket);
            if (ticket instanceof Ticket.Sequenced sequenced) {
                messages.add(sequenced.message());
                edits |= each.type() == MessageType.OP;
            }
        }
        Nack nack = !edits ? null
                : check(own, document, messages, LoopbackService.require(connection.client()).user());
        if (nack == null) {
            return tickets;
        }
        takeBack.run();
        replicas.remove(document.documentId);
        connection.refused = true;
        return List.of(new Ticket.Refused(nack));
    }

    private @Nullable Nack check(Rules own, LoopbackDocument document, List<SequencedMessage> messages,
            JsonObject user) {
        Replica.Batch batch = null;
        Decision decision;
        try {
            batch = replica(document).prepare(messages);
            decision = Decision.of(batch.problem());
            if (decision instanceof Decision.Accept) {
                String reason = own.check(batch, user);
                decision = (reason == null ? Decision.ACCEPT : new Decision.Reject(reason)).conclude(batch);
            }
        } catch (ProtocolException e) {
            decision = Decision.unreadable(e.getMessage());
        } catch (RuntimeException | Error e) {
            // There is no log for the exception, and the author of the edit is the rule's developer.
            decision = Decision.failed(batch, "The edit could not be checked: " + e);
        }
        return decision.nack(messages.get(messages.size() - 1).clientSequenceNumber());
    }

    private Replica replica(LoopbackDocument document) throws ProtocolException {
        Replica replica = replicas.get(document.documentId);
        if (replica == null) {
            replica = Replica.load(types, document.documentId, document.latestSummary());
            replicas.put(document.documentId, replica);
        }
        while (replica.sequenceNumber() < document.log().size()) {
            replica.apply(document.log().get(replica.sequenceNumber()));
        }
        return replica;
    }
}
