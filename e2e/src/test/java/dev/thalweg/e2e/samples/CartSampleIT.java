package dev.thalweg.e2e.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sample shopping cart: three processes, edits while some of them are stopped, and convergence afterwards. */
@Tag("interop")
class CartSampleIT {
    private final List<ChildProcess> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(ChildProcess::close);
    }

    private ChildProcess start(String name) throws IOException {
        ChildProcess node = Samples.run("cart", List.of(name, "a secret of all nodes"));
        nodes.add(node);
        node.awaitLine("cart: ");
        return node;
    }

    /* A node prints its cart, then subscribes, then reads its input. It does not print a change before the second step. */
    private static void awaitSubscription(ChildProcess node) throws IOException {
        node.writeLine("-nothing");
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> assertThat(node.log()).contains("[nodes=["));
    }

    @Test
    void editsOfStoppedNodesAreMerged() throws Exception {
        Samples.deleteData("cart");
        ChildProcess river = start("river");
        ChildProcess mill = start("mill");
        ChildProcess weir = start("weir");
        awaitSubscription(mill);
        awaitSubscription(weir);
        river.writeLine("eggs");
        river.awaitLine("Written[nodes=[");
        mill.awaitLine("cart: eggs");
        weir.awaitLine("cart: eggs");
        assertThat(weir.finish()).isZero();

        river.writeLine("tea");
        river.awaitLine("cart: eggs tea");
        river.writeLine("-eggs");
        mill.awaitLine("cart: tea");
        assertThat(river.finish()).isZero();
        assertThat(mill.finish()).isZero();

        ChildProcess alone = start("weir");
        alone.writeLine("eggs");
        assertThat(alone.awaitLine("TimedOut")).isEqualTo("[nodes=[weir], missing=[mill, river]]");

        Samples.signal("STOP", alone);
        river = start("river");
        mill = start("mill");
        awaitSubscription(river);
        awaitSubscription(mill);
        Samples.signal("CONT", alone);
        river.awaitLine("cart: eggs tea");
        mill.awaitLine("cart: eggs tea");
        alone.awaitLine("cart: eggs tea");
    }
}
