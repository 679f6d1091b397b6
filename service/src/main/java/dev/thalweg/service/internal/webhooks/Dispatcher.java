package dev.thalweg.service.internal.webhooks;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.service.internal.operations.Metrics;
import java.net.URI;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** Sends deliveries that are due, and decides what follows a failure. Used on one thread. */
final class Dispatcher {
    /** Maximum number of requests at the same time. */
    static final int MAX_SENDING = 64;

    private static final System.Logger LOG = SafeLog.of(Dispatcher.class);
    /* A slow receiver does not delay the events of others. */
    private static final int MAX_PER_WEBHOOK = 8;
    private static final long FIRST_DELAY = 5000;
    private static final long MAX_DELAY = 4 * 3_600_000L;
    /* Longer than a request can take. */
    private static final long CLAIM_MILLIS = 60_000;
    private static final int GONE = 410;

    private final WebhookStore store;
    private final Sender sender;
    private final WebhookOptions options;
    private final Metrics metrics;
    private final Executor thread;
    private final LongSupplier clock;
    private final Map<String, Integer> sending = new HashMap<>();

    /** @param thread on which this object is used */
    Dispatcher(WebhookStore store, Sender sender, WebhookOptions options, Metrics metrics, Executor thread,
            LongSupplier clock) {
        this.store = store;
        this.sender = sender;
        this.options = options;
        this.metrics = metrics;
        this.thread = thread;
        this.clock = clock;
    }

    /** Sends as many deliveries as possible. */
    void run() throws SQLException {
        List<Delivery> claimed;
        do {
            int total = sending.values().stream().mapToInt(Integer::intValue).sum();
            List<String> busy = sending.entrySet().stream().filter(entry -> entry.getValue() >= MAX_PER_WEBHOOK)
                    .map(Map.Entry::getKey).toList();
            int limit = Math.min(MAX_PER_WEBHOOK, MAX_SENDING - total);
            long now = clock.getAsLong();
            claimed = limit <= 0 ? List.of() : store.claim(now, now + CLAIM_MILLIS, busy, limit);
            for (Delivery delivery : claimed) {
                send(delivery, now);
            }
        } while (!claimed.isEmpty());
    }

    private void send(Delivery delivery, long now) throws SQLException {
        Webhook webhook = store.webhook(delivery.webhookId());
        if (webhook == null || webhook.disabled() != null) {
            store.giveUp(delivery, now);
            return;
        }
        long seconds = now / 1000;
        Map<String, String> headers = Map.of("content-type", "application/json", "user-agent", "Thalweg-Webhooks",
                "webhook-id", delivery.eventId(), "webhook-timestamp", String.valueOf(seconds), "webhook-signature",
                Signature.header(webhook.secrets(now), delivery.eventId(), seconds, delivery.payload()));
        sending.merge(webhook.id(), 1, Integer::sum);
        var _ = sender.send(URI.create(webhook.url()), headers, delivery.payload(), delivery.attempts() - 1)
                .thenAccept(result -> {
                    try {
                        thread.execute(() -> complete(webhook, delivery, now, result));
                    } catch (RejectedExecutionException e) {
                        // The service has stopped. The event is sent again.
                    }
                });
    }

    private void complete(Webhook webhook, Delivery delivery, long started, Sender.Result result) {
        sending.computeIfPresent(webhook.id(), (id, count) -> count == 1 ? null : count - 1);
        metrics.delivered(result.error() == null);
        try {
            long now = clock.getAsLong();
            Attempt attempt = new Attempt(delivery.eventId(), delivery.attempts(), started, webhook.url(),
                    result.status(), result.error());
            if (result.error() == null) {
                store.succeeded(delivery, attempt, now);
            } else {
                failed(delivery, attempt, result.retrySeconds(), now);
            }
            run();
        } catch (SQLException e) {
            // The delivery is claimed again later.
            LOG.log(System.Logger.Level.WARNING, "The result of a webhook cannot be stored: {0}", e.getMessage());
        }
    }

    private void failed(Delivery delivery, Attempt attempt, long retrySeconds, long now) throws SQLException {
        WebhookStore.Start start = store.start(delivery);
        long next = now + Math.max(retrySeconds * 1000,
                delay(attempt.number() - start.attempts(), RandomGenerator.getDefault().nextDouble()));
        boolean last = next > start.time() + options.retryTime().toMillis();
        long failing = store.failed(delivery, attempt, now, last ? 0 : next);
        if (failing == 0) {
            return;
        }
        if (attempt.status() == GONE) {
            store.disable(delivery.webhookId(), "The receiver responded 410 (Gone)", now);
        } else if (now - failing >= options.disableTime().toMillis()) {
            store.disable(delivery.webhookId(), "Every delivery has failed since " + Instant.ofEpochMilli(failing)
                    + ". " + attempt.error(), now);
        }
    }

    /**
     * Returns the time until the next attempt: 5 seconds, then four times as long after each attempt, up to 4 hours, and
     * always up to a half less, so that not all deliveries are repeated at the same time.
     *
     * @param random from 0 to 1
     */
    static long delay(int attempts, double random) {
        double full = Math.min(MAX_DELAY, FIRST_DELAY * Math.pow(4, attempts - 1.0));
        return (long) (full * (1 - random / 2));
    }
}
