package dev.thalweg.container;

import dev.thalweg.container.internal.ContainerRuntime;
import java.util.List;

/**
 * A container with the latest state of a document, which replaces one that cannot continue.
 *
 * @param container contains the edits of the previous one, except for the unsent ones
 * @param unsent    the edits that could not be added to the new state. Unless the cause is {@link Cause#OUTDATED}, the
 *                  first one has the path {@code /} and stands for the acknowledged edits that the service has lost
 */
public record Replacement(Container container, List<UnsentEdit> unsent) {
    /** Why a container could not continue. */
    public enum Cause {
        /** It was offline for so long that the service has deleted messages that it needs. */
        OUTDATED,
        /**
         * The service has lost messages that the container had processed, for example because a backup was restored.
         * Their edits exist only in the previous container.
         */
        RESTORED,
        /** The document was deleted, and another one has its id. No edit was sent to that one. */
        RECREATED
    }

    public Replacement {
        unsent = List.copyOf(unsent);
    }

    /** Returns why the previous container could not continue. */
    public Cause cause() {
        Cause cause = ContainerRuntime.of(container).cause;
        return cause == null ? Cause.OUTDATED : cause;
    }
}
