package dev.thalweg.service.internal.cli;

import dev.thalweg.service.internal.webhooks.WebhookOptions;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options of webhooks. */
final class WebhookArguments {
    @Option(names = "--webhook-edit-interval", paramLabel = "SECONDS", defaultValue = "60", description = "Minimum time between two webhook events about edits of a document (default ${DEFAULT-VALUE}).")
    private int editSeconds;

    @Option(names = "--webhook-idle-time", paramLabel = "SECONDS", defaultValue = "300", description = "Time without edits after which webhooks are told that a document is idle (default ${DEFAULT-VALUE}).")
    private int idleSeconds;

    @Option(names = "--webhook-retry-time", paramLabel = "HOURS", defaultValue = "72", description = "Time in which an event is sent again after errors (default ${DEFAULT-VALUE}).")
    private int retryHours;

    @Option(names = "--webhook-internal", description = "Allows webhooks to use http and addresses of internal networks, which tenants can then reach.")
    private boolean internal;

    /** @throws IllegalArgumentException if an option is invalid */
    WebhookOptions options() {
        return new WebhookOptions(Duration.ofSeconds(positive("--webhook-edit-interval", editSeconds)),
                Duration.ofSeconds(positive("--webhook-idle-time", idleSeconds)),
                Duration.ofHours(positive("--webhook-retry-time", retryHours)), WebhookOptions.DEFAULT.disableTime(),
                internal);
    }

    private static int positive(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be at least 1, was " + value);
        }
        return value;
    }
}
