package dev.thalweg.jvm.events;

/** A request is not an event that the service has sent recently. Respond with the status 401. */
public final class InvalidWebhookException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidWebhookException(String message) {
        super(message);
    }
}
