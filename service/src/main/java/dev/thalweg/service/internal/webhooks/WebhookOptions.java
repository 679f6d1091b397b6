package dev.thalweg.service.internal.webhooks;

import java.time.Duration;

/**
 * The configuration of webhooks.
 *
 * @param editInterval minimum time between two events about edits of the same document
 * @param idleTime after which a document without edits is idle
 * @param retryTime after which an event is no longer sent again
 * @param disableTime after which a webhook is switched off if every delivery fails
 * @param internal whether webhooks may use {@code http} and addresses of the operator's network
 */
public record WebhookOptions(Duration editInterval, Duration idleTime, Duration retryTime, Duration disableTime,
        boolean internal) {
    /** Edits once a minute, idle after 5 minutes, 3 days of attempts, switched off after 5 days, only public targets. */
    public static final WebhookOptions DEFAULT = new WebhookOptions(Duration.ofMinutes(1), Duration.ofMinutes(5),
            Duration.ofDays(3), Duration.ofDays(5), false);

    public WebhookOptions {
        if (editInterval.isNegative() || idleTime.isNegative() || retryTime.isNegative() || disableTime.isNegative()) {
            throw new IllegalArgumentException("times of webhooks must not be negative, were " + editInterval + ", "
                    + idleTime + ", " + retryTime + " and " + disableTime);
        }
    }
}
