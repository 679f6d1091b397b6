package dev.thalweg.embedded.internal;

import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.FolderLock;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The files in the folder of a service, and how a restore replaces them in one step. */
public final class DataFolder {
    /** The database of service documents. */
    public static final String DOCUMENTS = "documents.sqlite";
    /** The database of accounts. */
    public static final String ACCOUNTS = "accounts.sqlite";
    /** The folder with the journal of local-first documents. */
    public static final String LOCAL_FIRST = "local-first";
    /** The folder with the files of a restore that is complete, until they have been moved to their places. */
    public static final String RESTORED = "restore.ready";
    /** The file that only the folder of a backup has. */
    public static final String MANIFEST = "backup.json";
    /** The beginning of the name of the folder in a backup that has its files. A number follows. */
    public static final String GENERATION = "thalweg-generation-";

    private DataFolder() {}

    /** Returns whether a folder is a backup, even an incomplete one. */
    public static boolean isBackup(Path folder) {
        String[] names = folder.toFile().list();
        return names != null && !Files.exists(folder.resolve(DOCUMENTS))
                && Stream.of(names).anyMatch(name -> name.equals(MANIFEST) || name.startsWith(GENERATION));
    }

    /** Throws if a folder is a backup or has the files of one, which a change would invalidate. */
    public static void requireNoBackup(Path folder) throws StoreException {
        Path absolute = real(folder);
        if (isBackup(folder) || String.valueOf(absolute.getFileName()).startsWith(GENERATION)
                && isBackup(absolute.resolve("..").normalize())) {
            throw new StoreException(folder + " is a backup, which must not be changed. The command restore creates"
                    + " the data of a service from it");
        }
    }

    private static Path real(Path folder) {
        try {
            return folder.toRealPath();
        } catch (IOException e) {
            // It does not exist yet, or opening it will fail.
            return folder.toAbsolutePath().normalize();
        }
    }

    /** Throws unless a service has used a folder. */
    public static void requireUsed(Path folder) throws StoreException {
        if (Files.exists(folder) && !Files.isExecutable(folder) && Files.isDirectory(folder)) {
            throw new StoreException("no permission to read " + folder);
        }
        if (Files.exists(folder.resolve(RESTORED))) {
            throw new StoreException("the restore to " + folder + " was interrupted. Run it again");
        }
        if (!Files.isRegularFile(folder.resolve(DOCUMENTS))) {
            throw new StoreException(folder + " is not the folder of a service: "
                    + (Files.exists(folder) ? "it has no " + DOCUMENTS : "it does not exist"));
        }
    }

    /** Takes the lock that a service holds while it uses a folder. */
    public static FolderLock lock(Path folder) throws IOException, StoreException {
        FolderLock lock = FolderLock.take(folder);
        if (lock == null) {
            throw new StoreException("another process uses the data in " + folder);
        }
        return lock;
    }

    /**
     * Moves the files in {@link #RESTORED} to their places, if there are any. This can be repeated after an
     * interruption. The caller has the lock.
     */
    public static void finishRestore(Path folder) throws IOException {
        Path restored = folder.resolve(RESTORED);
        if (!Files.exists(restored)) {
            return;
        }
        // The documents are last, because a folder without them is not mistaken for that of a service.
        for (String name : List.of(ACCOUNTS, LOCAL_FIRST, DOCUMENTS)) {
            if (Files.exists(restored.resolve(name))) {
                for (String suffix : List.of("", "-wal", "-shm", "-journal")) {
                    delete(folder.resolve(name + suffix));
                }
                Files.deleteIfExists(folder.resolve("appends.log"));
                sync(folder);
                Files.move(restored.resolve(name), folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            }
        }
        sync(folder);
        Files.delete(restored);
        sync(folder);
    }

    /** Deletes a file or a folder with its contents, if it exists. Links are not followed. */
    public static void delete(Path path) throws IOException {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> files = Files.walk(path)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Renames a file or a folder after all its contents are on the disk, and waits until the new name is, too. */
    public static void publish(Path unfinished, Path finished) throws IOException {
        try (Stream<Path> files = Files.walk(unfinished)) {
            for (Path file : files.toList()) {
                sync(file);
            }
        }
        Files.move(unfinished, finished, StandardCopyOption.ATOMIC_MOVE);
        sync(finished.toAbsolutePath().resolveSibling("."));
    }

    private static void sync(Path path) throws IOException {
        boolean folder = Files.isDirectory(path);
        // Other systems cannot open a folder, but write its entries immediately.
        if (!folder || File.separatorChar == '/') {
            try (FileChannel file = FileChannel.open(path,
                    folder ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
                file.force(true);
            }
        }
    }
}
