package dev.thalweg.service.internal.webhooks;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.jvm.internal.WebhookSignature;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;

/** Symmetric signatures as specified by Standard Webhooks 1.0. */
final class Signature {
    private static final int SECRET_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Signature() {}

    /** Returns a new secret. */
    static String secret() {
        byte[] bytes = new byte[SECRET_BYTES];
        RANDOM.nextBytes(bytes);
        return WebhookSignature.PREFIX + Base64.getEncoder().encodeToString(bytes);
    }

    /**
     * Returns the value of the header {@code webhook-signature}.
     *
     * @param secrets each results in one signature
     * @param seconds the header {@code webhook-timestamp}
     */
    static String header(List<String> secrets, String eventId, long seconds, String payload) {
        StringJoiner all = new StringJoiner(" ");
        for (String secret : secrets) {
            all.add(new WebhookSignature(secret).of(eventId, seconds, Utf8.encode(payload)));
        }
        return all.toString();
    }
}
