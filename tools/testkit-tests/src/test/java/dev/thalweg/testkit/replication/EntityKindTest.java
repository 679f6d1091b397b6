package dev.thalweg.testkit.replication;

import static dev.thalweg.testkit.replication.KindCluster.NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.Topics;
import dev.thalweg.replication.eventsourcing.EntityKind;
import dev.thalweg.replication.eventsourcing.EventEnvelope;
import dev.thalweg.replication.eventsourcing.EventPage;
import dev.thalweg.replication.eventsourcing.ReplicatedEntity;
import dev.thalweg.replication.eventsourcing.StoredEvent;
import dev.thalweg.testkit.Rng;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The guarantees of kinds of entities, one by one and in random runs. */
class EntityKindTest {
    private KindCluster cluster = cluster(false);

    private static KindCluster cluster(boolean deletesEvents) {
        return new KindCluster(new Rng(1), new SimulatedNetwork.Faults(5, 0, 0), 3, deletesEvents);
    }

    private void write(String node, String id, String letters) {
        letters.chars().forEach(letter -> cluster.write(node, id, Character.toString(letter)).get());
    }

    private void assertAllHave(String id, String text) {
        assertThat(NODES).allSatisfy(node -> assertThat(cluster.state(node, id)).as(node).isEqualTo(text));
    }

    private ReplicatedEntity<String, String, String> hold(String node, String id) {
        return cluster.<EntityKind.Held<String, String, String>>ask(node, (kind, held) -> kind.hold(id, held)).get()
                .entity();
    }

    private List<String> ids(String node, @Nullable String after, int limit) {
        return cluster.<List<String>>ask(node, (kind, ids) -> kind.ids(after, limit, ids)).get();
    }

    @Test
    void aNewIdNeedsNoOtherNodeAndClosedEntitiesCatchUp() {
        cluster.start();
        cluster.kill("b");
        cluster.kill("c");
        double before = cluster.network.now();
        write("a", "cart-1", "x");
        assertThat(cluster.network.now() - before).isLessThan(50);
        write("a", "cart-2", "y");
        cluster.network.run(15_000);
        assertThat(cluster.kind("a").openEntities()).isZero();

        cluster.restart("b");
        cluster.kill("a");
        cluster.restart("c");
        assertThat(ids("c", null, 10)).containsExactly("cart-1", "cart-2");
        assertThat(ids("c", "cart-1", 1)).containsExactly("cart-2");
        assertThat(cluster.state("c", "cart-2")).isEqualTo("y");
        assertThat(cluster.reports).isEmpty();
    }

    @Test
    void onlyAnEmptyJournalWaitsForAllMembers() {
        cluster.start();
        write("a", "cart-1", "xy");
        cluster.kill("b");
        var opening = cluster.start("c", new RecordingJournal(), true);
        cluster.network.run(10_000);
        assertThat(opening.isDone()).isFalse();
        opening = cluster.start("c", cluster.disks.get("c"), false);
        cluster.network.run(10_000);
        assertThat(opening.isDone()).as("after a crash during the join").isFalse();
        cluster.restart("b");
        assertThat(cluster.write("c", "cart-1", "z").get()).isEqualTo("xyz");
    }

    @Test
    void idleEntitiesCloseUnlessTheyAreHeldAndSendNothing() {
        cluster.start();
        for (int i = 0; i < 100; i++) {
            write("a", "cart-" + i, "x");
        }
        var held = hold("b", "cart-7");
        assertThat(cluster.state("b", "cart-unused")).isEmpty();
        cluster.network.run(15_000);
        assertThat(NODES).extracting(node -> cluster.kind(node).openEntities()).containsExactly(0, 1, 0);
        assertThat(ids("b", null, 1000)).hasSize(100);
        cluster.messages = 0;
        cluster.network.run(10_000);
        assertThat(cluster.messages).as("a request and a response per pair and second").isLessThan(150);
        write("c", "cart-7", "y");
        cluster.network.run(50);
        assertThat(held.state()).isEqualTo("xy");
    }

