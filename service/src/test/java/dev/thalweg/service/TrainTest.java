package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code train}. */
class TrainTest {
    @Test
    @Tag("deep")
    void endsByItselfAndLeavesTheOperatorsFolderAlone(@TempDir Path folder) throws Exception {
        Path data = folder.resolve("data");

        String output = ServiceProcess.command(Map.of("THALWEG_DATA", data.toString(), "THALWEG_HOST", "0.0.0.0",
                "THALWEG_NO_DEVELOPMENT_TENANT", "true"), "train", "--edits", "20").run();

        assertThat(output).contains("http://127.0.0.1:", "The training is complete.");
        assertThat(data).doesNotExist();
    }

    @Test
    void needsEdits() {
        assertThat(Main.run(new String[] {"train", "--edits", "0"}, Map.of())).isEqualTo(2);
    }
}
