package dev.thalweg.loopback.internal;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.internal.replica.BatchAssembler;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaSource;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.container.internal.replica.SubstituteSummary;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.rules.internal.BatchAdmission;
import dev.thalweg.rules.internal.LastPlaces;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.sequencing.internal.Ticket;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides on batches with the checks of the real service: on those of links that have scopes, and on all in documents with
 * rules. The others are sequenced unchecked, as by Fluid's services.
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
        if (connection.refused) {
            return List.of();
        }
        long before = connection.held.characters();
        List<DocumentMessage> batch = connection.held.add(message);
        long size = before + BatchAssembler.characters(message);
        long limit = connection.link.service.maxBatch;
        if ((before > 0 || batch == null) && size > limit) {
            connection.refused = true;
            connection.held = null;
            return List.of(new Ticket.Refused(
                    Objects.requireNonNull(Decision.tooLong(size, limit).nack(message.clientSequenceNumber()))));
        }
        if (batch == null) {
            return List.of();
        }
        Runnable takeBack = document.sequencer().savepoint(String.valueOf(connection.clientId()));
        List<Ticket> tickets = new ArrayList<>();
        List<SequencedMessage> messages = new ArrayList<>();
        for (DocumentMessage each : batch) {
            Ticket ticket = document.decide(connection, each);
            if (ticket instanceof Ticket.Refused) {
                takeBack.run();
                return List.of(ticket);
            }
            tickets.add(ticket);
            if (ticket instanceof Ticket.Sequenced sequenced) {
                messages.add(sequenced.message());
            }
        }
        Nack nack = !BatchAdmission.isNeeded(messages) ? null
                : new Checks(document, connection, messages, rules).run().nack(message.clientSequenceNumber());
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

    /** The checks of one batch. */
    private final class Checks extends BatchAdmission {
        private final LoopbackDocument document;
        private final LoopbackConnection connection;
        /* Null if the document has none. */
        private final @Nullable LoopbackChecks rules;
        private String whyUnreadable = "";

        Checks(LoopbackDocument document, LoopbackConnection connection, List<SequencedMessage> messages,
                @Nullable LoopbackChecks rules) {
            super(LoopbackService.require(connection.client()), connection.declared(), messages);
            this.document = document;
            this.connection = connection;
            this.rules = rules;
        }

        Decision run() {
            Decision decision;
            try {
                decision = decide(bytes -> {});
            } catch (Exception | Error e) {
                decision = failed();
                if (!hasProblem()) {
                    failures.accept(document.documentId, e);
                }
            }
            if (applied() && !(decision instanceof Decision.Accept)) {
                replicas.remove(document.documentId);
            }
            return decision;
        }

        @Override
        protected @Nullable ContainerReplica replica(boolean limited) {
            String id = document.documentId;
            // A replica that throws while it catches up is not used again.
            ContainerReplica replica = replicas.remove(id);
            try {
                if (replica == null) {
                    replica = new ContainerReplica(types, new ReplicaSource(id, document.latestSummary(),
                            connection.link.service.maxBytes, Long.MAX_VALUE,
                            sessionUsers.computeIfAbsent(id, absent -> new HashMap<>()))
                            .whenLoaded(loaded -> LastPlaces.follow(loaded, hasRules())));
                }
                while (replica.sequenceNumber() < document.log().size()) {
                    replica.apply(document.log().get(replica.sequenceNumber()));
                }
            } catch (ProtocolException | ReplicaTooLarge e) {
                whyUnreadable = String.valueOf(e.getMessage());
                return null;
            }
            replicas.put(id, replica);
            return replica;
        }

        @Override
        protected String whyUnreadable() {
            return whyUnreadable;
        }

        @Override
        protected boolean hasBlob(String id) {
            return document.store.objects().get(id) instanceof GitBlob;
        }

        @Override
        protected boolean hasRules() {
            return rules != null;
        }

        @Override
        protected void prepareRules() {
            ReplicaBatch batch = edit();
            if (rules != null && batch != null) {
                rules.prepare(document.documentId, batch);
            }
        }

        @Override
        protected Decision checkRules() {
            ReplicaBatch batch = edit();
            Decision unreadable = unreadable();
            if (rules == null || batch == null) {
                return rules == null || unreadable == null ? Decision.ACCEPT : unreadable;
            }
            return rules.check(document.documentId, batch, LoopbackService.require(connection.client()));
        }
    }
}
