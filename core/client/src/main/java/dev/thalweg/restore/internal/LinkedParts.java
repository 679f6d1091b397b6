package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.platform.internal.Reason;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a document that show rows of a database, for one restore. Only their link knows which of their values may
 * change.
 */
@FunctionalInterface
public interface LinkedParts {
    /** The name of the part in which a link records what is linked. The history does not list its changes. */
    String MARKS = "thalweg:link";

    /** The linked parts of a document without a link. */
    LinkedParts NONE = (part, only, earlier, present, omit) -> false;

    /** Receives what counts the memory of the restore, before any other call. */
    default void countIn(RestoreMemory memory) {}

    /** Receives a replica in the earlier state, which then applies the log as far as that can be followed. */
    default void follow(ContainerReplica follower) {}

    /**
     * Restores as much of a part as its link permits. It is called in the transaction of the restore or of its preview.
     *
     * @param only null for the whole part
     * @param omit receives each difference that stays
     * @return false, without edits, if the part is restored like any other
     * @throws RestoreRefused if nothing may be restored
     */
    boolean restore(String part, @Nullable Selection only, Container earlier, Container present, Consumer<Reason> omit);

    /**
     * Returns the read-only fields, lists and texts, which the application's code can change when it writes an edit. Each is
     * the name of a part and the keys in it, joined by dots, with {@code *} for the rows of a list.
     */
    default List<String> recalculated() {
        return List.of();
    }

    /** Returns the omissions as they are after the edit has been written, which has run the application's code. Blocks. */
    default List<Reason> written(List<Reason> omitted) {
        return omitted;
    }
}