    @Test
    void aRestoredNodeMayTakeAKnownIdForANewOne() {
        cluster.start();
        RecordingJournal backup = cluster.disks.get("c").backup();
        String earlier = "0123456789".repeat(4);
        write("c", "cart-1", earlier);
        cluster.heal();
        cluster.network.cut(Set.of("c"));
        cluster.start("c", backup, false);
        var held = hold("a", "cart-1");
        assertThat(cluster.write("c", "cart-1", "x").get()).isEqualTo("x");
        write("a", "cart-1", "y");
        cluster.heal();
        assertThat(held.state()).isEqualTo(earlier + "xy");
        NODES.forEach(cluster::restart);
        assertAllHave("cart-1", earlier + "xy");
        assertThat(cluster.reports).isEmpty();
    }

    @Test
    void ordinaryRestartsAddNoReplicaIds() {
        cluster.start();
        for (int i = 0; i < 10; i++) {
            cluster.restart("c");
            write("c", "cart-1", "x");
        }
        assertThat(hold("c", "cart-1").seen().toJson().size()).isOne();
    }

    @Test
    void eventsForAnAbsentNodeWaitOnDisk() {
        cluster.start();
        cluster.kill("c");
        write("a", "cart-1", "x".repeat(300));
        assertThat(hold("a", "cart-1").recent()).hasSizeLessThanOrEqualTo(2 * KindCluster.SNAPSHOT_EVERY);
        cluster.restart("a");
        assertThat(hold("a", "cart-1").recent()).hasSizeLessThanOrEqualTo(2 * KindCluster.SNAPSHOT_EVERY);
        cluster.restart("c");
        cluster.heal();
        assertAllHave("cart-1", "x".repeat(300));
    }

    @Test
    void aProjectionContinuesFromItsOffset() {
        cluster.start();
        write("a", "cart-1", "abcdefghijkl");
        write("b", "cart-2", "m");
        cluster.heal();
        EventPage<String> first = cluster.page("c", EntityKind.START, 11).get();
        assertThat(first.events()).extracting(StoredEvent::event).containsExactly("abcdefghijk".split(""));
        assertThat(first.more()).isTrue();
        cluster.restart("c");
        EventPage<String> rest = cluster.page("c", first.next(), 11).get();
        assertThat(rest.events()).extracting(event -> event.entity() + " " + event.event())
                .containsExactly("cart-1 l", "cart-2 m");
        assertThat(rest.more()).isFalse();
        assertThat(cluster.events("a")).extracting(StoredEvent::id).doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(cluster.events("c").stream().map(StoredEvent::id).toList());
    }

    @Test
    void anOffsetOfAnotherJournalIsDetected() {
        cluster.start();
        write("a", "cart-1", "12");
        RecordingJournal backup = cluster.disks.get("a").backup();
        write("a", "cart-1", "34");
        cluster.heal();
        List<String> offsets = cluster.events("a").stream().map(StoredEvent::offset).toList();
        assertThat(cluster.page("b", offsets.get(1), 1).requireFailure().code()).isEqualTo(409);
        assertThat(cluster.page("a", "nonsense", 1).requireFailure().code()).isEqualTo(409);
        assertThat(cluster.page("a", "nonsense", 1).requireFailure().message()).contains("\"nonsense\" is malformed");

        cluster.start("a", backup, false);
        assertThat(cluster.page("a", offsets.get(1), 9).get().events()).extracting(StoredEvent::event)
                .containsExactly("3", "4");
        assertThat(cluster.page("a", offsets.get(3), 1).requireFailure().code()).isEqualTo(409);
        cluster.start("a", new RecordingJournal(), true);
        assertThat(cluster.page("a", offsets.get(0), 1).requireFailure().code()).isEqualTo(409);
    }

