package dev.thalweg.loopback.internal;

import dev.thalweg.container.internal.format.Rebasing;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.ServiceConfiguration;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.protocol.internal.DraftClients;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.sequencing.internal.Sequencer;
import dev.thalweg.sequencing.internal.Ticket;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Scribe;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A document of the service: its sequencer, recorded messages, summaries and connections. */
final class LoopbackDocument {
    private static final int MAX_DELTAS = 2000;

    private final LoopbackService service;
    final String documentId;
    final LoopbackHistory history;
    /** Its summaries and attachments. As in the real service, no other document can use them. */
    final SummaryStore store;
    private final Map<String, LoopbackConnection> connections = new LinkedHashMap<>();
    private final List<SequencedMessage> log = new ArrayList<>();
    final List<SummaryVersion> versions = new ArrayList<>();
    private Scribe scribe;
    private Sequencer sequencer;
    private @Nullable Subscription noopTimer;

    LoopbackDocument(LoopbackService service, String documentId, SummaryStore store, Scribe scribe) {
        this.service = service;
        this.documentId = documentId;
        this.store = store;
        this.scribe = scribe;
        this.sequencer = new Sequencer(service.options.limits());
        history = new LoopbackHistory(service, this);
        addVersion();
    }

    List<SequencedMessage> log() {
        return log;
    }

    Sequencer sequencer() {
        return sequencer;
    }

    void connect(LoopbackConnection connection, ConnectionRequest request) {
        String clientId = service.ids.uuid();
        List<String> scopes = connection.link.scopes == null ? service.options.scopes() : connection.link.scopes;
        Client client = granted(request, scopes);
        List<Connected.Member> members = new ArrayList<>();
        for (LoopbackConnection other : connections.values()) {
            members.add(new Connected.Member(String.valueOf(other.clientId()), clientOf(other)));
        }
        connection.enter(this, clientId, client);
        connections.put(clientId, connection);
        boolean writes = client.mode() == ConnectionMode.WRITE;
        // A client with write access learns the current sequence number from its own join. A read-only client has no
        // join and gets the last message instead.
        List<SequencedMessage> latest = writes || log.isEmpty() ? List.of() : List.of(log.get(log.size() - 1));
        int maxMessageSize = service.options.limits().maxMessageSize();
        TokenClaims claims = new TokenClaims(documentId, "loopback", scopes, client.user(), 0,
                service.timers.now() / 1000 + 3600);
        TokenClaims confirmed = Rebasing.confirmed(request.client().scopes(), DraftClients.confirmed(client, claims));
        Connected connected = new Connected(clientId, confirmed, client.mode(),
                maxMessageSize, new ServiceConfiguration(ServiceConfiguration.DEFAULT.blockSize(), maxMessageSize),
                members, latest, List.of(), ConnectRequest.VERSIONS.get(0), true, service.timers.now());
        connection.link.sendDown(connection, () -> connection.tell(connected));
        signal(Signal.join(clientId, client));
        if (writes) {
            publish(List.of(record(sequencer.join(clientId, client, service.timers.now()))));
        }
    }

    void leave(LoopbackConnection connection) {
        String clientId = String.valueOf(connection.clientId());
        connections.remove(clientId);
        signal(Signal.leave(clientId));
        SequencedMessage leave = sequencer.leave(clientId, service.timers.now());
        if (leave != null) {
            publish(List.of(record(leave)));
        }
    }

    void leaveIdle(double before) {
        for (String clientId : sequencer.idle(before)) {
            SequencedMessage leave = sequencer.leave(clientId, service.timers.now());
            if (leave != null) {
                publish(List.of(record(leave)));
            }
        }
    }

    void submit(LoopbackConnection connection, List<DocumentMessage> batch) {
        List<SequencedMessage> sequenced = new ArrayList<>();
        List<Nack> nacks = new ArrayList<>();
        for (DocumentMessage message : batch) {
            LoopbackChecks.Batches batches = service.batches;
            for (Ticket each : batches == null ? List.of(decide(connection, message))
                    : batches.decide(this, connection, message)) {
                switch (each) {
                    case Ticket.Sequenced ticket -> {
                        sequenced.add(record(ticket.message()));
                        if (ticket.message().type() == MessageType.SUMMARIZE) {
                            sequenced.add(answer(ticket.message()));
                        }
                    }
                    case Ticket.Refused ticket -> nacks.add(ticket.nack());
                    case Ticket.Absorbed ignored -> scheduleNoop();
                    case Ticket.Duplicate ignored -> {
                        // The message was already sequenced, and its sender has been or will be notified.
                    }
                }
            }
        }
        publish(sequenced);
        if (!nacks.isEmpty()) {
            connection.link.sendDown(connection, () -> connection.listener.nacked(nacks));
        }
    }

