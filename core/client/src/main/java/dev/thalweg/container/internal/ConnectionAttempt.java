package dev.thalweg.container.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.WriteScopes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A connection, from the attempt to open it to its end. After it has been dropped, its events are ignored. */
final class ConnectionAttempt implements DeltaListener {
    /* Whether a client with write access opened it as read-only. */
    private final boolean idle;
    private final List<Runnable> signals = new ArrayList<>();
    private final ContainerRuntime container;
    private final Connection connection;
    private final ResubmissionWork resubmission;
    private @Nullable DeltaConnection delta;
    @Nullable
    String clientId;
    private double connectedAt;
    int clientSequenceNumber;
    private int lastProposal;
    boolean writes;
    boolean joined;
    boolean caughtUp;
    private boolean leaveOverdue;
    boolean announced;
    private @Nullable Subscription joinTimer;
    private @Nullable Subscription leaveTimer;

    ConnectionAttempt(ContainerRuntime container, boolean idle) {
        this.container = container;
        this.idle = idle;
        connection = container.connection;
        resubmission = new ResubmissionWork(container, this::isCurrent);
    }

    private boolean isCurrent() {
        return connection.isCurrent(this);
    }

    void open(DocumentService document) {
        Client own = container.services.client();
        Client client = own.granted(own.user(), List.of(Rebasing.SCOPE, Rebasing.RETURNS_LATE, Rebasing.SECOND_RULES));
        delta = document.connect(
                new ConnectionRequest(client, idle ? ConnectionMode.READ : client.mode(), connection.refreshToken),
                this);
    }

    void close() {
        stopTimers();
        if (delta != null) {
            delta.close();
        }
    }

    /** Returns whether it has lasted long enough to reset the back-off. */
    boolean isStable() {
        return clientId != null && connection.timers.now() - connectedAt >= connection.options.stableAfterMillis();
    }

    /** See {@link Connection#send}. */
    void send(List<OutboundMessage> outbound, int referenceSequenceNumber) {
        if (delta == null) {
            throw new IllegalStateException("not connected");
        }
        List<DocumentMessage> messages = new ArrayList<>(outbound.size());
        for (OutboundMessage message : outbound) {
            messages.add(new DocumentMessage(++clientSequenceNumber, referenceSequenceNumber, message.type(),
                    message.contents(), message.metadata(), message.compression()));
            if (message.type() != MessageType.OP && message.type() != MessageType.NOOP) {
                lastProposal = clientSequenceNumber;
            }
        }
        delta.submit(messages);
    }

    /** See {@link Connection#rewind}. */
    boolean rewind(int next) {
        if (lastProposal >= next) {
            return false;
        }
        clientSequenceNumber = next - 1;
        return true;
    }

    /** See {@link Connection#signal}. */
    void signal(String content, @Nullable String targetClientId) {
        DeltaConnection open = delta;
        if (clientId != null && open != null) {
            signals.add(() -> open.signal(content, targetClientId));
            sendSignals();
        }
    }

    @Override
    public void connected(Connected connected) {
        if (!isCurrent() || connection.state() != ConnectionState.CONNECTING) {
            return;
        }
        clientId = connected.clientId();
        connectedAt = connection.timers.now();
        connection.accepted(connected);
        if (isCurrent()) {
            writes = connected.mode() == ConnectionMode.WRITE;
            connection.setReadOnly(!WriteScopes.allowAny(connection.scopes) || !writes && !idle);
        }
        if (isCurrent()) {
            initialize(connected);
        }
    }

    @Override
    public void operations(List<SequencedMessage> messages) {
        if (isCurrent()) {
            container.deltas.receive(messages);
        }
    }

    @Override
    public void nacked(List<Nack> received) {
        if (isCurrent()) {
            connection.nacks.received(received);
        }
    }

    @Override
    public void signalled(Signal signal) {
        if (isCurrent()) {
            container.signals.received(signal);
        }
    }

    @Override
    public void disconnected(Failure failure) {
        if (isCurrent()) {
            connection.ended(failure);
        }
    }

    private void initialize(Connected connected) {
        if (writes) {
            container.submissions.limit(connected.maxMessageSize());
        }
        container.audience.reset(connected.initialClients(), connected.clientId(),
                container.services.client().granted(connected.claims().user(), connection.scopes));
        for (Signal signal : connected.initialSignals()) {
            container.signals.received(signal);
        }
        if (isCurrent()) {
            container.deltas.connected(connected.clientId());
            container.deltas.catchUp(connected.initialMessages());
        }
    }

    private void sendSignals() {
        while (!signals.isEmpty() && !container.deltas.checking()) {
            signals.remove(0).run();
        }
    }

    void proceed() {
        sendSignals();
        if (writes && !joined) {
            awaitJoin();
        } else if (!writes && !caughtUp) {
            return;
        } else if (writes && leaveAwaited()) {
            awaitLeave();
        } else if (writes && connection.deferrals.withdrawIfDue()) {
            connection.advanced();
        } else if (!writes || connection.readOnly()) {
            ready();
        } else if (!container.store.prepare()) {
            return;
        } else if (container.submissions.late.withdraw()) {
            connection.advanced();
        } else if (resubmission.isDone()) {
            ready();
        }
    }

    private void ready() {
        stopTimers();
        boolean resubmits = writes && !connection.readOnly();
        if (resubmits) {
            container.submissions.flush();
        }
        connection.ready();
        // Resubmit before listeners are notified, because they may submit edits.
        if (resubmits) {
            container.inbound.resubmit();
            resubmission.end();
        }
        if (isCurrent()) {
            container.events.tell(new ContainerEvent.ConnectionChanged(connection.state(), clientId, "caught up"));
        }
        container.submissions.returns.endIfDecided();
        container.parts.blobs.failIfReadOnly();
        if (resubmits) {
            // This client's join keeps the minimum sequence number at its own. Send a noop for the messages
            // processed since.
            container.noops.received();
        }
        if (isCurrent()) {
            announced = true;
            container.stores.connectionChanged(true, clientId);
            container.restores.caughtUp();
        }
        if (isCurrent() && writes) {
            connection.runWritingTasks();
        } else if (idle) {
            connection.stayIdle();
        }
    }

    private boolean leaveAwaited() {
        String old = container.submissions.inFlightOn();
        return old != null && !leaveOverdue && !old.equals(clientId) && container.quorum.member(old) != null;
    }

    private void awaitLeave() {
        if (leaveTimer == null) {
            leaveTimer = connection.timers.schedule(connection.options.leaveWaitMillis(), () -> {
                leaveTimer = null;
                leaveOverdue = true;
                connection.advanced();
            });
        }
    }

    /* The join may have been broadcast before this client listened. Read it from the recorded messages. */
    private void awaitJoin() {
        if (caughtUp && joinTimer == null) {
            joinTimer = connection.timers.schedule(connection.options.initialBackoffMillis(), () -> {
                joinTimer = null;
                caughtUp = false;
                container.deltas.catchUp(List.of());
            });
        }
    }

    private void stopTimers() {
        if (joinTimer != null) {
            joinTimer.cancel();
            joinTimer = null;
        }
        if (leaveTimer != null) {
            leaveTimer.cancel();
            leaveTimer = null;
        }
    }
}
