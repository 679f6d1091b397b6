package dev.thalweg.jvm.internal;

import dev.thalweg.bytes.Utf8;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Symmetric signatures as specified by Standard Webhooks 1.0, for the service and for receivers. */
public final class WebhookSignature {
    /** The beginning of a secret, which Base64 follows. */
    public static final String PREFIX = "whsec_";

    private final SecretKeySpec key;

    /** @throws IllegalArgumentException if it is no secret of a webhook. The message does not contain it */
    public WebhookSignature(String secret) {
        try {
            key = new SecretKeySpec(
                    Base64.getDecoder().decode(secret.startsWith(PREFIX) ? secret.substring(PREFIX.length()) : ""),
                    "HmacSHA256");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the secret of a webhook must be " + PREFIX + " followed by Base64");
        }
    }

    /**
     * Returns one entry of the header {@code webhook-signature}.
     *
     * @param seconds the header {@code webhook-timestamp}
     */
    public String of(String eventId, long seconds, byte[] body) {
        try {
            Mac mac = Mac.getInstance(key.getAlgorithm());
            mac.init(key);
            mac.update(Utf8.encode(eventId + "." + seconds + "."));
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