    Ticket decide(LoopbackConnection connection, DocumentMessage message) {
        Nack injected = connection.link.nextRefusal();
        if (injected != null) {
            return new Ticket.Refused(new Nack(injected.sequenceNumber(), injected.code(), injected.type(),
                    injected.message(), injected.retryAfterSeconds(), message, injected.key()));
        }
        String clientId = String.valueOf(connection.clientId());
        if (message.type() == MessageType.OP && DraftClients.isConditional(clientOf(connection))
                && hasOtherEditAfter(message.referenceSequenceNumber(), clientId)) {
            return new Ticket.Refused(Rejections.rejected(DraftClients.CHANGED, message.clientSequenceNumber()));
        }
        return sequencer.ticket(clientId, message, service.timers.now());
    }

    private boolean hasOtherEditAfter(int sequenceNumber, String clientId) {
        for (int i = Math.max(0, sequenceNumber); i < log.size(); i++) {
            if (log.get(i).type() == MessageType.OP && !clientId.equals(log.get(i).clientId())) {
                return true;
            }
        }
        return false;
    }

    void signal(LoopbackConnection from, String content, @Nullable String targetClientId) {
        Signal signal = new Signal(from.clientId(), content, targetClientId);
        if (targetClientId == null) {
            signal(signal);
            return;
        }
        LoopbackConnection target = connections.get(targetClientId);
        if (target != null) {
            target.link.sendDown(target, () -> target.listener.signalled(signal));
        }
    }

    List<SequencedMessage> deltas(int from, int to) {
        int first = Math.max(0, from);
        int last = Math.min(Math.min(to - 1, log.size()), first + MAX_DELTAS);
        return first >= last ? List.of() : List.copyOf(log.subList(first, last));
    }

    void latestSummary(Outcome<@Nullable StoredSummary> outcome) {
        try {
            outcome.succeeded(latestSummary());
        } catch (ProtocolException missing) {
            outcome.failed(Failure.permanent(500, "cannot read the latest summary: " + missing.getMessage()));
        }
    }

    StoredSummary latestSummary() throws ProtocolException {
        String commit = scribe.latest();
        return new StoredSummary(commit, store.read(store.commit(commit).tree()));
    }

    /** Returns the accepted summaries, latest first. */
    List<SummaryVersion> versions(int count) {
        List<SummaryVersion> latest = new ArrayList<>();
        for (int i = versions.size() - 1; i >= 0 && latest.size() < count; i--) {
            latest.add(versions.get(i));
        }
        return latest;
    }

    void summary(String version, Outcome<@Nullable StoredSummary> outcome) {
        try {
            for (SummaryVersion known : versions) {
                if (known.id().equals(version)) {
                    outcome.succeeded(
                            new StoredSummary(version, store.readWithoutAttachments(store.commit(version).tree())));
                    return;
                }
            }
            outcome.succeeded(history.version(version));
        } catch (ProtocolException missing) {
            outcome.failed(Failure.permanent(500, "cannot read the summary: " + missing.getMessage()));
        }
    }

    private void addVersion() {
        versions.add(new SummaryVersion(scribe.latest(), service.timers.now(), scribe.summarySequenceNumber()));
    }

    void upload(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome) {
        try {
            outcome.succeeded(store.write(tree, parent));
        } catch (ProtocolException refused) {
            outcome.failed(Failure.permanent(400, "cannot store the summary: " + refused.getMessage()));
        }
    }

    String createBlob(byte[] bytes) {
        return store.putBlob(bytes.clone()).id();
    }

