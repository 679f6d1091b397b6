package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Some sessions of {@code ./dev bench late}, in which users remove, replace, move, undo and restore apart from each other. */
class LateEditsIT {
    @Test
    void noValueIsDestroyed() throws IOException {
        Path program = Samples.install("tools/bench/peers/late").resolve("run").toAbsolutePath();
        assertThat(ProcessCommand.of(program.toString(), "--products", "thalweg", "--sessions", "10")
                .limit(Duration.ofMinutes(4)).run())
                .contains("| destroyed | 0 |")
                .containsPattern("\\| edits that were returned as late \\| [1-9]\\d ");
    }
}
