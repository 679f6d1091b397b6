package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that are given a file of 300 MB which is not what they expect, with a heap of 256 MB. */
@Tag("slow")
class WrongFilesTest {
    @TempDir
    Path folder;

    private String file(String start, String part, String end) throws IOException {
        Path file = folder.resolve("wrong.json");
        String megabyte = part.repeat(1_000_000 / part.length());
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write(start);
            for (int i = 0; i < 300; i++) {
                out.write(megabyte);
            }
            out.write(end);
        }
        return file.toString();
    }

    private static void fails(String message, String... arguments) throws IOException {
        try (ChildProcess command = ServiceProcess.launch(Map.of(), arguments)) {
            assertThat(command.awaitExit()).isIn(1, 2);
            assertThat(command.log()).contains(message).doesNotContain("OutOfMemoryError", "\tat ");
        }
    }

    @Test
    void areRefusedWithoutAStackTrace() throws Exception {
        String data = folder.resolve("data").toString();
        String rows = file("{\"rows\":[", "\"" + "x".repeat(97) + "\",", "0]}");
        fails("is larger than the limit", "--config", rows);
        fails("was not written by an export", "import", data, rows);
        fails("does not fit into the heap", "import", data,
                file("{\"messages\":[[", "\"" + "x".repeat(97) + "\",", "0]]}"));
    }
}
