package dev.thalweg.service.internal.cluster;

import dev.thalweg.jvm.internal.SafeLog;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.jspecify.annotations.Nullable;

/**
 * Joins the cluster of the nodes that share a database, or creates it.
 */
/*
 * Listed nodes are only asked to accept this one. Whether it creates a cluster depends on the database in any case, because
 * nodes that cannot reach each other would otherwise create several.
 *
 * A copy of the database has the addresses and the key of the original's cluster. So a node asks to join only when it has
 * seen that a member renews its row in the very database that this node uses. Members are not checked again, so that they
 * stay together while the database fails.
 *
 * Pekko starts when the table has shown the credentials of the cluster.
 */
final class Membership implements AutoCloseable {
    /** The node that joins. */
    interface Node {
        /** Starts Pekko on another thread, so that the row of this node is renewed meanwhile. Called once. */
        CompletableFuture<Cluster> start(Encryption encryption);

        /** Called if this process can no longer join. */
        void restart(String reason);

        /** Called if this node must not join until an operator has acted. */
        void refuse(String reason);

        /** Called if another cluster may have changed the documents that this node has loaded. */
        void reload();

        /** Returns the names of the members. */
        Set<String> members();
    }

    private static final System.Logger LOG = SafeLog.of(Membership.class);
    private static final int STEP_SECONDS = 2;
    /* The number of steps after which an attempt to join the same nodes is repeated. */
    private static final int PATIENCE = 5;
    /* The number of steps in which every running node renews its row. */
    private static final int RENEWAL = 3;
    /* The number of steps after which a row that was not renewed in this database belongs to no running node. */
    private static final int ABANDONED = 8;

    /* The least time for which a member can be without the database, while this node is not, before it is removed. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private final Node node;
    private final TableComparison comparison;
    private final String self;
    private final NodeTable nodes;
    private final ListedNodes listed;
    private final Credentials fresh = Credentials.generate();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread created = new Thread(task, "thalweg-membership");
        created.setDaemon(true);
        return created;
    });
    private volatile boolean member;
    /* Whether the row with this address is known to be that of this node. */
    private volatile boolean ownsRow;
    private volatile int failures;
    private volatile Set<String> disagreeing = Set.of();
    /* Used on the thread only, like the fields below. */
    private @Nullable CompletableFuture<Cluster> started;
    private @Nullable Encryption encryption;
    private List<NodeTable.Row> rows = List.of();
    /* The rows that this node has seen being renewed. */
    private List<NodeTable.Row> running = List.of();
    private boolean registered;
    /* Whether another cluster may have stored edits since this node has loaded its documents. */
    private boolean outdated;
    private List<String> asked = List.of();
    private int attempts;
    private int searches;
    private @Nullable Instant earlierRenewal;
    private int unchangedSteps;

    /**
     * @param self the address of this node
     * @param listed are asked instead of the nodes in the database, unless there are none
     */
    Membership(Node node, String self, DataSource database, ListedNodes listed, ClusterOptions options) {
        // Where nodes may be slow to answer each other, they may also be slow to renew their rows.
        long silence = Math.max(SILENCE.toSeconds(),
                2 * options.heartbeatPause().plus(options.stableTime()).toSeconds());
        comparison = new TableComparison(self, (int) (silence / STEP_SECONDS));
        this.node = node;
        this.self = self;
        this.listed = listed;
        nodes = new NodeTable(database, self);
    }

    /** Starts to join. */
    void start() {
        var _ = thread.scheduleWithFixedDelay(() -> run(member ? this::renew : this::search), 0, STEP_SECONDS,
                TimeUnit.SECONDS);
    }

    /** Called when this node has become a member. */
    void joined() {
        member = true;
        thread.execute(() -> run(this::renewRow));
    }

    /** Returns whether this node has joined and reaches the database, and what that says about the others. */
    ClusterStatus status() {
        return new ClusterStatus(member, failures < 2, disagreeing);
    }

    /** A request to the database. */
    @FunctionalInterface
    private interface Step {
        void run() throws SQLException, GeneralSecurityException;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the thread writes
    private void run(Step step) {
        try {
            step.run();
            failures = 0;
        } catch (GeneralSecurityException e) {
            LOG.log(System.Logger.Level.ERROR, "The credentials in the table cluster_node are damaged: {0}",
                    e.getMessage());
        } catch (SQLException | RuntimeException e) {
            failures = Math.min(2, failures + 1);
            comparison.interrupted();
            searches = 0;
            // Long outages are reported by the store.
            LOG.log(System.Logger.Level.DEBUG, "The nodes of the cluster cannot be read", e);
        }
    }

    private @Nullable Credentials credentials() {
        return encryption == null ? null : encryption.credentials();
    }

    private void renew() throws SQLException {
        long begun = System.nanoTime();
        List<NodeTable.Row> all = nodes.all();
        if (System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(STEP_SECONDS)) {
            comparison.interrupted();
        }
        TableComparison.Result result = comparison.compare(all, node.members(), credentials());
        if (!result.disagreeing().isEmpty() && !result.disagreeing().equals(disagreeing)) {
            LOG.log(System.Logger.Level.WARNING, "The cluster of {0} and the table cluster_node disagree about {1}",
                    self, String.join(", ", result.disagreeing()));
        }
        disagreeing = result.disagreeing();
        if (!result.otherCluster().isEmpty()) {
            ownsRow = !result.otherCluster().contains(self);
            node.restart("Another cluster uses the database, with " + String.join(", ", result.otherCluster()) + ".");
            return;
        }
        // First, because a node that can only read the database must not remove others.
        renewRow();
        // The database rejects the writes of a former owner, but one whose clients only read would never find out.
        if (comparison.isContested()) {
            outdated = true;
        } else if (outdated) {
            outdated = false;
            node.reload();
        }
        if (started != null && started.state() == Future.State.SUCCESS) {
            remove(started.resultNow(), result.silent());
        }
    }

