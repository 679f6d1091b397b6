package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Short sessions of {@code ./dev bench merging}. In the second, a user returns from working offline. */
@Tag("interop")
class MergingIT {
    @Test
    void threeWritersLoseAndDoubleNoWord() throws IOException {
        Path program = Samples.install("tools/bench/peers/merging").resolve("run").toAbsolutePath();
        assertThat(ProcessCommand.of(program.toString(), "--products", "thalweg", "--sessions", "3", "--minutes", "1")
                .limit(Duration.ofMinutes(10)).run())
                .contains("| lost | 0 |", "| doubled | 0 |", "| sessions in which the editors differed | 0 |")
                .containsPattern("\\| typed words \\| [1-9]\\d\\d ");
    }
}
