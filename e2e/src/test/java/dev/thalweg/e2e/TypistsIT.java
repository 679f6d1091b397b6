package dev.thalweg.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A short run of {@code ./dev bench typists}, which fails unless all editors end with the text that was typed. */
@Tag("interop")
@EnabledOnOs(OS.LINUX)
class TypistsIT {
    @Test
    void theServiceRunsWithTheRecommendedOptionsAndAllKeystrokesArrive() throws Exception {
        Path place = Samples.install("tools/bench/peers/typists");

        String table = ProcessCommand.of(NpmProject.node(place), place.resolve("main.ts").toString(), "--java",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "--columns", "hocuspocus,text,map",
                "--documents", "1", "--warm-up", "0", "--seconds", "0.5", "--step-seconds", "0")
                .limit(Duration.ofMinutes(5)).run();

        assertThat(table).doesNotContain("failed")
                .containsPattern("\\| bytes per keystroke to the service( \\| [1-9][\\d,]*){3} \\|");
    }
}
