package dev.thalweg.spring.internal;

import dev.thalweg.jvm.events.DocumentEdited;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.context.ApplicationEventPublisher;

/** Publishes edits as application events. */
final class EditEvents {
    private final ApplicationEventPublisher publisher;
    /* Completes with false if the application fails to start. */
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    final LongAdder delivered = new LongAdder();
    final LongAdder failed = new LongAdder();

    EditEvents(ApplicationEventPublisher publisher) {
        this.publisher = publisher;
    }

    /**
     * Waits until all listeners are registered. The embedded service starts before that, because beans may use it while
     * they are created. It collects further edits meanwhile.
     */
    void publishWhenStarted(DocumentEdited event) {
        if (started.join()) {
            publish(event);
        }
    }

    /** Calls the listeners on this thread, and throws what they throw. */
    void publish(DocumentEdited event) {
        try {
            publisher.publishEvent(event);
        } catch (RuntimeException e) {
            failed.increment();
            throw e;
        }
        delivered.increment();
    }

    void start() {
        started.complete(true);
    }

    /** Drops the events if the application has not started. */
    void abandon() {
        started.complete(false);
    }
}
