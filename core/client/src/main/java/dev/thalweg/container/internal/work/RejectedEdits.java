package dev.thalweg.container.internal.work;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.Listener;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.platform.internal.ThrowableCollector;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An application's listeners for rejected edits. Edits from a store can be rejected before it has added one, so the
 * latest rejections wait for the first listener. If nobody has received one, the next call of {@code synced} fails.
 */
public final class RejectedEdits {
    private static final int MAX_WAITING = 1_000;

    private final List<Listener<RejectedEdit>> listeners = new ArrayList<>();
    private final List<RejectedEdit> waiting = new ArrayList<>();
    private @Nullable Failure unreceived;
    private @Nullable Failure awaited;

    /** Returns what applications learn about rejected operations. */
    public static RejectedEdit of(Rejection rejection, List<UnsentEdit> edits) {
        return new RejectedEdit(rejection.reason(), rejection.field(), rejection.code(), rejection.cause().labels(),
                edits);
    }

    /** Returns why an edit was rejected. */
    public static Rejection rejection(RejectedEdit edit) {
        return new Rejection(new Reason(edit.reason(), edit.labels()), edit.field(), edit.code());
    }

    /** Returns the failure for callers that wait for the edit. */
    public static Failure failure(RejectedEdit edit) {
        return failure(rejection(edit));
    }

    /** Returns the failure for callers that wait for an edit which was rejected for a reason. */
    public static Failure failure(Rejection rejection) {
        return new Failure(403, Reasons.editRejected(rejection.reason()), false, 0, Reason.details(rejection.cause()));
    }

    /** Notes that a waiting caller receives a failure, which may be that of the rejection that is told next. */
    public void awaited(Failure failure) {
        awaited = failure;
    }

    /** Returns the outcome for an operation that fails if its edit is rejected, before that is told. */
    public <T> Outcome<T> awaiting(Outcome<T> outcome) {
        return new Outcome<>() {
            @Override
            public void succeeded(T value) {
                outcome.succeeded(value);
            }

            @Override
            public void failed(Failure failure) {
                awaited(failure);
                outcome.failed(failure);
            }
        };
    }

    /** Fails an outcome if there was a rejection that nobody has received, and returns whether it did. */
    public boolean failIfUnreceived(Outcome<?> outcome) {
        Failure failure = takeUnreceived();
        if (failure != null) {
            outcome.failed(failure);
        }
        return failure != null;
    }

    /** Returns the failure of a rejection that nobody has received, once. */
    public @Nullable Failure takeUnreceived() {
        Failure failure = unreceived;
        unreceived = null;
        return failure;
    }

    /** Adds a listener, and passes the waiting rejections to it. */
    public Subscription add(Listener<RejectedEdit> listener) {
        unreceived = null;
        while (!waiting.isEmpty()) {
            listener.on(waiting.remove(0));
        }
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Notifies the listeners. Returns false if there is none, and the rejection waits. */
    public boolean tell(RejectedEdit edit) {
        if (listeners.isEmpty() && unreceived == null && !failure(edit).equals(awaited)) {
            unreceived = failure(edit);
        }
        awaited = null;
        if (!listeners.isEmpty()) {
            ThrowableCollector.forEach(new ArrayList<>(listeners), listener -> listener.on(edit));
            return true;
        }
        if (waiting.size() == MAX_WAITING) {
            waiting.remove(0);
        }
        waiting.add(edit);
        return false;
    }
}
