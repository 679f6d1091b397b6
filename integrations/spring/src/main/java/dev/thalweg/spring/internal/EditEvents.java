package dev.thalweg.spring.internal;

import dev.thalweg.jvm.CallObserver;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.internal.ObservedCall;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.context.ApplicationEventPublisher;

/** Publishes edits as application events. */
final class EditEvents {
    private final ApplicationEventPublisher publisher;
    private final CallObserver observer;
    /* Completes with false if the application fails to start. */
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    final LongAdder delivered = new LongAdder();
    final LongAdder failed = new LongAdder();

    EditEvents(ApplicationEventPublisher publisher, CallObserver observer) {
        this.publisher = publisher;
        this.observer = observer;
    }

    /**
     * Waits until all listeners are registered. The embedded service starts before that, because beans may use it while
     * they are created. It collects further edits meanwhile, and calls the observer itself.
     */
    void publishWhenStarted(DocumentEdited event) {
        if (started.join()) {
            callListeners(event);
        }
    }

    /** Calls the listeners on this thread, and throws what they throw. */
    void publish(DocumentEdited event) {
        ObservedCall.ofListener(event.tenantId(), event.documentId(), event.users())
                .run(List.of(observer), () -> callListeners(event));
    }

    private void callListeners(DocumentEdited event) {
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
