package dev.thalweg.protocol.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import org.jspecify.annotations.Nullable;

/** The nacks for a valid batch that the service does not accept. They are specified in {@code wire.md}. */
public final class Rejections {
    /* Tells a rejection from missing rights. Clients that do not know it still show a message that makes sense. */
    private static final String MARKER = "Edit rejected: ";
    private static final int FORBIDDEN = 403;

    private Rejections() {}

    /**
     * Rejects a batch for good: its author withdraws it. No message of the batch may have been sequenced, and no later
     * one of the same connection may be.
     *
     * @param reason               the text for the author
     * @param clientSequenceNumber that of any message of the batch
     */
    public static Nack rejected(String reason, int clientSequenceNumber) {
        return rejected(Rejection.of(reason), clientSequenceNumber);
    }

    /** Does the same with its labels. */
    public static Nack rejected(Rejection rejection, int clientSequenceNumber) {
        JsonObject labels = rejection.cause().write(rejection.fieldAndCode());
        return new Nack(-1, FORBIDDEN, Nack.Type.BAD_REQUEST, MARKER + rejection.reason(), 0, new DocumentMessage(
                clientSequenceNumber, -1, MessageType.OP, null, RawJson.of(labels), null));
    }

    /**
     * Returns a rejection after which the connection can resume: the service ignores its messages until one has the
     * client sequence number with which the rejected batch began.
     *
     * @param minimum the minimum sequence number
     * @param seconds the delay before which the next batch would be deferred
     */
    public static Nack resumable(Nack rejection, int minimum, double seconds) {
        return new Nack(minimum, rejection.code(), rejection.type(), rejection.message(), seconds,
                rejection.operation());
    }

    /** Returns whether a rejection was made by {@link #resumable}. */
    public static boolean isResumable(Nack rejection) {
        return rejection.sequenceNumber() >= 0;
    }

    /**
     * Accepts a batch neither now nor later on this connection. Its author keeps it, and sends it again on a new
     * connection, as often as necessary.
     *
     * @param seconds the minimum delay before that
     */
    public static Nack tryAgain(Reason reason, double seconds) {
        return new Nack(-1, 429, Nack.Type.THROTTLING, reason.sentence(), seconds, null, reason.key());
    }

    /** Returns the reason and the labels of a nack that was made by {@link #rejected}, or null for any other. */
    public static @Nullable Rejection read(Nack nack) {
        String reason = reason(nack);
        if (reason == null) {
            return null;
        }
        DocumentMessage operation = nack.operation();
        RawJson metadata = operation == null ? null : operation.metadata();
        try {
            if (metadata != null && metadata.value() instanceof JsonObject labels) {
                return new Rejection(Reason.read(reason, labels), labels.optionalString("field"),
                        labels.optionalString("code"));
            }
        } catch (ProtocolException e) {
            // The edit must be withdrawn nevertheless.
        }
        return new Rejection(Reason.read(reason, JsonObject.EMPTY), null, null);
    }

    /** Returns the reason of a nack that was made by {@link #rejected}, or null for any other. */
    public static @Nullable String reason(Nack nack) {
        return nack.code() == FORBIDDEN && nack.message().startsWith(MARKER)
                ? nack.message().substring(MARKER.length())
                : null;
    }
}
