package dev.thalweg.container.internal.device;

import dev.thalweg.container.Container;
import dev.thalweg.container.ReturnedWork;
import org.jspecify.annotations.Nullable;

/**
 * Observes the edits that wait in a store because they cannot be sent, while the application has no listener for them.
 * Unlike such a listener, it takes nothing out of the store until the work is dismissed.
 */
@FunctionalInterface
public interface UnsendableWork {
    /** Receives all such edits after each change, or null if there are none any more. */
    void changed(@Nullable ReturnedWork<Container> work);
}
