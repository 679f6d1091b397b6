package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A short run of {@code ./dev bench typists}, which fails unless all editors end with the text that was typed. */
@Tag("interop")
@EnabledOnOs(OS.LINUX)
@Tag("deep")
class TypistsIT {
    private static String run(String... options) throws Exception {
        Path place = Samples.install("tools/bench/peers/typists");
        List<String> command = new ArrayList<>(List.of("node", place.resolve("main.ts").toString(),
                "--java", Path.of(System.getProperty("java.home"), "bin", "java").toString(), "--no-training",
                "--documents", "1", "--warm-up", "0", "--seconds", "0.5"));
        command.addAll(List.of(options));
        return ProcessCommand.of(command.toArray(String[]::new)).limit(Duration.ofMinutes(5)).run();
    }

    @Test
    void allKeystrokesAndCursorsOfRichTextArriveWithTheRecommendedOptions() throws Exception {
        assertThat(run("--columns", "compressed,thalweg", "--sizes", "5000", "--users=")).doesNotContain("failed")
                .containsPattern("\\| bytes per keystroke on the wire( \\| [1-9][\\d,]*){2} \\|");
    }

    @Test
    void allKeystrokesOfPlainTextArrive() throws Exception {
        assertThat(run("--plain", "--columns", "hocuspocus,text,string", "--step-seconds", "0"))
                .doesNotContain("failed")
                .containsPattern("\\| bytes per keystroke to the service( \\| [1-9][\\d,]*){3} \\|");
    }
}
