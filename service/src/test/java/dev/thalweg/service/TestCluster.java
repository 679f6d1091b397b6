package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.service.internal.cluster.ClusterOptions;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Services that share a database and form a cluster, each in a process of its own. */
final class TestCluster implements AutoCloseable {
    /** A node, which can be started again at the same addresses. */
    final class Node {
        final int port = ChildProcess.freePort();
        final int metrics = ChildProcess.freePort();
        private final InetAddress host;
        private final List<String> options = new ArrayList<>();
        private final List<String> settings = new ArrayList<>();
        private final int internal;
        private final @Nullable NodeRelay relay;
        private ChildProcess process;

        /** @param number for the host's address, if there is a relay to this node */
        private Node(int number, boolean relayed) throws IOException {
            host = InetAddress.getByName("127.0.0." + (relayed ? number + 2 : 1));
            int listening = ChildProcess.freePort();
            relay = relayed ? new NodeRelay(host, listening) : null;
            internal = relay == null ? listening : relay.port();
            if (relayed) {
                settings.addAll(List.of("--cluster-listen", host.getHostAddress() + ":" + listening));
                options.add("-Dpekko.remote.artery.advanced.tcp.outbound-client-hostname=" + host.getHostAddress());
            }
        }

        void launch() throws IOException {
            launch(null);
        }

        /** @param jar of another release, or null for the current classes */
        void launch(@Nullable String jar) throws IOException {
            List<String> arguments = new ArrayList<>(
                    List.of("--port", "" + port, "--database", database.url(), "--cluster", address(this)));
            // The first node reads the others from the database.
            if (this != nodes.get(0)) {
                nodes.forEach(node -> arguments.addAll(List.of("--cluster-node", address(node))));
            }
            arguments.addAll(settings);
            Map<String, String> environment = Map.of("THALWEG_DATABASE_USER", database.user(), "THALWEG_METRICS",
                    "127.0.0.1:" + metrics, "JDK_JAVA_OPTIONS", String.join(" ", options));
            if (patient) {
                arguments.addAll(List.of("--cluster-heartbeat-pause", "" + PATIENT.heartbeatPause().toMillis(),
                        "--cluster-stable-time", "" + PATIENT.stableTime().toMillis()));
            }
            if (jar != null) {
                arguments.addAll(0, List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-jar", jar));
            }
            process = (jar == null ? ServiceProcess.command(environment, arguments.toArray(new String[0]))
                    : ProcessCommand.java(arguments).environment(environment)).limit(START).start();
        }

        void awaitReady() {
            process.awaitLine("http://");
        }

        ChildProcess process() {
            return process;
        }

        String address() {
            return "http://127.0.0.1:" + port;
        }

        private static String address(Node node) {
            return node.host.getHostAddress() + ":" + node.internal;
        }

        /** Sends a signal such as STOP or CONT. */
        void signal(String name) throws Exception {
            new ProcessBuilder("kill", "-" + name, "" + process.pid()).start().waitFor();
        }
    }

    /** On a busy machine, a node that is joining can be silent for three seconds. */
    static final ClusterOptions PATIENT = new ClusterOptions(null, Duration.ofSeconds(5), Duration.ofSeconds(10));

    private static final Pattern MEMBERS = Pattern.compile("(?m)^thalweg_cluster_nodes (\\S+)$");
    /* Several nodes start at the same time. */
    private static final Duration START = Duration.ofMinutes(3);

    final PostgresSettings database;
    final List<Node> nodes = new ArrayList<>();
    private final List<Balancer> balancers = new ArrayList<>();
    /* Whether failures are detected later, so that a busy machine does not cause any. */
    private final boolean patient;

    /** Starts a cluster and waits until all nodes have joined. */
    TestCluster(int count) throws IOException, SQLException {
        this(TestDatabase.create(), count, false, true, null);
    }

    /**
     * Starts a cluster that detects failures in the default times.
     *
     * @param jar of another release, or null for the current classes
     */
    static TestCluster withDefaults(int count, @Nullable String jar) throws IOException, SQLException {
        return new TestCluster(TestDatabase.create(), count, false, false, jar);
    }

