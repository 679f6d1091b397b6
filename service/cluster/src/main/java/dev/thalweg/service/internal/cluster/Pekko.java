package dev.thalweg.service.internal.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.thalweg.jvm.internal.SafeLog;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.remote.BoundAddressesExtension;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;

/** Configures, starts and stops the actor system of a node. */
final class Pekko {
    private static final String RESOURCES = "/dev/thalweg/service/cluster/";
    private static final System.Logger LOG = SafeLog.of(ServiceCluster.class);
    private static final String NAME = "thalweg";
    private static final String ARTERY = "pekko.remote.artery.";

    private Pekko() {}

    /** Returns where a node listens, according to Pekko's own settings for addresses that are translated. */
    static InetSocketAddress listening(ClusterSettings settings) {
        Config given = ConfigFactory.load();
        String host = given.getString(ARTERY + "bind.hostname");
        String port = given.getString(ARTERY + "bind.port");
        return new InetSocketAddress(host.isEmpty() ? settings.host() : host,
                port.isEmpty() ? settings.port() : Integer.parseInt(port));
    }

    /** Starts a system that has not joined a cluster yet. Blocks. */
    static ActorSystem start(NodeAddress address, ClusterOptions options, Encryption encryption,
            DataSource database) {
        Config own = ConfigFactory.parseMap(Map.of(
                ARTERY + "canonical.hostname", address.host(),
                ARTERY + "canonical.port", address.port(),
                ARTERY + "bind.hostname", InetAddress.getLoopbackAddress().getHostAddress(),
                ARTERY + "bind.port", 0,
                ARTERY + "transport", "tls-tcp",
                "pekko.cluster.failure-detector.acceptable-heartbeat-pause", options.heartbeatPause(),
                "pekko.cluster.split-brain-resolver.stable-after", options.stableTime()));
        ClassLoader loader = Pekko.class.getClassLoader();
        Config common = ConfigFactory.parseResources(Pekko.class, RESOURCES + "cluster.conf");
        // The application.conf of an application is meant for its own actors.
        Config rest = options.embedded()
                ? ConfigFactory.parseResources(Pekko.class, RESOURCES + "embedded.conf").withFallback(common)
                        .withFallback(ConfigFactory.defaultReference(loader))
                : common.withFallback(ConfigFactory.load());
        ActorSystemSetup setup = ActorSystemSetup
                .create(BootstrapSetup.create(own.withFallback(rest)).withClassloader(loader))
                .and(new RemovalLease.Database(database));
        return ActorSystem.create(NAME, setup.and(SSLEngineProviderSetup.create(_ -> encryption)));
    }

    /** Returns the port at which a system listens on the loopback interface. */
    static int port(ActorSystem system) {
        return BoundAddressesExtension.get(system).boundAddresses().values().head().head().getPort().orElseThrow();
    }

    /** Leaves the cluster, and waits until the system has ended or the time is over. */
    static void leave(ActorSystem system, Duration limit) {
        if (system.getWhenTerminated().toCompletableFuture().isDone()) {
            return;
        }
        var _ = CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.jvmExitReason());
        try {
            system.getWhenTerminated().toCompletableFuture().get(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.WARNING, "This node did not leave the cluster in an orderly way", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
