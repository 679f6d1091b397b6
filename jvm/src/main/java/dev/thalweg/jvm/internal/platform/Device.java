package dev.thalweg.jvm.internal.platform;

import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.platform.Outcome;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where one client keeps work that the service lacks: in folders and journals on the JVM, and in databases and the tab in a
 * page. Any thread can ask for a keeper, and all other calls are made on the client's thread.
 */
public interface Device {
    /** @param url has an empty id if the service is to choose one */
    Keeper.OfContainer forContainer(DocumentUrl url);

    /** A method of its own, so that a page contains only the code for tabs or for stores if it needs no more. */
    Keeper.OfContainer forContainer(DocumentUrl url, Path store);

    Keeper.OfReplica forReplica(DocumentUrl url, @Nullable Path store);

    /** Deletes the documents of a store. */
    void clear(Path store, boolean force, Outcome<@Nullable Void> cleared);

    /** A page that reaches a method with a journal does not compile. */
    default Keeper.OfReplica inJournal(DocumentUrl url, BlockingJournal journal) {
        throw new UnsupportedOperationException();
    }

    default void clear(BlockingJournal journal, boolean force, Outcome<@Nullable Void> cleared) {
        throw new UnsupportedOperationException();
    }

    void close();
}
