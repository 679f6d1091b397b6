package dev.thalweg.web.module.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.work.RejectedEdits;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.web.module.internal.js.AbortOption;
import dev.thalweg.web.module.internal.js.JsPromises;
import dev.thalweg.web.module.internal.js.PendingPromises;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;

/** The promises of a document that wait for its edits. They reject with 403 if the service refuses these. */
public final class PendingWrites {
    private static final Failure READ_ONLY = Failure.permanent(403,
            "the document is read-only now, so its pending edits cannot be sent");

    private final Container container;
    private final PendingPromises pending = new PendingPromises();
    private final Listeners<RejectedEdit> rejected = new Listeners<>();

    PendingWrites(Container container) {
        this.container = container;
        Subscription _ = container.subscribe(event -> {
            if (event instanceof ContainerEvent.ConnectionChanged) {
                check();
            }
        });
    }

    /** Fails the promises that wait for a rejected edit. */
    void rejected(RejectedEdit edit) {
        rejected.tell(edit);
    }

    /**
     * Reports when no edit is pending. Fails if one of those that are pending now is rejected, or if nobody has received an
     * earlier rejection or an edit that has lost its place.
     *
     * @param options those of the promise, whose signal tells whether the caller still waits
     */
    void whenSynced(JSObject options, RejectedEdits reports, Outcome<Boolean> outcome) {
        if (reports.failIfUnreceived(outcome)) {
            return;
        }
        ContainerRuntime.of(container).batchOrder().sendTyping();
        int latest = ContainerRuntime.of(container).batchOrder().latest();
        boolean[] failed = {false};
        this.<Boolean>whilePermitted(done -> {
            Subscription rejections = rejected.add(edit -> {
                if (ContainerRuntime.of(container).batchOrder().rejected() <= latest && !failed[0]
                        && !AbortOption.aborted(options)) {
                    failed[0] = true;
                    reports.awaiting(done).failed(RejectedEdits.failure(edit));
                }
            });
            until(() -> !container.dirty(), Outcome.then(done, synced -> {
                rejections.cancel();
                Failure unplaced = failed[0] || AbortOption.aborted(options) ? null
                        : ContainerRuntime.of(container).takeUnreceivedWork();
                if (unplaced == null) {
                    done.succeeded(true);
                } else {
                    done.failed(unplaced);
                }
            }));
        }, late -> {}).accept(outcome);
    }

    /** Runs a task as soon as no edit can be sent any more, and at the latest after some milliseconds. */
    void awaitEdits(Timers timers, double millis, Runnable task) {
        ContainerRuntime.of(container).batchOrder().sendTyping();
        if (!container.attached() || !container.dirty() || areRefused()) {
            task.run();
            return;
        }
        List<Subscription> waiting = new ArrayList<>();
        Runnable finish = () -> {
            if (!waiting.isEmpty()) {
                waiting.forEach(Subscription::cancel);
                waiting.clear();
                task.run();
            }
        };
        waiting.add(timers.schedule(millis, finish));
        waiting.add(container.subscribe(event -> {
            if (container.disposed() || !container.dirty() || areRefused()) {
                finish.run();
            }
        }));
    }

    /** Reports when a condition is met, which is checked after each event of the container. */
    void until(BooleanSupplier met, Outcome<Boolean> outcome) {
        if (container.disposed()) {
            throw new IllegalStateException("the container is closed");
        } else if (met.getAsBoolean()) {
            outcome.succeeded(true);
        } else {
            Subscription[] subscription = new Subscription[1];
            subscription[0] = container.subscribe(event -> {
                if (met.getAsBoolean()) {
                    subscription[0].cancel();
                    outcome.succeeded(true);
                }
            });
        }
    }

    /** Returns whether the service refuses edits. Earlier ones are still acknowledged while the client catches up. */
    boolean areRefused() {
        return container.readOnly() && container.connectionState() == ConnectionState.CONNECTED;
    }

    private void check() {
        if (areRefused()) {
            pending.fail(READ_ONLY);
        }
    }

    /**
     * Returns an operation that fails if the service refuses edits before it has a result.
     *
     * @param late receives a result that arrives afterwards, because the user may write again
     */
    <T> Consumer<Outcome<T>> whilePermitted(Consumer<Outcome<T>> call, Consumer<T> late) {
        return outcome -> {
            pending.untilClosed(call, late).accept(outcome);
            check();
        };
    }

    /** Starts an operation of a data structure, which reports other failures as values. */
    public <T> JSPromise<Object> outcome(JSObject options, Consumer<Listener<T>> call, Function<T, Object> convert) {
        return outcome(options, call, convert, late -> {});
    }

    /**
     * Does the same.
     *
     * @param late receives the result if the promise has rejected before
     */
    public <T> JSPromise<Object> outcome(JSObject options, Consumer<Listener<T>> call, Function<T, Object> convert,
            Consumer<T> late) {
        return JsPromises.start(options, this.<T>whilePermitted(outcome -> call.accept(outcome::succeeded), late),
                convert, late);
    }
}
