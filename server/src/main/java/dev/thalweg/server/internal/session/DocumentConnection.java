package dev.thalweg.server.internal.session;

import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.Recipients;
import java.util.List;

/**
 * A connection to a document, which may run in another process. It can be used by any thread; the requests of one thread
 * are handled in order.
 */
public interface DocumentConnection {
    /** Returns the id of the connection. */
    String clientId();

    /** Returns the id of the document. */
    String documentId();

    /** Returns whether the connection may submit operations. */
    boolean writes();

    /** Returns whether the token allows write mode. */
    boolean mayWrite();

    /** Submits messages in order. Rejected ones are reported to the peer with a nack. */
    void submit(List<DocumentMessage> messages);

    /** Sends signals in order, each to its target or to all clients. */
    default void signal(List<Signal> signals) {
        for (Signal signal : signals) {
            String target = signal.targetClientId();
            signal(signal, target == null ? Recipients.EVERYONE : Recipients.only(target));
        }
    }

    /** Sends a signal to its recipients. */
    void signal(Signal signal, Recipients recipients);

    /** Disconnects from the document. Further calls do nothing. */
    void leave();
}
