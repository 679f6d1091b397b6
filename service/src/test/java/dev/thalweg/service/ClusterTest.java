package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Three services form a cluster, and fail while clients edit documents on all of them. */
@Tag("processes")
class ClusterTest {
    private static final Path OUTCOMES = Path.of("target", "cluster", "outcomes.txt");
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration LONG = Duration.ofHours(1);

    private static void edit(ClusterLoad load, int more) {
        long before = load.operations();
        await().atMost(LIMIT).until(() -> load.operations() >= before + more);
    }

    /* Clients of all nodes edit a local-first text, and receive the edits of the others. */
    private static void everyoneWrites(List<SharedDocument<RichText>> texts, String letter) {
        texts.forEach(text -> text.edit(edited -> edited.insert(0, letter)));
        for (SharedDocument<RichText> text : texts) {
            await().atMost(LIMIT).until(() -> text.<String>read(RichText::text).startsWith(letter.repeat(3)));
        }
    }

    @Test
    @Tag("deep")
    void continuesWhileNodesFailAndAreUpgraded() throws Exception {
        try (TestCluster cluster = new TestCluster(3);
                ClusterLoad load = new ClusterLoad(cluster.balancers(), "plan", 3)) {
            List<SharedDocument<RichText>> texts = new ArrayList<>();
            for (ThalwegClient client : load.clients()) {
                texts.add(client.openText("notes").get(60, TimeUnit.SECONDS));
            }
            everyoneWrites(texts, "a");
            RelayProbe.assertSignalsArrive(cluster.nodes.stream().map(node -> node.port).toList(), "notes");
            edit(load, 500);
            load.mark();
            cluster.nodes.get(0).process().kill();
            await().atMost(LIMIT).until(load::recovered);
            everyoneWrites(texts, "b");
            cluster.nodes.get(0).launch();
            cluster.nodes.get(0).awaitReady();
            // As in an upgrade.
            for (TestCluster.Node node : cluster.nodes.subList(1, 3)) {
                replace(node, null, load);
            }
            everyoneWrites(texts, "c");
            await().untilAsserted(() -> assertThat(cluster.members()).containsOnly(3));
            load.finish(cluster.database);
        }
    }

    /** {@code ./dev cluster-upgrade}, with the jar of the last release. */
    @Test
    @EnabledIfSystemProperty(named = "thalweg.cluster.released", matches = ".+")
    void isUpgradedNodeByNode() throws Exception {
        String released = System.getProperty("thalweg.cluster.released");
        try (TestCluster cluster = TestCluster.withDefaults(3, released);
                ClusterLoad load = new ClusterLoad(cluster.balancers(), "plan", 3)) {
            List<SharedDocument<RichText>> texts = new ArrayList<>();
            for (ThalwegClient client : load.clients()) {
                texts.add(client.openText("notes").get(60, TimeUnit.SECONDS));
            }
            edit(load, 200);
            replace(cluster.nodes.get(0), null, load);
            // The database has the new tables now.
            replace(cluster.nodes.get(1), released, load);
            everyoneWrites(texts, "a");
            replace(cluster.nodes.get(1), null, load);
            replace(cluster.nodes.get(2), null, load);
            everyoneWrites(texts, "b");
            await().untilAsserted(() -> assertThat(cluster.members()).containsOnly(3));
            load.finish(cluster.database);
        }
    }

    private static void replace(TestCluster.Node node, @Nullable String jar, ClusterLoad load) throws Exception {
        load.mark();
        // Handing over and leaving can take longer than terminate() waits.
        assertThat(ProcessHandle.of(node.process().pid()).orElseThrow().destroy()).isTrue();
        assertThat(node.process().awaitExit()).as(node.process()::log).isEqualTo(143);
        await().atMost(LIMIT).until(load::recovered);
        node.launch(jar);
        node.awaitReady();
    }

    /** {@code ./dev cluster} */
    @Test
    @EnabledIfSystemProperty(named = "thalweg.cluster", matches = "\\d+")
    void continuesAfterEachFault() throws Exception {
        int rounds = Integer.getInteger("thalweg.cluster");
        long operations = Long.getLong("thalweg.cluster.operations", 0);
        Random random = new Random(Long.getLong("thalweg.fuzz.seed", 1));
        Files.createDirectories(OUTCOMES.getParent());
        List<String> outcomes = new ArrayList<>();
        try (TestCluster cluster = TestCluster.withDefaults(3, null);
                ClusterLoad load = new ClusterLoad(cluster.balancers(), "plan", 12)) {
            edit(load, 20_000);
            for (int round = 0; round < rounds; round++) {
                TestCluster.Node node = cluster.nodes.get(random.nextInt(3));
                load.mark();
                String fault = switch (round % 3) {
                    case 0 -> {
                        node.process().terminate();
                        yield "shutdown";
                    }
                    case 1 -> {
                        node.process().kill();
                        yield "kill";
                    }
                    default -> {
                        suspend(cluster, node);
                        yield "suspension";
                    }
                };
                await().atMost(LIMIT).until(load::recovered);
                outcomes.add(fault + ": " + load.waits());
                System.out.println(outcomes.get(round) + " " + load.operations());
                node.launch();
                node.awaitReady();
                edit(load, 5000);
                long due = operations * (round + 1) / rounds;
                await().atMost(LONG).until(() -> load.operations() >= due);
            }
            load.finish(cluster.database);
            outcomes.add(load.operations() + " operations");
        }
        Files.write(OUTCOMES, outcomes);
    }

    /* Its clients reconnect because the load balancer notices that it does not respond. */
    private static void suspend(TestCluster cluster, TestCluster.Node node) throws Exception {
        node.signal("STOP");
        cluster.balance(balancer -> balancer.exclude(node.port));
        Thread.sleep(12_000);
        node.signal("CONT");
        cluster.balance(balancer -> balancer.include(node.port));
        ChildProcess process = node.process();
        assertThat(process.awaitExit()).isEqualTo(70);
    }
}
