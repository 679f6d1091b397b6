package dev.thalweg.service.internal.webhooks;

import org.jspecify.annotations.Nullable;

/**
 * One request for a {@link Delivery}, with its result.
 *
 * @param number from 1
 * @param started milliseconds since 1970
 * @param url that of the webhook at that time
 * @param status of the response, or 0 if there was none
 * @param error null if the event was accepted
 */
record Attempt(String eventId, int number, long started, String url, int status, @Nullable String error) {}
