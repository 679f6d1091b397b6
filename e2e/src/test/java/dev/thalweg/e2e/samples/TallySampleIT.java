package dev.thalweg.e2e.samples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sample of event sourcing: a counter on three nodes, one of which is killed and restarted. */
@Tag("interop")
@Tag("deep")
class TallySampleIT {
    private final List<ChildProcess> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(ChildProcess::close);
    }

    private ChildProcess start(String name) throws IOException {
        ChildProcess node = Samples.run("tally", List.of(name, "a secret of all nodes"));
        nodes.add(node);
        return node;
    }

    /* A node prints its total, then subscribes, then reads its input. It does not print a change before the second step. */
    private static void awaitSubscription(ChildProcess node) throws IOException {
        node.writeLine("0");
        assertThat(node.awaitLine("counts by ")).isEqualTo("1 to 1000000 either way, not by 0");
    }

    @Test
    void aKilledNodeReadsItsJournalAndCatchesUp() throws Exception {
        Samples.deleteData("tally");
        ChildProcess river = start("river");
        ChildProcess mill = start("mill");
        ChildProcess weir = start("weir");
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
        weir = start("weir");
        assertThat(weir.awaitLine("total: ")).isEqualTo("12");
        awaitSubscription(weir);
        Samples.signal("CONT", river, mill);
        weir.awaitLine("total: 22");
        weir.writeLine("100");
        mill.awaitLine("total: 122");
        river.awaitLine("total: 122");
        assertThat(weir.finish()).isZero();
    }
}
