package dev.thalweg.jvm.events;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.WebhookSignature;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies and reads the requests that a service sends to a webhook. Thread-safe.
 *
 * <pre>{@code
 * WebhookEvent event = new WebhookVerifier(secret).verify(request::getHeader, request.getInputStream().readAllBytes());
 * event.edited().ifPresent(edits -> index(edits.documentId()));
 * }</pre>
 */
public final class WebhookVerifier {
    private static final long TOLERANCE_SECONDS = 300;

    private final WebhookSignature signature;

    /**
     * Creates a verifier for one webhook.
     *
     * @param secret as the service has returned it, beginning with {@code whsec_}
     * @throws IllegalArgumentException if it has another form
     */
    public WebhookVerifier(String secret) {
        signature = new WebhookSignature(secret);
    }

    /**
     * Returns the event of a request.
     *
     * @param headers returns the value of a header whose name is in lower case, or null
     * @param body    exactly as it was received
     * @throws InvalidWebhookException if it was not signed with the secret, or not within five minutes of now
     */
    public WebhookEvent verify(Function<String, @Nullable String> headers, byte[] body) throws InvalidWebhookException {
        String id = header(headers, "webhook-id");
        String timestamp = header(headers, "webhook-timestamp");
        if (!timestamp.matches("\\d{1,18}")) {
            throw new InvalidWebhookException("the header webhook-timestamp must be a number of seconds since 1970");
        }
        long seconds = Long.parseLong(timestamp);
        byte[] expected = Utf8.encode(signature.of(id, seconds, body));
        // There are two while the secret is being replaced.
        if (Stream.of(header(headers, "webhook-signature").split(" ", -1))
                .noneMatch(given -> MessageDigest.isEqual(expected, Utf8.encode(given)))) {
            throw new InvalidWebhookException("the request was not signed with the secret of this webhook");
        }
        long difference = Math.abs(System.currentTimeMillis() / 1000 - seconds);
        if (difference > TOLERANCE_SECONDS) {
            throw new InvalidWebhookException(
                    "the time of the request differs from this machine's clock by " + difference
                            + " seconds, the limit is " + TOLERANCE_SECONDS);
        }
        try {
            JsonObject event = JsonCasts.object(JsonValue.parse(new String(body, StandardCharsets.UTF_8)), "an event");
            return new WebhookEvent(id, event.string("type"), Instant.parse(event.string("timestamp")),
                    event.object("data"));
        } catch (ProtocolException | DateTimeException e) {
            throw new InvalidWebhookException("the body is not an event: " + e.getMessage());
        }
    }

    private static String header(Function<String, @Nullable String> headers, String name)
            throws InvalidWebhookException {
        String value = headers.apply(name);
        if (value == null) {
            throw new InvalidWebhookException("the header " + name + " is missing");
        }
        return value;
    }
}
