package dev.thalweg.testkit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.CompactJson;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.eventsourcing.EntityOptions;
import dev.thalweg.replication.eventsourcing.ReplicatedEntity;
import dev.thalweg.replication.eventsourcing.internal.CheckedEntities;
import dev.thalweg.testkit.Rng;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restarts and restores of the node "c", with an entity whose state depends on the order of its events. */
class RestoredEntityTest {
    private static final List<String> NODES = List.of("a", "b", "c");

    private final Map<String, ReplicatedEntity<String, String, String>> nodes = new HashMap<>();
    private final Map<String, String> closed = new HashMap<>();
    private final List<String> returned = new ArrayList<>();
    private SimulatedNetwork network = new SimulatedNetwork(new Rng(1), new SimulatedNetwork.Faults(5, 0, 0));
    private List<String> compacting = List.of();
    private final Map<String, CheckedEntities> checked = new HashMap<>();
    private RecordingJournal disk;
    private boolean deletes = true;

    private void start(String... compactingNodes) {
        compacting = List.of(compactingNodes);
        disk = new RecordingJournal();
        NODES.forEach(name -> open(name, name.equals("c") ? disk : new RecordingJournal()));
        network.run(3000);
    }

    private SimulatedNetwork.Node open(String name, RecordingJournal journal) {
        checked.put(name, new CheckedEntities());
        return openEntity(name, journal);
    }

    /* Closes the entity of "c" and opens it, without a restart of the node. */
    private void reopen(RecordingJournal journal) {
        nodes.get("c").close();
        openEntity("c", journal);
    }

    private SimulatedNetwork.Node openEntity(String name, RecordingJournal journal) {
        SimulatedNetwork.Node node = network.start(name);
        closed.remove(name);
        EntityOptions options = new EntityOptions(100, 100_000, 100, compacting.contains(name) ? 2 : 100_000, 60_000);
        ReplicatedEntity.open(new TextEntity(deletes, "\0", returned),
                new ReplicatedEntity.Parameters("text", node, Membership.of(NODES), node,
                        node, journal.journal(), options, checked.get(name).attachTo((from, what) -> {})),
                Outcome.then(Outcome.ignored(), entity -> {
                    nodes.put(name, entity);
                    entity.subscribe(new ReplicatedEntity.Listener<>() {
                        @Override
                        public void changed(String state) {}

                        @Override
                        public void closed(Failure reason) {
                            closed.put(name, reason.message());
                        }
                    });
                }));
        return node;
    }

    private RecordedOutcome<String> write(String node, String text) {
        RecordedOutcome<String> result = new RecordedOutcome<>();
        nodes.get(node).command(text, result);
        while (!result.isDone()) {
            network.run(10);
        }
        return result;
    }

    private boolean waits(String text) {
        RecordedOutcome<String> result = new RecordedOutcome<>();
        nodes.get("c").command(text, result);
        network.run(100);
        boolean waited = !result.isDone();
        network.run(2000);
        assertThat(result.get()).endsWith(text);
        return waited;
    }

    private int replicaIds() {
        return nodes.get("a").seen().toJson().size();
    }

    /* Writes "12345", and returns a backup that has only "1". */
    private RecordingJournal outdatedBackup() {
        write("c", "1");
        RecordingJournal backup = disk.backup();
        for (String text : List.of("2", "3", "4", "5")) {
            write("c", text);
            network.run(1000);
        }
        return backup;
    }

    private void heal() {
        network.cut(Set.of());
        network.run(5000);
    }

    private void assertAllHave(String text) {
        heal();
        assertThat(closed).isEmpty();
        assertThat(nodes.values()).extracting(ReplicatedEntity::state).containsOnly(text);
    }

    @Test
    void aRestoredNodeCatchesUpBeforeItsFirstCommand() {
        start();
        open("c", outdatedBackup());
        assertThat(write("c", "x").get()).isEqualTo("12345x");
        assertAllHave("12345x");
    }

    @Test
    void aRestoredNodeWithoutPeersUsesNoNumberAgain() {
        start();
        RecordingJournal backup = outdatedBackup();
        network.cut(Set.of("c"));
        open("c", backup);
        assertThat(write("c", "x").get()).isEqualTo("1x");
        open("c", backup);
        write("c", "y");
        assertAllHave("12345xy");
    }

    @Test
    void theEventsThatOnlyAnUnreachableNodeHasAreKept() {
        start();
        network.cut(Set.of("a"));
        RecordingJournal backup = outdatedBackup();
        network.cut(Set.of("b"));
        open("c", backup);
        write("c", "x");
        assertAllHave("12345x");
    }

    @Test
    void aBackupFromBeforeADeletionContinuesFromTheStateOfTheOthers() {
        start("a", "b");
        open("c", outdatedBackup());
        assertThat(write("c", "x").get()).isEqualTo("12345x");
        assertThat(nodes.get("c").deleted()).isNotEqualTo(VersionVector.EMPTY);
        assertAllHave("12345x");
    }

    @Test
    void keptEventsAreMergedWithThoseOfAnyBackup() {
        deletes = false;
        start("a", "b", "c");
        RecordingJournal backup = outdatedBackup();
        network.cut(Set.of("c"));
        open("c", backup);
        assertThat(write("c", "x").get()).isEqualTo("1x");
        assertAllHave("12345x");
    }

