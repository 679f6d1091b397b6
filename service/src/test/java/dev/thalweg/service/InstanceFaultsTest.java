package dev.thalweg.service;

import static dev.thalweg.service.TestInstances.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.service.TestInstances.Instance;
import dev.thalweg.service.internal.postgres.RestartableServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two instances of an application and their database fail while clients edit. No acknowledged edit is lost, every document
 * accepts edits again before the fault is repaired, and the projection's table ends equal to the documents.
 */
@Tag("processes")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "suspends processes with signals")
class InstanceFaultsTest {
    private static final Path OUTPUT = Path.of("target", "cluster");
    private static final int DOCUMENTS = 6;
    /** The jar of an earlier release for the first instance. That release need not recover before a repair. */
    private static final String RELEASED = System.getProperty("thalweg.cluster.released");

    private enum Fault {
        SHUTDOWN, KILL, FREEZE, PAUSE_WHILE_THE_OTHER_STARTS, DEATH_IN_A_TRANSACTION, LOSS_OF_THE_DATABASE,
        PUBLICATION, HANGING_PROJECTION, DATABASE_CRASH, DATABASE_FAILOVER
    }

    private final List<SharedDocument<RichText>> texts = new ArrayList<>();
    private final List<String> outcomes = new ArrayList<>();
    private TestInstances cluster;
    private ClusterLoad load;
    private Duration limit;
    private int letters;
    private int visits;

    @TempDir
    Path folder;

    @Test
    void continuesWithoutAnInstanceThatHasLostTheDatabaseAndAfterAPause() throws Exception {
        run(List.of(Fault.LOSS_OF_THE_DATABASE, Fault.PAUSE_WHILE_THE_OTHER_STARTS), PATIENCE, new Random(1));
    }

    /** {@code ./dev cluster} */
    @Test
    @EnabledIfSystemProperty(named = "thalweg.cluster", matches = "\\d+")
    void continuesWithinHalfAMinuteAfterEachFault() throws Exception {
        Random random = new Random(Long.getLong("thalweg.fuzz.seed", 1));
        List<Fault> faults = new ArrayList<>();
        while (faults.size() < Integer.getInteger("thalweg.cluster")) {
            List<Fault> all = new ArrayList<>(List.of(Fault.values()));
            Collections.shuffle(all, random);
            faults.addAll(all);
        }
        run(faults.subList(0, Integer.getInteger("thalweg.cluster")), Duration.ofSeconds(30), random);
    }

    private void run(List<Fault> faults, Duration recovery, Random random) throws Exception {
        limit = recovery;
        Files.createDirectories(OUTPUT);
        try (TestInstances instances = new TestInstances(folder, OUTPUT, RELEASED)) {
            cluster = instances;
            cluster.repair();
            try (ClusterLoad clients = new ClusterLoad(cluster.balancers(), "plan", DOCUMENTS, EmbeddedInstance.KEY,
                    500)) {
                load = clients;
                for (ThalwegClient client : load.clients()) {
                    texts.add(get(client.openText("notes")));
                }
                for (Fault fault : faults) {
                    int victim = random.nextInt(2);
                    cause(fault, cluster.instances.get(victim), cluster.instances.get(1 - victim));
                    cluster.repair();
                    await().atMost(PATIENCE).until(editsAreStored());
                    // Without this, the clients would soon all be connected to one instance.
                    cluster.rebalance();
                    await().atMost(PATIENCE).until(editsAreStored());
                }
                load.finish(cluster.database.settings());
                assertAllAgree();
                outcomes.add(load.operations() + " operations");
            }
        } finally {
            Files.write(OUTPUT.resolve("instances.txt"), outcomes);
        }
        assertThat(outcomes).noneMatch(outcome -> RELEASED == null && outcome.endsWith("too late"));
    }

