package dev.thalweg.loopback.internal;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.internal.replica.BatchAssembler;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaSource;
import dev.thalweg.container.internal.replica.SubstituteSummary;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.rules.internal.LastPlaces;
import dev.thalweg.rules.internal.PartLimits;
import dev.thalweg.rules.internal.SuggestionDecisions;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.sequencing.internal.Ticket;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides on batches as the real service does: on those of links that have scopes, and on all in documents with rules.
 * The others are sequenced unchecked, as by Fluid's services.
 */
final class LoopbackAdmission implements LoopbackChecks.Batches {
    private final ChannelTypes types = ChannelTypes.of(DataTypes.all().toArray(new ChannelType<?>[0]));
    /* Both by document. */
    private final Map<String, ContainerReplica> replicas = new HashMap<>();
    private final Map<String, Map<String, String>> sessionUsers = new HashMap<>();
    private final BiConsumer<String, Throwable> failures;

    LoopbackAdmission(BiConsumer<String, Throwable> failures) {
        this.failures = failures;
    }

    @Override
    public List<Ticket> decide(LoopbackDocument document, LoopbackConnection connection, DocumentMessage message) {
        LoopbackChecks all = connection.link.service.rules;
        LoopbackChecks rules = all != null && all.applies(document.documentId) ? all : null;
        if (rules == null && connection.link.scopes == null) {
            return List.of(document.decide(connection, message));
        }
        connection.held = connection.held == null ? new BatchAssembler() : connection.held;
        if (connection.resumeAt > 0 && message.clientSequenceNumber() == connection.resumeAt) {
            connection.refused = false;
            connection.resumeAt = 0;
        }
        List<DocumentMessage> batch = connection.refused ? null : connection.held.add(message);
        if (batch == null) {
            return List.of();
        }
        Runnable takeBack = document.sequencer().savepoint(String.valueOf(connection.clientId()));
        List<Ticket> tickets = new ArrayList<>();
        List<SequencedMessage> messages = new ArrayList<>();
        boolean checked = false;
        for (DocumentMessage each : batch) {
            Ticket ticket = document.decide(connection, each);
            if (ticket instanceof Ticket.Refused) {
                takeBack.run();
                return List.of(ticket);
            }
            tickets.add(ticket);
            if (ticket instanceof Ticket.Sequenced sequenced) {
                messages.add(sequenced.message());
                checked |= each.type() != MessageType.NOOP && each.type() != MessageType.SUMMARIZE;
            }
        }
        Nack nack = !checked ? null
                : check(document, messages, LoopbackService.require(connection.client()), rules)
                        .nack(message.clientSequenceNumber());
        if (nack == null) {
            return Collections.unmodifiableList(tickets);
        }
        takeBack.run();
        connection.refused = true;
        if (Rejections.reason(nack) != null) {
            connection.resumeAt = batch.get(0).clientSequenceNumber();
            nack = Rejections.resumable(nack, document.sequencer().minimumSequenceNumber(), 0);
        }
        return List.of(new Ticket.Refused(nack));
    }

    @Override
    public SequencedMessage withPlaces(LoopbackDocument document, SummaryStore objects, SequencedMessage proposal) {
        try {
            ContainerReplica replica = new ContainerReplica(types,
                    new ReplicaSource(document.documentId, document.latestSummary(),
                            Long.MAX_VALUE, new HashMap<>()).whenLoaded(loaded -> LastPlaces.follow(loaded, false)));
            while (replica.sequenceNumber() < proposal.referenceSequenceNumber()) {
                replica.apply(document.log().get(replica.sequenceNumber()));
            }
            return SubstituteSummary.withPlaces(proposal, replica, objects);
        } catch (ProtocolException e) {
            // An unreadable document has no places, and an invalid proposal is refused next.
            return proposal;
        }
    }

    private Decision check(LoopbackDocument document, List<SequencedMessage> messages, Client client,
            @Nullable LoopbackChecks rules) {
        ReplicaBatch batch = null;
        Decision decision;
        try {
            batch = replica(document, rules != null).prepare(messages);
            // All clients of this service are of its release.
            batch.checkLateEdits(false);
            decision = batch.missesCopy() ? Decision.outdated() : Decision.of(batch.problem());
            if (decision instanceof Decision.Accept) {
                if (rules != null) {
                    rules.prepare(document.documentId, batch);
                }
                SuggestionDecisions suggestions = SuggestionDecisions.watch(batch);
                decision = PartLimits.check(client, messages, batch, null);
                if (decision instanceof Decision.Accept && rules != null) {
                    decision = rules.check(document.documentId, batch, client);
                }
                decision = decision.conclude(batch);
                decision = suggestions == null ? decision : suggestions.conclude(decision);
            }
        } catch (ProtocolException e) {
            Decision unreadable = Decision.unreadable(e.getMessage());
            decision = rules != null ? unreadable : PartLimits.check(client, messages, null, unreadable);
        } catch (RuntimeException | Error e) {
            failures.accept(document.documentId, e);
            decision = Decision.failed(batch, Reasons.checkFailed());
        }
        if (!(decision instanceof Decision.Accept) && (batch == null || batch.applied())) {
            replicas.remove(document.documentId);
        }
        return decision;
    }

    private ContainerReplica replica(LoopbackDocument document, boolean ruled) throws ProtocolException {
        String id = document.documentId;
        ContainerReplica replica = replicas.get(id);
        if (replica == null) {
            replica = new ContainerReplica(types, new ReplicaSource(id, document.latestSummary(), Long.MAX_VALUE,
                    sessionUsers.computeIfAbsent(id, absent -> new HashMap<>()))
                    .whenLoaded(loaded -> LastPlaces.follow(loaded, ruled)));
            replicas.put(id, replica);
        }
        while (replica.sequenceNumber() < document.log().size()) {
            replica.apply(document.log().get(replica.sequenceNumber()));
        }
        return replica;
    }
}
