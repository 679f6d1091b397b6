package dev.thalweg.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskHealthTest {
    @TempDir
    Path folder;

    /** A missing folder has 0 usable bytes, like a full disk and one whose size is unknown. */
    @Test
    void triesToWriteIfNoBytesAreFree() throws Exception {
        Path data = folder.resolve("data");
        DiskHealth disk = new DiskHealth(data);
        try {
            await().until(() -> "The service's disk cannot be written".equals(disk.problem()));
            Files.createDirectory(data);
            await().until(() -> disk.problem() == null);
            await().untilAsserted(() -> assertThat(data).isEmptyDirectory());
        } finally {
            disk.writes().close();
        }
    }
}
