package dev.thalweg.service.internal.cluster;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.Recipients;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.storage.DocumentKey;
import java.util.ArrayList;
import java.util.List;

/**
 * A message between a client's node and the owner of its document. {@code connection} is the number that the client's node
 * has given the connection.
 */
sealed interface RelayMessage extends NodeMessage {
    /** To the owner: the client submits operations. */
    record Submitted(long connection, List<DocumentMessage> messages) implements RelayMessage {}

    /** To the owner: the client sends a signal. */
    record Signalled(long connection, Signal signal, Recipients recipients) implements RelayMessage {}

    /** To the owner: the client has disconnected. */
    record Left(long connection) implements RelayMessage {}

    /** To the owner: the client reads more slowly than others write, or no longer does. */
    record Congested(long connection, boolean begun) implements RelayMessage {}

    /** From the owner: the client is connected. */
    record Accepted(long connection, String clientId, boolean writes, boolean mayWrite) implements RelayMessage {}

    /** From the owner: the client cannot connect. */
    record Refused(long connection, ConnectError error) implements RelayMessage {}

    /** From the owner: a frame for one client. */
    record Sent(long connection, Frame frame) implements RelayMessage {}

    /** From the owner: frames for all clients of a document. */
    record Broadcast(DocumentKey document, List<Frame> frames) implements RelayMessage {}

    /** From the owner: closes the connection of the client. */
    record Closed(long connection, String reason) implements RelayMessage {}

    /** From the owner: stops reading from the client, or continues. */
    record Reading(long connection, boolean continues) implements RelayMessage {}

    /** To all nodes: a document needs a new owner. */
    record Moved(DocumentKey document) implements RelayMessage {}

    /** To all nodes: the owner of a document closes it and disconnects its clients, which can connect again. */
    record Ended(DocumentKey document, String reason) implements RelayMessage {}

    /** To all nodes, after {@link Moved}: this node is the new owner. */
    record Owned(DocumentKey document) implements RelayMessage {}

    @Override
    default void write(MessageWriter out) {
        switch (this) {
            case Submitted(long connection, List<DocumentMessage> messages) -> {
                out.number((byte) 1).number(connection).number(messages.size());
                messages.forEach(message -> write(message, out));
            }
            case Signalled(long connection, Signal signal, Recipients recipients) -> out.number((byte) 2)
                    .number(connection).text(signal.clientId()).text(signal.content()).text(signal.targetClientId())
                    .text(recipients == Recipients.EVERYONE ? null : recipients.toJson().toJson());
            case Left(long connection) -> out.number((byte) 3).number(connection);
            case Congested(long connection, boolean begun) -> out.number((byte) 4).number(connection).flag(begun);
            case Accepted(long connection, String clientId, boolean writes, boolean mayWrite) -> out.number((byte) 5)
                    .number(connection).text(clientId).flag(writes).flag(mayWrite);
            case Refused(long connection, ConnectError error) -> out.number((byte) 6).number(connection)
                    .text(error.toJson().toJson());
            case Sent(long connection, Frame frame) -> out.number((byte) 7).number(connection).bytes(frame.bytes());
            case Broadcast(DocumentKey document, List<Frame> frames) -> {
                out.number((byte) 8).text(document.tenantId()).text(document.documentId()).number(frames.size());
                frames.forEach(frame -> out.bytes(frame.bytes()));
            }
            case Closed(long connection, String reason) -> out.number((byte) 9).number(connection).text(reason);
            case Reading(long connection, boolean continues) -> out.number((byte) 10).number(connection)
                    .flag(continues);
            case Moved(DocumentKey document) -> out.number((byte) 11).text(document.tenantId())
                    .text(document.documentId());
            case Ended(DocumentKey document, String reason) -> out.number((byte) 12).text(document.tenantId())
                    .text(document.documentId()).text(reason);
            case Owned(DocumentKey document) -> out.number((byte) 13).text(document.tenantId())
                    .text(document.documentId());
        }
    }

    /** Reads the binary form after its first byte. */
    static RelayMessage read(byte type, MessageReader in) throws ProtocolException {
        return switch (type) {
            case 1 -> {
                long connection = in.number64();
                int count = in.number32();
                List<DocumentMessage> messages = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    messages.add(readMessage(in));
                }
                yield new Submitted(connection, messages);
            }
            case 2 -> {
                long connection = in.number64();
                Signal signal = new Signal(in.textOrNull(), in.text(), in.textOrNull());
                String recipients = in.textOrNull();
                yield new Signalled(connection, signal, recipients == null ? Recipients.EVERYONE
                        : Recipients.read(JsonCasts.object(JsonValue.parse(recipients), "recipients")));
            }
            case 3 -> new Left(in.number64());
            case 4 -> new Congested(in.number64(), in.flag());
            case 5 -> new Accepted(in.number64(), in.text(), in.flag(), in.flag());
            case 6 -> new Refused(in.number64(),
                    ConnectError.read(JsonCasts.object(JsonValue.parse(in.text()), "error")));
            case 7 -> new Sent(in.number64(), Frame.text(in.bytes()));
            case 8 -> {
                DocumentKey document = new DocumentKey(in.text(), in.text());
                int count = in.number32();
                List<Frame> frames = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    frames.add(Frame.text(in.bytes()));
                }
                yield new Broadcast(document, frames);
            }
            case 9 -> new Closed(in.number64(), in.text());
            case 10 -> new Reading(in.number64(), in.flag());
            case 11 -> new Moved(new DocumentKey(in.text(), in.text()));
            case 12 -> new Ended(new DocumentKey(in.text(), in.text()), in.text());
            case 13 -> new Owned(new DocumentKey(in.text(), in.text()));
            default -> throw new ProtocolException("unknown type of message between nodes: " + type);
        };
    }

    private static void write(DocumentMessage message, MessageWriter out) {
        RawJson contents = message.contents();
        RawJson metadata = message.metadata();
        out.number(message.clientSequenceNumber()).number(message.referenceSequenceNumber())
                .text(message.type().wireName()).text(contents == null ? null : contents.text())
                .text(metadata == null ? null : metadata.text()).text(message.compression());
    }

    private static DocumentMessage readMessage(MessageReader in) {
        int clientSequenceNumber = in.number32();
        int referenceSequenceNumber = in.number32();
        MessageType type = MessageType.of(in.text());
        String contents = in.textOrNull();
        String metadata = in.textOrNull();
        return new DocumentMessage(clientSequenceNumber, referenceSequenceNumber, type,
                contents == null ? null : new RawJson(contents), metadata == null ? null : new RawJson(metadata),
                in.textOrNull());
    }
}
