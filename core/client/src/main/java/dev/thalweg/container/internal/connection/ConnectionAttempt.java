package dev.thalweg.container.internal.connection;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.container.internal.format.Rebasing;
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
public final class ConnectionAttempt implements DeltaListener {
    /* Whether a client with write access opened it as read-only. */
    private final boolean idle;
    private final List<Runnable> signals = new ArrayList<>();
    private final ContainerServices services;
    private final Events events;
    private final QuorumState quorum;
    private final AudienceState audience;
    private final DeltaManager deltas;
    private final Connection connection;
    private final ConnectionHandler handler;
    private final Runnable resumption;
    private @Nullable DeltaConnection delta;
    public @Nullable String clientId;
    private double connectedAt;
    int clientSequenceNumber;
    private int lastProposal;
    public boolean writes;
    boolean joined;
    boolean caughtUp;
    private boolean leaveOverdue;
    public boolean announced;
    private @Nullable Subscription joinTimer;
    private @Nullable Subscription leaveTimer;

    ConnectionAttempt(ContainerServices services, Events events, QuorumState quorum, AudienceState audience,
            DeltaManager deltas, Connection connection, boolean idle) {
        this.services = services;
        this.events = events;
        this.quorum = quorum;
        this.audience = audience;
        this.deltas = deltas;
        this.connection = connection;
        this.idle = idle;
        handler = connection.handler;
        resumption = handler.resumption(this);
    }

    public boolean isCurrent() {
        return connection.isCurrent(this);
    }

    void open(DocumentService document) {
        Client own = services.client();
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
        return clientId != null && services.timers().now() - connectedAt >= services.options().stableAfterMillis();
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
        connectedAt = services.timers().now();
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
            deltas.receive(messages);
        }
    }

    @Override
    public void nacked(List<Nack> received) {
        if (isCurrent()) {
            handler.nacked(received);
        }
    }

    @Override
    public void signalled(Signal signal) {
        if (isCurrent()) {
            handler.signalled(signal);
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
            handler.limit(connected.maxMessageSize());
        }
        audience.reset(connected.initialClients(), connected.clientId(),
                services.client().granted(connected.claims().user(), connection.scopes));
        for (Signal signal : connected.initialSignals()) {
            handler.signalled(signal);
        }
        if (isCurrent()) {
            deltas.connected(connected.clientId());
            deltas.catchUp(connected.initialMessages());
        }
    }

    private void sendSignals() {
        while (!signals.isEmpty() && !deltas.checking()) {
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
        } else {
            resumption.run();
        }
    }

    /** Tells the listeners that the container is connected, unless the attempt has ended meanwhile. */
    public void tellReady() {
        if (isCurrent()) {
            events.tell(new ContainerEvent.ConnectionChanged(connection.state(), clientId, "caught up"));
        }
    }

    /** Runs what has waited for write access, when all parts have learned that the container is connected. */
    public void settle() {
        if (isCurrent() && writes) {
            connection.runWritingTasks();
        } else if (idle) {
            connection.stayIdle();
        }
    }

    private boolean leaveAwaited() {
        String old = handler.inFlightOn();
        return old != null && !leaveOverdue && !old.equals(clientId) && quorum.member(old) != null;
    }

    private void awaitLeave() {
        if (leaveTimer == null) {
            leaveTimer = services.timers().schedule(services.options().leaveWaitMillis(), () -> {
                leaveTimer = null;
                leaveOverdue = true;
                connection.advanced();
            });
        }
    }

    /* The join may have been broadcast before this client listened. Read it from the recorded messages. */
    private void awaitJoin() {
        if (caughtUp && joinTimer == null) {
            joinTimer = services.timers().schedule(services.options().initialBackoffMillis(), () -> {
                joinTimer = null;
                caughtUp = false;
                deltas.catchUp(List.of());
            });
        }
    }

    public void stopTimers() {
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
