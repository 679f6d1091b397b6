package dev.thalweg.container.internal.inbound;

import dev.thalweg.container.DeferredEdit;
import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.platform.Subscription;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The edit that waits for a decision of the service, if there is one, and its listeners. */
public final class DeferredEdits {
    /** An edit that has been deferred this often is no longer a short interruption. */
    public static final int PERSISTENT = 3;

    private final Listeners<DeferredEdits> listeners = new Listeners<>();
    private @Nullable DeferredEdit current;

    /** Adds a listener, and calls it at once if an edit waits. */
    public Subscription add(Consumer<? super @Nullable DeferredEdit> listener) {
        if (current != null) {
            listener.accept(current);
        }
        return listeners.add(changed -> listener.accept(changed.current));
    }

    /** Notifies the listeners of a further attempt, or with null that no edit waits any more. */
    public void tell(@Nullable DeferredEdit edit) {
        if (edit != null || current != null) {
            current = edit;
            listeners.tell(this);
        }
    }

    /** Returns the warning that an edit deserves once, or null. */
    public static @Nullable String warning(@Nullable DeferredEdit edit) {
        return edit == null || edit.attempts() != PERSISTENT ? null
                : "an edit waits, because the service defers it: " + edit.reason();
    }
}
