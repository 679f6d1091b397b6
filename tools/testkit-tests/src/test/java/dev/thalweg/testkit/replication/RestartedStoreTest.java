package dev.thalweg.testkit.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.crdt.BoundedCounter;
import dev.thalweg.crdt.PNCounter;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.data.Consistency;
import dev.thalweg.replication.data.DataOptions;
import dev.thalweg.replication.data.DataType;
import dev.thalweg.replication.data.DistributedData;
import dev.thalweg.replication.data.Key;
import dev.thalweg.replication.data.WriteReply;
import dev.thalweg.testkit.Rng;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of the key-value store that start from a journal which lacks what the others have. */
class RestartedStoreTest {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final DataType<PNCounter> COUNTS = new DataType<>("count", PNCounter.ZERO, PNCounter::read);
    private static final Key<PNCounter> VISITS = COUNTS.key("visits");
    private static final Key<BoundedCounter> TEA = new DataType<>("stock", BoundedCounter.ZERO, BoundedCounter::read)
            .key("tea");

    private final SimulatedNetwork network = new SimulatedNetwork(new Rng(1), new SimulatedNetwork.Faults(5, 0, 0));
    private final Map<String, DistributedData> nodes = new HashMap<>();
    private final Map<String, RecordingJournal> disks = new HashMap<>();

    @BeforeEach
    void startAll() {
        NODES.forEach(name -> start(name, new RecordingJournal()));
    }

    private DistributedData start(String name, RecordingJournal disk) {
        SimulatedNetwork.Node node = network.start(name);
        RecordedOutcome<DistributedData> opened = new RecordedOutcome<>();
        DistributedData.open(new DistributedData.Parameters(node, Membership.of(NODES), node, node,
                List.of(COUNTS, TEA.type()), disk.journal(), key -> true,
                new DataOptions(10, 200, 50, 512, 1 << 20, 4, 2000), (from, what) -> {}), opened);
        disks.put(name, disk);
        nodes.put(name, opened.get());
        return opened.get();
    }

    private DistributedData restart(String name) {
        return start(name, disks.get(name));
    }

    private void add(String node, Key<PNCounter> key, int amount) {
        nodes.get(node).update(key, (count, replica) -> count.update(replica, amount));
    }

    private void assertAllHave(Key<PNCounter> key, @Nullable Double total) {
        network.cut(Set.of());
        network.run(5000);
        assertThat(nodes.values()).extracting(data -> data.get(key) == null ? null : data.get(key).total())
                .containsOnly(total);
    }

    private void pruneTwice() {
        int before = nodes.get("a").pruned();
        for (int i = 0; i < 2; i++) {
            add("c", VISITS, 1);
            network.run(500);
            restart("c");
            network.run(10_000);
        }
        assertThat(nodes.get("a").pruned()).isGreaterThanOrEqualTo(before + 2);
    }

    @Test
    void aRestoredNodeKeepsTheWritesOfItsRun() {
        add("c", VISITS, 1);
        RecordingJournal backup = disks.get("c").backup();
        pruneTwice();
        network.cut(Set.of("c"));
        start("c", backup);
        add("c", VISITS, 100);
        add("c", VISITS, 1000);
        assertAllHave(VISITS, 1103.0);
        add("c", VISITS, 10);
        restart("c");
        assertAllHave(VISITS, 1113.0);
    }

    /* Many writes make the node rewrite its journal. */
    @ParameterizedTest
    @ValueSource(ints = {1, 1500})
    void itAlsoKeepsThoseOfEarlierRunsThatReachedNoNode(int writes) {
        Key<PNCounter> gone = COUNTS.key("gone");
        Key<PNCounter> renewed = COUNTS.key("renewed");
        List.of(VISITS, gone, renewed).forEach(key -> add("c", key, 1));
        network.run(100);
        RecordingJournal backup = disks.get("c").backup();
        pruneTwice();
        network.cut(Set.of("c"));
        start("c", backup).delete(gone);
        nodes.get("c").delete(renewed);
        add("c", renewed, 7);
        for (int run = 0; run < 3; run++) {
            for (int i = 0; i < writes; i++) {
                add("c", VISITS, 10);
            }
            network.run(100);
            restart("c");
        }
        add("c", VISITS, 100);
        assertAllHave(VISITS, 103.0 + 30 * writes);
        assertAllHave(gone, null);
        assertAllHave(renewed, 7.0);
    }

    @Test
    void theWritesInABackupCountOnceIfTheirRunHasReachedTheOthersLater() {
        network.cut(Set.of("c"));
        restart("c");
        add("c", VISITS, 10);
        RecordingJournal backup = disks.get("c").backup();
        network.cut(Set.of());
        pruneTwice();
        network.cut(Set.of("c"));
        start("c", backup);
        add("c", VISITS, 100);
        restart("c");
        assertAllHave(VISITS, 112.0);
    }

    @Test
    void itsWritesAndDeletionsFindEpochsThatPruningHasChanged() {
        Key<PNCounter> again = COUNTS.key("again");
        Key<PNCounter> gone = COUNTS.key("gone");
        add("c", again, 1);
        add("c", gone, 1);
        nodes.get("c").delete(again);
        RecordingJournal backup = disks.get("c").backup();
        pruneTwice();
        add("a", again, 5);
        network.cut(Set.of("c"));
        start("c", backup).delete(gone);
        add("c", again, 100);
        assertAllHave(again, 105.0);
        assertAllHave(gone, null);
    }

