package dev.thalweg.loopback.internal;

import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.TokenProblem;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The network link between one client program and the service. It can be paused, cut and delayed. It persists when the
 * client reconnects.
 *
 * <p>A link has four queues: messages to and from the service, requests, and their responses. Each one preserves its
 * order, but they are independent, so a response can arrive before or after a message that was sent earlier, as on a
 * real network.
 */
public final class LoopbackLink implements ServiceFactory {
    final LoopbackService service;
    /** The user who creates documents. Connections name their own. */
    JsonObject user = JsonObject.EMPTY;
    /** The scopes of its token, or null if it has those of the service's options and its requests are not checked. */
    @Nullable
    List<String> scopes;
    private final DeliveryQueue up;
    private final DeliveryQueue down;
    private final DeliveryQueue requests;
    private final DeliveryQueue responses;
    /** Events that the client detects without the service. They are never lost or paused. */
    private final DeliveryQueue notifications;
    /** The connections that are open for the client. */
    private final Set<LoopbackConnection> connections = new LinkedHashSet<>();
    /** The connections that are open for the service, which may detect later that a client has disconnected. */
    private final Set<LoopbackConnection> knownToService = new LinkedHashSet<>();
    private final Set<Call<?>> calls = new LinkedHashSet<>();
    private final List<Nack> nacks = new ArrayList<>();
    private final List<Failure> connectFailures = new ArrayList<>();
    private boolean cut;
    private double latencyMillis;
    private double jitterMillis;
    private @Nullable Runnable lastOperations;

    LoopbackLink(LoopbackService service) {
        this.service = service;
        this.up = new DeliveryQueue(service.queues);
        this.down = new DeliveryQueue(service.queues);
        this.requests = new DeliveryQueue(service.queues);
        this.responses = new DeliveryQueue(service.queues);
        this.notifications = new DeliveryQueue(service.queues);
    }

    @Override
    public void create(String documentId, SummaryNode.Tree summary, Outcome<String> outcome) {
        call(outcome, answer -> {
            if (mayWrite(false, answer)) {
                service.createDocument(documentId, summary, user,
                        scopes == null ? service.options.scopes() : scopes, answer);
            }
        });
    }

    @Override
    public DocumentService open(String documentId) {
        return new LoopbackDocumentService(this, documentId);
    }

    /** Pauses the link in both directions until {@link #resume}. Nothing is lost. */
    public void pause() {
        hold(true);
    }

    /** Ends a pause. */
    public void resume() {
        hold(false);
    }

    /** Pauses or resumes the messages to the service only. */
    public void pauseUp(boolean paused) {
        up.hold(paused);
    }

    /** Pauses or resumes the messages to the client only. */
    public void pauseDown(boolean paused) {
        down.hold(paused);
    }

    /**
     * Cuts the link. All messages in transit are lost, in both directions, and the connections end for the client and
     * the service. Connects and requests fail until {@link #restore}.
     */
    public void cut() {
        if (cut) {
            return;
        }
        cut = true;
        up.clear();
        down.clear();
        requests.clear();
        responses.clear();
        resume();
        for (LoopbackConnection connection : List.copyOf(connections)) {
            lose(connection, Failure.temporary(0, "the link is cut"));
        }
        for (LoopbackConnection connection : knownToService) {
            service.runLater(connection::leave);
        }
        for (Call<?> call : List.copyOf(calls)) {
            fail(call);
        }
    }

    /** Restores the link. Clients have to reconnect. */
    public void restore() {
        cut = false;
    }

    /** Returns whether the link is cut. */
    public boolean isCut() {
        return cut;
    }

    /**
     * Delivers the last sequenced messages again.
     *
     * @return false if there are none or the connection has ended
     */
    public boolean duplicate() {
        Runnable again = lastOperations;
        if (again == null || connections.isEmpty()) {
            return false;
        }
        down.send(latency(), again);
        return true;
    }

    /** Rejects the next message on this link with a nack, even if it is valid. */
    public void refuseNext(Nack nack) {
        nacks.add(nack);
    }

    /** Makes the next connect fail. */
    public void failNextConnect(Failure failure) {
        connectFailures.add(failure);
    }

    /**
     * Sets the latency of each delivery, if delivery is automatic.
     *
     * @param jitterMillis the maximum random addition
     * @throws IllegalArgumentException if a value is negative
     */
    public void latency(double latencyMillis, double jitterMillis) {
        if (!(latencyMillis >= 0 && jitterMillis >= 0)) {
            throw new IllegalArgumentException(
                    "latency and jitter must not be negative");
        }
        this.latencyMillis = latencyMillis;
        this.jitterMillis = jitterMillis;
    }

