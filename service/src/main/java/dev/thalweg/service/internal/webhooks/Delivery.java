package dev.thalweg.service.internal.webhooks;

import org.jspecify.annotations.Nullable;

/**
 * An event for one webhook. Times are milliseconds since 1970.
 *
 * @param type label of its {@link EventType}
 * @param payload the body of the request
 * @param attempts how often it was sent
 * @param nextAttempt 0 when it was delivered or has failed
 * @param finished when it was delivered or has failed, or 0
 * @param status of the last response, or 0 if there was none
 * @param error of the last attempt, or null
 */
record Delivery(String webhookId, String eventId, String type, String payload, long created, int attempts,
        long nextAttempt, long finished, int status, @Nullable String error) {
    /** Returns the name of the state in JSON. */
    String state() {
        return nextAttempt > 0 ? "waiting" : error == null ? "delivered" : "failed";
    }
}