    @Test
    void eventsAreDeletedOnRequestAndAnEmptyNodeStillGetsAll() {
        cluster = cluster(true);
        cluster.start();
        String text = "0123456789".repeat(3);
        write("a", "cart-1", text);
        write("a", "cart-2", "x");
        cluster.heal();
        for (String node : List.of("a", "b")) {
            String end = cluster.events(node).getLast().offset();
            assertThat(cluster.<Void>ask(node, (kind, done) -> kind.deleteEvents(end, done)).failure()).isNull();
            cluster.heal();
            cluster.restart(node);
            assertThat(cluster.kind(node).firstOffset()).isEqualTo(end);
            assertThat(cluster.page(node, EntityKind.START, 1).requireFailure().message()).contains(end);
        }
        cluster.start("c", new RecordingJournal(), true);
        assertAllHave("cart-1", text);
        assertAllHave("cart-2", "x");
        assertThat(cluster.page("c", EntityKind.START, 99).get().incomplete()).containsOnly("cart-1");

        var entity = hold("c", "cart-1");
        var events = new RecordedOutcome<List<EventEnvelope<String>>>();
        entity.events(VersionVector.EMPTY, events);
        assertThat(events.requireFailure().code()).isEqualTo(410);
        events = new RecordedOutcome<>();
        entity.events(entity.deleted(), events);
        int deleted = entity.deleted().get(cluster.await(events).get().getFirst().dot().replica());
        assertThat(events.get()).extracting(EventEnvelope::event).containsExactly(text.substring(deleted).split(""));
    }

    @Test
    void singleEntitiesBecomePartOfAKindAndExchangeEventsWithIt() {
        cluster.start();
        List<RecordedOutcome<ReplicatedEntity<String, String, String>>> singles = new ArrayList<>();
        for (String name : NODES) {
            cluster.kill(name);
            SimulatedNetwork.Node node = cluster.network.start(name);
            cluster.disks.put(name, new RecordingJournal());
            singles.add(new RecordedOutcome<>());
            ReplicatedEntity.open(cluster.behaviour, new ReplicatedEntity.Parameters("cart-1",
                    new Topics(node).topic("entity:cart-1"), Membership.of(NODES), node, node,
                    cluster.disks.get(name).journal(), KindCluster.options(), (from, what) -> {}), singles.getLast());
        }
        singles.forEach(cluster::await);
        singles.get(1).get().command("1", Outcome.ignored());
        cluster.heal();
        cluster.restart("a");
        write("a", "cart-1", "2");
        cluster.heal();
        singles.get(2).get().command("3", Outcome.ignored());
        cluster.heal();
        assertThat(singles.get(1).get().state()).isEqualTo("123");
        assertThat(cluster.events("a")).extracting(StoredEvent::event).containsExactly("1", "2", "3");
    }

    @Test
    void anEventThatCannotBeKeptFailsOnlyItsCommand() {
        cluster.behaviour = new TextEntity(false, "~");
        cluster.start();
        assertThat(cluster.write("a", "cart-1", "!").requireFailure().code()).isEqualTo(500);
        assertThat(cluster.write("a", "cart-1", "~").requireFailure().message()).contains("unknown event");
        assertThat(cluster.write("a", "cart-1", "x".repeat(16 << 20)).requireFailure().message())
                .matches("the event has \\d+ bytes, the limit is 16773120");
        assertThatThrownBy(() -> write("a", "order-1", "x")).hasMessage("the id order-1 must start with cart-");
        write("a", "cart-1", "x");
        cluster.heal();
        assertAllHave("cart-1", "x");
    }

    @Test
    void eventsThatFailTogetherStopOnlyTheirEntityAndAreKept() {
        cluster.start();
        cluster.network.cut(Set.of("a"));
        write("a", "cart-1", "#");
        write("b", "cart-1", "?");
        write("b", "cart-2", "x");
        cluster.heal();
        assertThat(cluster.write("a", "cart-1", "y").requireFailure().message()).contains("cannot apply its events")
                .containsPattern("Applying event 1 of b#.* has thrown");
        assertAllHave("cart-2", "x");
        assertThat(cluster.events("a")).hasSize(3);
    }

    @Test
    void errorsNameTheirCause() {
        cluster.start();
        assertThatThrownBy(() -> cluster.write("a", null, "x")).hasMessage("the id of an entity must not be null");
        assertThat(cluster.write("a", "cart-1", "!").requireFailure().message())
                .startsWith("apply or the resolver failed for an event of this command in entity cart-1");
    }