    void readBlob(String id, Outcome<byte[]> outcome) {
        try {
            outcome.succeeded(store.blob(id).body().clone());
        } catch (ProtocolException missing) {
            outcome.failed(Failure.permanent(404, String.valueOf(missing.getMessage())));
        }
    }

    /** Simulates a restart of the service. Only the recorded messages and summaries remain. */
    void restart() {
        for (LoopbackConnection connection : List.copyOf(connections.values())) {
            connection.forget();
            connection.link.lose(connection, Failure.temporary(0, "the service was restarted"));
        }
        connections.clear();
        cancelNoop();
        sequencer = new Sequencer(service.options.limits());
        try {
            scribe = LoopbackService.require(Scribe.open(store, documentId));
            for (SequencedMessage message : log) {
                sequencer.replay(message);
                if (message.sequenceNumber() > scribe.summarySequenceNumber()) {
                    scribe.sequenced(message);
                }
            }
        } catch (ProtocolException unreadable) {
            throw new IllegalStateException("cannot read the recorded messages of " + documentId, unreadable);
        }
        for (String clientId : sequencer.clients()) {
            SequencedMessage leave = sequencer.leave(clientId, service.timers.now());
            if (leave != null) {
                record(leave);
            }
        }
    }

    private SequencedMessage answer(SequencedMessage summarize) {
        int reference = summarize.referenceSequenceNumber();
        Scribe.Answer answer;
        try {
            LoopbackChecks.Batches batches = service.batches;
            SequencedMessage proposal = service.rules != null && service.rules.applies(documentId)
                    ? service.rules.proposal(this, store, summarize)
                    : batches == null ? summarize : batches.withPlaces(this, store, summarize);
            answer = scribe.summarize(proposal,
                    reference == 0 ? 0 : log.get(reference - 1).minimumSequenceNumber(), service.timers.now());
        } catch (ProtocolException e) {
            answer = new Scribe.Answer(MessageType.SUMMARY_NACK, MessageBody.summaryNackContents(
                    new MessageBody.SummaryNack(String.valueOf(e.getMessage()), summarize.sequenceNumber())));
        }
        SequencedMessage response = record(sequencer.system(answer.type(), answer.contents(), service.timers.now()));
        if (answer.accepted()) {
            addVersion();
        }
        return response;
    }

    /** Records a message. Must be called before it is broadcast. */
    private SequencedMessage record(SequencedMessage message) {
        log.add(message);
        try {
            scribe.sequenced(message);
        } catch (ProtocolException unreadable) {
            throw new IllegalStateException("cannot read a message that was written by this service", unreadable);
        }
        return message;
    }

    private void publish(List<SequencedMessage> messages) {
        if (messages.isEmpty()) {
            return;
        }
        cancelNoop();
        List<SequencedMessage> all = List.copyOf(messages);
        for (LoopbackConnection connection : connections.values()) {
            connection.link.sendOperations(connection, all);
        }
    }

    private void signal(Signal signal) {
        for (LoopbackConnection connection : connections.values()) {
            connection.link.sendDown(connection, () -> connection.listener.signalled(signal));
        }
    }

    private void scheduleNoop() {
        if (noopTimer == null) {
            noopTimer = service.timers.schedule(service.options.noopDelayMillis(), () -> {
                noopTimer = null;
                SequencedMessage noop = sequencer.noop(service.timers.now());
                if (noop != null) {
                    publish(List.of(record(noop)));
                }
            });
        }
    }

    private void cancelNoop() {
        Subscription timer = noopTimer;
        noopTimer = null;
        if (timer != null) {
            timer.cancel();
        }
    }

    private static Client granted(ConnectionRequest request, List<String> ofToken) {
        Client asked = request.client();
        List<String> scopes = new ArrayList<>();
        for (String scope : ofToken) {
            if (asked.summarizer() && Scopes.contain(ofToken, Scopes.WRITE) || !scope.equals(Scopes.SUMMARY_WRITE)) {
                scopes.add(scope);
            }
        }
        ConnectionMode mode = WriteScopes.allowAny(scopes) ? request.mode() : ConnectionMode.READ;
        return new Client(mode, asked.interactive(), asked.type(), asked.environment(), asked.user(), scopes);
    }

    private static Client clientOf(LoopbackConnection connection) {
        return LoopbackService.require(connection.client());
    }
}
