package dev.thalweg.server.storage.internal;

import dev.thalweg.jvm.internal.SafeLog;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates folders and files that only the user of this process can read, where the file system supports such
 * permissions.
 */
public final class PrivateFolder {
    private static final System.Logger LOG = SafeLog.of(PrivateFolder.class);
    private static final Set<PosixFilePermission> FOLDER = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("------rwx");

    private PrivateFolder() {}

    /**
     * Creates a folder, and its parents, if it is missing. If it exists and everyone can read it, the permissions of
     * others are removed, or a warning is logged if it belongs to another user. Permissions of its group are intended
     * and remain.
     */
    public static void prepare(Path folder) throws IOException {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw new IOException(folder + " is a file, not a directory");
        }
        try {
            protect(folder);
        } catch (AccessDeniedException e) {
            throw new IOException("no permission to create " + e.getFile(), e);
        }
        if (!Files.isWritable(folder)) {
            throw new IOException("no permission to write to " + folder);
        }
    }

    /**
     * Checks that a folder belongs to the user of this process, if it exists. Files that another user creates there,
     * for example root, could not be opened by its owner.
     *
     * @throws IOException if it belongs to another user
     */
    public static void requireOwned(Path folder) throws IOException {
        if (Files.exists(folder) && posix(folder) && !owned(folder)) {
            throw new IOException(folder + " belongs to the user " + Files.getOwner(folder).getName()
                    + ". Run this program as that user, or change the owner of the folder and its files");
        }
    }

    private static void protect(Path folder) throws IOException {
        if (!posix(folder)) {
            Files.createDirectories(folder);
            return;
        }
        if (!Files.exists(folder)) {
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(FOLDER));
            return;
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(folder);
        if (permissions.stream().noneMatch(OTHERS::contains)) {
            return;
        }
        String mode = PosixFilePermissions.toString(permissions);
        if (owned(folder)) {
            Files.setPosixFilePermissions(folder, FOLDER);
            LOG.log(System.Logger.Level.INFO, "Other users of this machine could open {0} ({1}); now they cannot",
                    folder, mode);
        } else {
            LOG.log(System.Logger.Level.WARNING, "Other users of this machine can open {0} ({1}), which belongs to {2}."
                    + " Remove their permissions with chmod.", folder, mode, Files.getOwner(folder));
        }
    }

    /** Creates an empty file if it is missing. SQLite gives its additional files the same permissions. */
    public static void prepareFile(Path file) throws IOException {
        FileAttribute<?>[] attributes = posix(file)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(FILE)}
                : new FileAttribute<?>[0];
        try {
            Files.createFile(file, attributes);
        } catch (FileAlreadyExistsException e) {
            // The folder's permissions protect it.
        }
    }

    private static boolean posix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /*
     * Compares the owner with that of a new file, because Java may not know the name of the user, for example in a
     * container.
     */
    private static boolean owned(Path folder) throws IOException {
        Path probe = Files.createTempFile("thalweg", null);
        try {
            return Files.getOwner(probe).equals(Files.getOwner(folder));
        } finally {
            Files.delete(probe);
        }
    }
}
