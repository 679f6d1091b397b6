package dev.thalweg.web.module;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.dds.Listener;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import java.util.function.Consumer;
import java.util.function.Function;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;

/** The promises of a document that wait for its edits. They reject with 403 if the user may not write any more. */
final class PendingWrites {
    private static final Failure READ_ONLY = Failure.permanent(403,
            "the document is read-only now, so its pending edits cannot be sent");

    private final Container container;
    private final PendingPromises pending = new PendingPromises();

    PendingWrites(Container container) {
        this.container = container;
        Subscription unused = container.subscribe(event -> {
            if (event instanceof ContainerEvent.ConnectionChanged) {
                check();
            }
        });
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
    <T> JSPromise<Object> outcome(JSObject options, Consumer<Listener<T>> call, Function<T, Object> convert) {
        return outcome(options, call, convert, late -> {});
    }

    /**
     * Does the same.
     *
     * @param late receives the result if the promise has rejected before
     */
    <T> JSPromise<Object> outcome(JSObject options, Consumer<Listener<T>> call, Function<T, Object> convert,
            Consumer<T> late) {
        return JsPromises.start(options, this.<T>whilePermitted(outcome -> call.accept(outcome::succeeded), late),
                convert, late);
    }
}