    /** Returns the client ids of the open connections, in the order in which they were opened. */
    public List<String> clientIds() {
        List<String> ids = new ArrayList<>();
        for (LoopbackConnection connection : connections) {
            String id = connection.clientId();
            if (id != null) {
                ids.add(id);
            }
        }
        return ids;
    }

    /** Returns the number of queued deliveries. */
    public int queued() {
        return up.size() + down.size() + requests.size() + responses.size() + notifications.size();
    }

    /**
     * Returns whether its token permits a request that writes, or else lets the request fail.
     *
     * @param partly whether the scope of any part suffices
     */
    boolean mayWrite(boolean partly, Outcome<?> request) {
        if (scopes == null || (partly ? WriteScopes.allowAny(scopes) : Scopes.contain(scopes, Scopes.WRITE))) {
            return true;
        }
        request.failed(TokenProblem.MISSING_SCOPE.reason(Scopes.WRITE).permanent(403));
        return false;
    }

    /* Ignoring a limit would let a test pass that gives a user more than the real service does. */
    private @Nullable Failure unsupportedScope() {
        for (String scope : scopes == null ? service.options.scopes() : scopes) {
            if (scope.startsWith(HistoryRequest.SINCE)) {
                return Failure.permanent(501,
                        "The in-memory service cannot limit a history, so it refuses a client with the scope " + scope);
            }
        }
        return null;
    }

    void connect(LoopbackConnection connection) {
        connections.add(connection);
        Failure unsupported = unsupportedScope();
        if (cut) {
            lose(connection, Failure.temporary(0, "the link is cut"));
        } else if (unsupported != null) {
            lose(connection, unsupported);
        } else if (!connectFailures.isEmpty()) {
            lose(connection, connectFailures.remove(0));
        } else {
            up.send(latency(), connection::arrive);
        }
    }

    /** Sends a message to the service. */
    void sendUp(Runnable task) {
        if (!cut) {
            up.send(latency(), task);
        }
    }

    /** Sends a message to the client. */
    void sendDown(LoopbackConnection connection, Runnable task) {
        if (!cut) {
            down.send(latency(), () -> {
                if (connection.open()) {
                    task.run();
                }
            });
        }
    }

    void sendOperations(LoopbackConnection connection, List<SequencedMessage> messages) {
        Runnable task = () -> connection.listener.operations(messages);
        lastOperations = () -> {
            if (connection.open()) {
                task.run();
            }
        };
        sendDown(connection, task);
    }

    /** Ends a connection for its client. */
    void lose(LoopbackConnection connection, Failure failure) {
        if (connection.open()) {
            connection.stopListening();
            connections.remove(connection);
            notifications.send(0, () -> connection.listener.disconnected(failure));
        }
    }

    void entered(LoopbackConnection connection) {
        knownToService.add(connection);
        service.remember(String.valueOf(connection.clientId()), this);
    }

    void left(LoopbackConnection connection) {
        knownToService.remove(connection);
    }

    /** Returns and removes the next nack set by {@link #refuseNext}, or null. */
    @Nullable
    Nack nextRefusal() {
        return nacks.isEmpty() ? null : nacks.remove(0);
    }

    /** Sends a request to the service. */
    <T extends @Nullable Object> void call(Outcome<T> outcome, Request<T> request) {
        Call<T> call = new Call<>(this, outcome);
        calls.add(call);
        Failure unsupported = unsupportedScope();
        if (cut) {
            fail(call);
        } else if (unsupported != null) {
            call.failed(unsupported);
        } else {
            requests.send(latency(), () -> request.run(call));
        }
    }

    private void fail(Call<?> call) {
        notifications.send(0, () -> {
            if (calls.remove(call)) {
                call.outcome.failed(Failure.temporary(0, "the link is cut"));
            }
        });
    }

    private void hold(boolean hold) {
        up.hold(hold);
        down.hold(hold);
        requests.hold(hold);
        responses.hold(hold);
    }

    private double latency() {
        return latencyMillis + (jitterMillis == 0 ? 0 : jitterMillis * service.ids.fraction());
    }

    /** The service's part of a request. */
    interface Request<T extends @Nullable Object> {
        void run(Outcome<T> outcome);
    }

    /** A request in progress. Its response is lost if the link is cut. */
    private static final class Call<T extends @Nullable Object> implements Outcome<T> {
        private final LoopbackLink link;
        private final Outcome<T> outcome;

        Call(LoopbackLink link, Outcome<T> outcome) {
            this.link = link;
            this.outcome = outcome;
        }

        @Override
        public void succeeded(T value) {
            link.responses.send(link.latency(), () -> {
                if (link.calls.remove(this)) {
                    outcome.succeeded(value);
                }
            });
        }

        @Override
        public void failed(Failure failure) {
            link.responses.send(link.latency(), () -> {
                if (link.calls.remove(this)) {
                    outcome.failed(failure);
                }
            });
        }
    }
}
