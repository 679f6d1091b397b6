package dev.thalweg.server.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.thalweg.server.storage.SqliteStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other users of the machine cannot read documents. */
class PrivateFolderTest {
    @TempDir
    private Path parent;

    @BeforeEach
    void onlyWithSuchPermissions() {
        assumeTrue(parent.getFileSystem().supportedFileAttributeViews().contains("posix"));
    }

    private static String mode(Path path) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void aNewStoreIsPrivate() throws Exception {
        Path folder = parent.resolve("new/data");
        try (SqliteStore store = SqliteStore.open(folder)) {
            assertThat(store.durable()).isTrue();
            assertThat(mode(folder)).isEqualTo("rwx------");
            for (String file : new String[] {"documents.sqlite", "documents.sqlite-wal"}) {
                assertThat(mode(folder.resolve(file))).isEqualTo("rw-------");
            }
        }
    }

    @Test
    void anExistingFolderLosesPermissionsForEveryoneButKeepsThoseOfItsGroup() throws Exception {
        Path open = Files.createDirectory(parent.resolve("open"));
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxr-xr-x"));
        PrivateFolder.prepare(open);
        assertThat(mode(open)).isEqualTo("rwx------");
        Path shared = Files.createDirectory(parent.resolve("shared"));
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxr-x---"));
        PrivateFolder.prepare(shared);
        assertThat(mode(shared)).isEqualTo("rwxr-x---");
    }
}