    @Test
    void anEventOfALaterReleaseHoldsUpNoOtherEntity() {
        cluster.start();
        cluster.kill("c");
        write("a", "cart-1", "~");
        write("a", "cart-2", "x".repeat(30));
        cluster.behaviour = new TextEntity(false, "~");
        cluster.restart("c");
        cluster.heal();
        assertThat(cluster.state("c", "cart-2")).hasSize(30);
        assertThat(cluster.reports).anyMatch(report -> report.contains("cart-1 are not merged yet"));
        cluster.behaviour = new TextEntity(false);
        cluster.restart("c");
        assertAllHave("cart-1", "~");
    }

    @Test
    void aStateOfAnotherFormIsComputedFromTheEventsOrReportedAsIntact() {
        for (boolean deletes : List.of(false, true)) {
            cluster = cluster(deletes);
            cluster.start();
            write("a", "cart-1", "12".repeat(15));
            cluster.heal();
            cluster.behaviour = new TextEntity(deletes, "12");
            cluster.restart("a");
            var result = cluster.write("a", "cart-1", "3");
            if (deletes) {
                assertThat(result.requireFailure().message()).contains("is intact", "readState")
                        .doesNotContain("empty");
            } else {
                assertThat(result.get()).isEqualTo("12".repeat(15) + "3");
            }
        }
    }

    @Test
    void afterRandomCrashesCutsAndRestoresAllNodesHaveEachConfirmedEventOnce() {
        for (int seed = 0; seed < Integer.getInteger("thalweg.kind.cases", 25); seed++) {
            Rng rng = new Rng(seed);
            boolean deletes = seed % 3 == 0;
            cluster = new KindCluster(rng, new SimulatedNetwork.Faults(rng.pick(List.of(2, 40, 200)),
                    rng.pick(List.of(0, 10)), rng.pick(List.of(0, 10))), rng.pick(List.of(5, 40)), deletes);
            cluster.start();
            List<String> confirmed = playRandomly(rng, deletes);
            settle();
            String all = "";
            for (String id : List.of("cart-0", "cart-1", "cart-2")) {
                assertAllHave(id, cluster.state("a", id));
                all += cluster.state("a", id);
            }
            List<String> applied = List.of(all.split("(?<=;)"));
            assertThat(applied).as("seed %d", seed).doesNotHaveDuplicates().containsAll(confirmed);
            assertThat(cluster.reports).as("seed %d", seed).isEmpty();
            for (String node : deletes || all.isEmpty() ? List.<String>of() : NODES) {
                assertThat(cluster.events(node)).as("seed %d", seed).extracting(StoredEvent::event)
                        .containsExactlyInAnyOrderElementsOf(applied);
            }
        }
    }

    private void settle() {
        NODES.stream().filter(node -> !cluster.isOpen(node))
                .forEach(node -> cluster.start(node, cluster.disks.get(node), false));
        cluster.network.cut(Set.of());
        cluster.network.run(40_000);
    }

    private List<String> playRandomly(Rng rng, boolean deletes) {
        List<String> confirmed = new ArrayList<>();
        RecordingJournal backup = cluster.disks.get("c").backup();
        for (int step = 0; step < 200; step++) {
            String node = rng.pick(NODES);
            String text = step + ";";
            switch (rng.weighted(70, 20, 4, 4, 3, 1, 1)) {
                case 0 -> {
                    if (cluster.isOpen(node)) {
                        cluster.kind(node).command("cart-" + rng.below(3), text,
                                Outcome.then(Outcome.ignored(), state -> confirmed.add(text)));
                    }
                }
                case 1 -> cluster.network.run(rng.pick(List.of(10, 100, 1500)));
                case 2 -> cluster.network.cut(Set.of(node));
                case 3 -> cluster.network.cut(Set.of());
                case 4 -> cluster.start(node, cluster.disks.get(node), false);
                case 5 -> backup = cluster.disks.get("c").backup();
                default -> {
                    // What only the replaced journal has would be lost.
                    settle();
                    cluster.network.cut(rng.below(2) == 0 ? Set.of() : Set.of("c"));
                    cluster.start("c", deletes ? new RecordingJournal() : backup.backup(), deletes);
                }
            }
        }
        return confirmed;
    }
}
