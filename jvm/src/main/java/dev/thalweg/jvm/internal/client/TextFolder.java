package dev.thalweg.jvm.internal.client;

import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.DeviceStore;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** A store in one folder or journal, which only this client uses. */
final class TextFolder implements AutoCloseable {
    private final QueuedJournal journal;
    private final DeviceStore store;
    private final Queue<String> damage;

    private TextFolder(ClientThread platform, BlockingJournal blocking, String place, Queue<String> damage) {
        journal = new QueuedJournal(blocking, platform.executor());
        store = new DeviceStore(journal, place, platform.platform().ids(), new ArrayList<>());
        this.damage = damage;
    }

    /**
     * Opens or creates a folder.
     *
     * @throws IOException if it cannot be read, or another client uses it
     */
    static TextFolder open(ClientThread platform, Path folder) throws IOException {
        Queue<String> damage = new ConcurrentLinkedQueue<>();
        return new TextFolder(platform, new ReopeningJournal(folder,
                (file, from, length, reason) -> damage.add(file + " is damaged at byte " + from + ": " + reason)),
                folder.toString(), damage);
    }

    /** Returns the store in a journal, which is closed with this object. */
    static TextFolder of(ClientThread platform, BlockingJournal journal) {
        return new TextFolder(platform, journal, "the journal", new ConcurrentLinkedQueue<>());
    }

    DeviceStore store() {
        return store;
    }

    /** Reports the damaged parts of the file that have not been reported yet. Whose they were is not known. */
    void reportDamage(Consumer<Failure> listener) {
        for (String message = damage.poll(); message != null; message = damage.poll()) {
            listener.accept(Failure.temporary(0, message));
        }
    }

    /**
     * Deletes all documents.
     *
     * @param outcome receives whether the journal is empty now
     */
    void clear(boolean force, Outcome<Boolean> outcome) {
        if (force) {
            store.clear(outcome);
        } else {
            store.requireSent(Outcome.then(outcome, sent -> store.clear(outcome)));
        }
    }

    /** Deletes the files of a closed journal, with the copies of its damaged parts. */
    static void deleteFiles(Path folder) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "{journal.*,aside.*,lock}")) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    @Override
    public void close() {
        journal.close();
    }
}
