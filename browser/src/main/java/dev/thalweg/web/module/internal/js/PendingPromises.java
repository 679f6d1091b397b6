package dev.thalweg.web.module.internal.js;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The operations of an object whose promises are pending, so that all of them reject when it is closed. */
public final class PendingPromises {
    private final List<Outcome<?>> pending = new ArrayList<>();

    /** Returns an operation that fails when {@link #fail} is called before it has a result. */
    public <T> Consumer<Outcome<T>> untilClosed(Consumer<Outcome<T>> call) {
        return untilClosed(call, late -> {});
    }

    /**
     * Does the same.
     *
     * @param late receives a result that arrives after the failure
     */
    public <T> Consumer<Outcome<T>> untilClosed(Consumer<Outcome<T>> call, Consumer<T> late) {
        return outcome -> {
            pending.add(outcome);
            try {
                call.accept(new Outcome<>() {
                    @Override
                    public void succeeded(T value) {
                        if (pending.remove(outcome)) {
                            outcome.succeeded(value);
                        } else {
                            late.accept(value);
                        }
                    }

                    @Override
                    public void failed(Failure failure) {
                        if (pending.remove(outcome)) {
                            outcome.failed(failure);
                        }
                    }
                });
            } catch (RuntimeException e) {
                pending.remove(outcome);
                throw e;
            }
        };
    }

    /** Fails all pending operations. */
    public void fail(Failure reason) {
        List<Outcome<?>> all = List.copyOf(pending);
        pending.clear();
        all.forEach(outcome -> outcome.failed(reason));
    }
}
