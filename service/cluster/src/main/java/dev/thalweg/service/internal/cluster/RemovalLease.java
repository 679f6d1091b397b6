package dev.thalweg.service.internal.cluster;

import dev.thalweg.jvm.internal.SafeLog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;

/**
 * Lets the database decide which side of a cluster continues. Pekko's split brain resolver acquires this lease before
 * it removes the nodes that it cannot reach, and otherwise removes its own side.
 *
 * <p>The side that first stores the removal of the other continues. An embedded node that was removed starts Pekko
 * again but keeps its server, so that the application's clients and listeners remain valid.
 */
/*
 * An ordinary lease is held for some time. Within it, the failure of its holder would end the other node as well, and
 * after it, a node that is still cut off would get it, too. So each decision is stored instead.
 */
final class RemovalLease extends Lease {
    private static final System.Logger LOG = SafeLog.of(RemovalLease.class);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** Passes the database through Pekko, which creates the lease. */
    static final class Database extends Setup {
        private final DataSource source;

        Database(DataSource source) {
            this.source = source;
        }
    }

    private final LeaseSettings settings;
    private final ExtendedActorSystem system;
    private final DataSource database;

    RemovalLease(LeaseSettings settings, ExtendedActorSystem system) {
        this.settings = settings;
        this.system = system;
        database = system.settings().setup().get(Database.class).orElseThrow().source;
    }

    @Override
    public CompletionStage<Boolean> acquire() {
        Cluster cluster = Cluster.get(system);
        NodeTable.Incarnation self = incarnation(cluster.selfMember());
        List<NodeTable.Incarnation> others = new ArrayList<>();
        cluster.state().getUnreachable().forEach(member -> others.add(incarnation(member)));
        CompletableFuture<Boolean> continues = new CompletableFuture<>();
        Thread.ofVirtual().name("thalweg-removal").start(() -> continues.complete(decide(cluster, self, others)));
        return continues;
    }

    /* Waits for a database that has failed: no node can store edits without it. */
    private boolean decide(Cluster cluster, NodeTable.Incarnation self, List<NodeTable.Incarnation> others) {
        NodeTable table = new NodeTable(database, self.address());
        try {
            while (!cluster.isTerminated()) {
                try {
                    return table.removeUnlessRemoved(self, others);
                } catch (SQLException | RuntimeException e) {
                    // Long outages are reported by the store.
                    LOG.log(System.Logger.Level.DEBUG, "Unreachable nodes cannot be removed yet", e);
                    Thread.sleep(RETRY);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private static NodeTable.Incarnation incarnation(Member member) {
        return new NodeTable.Incarnation(NodeWatcher.name(member), member.uniqueAddress().longUid());
    }

    @Override
    public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> lost) {
        return acquire();
    }

    @Override
    public CompletionStage<Boolean> release() {
        return CompletableFuture.completedStage(true);
    }

    /** Returns false, so that every decision is made by the database. */
    @Override
    public boolean checkLease() {
        return false;
    }

    @Override
    public LeaseSettings getSettings() {
        return settings;
    }
}
