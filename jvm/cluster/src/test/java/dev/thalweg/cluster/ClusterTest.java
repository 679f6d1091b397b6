package dev.thalweg.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.thalweg.crdt.GCounter;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.data.Consistency;
import dev.thalweg.replication.data.DataType;
import dev.thalweg.replication.data.DistributedData;
import dev.thalweg.replication.data.Key;
import dev.thalweg.replication.data.WriteReply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Actor systems in one JVM that communicate over TCP on the loopback interface. */
@Tag("slow")
class ClusterTest {
    /* Short intervals and fast failure detection; only the test declares nodes down. */
    private static final Config CONFIG = ConfigFactory.parseString("""
            pekko {
              loglevel = OFF
              stdout-loglevel = OFF
              log-dead-letters = off
              actor.provider = cluster
              remote.artery { transport = tcp, canonical { hostname = "127.0.0.1", port = 0 } }
              coordinated-shutdown { run-by-actor-system-terminate = off, run-by-jvm-shutdown-hook = off }
              cluster {
                allow-weakly-up-members = 200ms
                gossip-interval = 100ms, leader-actions-interval = 100ms, unreachable-nodes-reaper-interval = 200ms
                failure-detector { heartbeat-interval = 200ms, acceptable-heartbeat-pause = 2s }
                jmx.enabled = off
                shutdown-after-unsuccessful-join-seed-nodes = off
              }
            }
            """).withFallback(ConfigFactory.load());
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Key<GCounter> GAUGES = new DataType<>("g-counter", GCounter.ZERO, GCounter::read)
            .key("gauges");

    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(Node::crash);
    }

    @Test
    void nodesAreMembersUntilTheyLeaveOrAreDown() throws Exception {
        Node a = new Node(null);
        Node b = new Node(a);
        Node c = new Node(a);
        everybodySees(List.of(a, b, c));
        assertThat(a.membership.others(a.name())).isEqualTo(sorted(List.of(b, c)));

        // A leaving node is removed by the others, but its own view does not change.
        Set<String> three = names(List.of(a, b, c));
        Cluster.get(c.system).leave(Cluster.get(c.system).selfAddress());
        everybodySees(List.of(a, b));
        await().atMost(PATIENCE).until(() -> Cluster.get(c.system).isTerminated());
        assertThat(c.membership.members()).isEqualTo(three);

        // A node that is declared down while it runs is not a majority by itself.
        Node d = new Node(a);
        everybodySees(List.of(a, b, d));
        Cluster.get(a.system).down(Cluster.get(d.system).selfAddress());
        everybodySees(List.of(a, b));
        await().atMost(PATIENCE).until(() -> Cluster.get(d.system).isTerminated());
        assertThat(d.membership.members()).isEqualTo(names(List.of(a, b, d)));

        // An unreachable node remains a member until it is declared down.
        b.crash();
        await().atMost(PATIENCE).until(() -> a.membership.unreachable().equals(Set.of(b.name())));
        assertThat(a.membership.members()).isEqualTo(names(List.of(a, b)));
        Cluster.get(a.system).down(b.address);
        everybodySees(List.of(a));
        assertThat(a.membership.unreachable()).isEmpty();
    }

    @Test
    @Tag("slow")
    void weaklyUpNodesAreNotMembers() throws Exception {
        Node a = new Node(null);
        Node b = new Node(a);
        everybodySees(List.of(a, b));
        b.crash();
        await().atMost(PATIENCE).until(() -> a.membership.unreachable().equals(Set.of(b.name())));

        // While a member is unreachable, new nodes only become weakly up, as on either side of a partition.
        ActorSystem joining = ActorSystem.create("gauges", CONFIG);
        try {
            CompletableFuture<ClusterMembership> joined = ClusterMembership.of(joining).toCompletableFuture();
            Cluster.get(joining).join(a.address);
            await().atMost(PATIENCE).until(() -> status(a, joining).equals(MemberStatus.weaklyUp()));
            assertThat(a.membership.members()).isEqualTo(names(List.of(a, b)));
            assertThat(joined).isNotDone();

            Cluster.get(a.system).down(b.address);
            assertThat(joined.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).members()).doesNotContain(b.name());
        } finally {
            joining.terminate();
            joining.getWhenTerminated().toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private static MemberStatus status(Node observer, ActorSystem system) {
        for (Member member : Cluster.get(observer.system).state().getMembers()) {
            if (member.uniqueAddress().equals(Cluster.get(system).selfUniqueAddress())) {
                return member.status();
            }
        }
        return MemberStatus.removed();
    }

    @Test
    void transfersMessagesAndRunsTheStore() throws Exception {
        Node a = new Node(null);
        Node b = new Node(a);
        Node c = new Node(a);
        everybodySees(List.of(a, b, c));
        List<String> received = new CopyOnWriteArrayList<>();
        b.messenger.listen((node, message) -> received.add("b " + node + " " + text(message)));
        a.messenger.listen((node, message) -> received.add("a " + node + " " + text(message)));
        byte[] large = new byte[1_500_000];
        a.messenger.send(b.name(), bytes("to another"));
        a.messenger.send(a.name(), bytes("to itself"));
        for (String nobody : List.of("127.0.0.1:1", "nowhere", "127.0.0.1:many", ":", "")) {
            a.messenger.send(nobody, bytes("lost"));
        }
        a.messenger.send(b.name(), large);
        await().atMost(PATIENCE).until(() -> received.size() == 3);
        assertThat(received).containsExactlyInAnyOrder("b " + a.name() + " to another", "a " + a.name() + " to itself",
                "b " + a.name() + " " + text(large));
        assertThatThrownBy(() -> ClusterMessenger.open(a.system, Runnable::run)).hasMessageContaining("not unique");

        DistributedData one = a.data();
        DistributedData two = b.data();
        DistributedData three = c.data();
        assertThat(a.count(one, Consistency.all()).nodes()).isEqualTo(sorted(List.of(a, b, c)));
        c.crash();
        // Two of three nodes are still a majority, but not all.
        assertThat(b.count(two, Consistency.majority())).isInstanceOf(WriteReply.Written.class);
        assertThat(b.count(two, Consistency.all(), 4_000)).isEqualTo(
                new WriteReply.TimedOut(sorted(List.of(a, b)), List.of(c.name())));
        await().atMost(PATIENCE).until(() -> a.platform.call(() -> value(one)).get() == 3);
        assertThat(value(three)).isEqualTo(1);
    }

    private static double value(DistributedData data) {
        GCounter counter = data.get(GAUGES);
        return counter == null ? 0 : counter.total();
    }

    private static String text(byte[] message) {
        return message.length < 100 ? new String(message, StandardCharsets.UTF_8) : message.length + " bytes";
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Set<String> names(List<Node> nodes) {
        return new TreeSet<>(sorted(nodes));
    }

    private static List<String> sorted(List<Node> nodes) {
        return nodes.stream().map(Node::name).sorted().toList();
    }

    private static void everybodySees(List<Node> nodes) {
        Set<String> names = names(nodes);
        for (Node node : nodes) {
            await().atMost(PATIENCE).until(() -> node.membership.members().equals(names));
        }
    }

    private final class Node {
        final ActorSystem system = ActorSystem.create("gauges", CONFIG);
        final JvmPlatform platform = new JvmPlatform();
        final org.apache.pekko.actor.Address address = Cluster.get(system).selfAddress();
        final ClusterMembership membership;
        final ClusterMessenger messenger;

        Node(Node seed) throws Exception {
            nodes.add(this);
            Cluster.get(system).join(seed == null ? address : seed.address);
            messenger = ClusterMessenger.open(system, platform.executor());
            membership = ClusterMembership.of(system).toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }

        String name() {
            return messenger.self();
        }

        DistributedData data() throws Exception {
            return platform.<DistributedData>ask(outcome -> DistributedData.open(
                    new DistributedData.Parameters(messenger, membership, platform.platform().timers(),
                            platform.platform().ids(), List.of(GAUGES.type())),
                    outcome)).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }

        WriteReply count(DistributedData data, Consistency consistency) throws Exception {
            return count(data, consistency, PATIENCE.toMillis());
        }

        WriteReply count(DistributedData data, Consistency consistency, double millis) throws Exception {
            CompletableFuture<WriteReply> reply = new CompletableFuture<>();
            platform.run(() -> data.update(GAUGES, (counter, replica) -> counter.increment(replica, 1), consistency,
                    millis, new Outcome<>() {
                        @Override
                        public void succeeded(WriteReply value) {
                            reply.complete(value);
                        }

                        @Override
                        public void failed(Failure failure) {
                            reply.completeExceptionally(new IllegalStateException(failure.toString()));
                        }
                    }));
            return reply.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }

        /* Stops without notifying the other nodes. */
        void crash() {
            platform.close();
            system.terminate();
            try {
                system.getWhenTerminated().toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