    @Test
    void theNodesWithAnEventThatOthersCannotOrderClose() {
        start("a");
        RecordingJournal backup = outdatedBackup();
        network.cut(Set.of("c"));
        open("c", backup);
        write("c", "x");
        network.cut(Set.of("a"));
        network.run(3000);
        assertThat(nodes.get("b").state()).isEqualTo("12345x");
        write("b", "y");
        write("c", "z");
        heal();
        assertThat(closed).containsOnlyKeys("b", "c");
        assertThat(returned).containsExactlyInAnyOrder("x", "y", "z");
        assertThat(closed.get("c")).contains("2 of them are of this node, and were passed to EventSourced.returned");

        open("b", new RecordingJournal());
        open("c", new RecordingJournal());
        assertAllHave("12345");
    }

    @Test
    void newIdsKeepTheOrderWhenTheClockGoesBack() {
        start("c");
        network.cut(Set.of("c"));
        write("a", "0");
        for (int i = 1; i <= 5; i++) {
            open("c", disk).skew(50_000 - i * 5000);
            write("c", String.valueOf(i));
        }
        assertAllHave("012345");
        assertThat(nodes.get("a").seen().toJson().size()).isEqualTo(6);
        assertThat(CompactJson.encode(nodes.get("a").seen().toJson())).hasSizeLessThan(6 * 45);
    }

    @Test
    void theWaitForAMissingNodeBeginsWithTheOpening() {
        start();
        network.cut(Set.of("a"));
        open("c", disk);
        assertThat(waits("1")).isTrue();
        open("c", disk);
        network.run(1300);
        assertThat(waits("2")).isFalse();
        assertAllHave("12");
    }

    @Test
    void aNodeThatReturnsBeforeTheFirstCommandSavesANewId() {
        start();
        write("c", "1");
        network.cut(Set.of("a"));
        open("c", disk);
        network.run(3000);
        heal();
        write("c", "2");
        assertAllHave("12");
        assertThat(replicaIds()).isOne();
    }

    @Test
    void aReopenedEntityNeitherWaitsNorAddsAnId() {
        start("c");
        network.cut(Set.of("a"));
        reopen(disk);
        assertThat(waits("1")).isFalse();
        open("c", disk);
        assertThat(waits("2")).isTrue();
        for (int i = 3; i <= 9; i++) {
            reopen(disk);
            assertThat(waits(String.valueOf(i))).isFalse();
        }
        assertAllHave("123456789");
        assertThat(replicaIds()).isEqualTo(2);
    }

    @Test
    void aJournalThatIsRestoredUnderARunningNodeIsChecked() {
        start();
        RecordingJournal backup = outdatedBackup();
        network.cut(Set.of("c"));
        reopen(backup);
        assertThat(waits("x")).isTrue();
        assertAllHave("12345x");
    }

    @Test
    void aCheckThatHasNotEndedIsRepeated() {
        start("a", "b");
        RecordingJournal backup = outdatedBackup();
        open("c", backup);
        reopen(backup);
        assertThat(write("c", "x").get()).isEqualTo("12345x");
    }

    @Test
    void ordinaryRestartsDoNotLengthenTheVersionVector() {
        start("a", "b", "c");
        for (int i = 0; i < 1000; i++) {
            open("c", disk);
            write("c", "x");
            network.run(150);
        }
        assertAllHave("x".repeat(1000));
        assertThat(nodes.get("a").seen().toJson().size()).isOne();
    }

    @Test
    @Tag("slow")
    void afterRandomRestoresTheOpenNodesAgree() {
        for (int seed = 0; seed < 120; seed++) {
            Rng rng = new Rng(seed);
            deletes = seed % 3 == 0;
            network = new SimulatedNetwork(rng, new SimulatedNetwork.Faults(40, 10, 10));
            start(NODES.stream().filter(name -> rng.below(3) == 0).toArray(String[]::new));
            List<RecordingJournal> backups = new ArrayList<>();
            List<String> confirmed = new ArrayList<>();
            returned.clear();
            for (int round = 0; round < 4 && closed.isEmpty(); round++) {
                backups.add(disk.backup());
                disk = rng.pick(backups).backup();
                if (seed % 2 == 0) {
                    open("c", disk);
                } else {
                    reopen(disk);
                }
                for (int i = 0; i < 5 && closed.isEmpty(); i++) {
                    network.cut(rng.below(2) == 0 ? Set.of() : Set.of(rng.pick(NODES)));
                    String text = "(" + round + i + ")";
                    if (write(rng.pick(NODES), text).failure() == null) {
                        confirmed.add(text);
                    }
                    network.run(rng.below(300));
                }
                heal();
            }
            List<String> states = NODES.stream().filter(name -> !closed.containsKey(name))
                    .map(name -> nodes.get(name).state()).distinct().toList();
            assertThat(states).as("seed %d", seed).hasSize(1);
            assertThat(confirmed).as("seed %d", seed)
                    .allMatch(text -> states.getFirst().contains(text) != returned.contains(text));
            if (closed.isEmpty() || compacting.isEmpty() || !deletes) {
                assertThat(closed).as("seed %d", seed).isEmpty();
                assertThat(states.getFirst()).as("seed %d", seed).contains(confirmed);
            }
        }
    }
}
