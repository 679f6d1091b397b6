package dev.thalweg.container;

import dev.thalweg.container.internal.ContainerRuntime;
import java.util.List;

/**
 * A container with the latest state of a document, which replaces one that cannot continue.
 *
 * <p>The client repeats the pending edits of the previous container. These edits cannot be repeated, and are reported
 * as unsent:
 *
 * <ul>
 * <li>edits of a tree, string or matrix that another user has changed;
 * <li>removals and the values of forms, if another user has changed what they would remove or replace;
 * <li>edits in places that no longer exist, such as the text of a deleted card;
 * <li>edits that must not be applied twice, such as increments, if the service may have them already. Edits from an
 *     earlier run of the program count as possibly sent;
 * <li>edits with a result, such as claims;
 * <li>all edits if the document is locked or the user may no longer write.
 * </ul>
 *
 * <p>If the service has an earlier state, such as that of a backup, further edits are unsent: those of the backup's
 * trees, strings and matrices, and the values of an OR-map whose timestamp is ahead of the backup.
 *
 * <p>If the service has another document with the same id, all pending edits are unsent. Java's {@code SharedDocument}
 * then closes with the code 410, and {@code replaceWhenOutdated} receives the other document. If the service has no
 * such document, the document closes with 404, and its pending edits are unsent, too.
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