    /* A node that creates another cluster deletes this row first. That cluster may have ended already. */
    private void renewRow() throws SQLException {
        outdated |= !nodes.renew(credentials()) && registered;
        registered = true;
    }

    /* Such a member would keep documents that it cannot store. Unreachable ones are left to the split brain resolver. */
    private static void remove(Cluster cluster, Set<String> silent) {
        for (Member other : cluster.state().getMembers()) {
            if (silent.contains(NodeWatcher.name(other)) && other.status().equals(MemberStatus.up())
                    && !cluster.state().getUnreachable().contains(other)) {
                LOG.log(System.Logger.Level.WARNING, "{0} is removed from the cluster, because it has stopped using"
                        + " the database", NodeWatcher.name(other));
                cluster.down(other.address());
            }
        }
    }

    /*
     * A row with this address was left by a process that was killed. But every machine has the loopback addresses, so
     * such a row can also belong to a node elsewhere, which then renews it.
     */
    private boolean claimRow() throws SQLException {
        Instant renewal = !NodeAddress.parse(self).resolve("The address").isLoopbackAddress() ? null
                : nodes.all().stream().filter(row -> row.address().equals(self)).map(NodeTable.Row::seen).findAny()
                        .orElse(null);
        Instant before = earlierRenewal;
        earlierRenewal = renewal;
        if (renewal != null && before != null && !renewal.equals(before)) {
            unchangedSteps = 0;
            node.refuse("A node on another machine also has the address " + self + " in the cluster. Give each"
                    + " node an address at which the others can reach it.");
        } else if (renewal == null || ++unchangedSteps >= RENEWAL) {
            nodes.remove();
            ownsRow = true;
        }
        return ownsRow;
    }

    private void search() throws SQLException, GeneralSecurityException {
        if (!ownsRow && !claimRow()) {
            searches++;
            return;
        }
        if (searches >= ABANDONED) {
            nodes.removeCopied();
        }
        List<NodeTable.Row> found = nodes.othersOrAdd(searches >= RENEWAL, fresh);
        running = found.stream().filter(this::isRunning).toList();
        rows = found;
        if (++searches == RENEWAL && running.isEmpty() && !rows.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "{0} does not join {1}, because none of them renews its row in this"
                    + " database. They were killed, or the database is a copy", self, String.join(", ", names(rows)));
        }
        Credentials credentials = rows.isEmpty() ? fresh : (running.isEmpty() ? rows : running).stream()
                .max(Comparator.comparing(NodeTable.Row::seen)).orElseThrow().credentials();
        if (credentials == null) {
            // The rows of killed nodes expire.
            if (!running.isEmpty()) {
                node.refuse("This node does not join " + String.join(", ", names(running))
                        + ", because their connections"
                        + " are neither authenticated nor encrypted. Stop all nodes, and then start them again.");
            }
            return;
        }
        if (started == null || encryption == null) {
            encryption = new Encryption(credentials);
            started = node.start(encryption);
            var _ = started.thenAcceptAsync(cluster -> run(() -> ask(cluster)), thread);
            return;
        }
        // The nodes that were found first may have been killed, and another one has created a new cluster.
        encryption.use(credentials);
        if (started.state() == Future.State.SUCCESS) {
            ask(started.resultNow());
        }
    }

    private boolean isRunning(NodeTable.Row row) {
        return !row.copied() && (running.contains(row) || rows.stream()
                .anyMatch(before -> before.address().equals(row.address()) && !before.seen().equals(row.seen())));
    }

    private static List<String> names(List<NodeTable.Row> some) {
        return some.stream().map(NodeTable.Row::address).toList();
    }

    private void ask(Cluster cluster) {
        if (running.isEmpty() && !rows.isEmpty()) {
            return;
        }
        List<String> members = names(running);
        List<String> others = members.isEmpty() || listed.isEmpty() ? members : listed.others(self);
        if (others.equals(asked) && attempts++ % PATIENCE != 0) {
            return;
        }
        asked = others;
        attempts = 1;
        if (members.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "{0} is the first node of the cluster", self);
            cluster.join(cluster.selfAddress());
        } else if (others.isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, "--cluster-node names no other node, but the cluster has {0}",
                    String.join(", ", members));
        } else {
            LOG.log(System.Logger.Level.INFO, "{0} joins the cluster of {1}", self, String.join(", ", others));
            cluster.joinSeedNodes(addresses(cluster.selfAddress(), others));
        }
    }

    private static List<Address> addresses(Address own, List<String> names) {
        List<Address> addresses = new ArrayList<>();
        for (String name : names) {
            NodeAddress address = NodeAddress.parse(name);
            addresses.add(new Address(own.protocol(), own.system(), address.host(), address.port()));
        }
        return addresses;
    }

    /** Removes this node, so that no other tries to reach it. */
    @Override
    public void close() {
        thread.shutdownNow();
        try {
            // A renewal that is under way would add the row again.
            var _ = thread.awaitTermination(STEP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try {
            if (ownsRow) {
                nodes.remove();
            }
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "The row of this node cannot be removed", e);
        }
    }
}
