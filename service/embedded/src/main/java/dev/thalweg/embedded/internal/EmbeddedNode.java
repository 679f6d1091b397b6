package dev.thalweg.embedded.internal;

import dev.thalweg.embedded.internal.Shutdown.Part;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.StartFailure;
import dev.thalweg.server.internal.http.EventLoops;
import dev.thalweg.service.internal.cluster.ClusterOptions;
import dev.thalweg.service.internal.cluster.ClusterSettings;
import dev.thalweg.service.internal.cluster.ClusterStatus;
import dev.thalweg.service.internal.cluster.ServiceCluster;
import dev.thalweg.service.internal.postgres.NodeReleases;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** An embedded service as a node of a cluster. Only its metrics also use that optional dependency. */
public final class EmbeddedNode {
    private static final int USUAL_PORT = 7072;
    /* After all instances were killed, a new one waits 15 seconds for them. */
    private static final int JOIN_SECONDS = 120;

    private final ClusterTimes times;
    private final EventLoops loops;
    private final DataSource database;
    private final Shutdown shutdown;
    private final ServiceCluster cluster;

    /** Listens for other nodes, and adds this one to a shutdown. */
    public EmbeddedNode(ClusterAddress address, ClusterTimes times, DataSource database, ServerSettings settings,
            Shutdown shutdown) throws IOException {
        this.times = times;
        this.database = database;
        this.shutdown = shutdown;
        EventLoops given = ServerExtensions.of(settings).eventLoops();
        loops = given == null ? new EventLoops(settings.options().eventLoops()) : given;
        if (given == null) {
            shutdown.add(Part.EVENT_LOOPS, loops);
        }
        try {
            InetAddress host = address.resolve(database);
            cluster = address.port() == 0 ? listen(host, loops) : listen(host, address.port(), loops);
        } catch (IOException e) {
            throw new StartFailure(StartFailure.Kind.CLUSTER, e);
        }
        shutdown.add(Part.CLUSTER, cluster);
    }

    /* An instance that returns with the address that it had is admitted at once. */
    private ServiceCluster listen(InetAddress host, EventLoops loops) throws IOException {
        try {
            return listen(host, USUAL_PORT, loops);
        } catch (IOException taken) {
            int free;
            try (ServerSocket probe = new ServerSocket(0, 1, host)) {
                free = probe.getLocalPort();
            } catch (IOException notOfThisMachine) {
                taken.addSuppressed(notOfThisMachine);
                throw taken;
            }
            return listen(host, free, loops);
        }
    }

    private ServiceCluster listen(InetAddress host, int port, EventLoops loops) throws IOException {
        return ServiceCluster.start(new ClusterSettings(host.getHostAddress(), port, List.of()),
                ClusterOptions.embedded(new InetSocketAddress(host, port), times.heartbeatPause(), times.stableTime()),
                loops.next());
    }

    /** Returns settings with which a server serves the documents of all nodes. */
    public ServerSettings addTo(ServerSettings settings) {
        return ServerExtensions.inCluster(settings, loops, cluster::host, cluster::localFirst);
    }

    /** Joins the other nodes, or creates the cluster. Called when the server has started. Blocks. */
    public void join() throws IOException {
        try {
            cluster.join(database).toCompletableFuture().get(JOIN_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause() == null ? null : e.getCause().getMessage(), e);
        } catch (TimeoutException e) {
            throw new StartFailure(StartFailure.Kind.CLUSTER, new IOException("this instance has not joined the cluster"
                    + " within " + JOIN_SECONDS + " seconds. All instances must reach each other at their addresses in"
                    + " the table cluster_node, and a production service cannot be among them", e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while joining the cluster", e);
        }
    }

    /** Returns why this instance cannot serve documents, or null if it can. */
    public @Nullable String problem() {
        ClusterStatus status = cluster.status();
        return !status.reachesDatabase() ? "The service's database is not available"
                : !status.member() ? "The service is joining its cluster again" : null;
    }

    /** Describes a difference between the cluster and the database, or returns null if there is none. */
    public @Nullable String warning() {
        Set<String> nodes = cluster.status().disagreeing();
        return nodes.isEmpty() ? null : "The cluster and the database disagree about " + String.join(", ", nodes);
    }

    /** Publishes the hash of this instance's links, and returns what tells whether all nodes have it. */
    public BooleanSupplier announceLinks(String hash) {
        NodeReleases releases = new NodeReleases(database, hash);
        shutdown.add(Part.RELEASE, releases);
        return releases::areEqual;
    }

    ServiceCluster cluster() {
        return cluster;
    }
}
