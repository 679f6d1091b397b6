package dev.thalweg.container.internal.connection;

import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;

/** Takes over two steps for other clients' operations, and sees what fails. Only the service's replica has one. */
public interface Interceptor {
    /** Replaces {@link MessageDecoder#decode}. */
    MessageDecoder.Content decode(SequencedMessage message, String clientId) throws ProtocolException;

    /** Must call {@code IncomingOperations.apply}. */
    void apply(MessageDecoder.Envelope envelope, OperationContext context);

    /** Called when a message or an operation is ignored. */
    void ignored(ProtocolException cause);

    /** Called when a channel is quarantined. */
    void quarantined(ProtocolException cause);
}