    /** Starts a cluster that moves documents only when their node stops or fails, and not to balance the load. */
    static TestCluster withoutRebalancing(int count) throws IOException, SQLException {
        return new TestCluster(TestDatabase.create(), count, false, true, null,
                "-Dpekko.cluster.sharding.rebalance-interval=1h");
    }

    /** Starts a cluster whose nodes can be isolated. */
    static TestCluster withRelays(int count) throws IOException, SQLException {
        return new TestCluster(TestDatabase.create(), count, true, true, null);
    }

    /** Starts a cluster on a database of the caller. */
    static TestCluster on(PostgresSettings database, int count) throws IOException {
        return new TestCluster(database, count, false, true, null);
    }

    private TestCluster(PostgresSettings database, int count, boolean relayed, boolean patient, @Nullable String jar,
            String... javaOptions) throws IOException {
        this.database = database;
        this.patient = patient;
        for (int i = 0; i < count; i++) {
            nodes.add(new Node(i, relayed));
        }
        for (Node node : nodes) {
            Collections.addAll(node.options, javaOptions);
            node.launch(jar);
        }
        nodes.forEach(Node::awaitReady);
        for (int i = 0; i < count; i++) {
            List<Integer> ports = new ArrayList<>(nodes.stream().map(node -> node.port).toList());
            Collections.rotate(ports, -i);
            balancers.add(new Balancer(ports));
        }
    }

    /**
     * Starts another node with further settings, and waits until it has joined.
     *
     * @param jar of another release, or null for the current classes
     */
    Node add(@Nullable String jar, String... settings) throws IOException {
        Node node = new Node(nodes.size(), false);
        nodes.add(node);
        Collections.addAll(node.settings, settings);
        node.launch(jar);
        node.awaitReady();
        return node;
    }

    /** Returns an address for each node, which leads to another one while that is not available. */
    List<String> balancers() {
        return balancers.stream().map(Balancer::address).toList();
    }

    /** Returns how many nodes each node knows. */
    List<Integer> members() throws IOException {
        return members(nodes);
    }

    /** Waits until each of some nodes knows as many nodes as these are. A failure has the logs of all. */
    void awaitMembers(List<Node> running) {
        withLogs(() -> await().untilAsserted(() -> assertThat(members(running)).containsOnly(running.size())));
    }

    /** Waits until all clients have stored edits since their mark. A failure has the logs of all nodes. */
    void awaitRecovery(ClusterLoad load, Duration limit) {
        withLogs(() -> await().atMost(limit).untilAsserted(() -> assertThat(load.problems()).isEmpty()));
    }

    private void withLogs(Runnable waiting) {
        try {
            waiting.run();
        } catch (RuntimeException e) {
            throw new AssertionError(e.getMessage() + nodes.stream()
                    .map(node -> "\n" + Node.address(node) + ":\n" + node.process.log()).toList(), e);
        }
    }

    private static List<Integer> members(List<Node> asked) throws IOException {
        List<Integer> counts = new ArrayList<>();
        for (Node node : asked) {
            try (InputStream stream = URI.create("http://127.0.0.1:" + node.metrics + "/metrics").toURL()
                    .openStream()) {
                Matcher count = MEMBERS.matcher(new String(stream.readAllBytes(), StandardCharsets.UTF_8));
                counts.add(count.find() ? (int) Double.parseDouble(count.group(1)) : 0);
            }
        }
        return counts;
    }

    /** Interrupts the network between a node and all others. */
    void isolate(Node isolated) {
        for (Node node : nodes) {
            interrupt(node, other -> node == isolated || other.equals(isolated.host));
        }
    }

    /** Ends the interruption. */
    void reconnect() {
        nodes.forEach(node -> interrupt(node, other -> false));
    }

    private static void interrupt(Node node, Predicate<InetAddress> others) {
        if (node.relay == null) {
            throw new IllegalStateException("the cluster has no relays");
        }
        node.relay.interrupt(others);
    }

    void balance(Consumer<Balancer> change) {
        balancers.forEach(change);
    }

    @Override
    public void close() throws IOException {
        for (Balancer balancer : balancers) {
            balancer.close();
        }
        for (Node node : nodes) {
            node.process.kill();
            if (node.relay != null) {
                node.relay.close();
            }
        }
        if (Boolean.getBoolean("thalweg.logs")) {
            nodes.forEach(node -> System.out.println("LOG " + node.process.log()));
        }
    }
}
