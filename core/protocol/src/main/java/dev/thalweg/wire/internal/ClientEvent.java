package dev.thalweg.wire.internal;

import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.internal.ConnectRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event that a client sends to an ordering service. */
public sealed interface ClientEvent {
    /** {@code connect_document}. */
    record Connect(ConnectRequest request) implements ClientEvent {}

    /**
     * The event {@code submitOp}.
     *
     * @param clientId the sender according to the client; the service must check it
     * @param messages the messages of all batches in order, with undecoded contents
     */
    record Submit(String clientId, List<DocumentMessage> messages) implements ClientEvent {
        public Submit {
            messages = List.copyOf(messages);
        }
    }

    /**
     * The event {@code submitSignal}.
     *
     * @param clientId the sender according to the client; the service must check it
     * @param contents the signals in order
     */
    record Signals(String clientId, List<SubmittedSignal> contents) implements ClientEvent {
        public Signals {
            contents = List.copyOf(contents);
        }
    }

    /**
     * A signal as submitted.
     *
     * @param content        text
     * @param targetClientId the only recipient, or null for all clients
     */
    record SubmittedSignal(String content, @Nullable String targetClientId) {}

    /**
     * A known event that could not be decoded. The connection stays open: the service responds with a connect error or
     * a nack.
     *
     * @param kind    the intended event
     * @param message what is wrong
     */
    record Malformed(Kind kind, String message) implements ClientEvent {}

    /** An unknown event. A {@code ping} is answered by the session and not reported. */
    record Unknown(String name) implements ClientEvent {}

    /** The events with arguments. */
    enum Kind {
        /** @see Connect */
        CONNECT,
        /** @see Submit */
        SUBMIT,
        /** @see Signals */
        SIGNALS
    }
}
