package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A node of three reaches its clients and the database, but not the other nodes. */
// Only Linux has further addresses of the loopback interface.
@EnabledOnOs(OS.LINUX)
@Tag("processes")
@Tag("deep")
class ClusterPartitionTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private static void edit(ClusterLoad load, int more) {
        long before = load.operations();
        await().atMost(LIMIT).until(() -> load.operations() >= before + more);
    }

    @Test
    void theOthersContinueWithItsClients() throws Exception {
        try (TestCluster cluster = TestCluster.withRelays(3);
                ClusterLoad load = new ClusterLoad(cluster.balancers(), "plan", 6)) {
            edit(load, 1000);
            cluster.awaitMembers(cluster.nodes);
            load.mark();
            TestCluster.Node isolated = cluster.nodes.get(1);
            cluster.isolate(isolated);
            assertThat(isolated.process().awaitExit()).isEqualTo(70);
            cluster.awaitRecovery(load, LIMIT);
            System.out.println("Longest times until operations were confirmed, in ms: " + load.waits());
            // The relays now deliver what the isolated node sent last. A node that still counted it as a member would
            // believe its message that this node was removed.
            cluster.awaitMembers(List.of(cluster.nodes.get(0), cluster.nodes.get(2)));
            cluster.reconnect();
            isolated.launch();
            isolated.awaitReady();
            edit(load, 1000);
            cluster.awaitMembers(cluster.nodes);
            load.finish(cluster.database);
        }
    }

    /** The connections between the nodes survive, with everything that was sent meanwhile. */
    @Test
    void aShortInterruptionIsHarmless() throws Exception {
        try (TestCluster cluster = TestCluster.withRelays(3);
                ClusterLoad load = new ClusterLoad(cluster.balancers(), "plan", 6)) {
            edit(load, 1000);
            for (TestCluster.Node node : cluster.nodes) {
                load.mark();
                cluster.isolate(node);
                Thread.sleep(2500);
                cluster.reconnect();
                cluster.awaitRecovery(load, LIMIT);
            }
            edit(load, 1000);
            load.finish(cluster.database);
        }
    }
}
