package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.browser.Browsers;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** {@code thalweg/peers} in browsers on two hosts, which are network namespaces of this test. */
@Tag("interop")
@EnabledOnOs(value = OS.LINUX, disabledReason = "network namespaces need Linux")
@Tag("deep")
class PeersIT {
    private static final String PROJECT = "tools/bench/peers/webrtc";

    @Test
    @Timeout(900)
    void tenPeersConvergeAfterAPartitionWithoutTheirCentreAndWithoutTheRelay() throws Exception {
        String isolate = Path.of(System.getProperty("thalweg.root"), PROJECT, "isolate").toString();
        Process probe = new ProcessBuilder(isolate, "true").redirectErrorStream(true).start();
        String problem = new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeTrue(probe.waitFor() == 0, problem);
        Path place = Samples.install(PROJECT);
        Browsers.main(new String[0]);

        String steps = ProcessCommand.of(isolate, "node", place.resolve("peers.test.mjs").toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString()).limit(Duration.ofMinutes(10)).run();

        assertThat(steps).contains("a partition heals", "the hosts get other addresses",
                "the centre of the star vanishes", "the relay stops",
                "the page of the manual continues without the service");
    }
}