    @Test
    void aDeletionWithAQuorumDeletesWhatOnlyOthersHave() {
        for (boolean knowsEarlierEpoch : List.of(false, true)) {
            Key<PNCounter> key = COUNTS.key("known " + knowsEarlierEpoch);
            if (knowsEarlierEpoch) {
                add("c", key, 1);
                network.run(100);
            }
            network.kill("c");
            nodes.get("a").delete(key);
            add("a", key, 5);
            network.run(100);
            RecordedOutcome<WriteReply> reply = new RecordedOutcome<>();
            restart("c").delete(key, Consistency.all(), 1000, reply);
            network.run(100);
            assertThat(reply.get()).isEqualTo(new WriteReply.Written(NODES));
            assertAllHave(key, null);
        }
    }

    @Test
    void aWriteThatFollowsADeletionStaysIfTheOthersGetItFirst() {
        add("a", VISITS, 5);
        network.run(100);
        network.cut(Set.of("c"));
        RecordedOutcome<WriteReply> reply = new RecordedOutcome<>();
        nodes.get("c").delete(VISITS, Consistency.all(), 9000, reply);
        add("c", VISITS, 1);
        network.run(1600);
        network.cut(Set.of());
        add("c", VISITS, 1);
        assertAllHave(VISITS, 2.0);
        assertThat(reply.get()).isEqualTo(new WriteReply.Written(NODES));
    }

    @Test
    void aWriteThatFollowsTheDeletionOfAnUnknownKeyStays() {
        for (boolean arrivesFirst : List.of(false, true)) {
            Key<PNCounter> key = COUNTS.key("arrives first " + arrivesFirst);
            network.kill("c");
            add("a", key, 5);
            network.run(100);
            network.cut(Set.of("b"));
            RecordedOutcome<WriteReply> reply = new RecordedOutcome<>();
            restart("c").delete(key, Consistency.all(), 9000, reply);
            if (arrivesFirst) {
                network.run(100);
            }
            assertThat(nodes.get("c").get(key) != null).isEqualTo(arrivesFirst);
            add("c", key, 1);
            assertAllHave(key, 1.0);
            assertThat(reply.get()).isEqualTo(new WriteReply.Written(NODES));
        }
    }

    @Test
    void aWriteWithAQuorumFailsIfItsNodeHasMissedADeletion() {
        for (int others : List.of(0, 20)) {
            Key<PNCounter> key = COUNTS.key("others " + others);
            add("a", key, 5);
            network.run(100);
            network.kill("c");
            nodes.get("a").delete(key);
            if (others > 0) {
                add("a", key, others);
            }
            network.run(100);
            RecordedOutcome<WriteReply> first = new RecordedOutcome<>();
            restart("c").update(key, (count, replica) -> count.update(replica, 7), Consistency.majority(), 1000, first);
            network.run(20);
            assertThat(first.requireFailure().code()).isEqualTo(409);

            RecordedOutcome<WriteReply> again = new RecordedOutcome<>();
            nodes.get("c").update(key, (count, replica) -> count.update(replica, 7), Consistency.all(), 1000, again);
            assertAllHave(key, others + 7.0);
            assertThat(again.get()).isEqualTo(new WriteReply.Written(NODES));
        }
    }

    @Test
    void aDeletionWithoutAQuorumTimesOut() {
        network.cut(Set.of("c"));
        RecordedOutcome<WriteReply> reply = new RecordedOutcome<>();
        nodes.get("c").delete(VISITS, Consistency.majority(), 1000, reply);
        network.run(1100);
        assertThat(reply.get()).isEqualTo(new WriteReply.TimedOut(List.of("c"), List.of("a", "b")));
    }

    private double rights(String node) {
        return nodes.get(node).get(TEA).rights(nodes.get(node).replica());
    }

    private void sell(String node, int amount) {
        nodes.get(node).update(TEA, (stock, replica) -> stock.decrement(replica, amount));
        network.run(100);
    }

    @Test
    void aNodeTakesOverItsRightsOnceAllMembersHaveAnswered() {
        nodes.get("c").update(TEA, (stock, replica) -> stock.increment(replica, 100));
        sell("c", 1);
        RecordingJournal backup = disks.get("c").backup();
        restart("c");
        network.run(100);
        assertThat(rights("c")).isEqualTo(99);
        network.cut(Set.of("a"));
        sell("c", 30);

        network.cut(Set.of("b"));
        start("c", backup);
        network.run(20_000);
        assertThat(rights("c")).as("while the only node with the sale is away").isZero();
        network.cut(Set.of());
        network.run(2000);
        assertThat(rights("c")).isEqualTo(69);
        assertThat(rights("a")).isZero();
    }

    @Test
    void rightsCanBeTransferredToTheNameOfANode() {
        nodes.get("a").update(TEA, (stock, replica) -> stock.increment(replica, 10));
        nodes.get("a").update(TEA, (stock, replica) -> stock.transfer(replica, "b", 4));
        network.run(200);
        assertThat(NODES).extracting(this::rights).containsExactly(6.0, 4.0, 0.0);
    }
}
