package dev.thalweg.wire.internal;

import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.ConnectError;
import java.util.List;

/** An event that an ordering service sends to a client. */
public sealed interface ServerEvent {
    /** The session is open and the client may send {@code connect_document}. */
    record Ready() implements ServerEvent {}

    /** {@code connect_document_success}. */
    record Success(Connected connected) implements ServerEvent {}

    /** {@code connect_document_error}. */
    record Refused(ConnectError error) implements ServerEvent {}

    /** {@code op}. */
    record Operations(String documentId, List<SequencedMessage> messages) implements ServerEvent {
        public Operations {
            messages = List.copyOf(messages);
        }
    }

    /**
     * The event "nack": submitted messages were rejected.
     *
     * @param documentId empty if the service's front end rejected them and not the document's sequencer
     */
    record Nacks(String documentId, List<Nack> nacks) implements ServerEvent {
        public Nacks {
            nacks = List.copyOf(nacks);
        }
    }

    /** {@code signal}. */
    record Signalled(Signal signal) implements ServerEvent {}

    /**
     * The acknowledgement of an event.
     *
     * @param ackId the id in the request
     */
    record Acknowledged(int ackId) implements ServerEvent {}

    /** An unknown event. */
    record Unknown(String name) implements ServerEvent {}
}
