package dev.thalweg.container.internal.connection;

import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Signal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a {@link Connection} asks and tells the layers above it. */
public interface ConnectionHandler {
    /** Returns whether there is something to send, for which the client needs write access. */
    boolean hasPending();

    /** Returns the client id with which the oldest pending operation was sent, or null if none is in flight. */
    @Nullable
    String inFlightOn();

    /** Receives the maximum message size that the service has announced to a client with write access. */
    void limit(int characters);

    /**
     * Returns the task that makes an attempt {@linkplain Connection#ready ready}. It runs whenever the attempt has caught up
     * and has not become ready yet.
     */
    Runnable resumption(ConnectionAttempt attempt);

    void nacked(List<Nack> nacks);

    void signalled(Signal signal);

    /** Called when the service has ended the connection because a message was too large. */
    void tooLarge(Failure failure);

    /** Called when an operation that was sent on this connection has been acknowledged. */
    void progress();

    /** Called when a message has been processed, before the attempt can become ready. */
    void advancing();

    /** Called after the attempt has had that chance. */
    void advanced();

    /** Called when a connection is lost, before its socket is closed. */
    void dropping();

    /**
     * Called after the socket was closed.
     *
     * @param announced whether the channels were notified of the connection
     */
    void dropped(Failure failure, boolean announced);

    /** Called before the container is closed. */
    void closing();

    /** Called when the container is closed, before its listeners learn that. */
    void closed(Failure failure);

    /** Starts the replacement of the container, at most once, or returns false if there is none. */
    boolean replace();
}
