package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Unmodified Fluid clients edit a document on a cluster while one node is killed each minute. */
@Tag("processes")
class StockClientsTest {
    private static final Path PROGRAMS = Path.of("..", "e2e", "stock");
    private static final Path OUTCOMES = Path.of("target", "cluster", "stock-clients.txt");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** {@code ./dev cluster-clients} */
    @Test
    @EnabledIfSystemProperty(named = "thalweg.cluster.kills", matches = "\\d+")
    void loseNoEditWhileNodesAreKilled() throws Exception {
        int kills = Integer.getInteger("thalweg.cluster.kills");
        Random random = new Random(Long.getLong("thalweg.fuzz.seed", 1));
        Files.createDirectories(OUTCOMES.getParent());
        List<String> outcomes = new ArrayList<>();
        try (TestCluster cluster = TestCluster.withDefaults(3, null);
                ChildProcess clients = ProcessCommand
                        .of("node", "failover.mjs", cluster.balancers().get(0), cluster.balancers().get(1))
                        .folder(PROGRAMS).limit(Duration.ofMinutes(3)).startPiped()) {
            assertThat(clients.readLine()).as(clients.log()).startsWith("editing ");
            for (int i = 0; i < kills; i++) {
                long end = System.nanoTime() + MINUTE.toNanos();
                TestCluster.Node node = cluster.nodes.get(random.nextInt(3));
                pause(clients);
                node.process().kill();
                // As a supervisor does.
                node.launch();
                node.awaitReady();
                Thread.sleep(Math.max(0, (end - System.nanoTime()) / 1_000_000));
                outcomes.add("kill: " + pause(clients) + " ms");
                System.out.println(outcomes.get(i));
                assertThat(cluster.members()).containsOnly(3);
            }
            assertThat(clients.finish()).as(clients.log()).isZero();
            outcomes.add(clients.readLine());
        }
        Files.write(OUTCOMES, outcomes);
    }

    /* The longest time in milliseconds for which a client has received nothing. */
    private static int pause(ChildProcess clients) throws Exception {
        assertThat(clients.isAlive()).as(clients.log()).isTrue();
        clients.writeLine("mark");
        return Integer.parseInt(clients.readLine());
    }
}
