package dev.thalweg.server.storage.internal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The right to write to a folder, which only one store in one process can have. */
public final class FolderLock implements AutoCloseable {
    /** The file that is locked. */
    public static final String NAME = "thalweg.lock";

    /*
     * The folders of this process. Closing a second channel of a locked file would release the lock of the first, so such
     * a channel must not be opened.
     */
    private static final Set<Path> TAKEN = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final FileChannel file;

    private FolderLock(Path folder, FileChannel file) {
        this.folder = folder;
        this.file = file;
    }

    /** Returns whether a store of this process has a folder. */
    public static boolean isTakenHere(Path directory) throws IOException {
        return TAKEN.contains(directory.toRealPath());
    }

    /** Returns the lock of a folder, or null if another store has it. */
    public static @Nullable FolderLock take(Path directory) throws IOException {
        Path folder = directory.toRealPath();
        if (!TAKEN.add(folder)) {
            return null;
        }
        FileChannel file = null;
        boolean taken = false;
        try {
            file = FileChannel.open(folder.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = file.tryLock();
            taken = lock != null;
            return taken ? new FolderLock(folder, file) : null;
        } finally {
            if (!taken) {
                TAKEN.remove(folder);
                if (file != null) {
                    file.close();
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            file.close();
        } finally {
            TAKEN.remove(folder);
        }
    }
}