    private void cause(Fault fault, Instance victim, Instance other) throws Exception {
        switch (fault) {
            case SHUTDOWN -> {
                victim.signal("TERM");
                victim.avoid();
                await().atMost(PATIENCE).until(() -> !victim.process.isAlive());
                measure(fault, editsAreStored());
            }
            case KILL -> {
                victim.process.kill();
                measure(fault, editsAreStored());
            }
            case FREEZE -> {
                victim.signal("STOP");
                victim.avoid();
                measure(fault, editsAreStored());
                victim.signal("CONT");
            }
            case PAUSE_WHILE_THE_OTHER_STARTS -> {
                other.process.terminate();
                await().atMost(PATIENCE).until(editsAreStored());
                victim.signal("STOP");
                other.launch();
                await().atMost(PATIENCE).until(other::isUp);
                victim.signal("CONT");
                Callable<Boolean> stored = editsAreStored();
                measure(fault, () -> cluster.areOneCluster() && stored.call());
            }
            case DEATH_IN_A_TRANSACTION -> {
                victim.relay.fallSilentBeforeCommit();
                await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> {
                    // Its owner writes a summary, in a transaction, soon after the last user has left.
                    visit("visited-" + visits++);
                    return victim.relay.isSilent();
                });
                victim.process.kill();
                measure(fault, editsAreStored());
            }
            case LOSS_OF_THE_DATABASE -> {
                victim.relay.cut();
                victim.avoid();
                Callable<Boolean> stored = editsAreStored();
                measure(fault, () -> stored.call() && !victim.isUp());
            }
            case PUBLICATION -> {
                cluster.database.execute("DROP PUBLICATION IF EXISTS everything",
                        "CREATE PUBLICATION everything FOR ALL TABLES");
                measure(fault, isProjected());
                cluster.database.execute("DROP PUBLICATION everything");
            }
            case HANGING_PROJECTION -> {
                cluster.database.execute("INSERT INTO hanging SELECT 'plan' || n FROM generate_series(1, 4) AS n");
                await().atMost(PATIENCE).until(() -> Integer.parseInt(cluster.query("SELECT count(*) FROM"
                        + " pg_stat_activity WHERE query LIKE 'SELECT 1 FROM public.hanging%'")) >= 4);
                measure(fault, isProjected());
                cluster.database.execute("DELETE FROM hanging");
            }
            case DATABASE_CRASH -> {
                String started = "SELECT max(backend_start) FROM pg_stat_activity WHERE backend_type = 'checkpointer'";
                String before = cluster.query(started);
                cluster.database.crash();
                await().atMost(PATIENCE).ignoreExceptions().until(() -> !cluster.query(started).equals(before));
                measure(fault, editsAreStored());
            }
            case DATABASE_FAILOVER -> {
                RestartableServer standby = cluster.synchronousStandby();
                await().atMost(PATIENCE).until(editsAreStored());
                try (RestartableServer failed = cluster.database) {
                    failed.signal("STOP");
                    standby.execute("SELECT pg_promote()");
                    cluster.database = standby;
                    measure(fault, editsAreStored());
                    failed.signal("CONT");
                }
            }
        }
    }

    private void visit(String id) {
        var unused = load.clients().getFirst().open(id).thenCompose(document -> {
            document.edit(map -> map.set("visit", JsonValue.of(true)));
            return document.synced().thenRun(document::close);
        });
    }

    /** Returns whether each client has since stored edits of each document, and of the local-first text. */
    private Callable<Boolean> editsAreStored() {
        load.mark();
        List<CompletableFuture<?>> stored = new ArrayList<>();
        for (SharedDocument<RichText> text : texts) {
            text.edit(edited -> edited.insert(0, "x"));
            stored.add(text.synced());
            letters++;
        }
        return () -> load.recovered() && stored.stream().allMatch(CompletableFuture::isDone);
    }

    /** Returns whether the row of the first document has since changed. */
    private Callable<Boolean> isProjected() throws Exception {
        String row = "SELECT coalesce(max(content), '') FROM projected WHERE id = 'plan0'";
        String before = cluster.query(row);
        return () -> !cluster.query(row).equals(before);
    }

    private void measure(Fault fault, Callable<Boolean> recovered) {
        long start = System.nanoTime();
        try {
            await().atMost(limit).pollInterval(Duration.ofMillis(250)).ignoreExceptions().until(recovered);
            outcomes.add(fault + ": " + (System.nanoTime() - start) / 1_000_000 + " ms");
        } catch (ConditionTimeoutException e) {
            outcomes.add(fault + ": too late");
        }
        System.out.println(outcomes.getLast());
    }

    private void assertAllAgree() throws Exception {
        ThalwegClient client = load.clients().getFirst();
        SharedDocument<SharedMap> checked = get(client.open("checked"));
        checked.edit(map -> map.set("forbidden", JsonValue.of(true)));
        assertThatThrownBy(() -> get(checked.synced())).hasMessageContaining("The key is forbidden");
        for (int i = 0; i < DOCUMENTS; i++) {
            String content = get(client.read("plan" + i, EmbeddedInstance.TYPE, EmbeddedInstance::content));
            String row = "SELECT content FROM projected WHERE id = 'plan" + i + "'";
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(cluster.query(row)).isEqualTo(content));
        }
        for (SharedDocument<RichText> text : texts) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(text.<String>read(RichText::text)).hasSize(letters));
        }
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
}
