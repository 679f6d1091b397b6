package dev.thalweg.e2e.samples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The sample of event sourcing: a counter on three nodes, one of which is killed and restarted. */
@Tag("interop")
@Tag("deep")
class TallySampleIT {
    private final List<ChildProcess> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(ChildProcess::close);
    }

    private ChildProcess start(Path version, String name) throws IOException {
        ChildProcess node = Samples.run(version, "tally", List.of(name, "a secret of all nodes"));
        nodes.add(node);
        return node;
    }

    /* A node prints its total, then subscribes, then reads its input. It does not print a change before the second step. */
    private static void awaitSubscription(ChildProcess node) throws IOException {
        node.writeLine("0");
        assertThat(node.awaitLine("counts by ")).isEqualTo("1 to 1000000 either way, not by 0");
    }

    static List<Path> versions() throws IOException {
        return Samples.versions("tally").stream().filter(version -> !Samples.isFirstRelease(version)).toList();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aKilledNodeReadsItsJournalAndCatchesUp(Path version) throws Exception {
        Samples.deleteData(version, "tally");
        ChildProcess river = start(version, "river");
        ChildProcess mill = start(version, "mill");
        ChildProcess weir = start(version, "weir");
        river.awaitLine("total: 0");
        awaitSubscription(mill);
        awaitSubscription(weir);
        river.writeLine("5");
        weir.awaitLine("total: 5");
        weir.writeLine("7");
        weir.awaitLine("counted 7");
        river.awaitLine("total: 12");
        weir.kill();

        mill.writeLine("10");
        mill.awaitLine("total: 22");
        Samples.signal("STOP", river, mill);
        weir = start(version, "weir");
        assertThat(weir.awaitLine("total: ")).isEqualTo("12");
        awaitSubscription(weir);
        Samples.signal("CONT", river, mill);
        weir.awaitLine("total: 22");
        weir.writeLine("100");
        mill.awaitLine("total: 122");
        river.awaitLine("total: 122");
        assertThat(weir.finish()).isZero();
    }

    static List<Path> releases() throws IOException {
        return Samples.releases("tally").stream().filter(Samples::isFirstRelease).toList();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("releases")
    void programsOfReleasesReadTheirJournalsAndCatchUp(Path release) throws Exception {
        try (ChildProcess tally = Samples.run(release, "tally", List.of())) {
            assertThat(CartSampleIT.columns(tally.awaitLine("river: count -2"))).isEqualTo("20 | 20 | (killed)");
            assertThat(tally.awaitLine("   weir starts again; its journal says ")).isEqualTo("12");
            assertThat(CartSampleIT.columns(tally.awaitLine("weir: count 100"))).isEqualTo("120 | 120 | 120");
            assertThat(tally.finish()).isZero();
        }
    }
}
