package dev.thalweg.json;

import dev.thalweg.json.internal.Fault;

/**
 * Thrown when external data (a message, a request body, a stored object) cannot be decoded. The message states what was
 * expected, what was found, and where.
 *
 * <p>Only decoders throw it, and the code that received the data handles it. It has no stack trace: the fault is in the
 * data, and a peer may send any amount of invalid data.
 */
public final class ProtocolException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String message;
    private final Fault fault;

    /**
     * Creates an exception.
     *
     * @param message what was expected, what was found, and where
     */
    public ProtocolException(String message) {
        this(Fault.MALFORMED, message);
    }

    /** Creates an exception for data that is not necessarily malformed. Not part of the API. */
    public ProtocolException(Fault fault, String message) {
        super(message, null, false, false);
        this.message = message;
        this.fault = fault;
    }

    /** Returns why the decoder has given up. Not part of the API. */
    public Fault fault() {
        return fault;
    }

    /** Returns what was expected, what was found, and where. Never null. */
    @Override
    public String getMessage() {
        return message;
    }

    /** Returns an exception with the message {@code where: message}, which adds context. */
    public ProtocolException in(String where) {
        return new ProtocolException(fault, where + ": " + getMessage());
    }
}
