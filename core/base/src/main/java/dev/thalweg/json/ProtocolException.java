package dev.thalweg.json;

/**
 * Thrown when external data (a message, a request body, a stored object) cannot be decoded. The message states what was
 * expected, what was found, and where.
 *
 * <p>Only decoders throw it, and the code that received the data handles it. It has no stack trace: the fault is in the
 * data, and a peer may send any amount of invalid data.
 */
public class ProtocolException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String message;

    /**
     * Creates an exception.
     *
     * @param message what was expected, what was found, and where
     */
    public ProtocolException(String message) {
        super(message, null, false, false);
        this.message = message;
    }

    /** Returns what was expected, what was found, and where. Never null. */
    @Override
    public final String getMessage() {
        return message;
    }

    /** Returns an exception with the message {@code where: message}, which adds context. */
    public ProtocolException in(String where) {
        return new ProtocolException(where + ": " + getMessage());
    }
}
