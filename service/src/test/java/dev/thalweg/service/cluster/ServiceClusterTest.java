package dev.thalweg.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.http.EventLoops;
import dev.thalweg.service.cluster.internal.ClusterOptions;
import dev.thalweg.service.postgres.PostgresDatabase;
import dev.thalweg.service.postgres.PostgresStore;
import dev.thalweg.service.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes in this process, with addresses of IPv6 if the machine has one. */
@Tag("processes")
class ServiceClusterTest {
    private static final int SECONDS = 120;
    /* The process would exit if a node of a busy machine were removed. */
    private static final ClusterOptions PATIENT = new ClusterOptions(null, Duration.ofSeconds(40),
            Duration.ofSeconds(50));

    private static final class Node {
        final EventLoops loops = new EventLoops(1);
        final ServiceCluster cluster;
        final ThalwegServer server;

        Node(PostgresDatabase database) throws Exception {
            String host = NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) == null ? "127.0.0.1"
                    : "[::1]";
            cluster = ServiceCluster.start(ClusterSettings.of(host + ":" + ChildProcess.freePort(), List.of()), PATIENT,
                    loops.next());
            server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0))
                    .withEventLoops(loops).withDocuments(cluster::host).withLocalFirst(cluster::localFirst),
                    new PostgresStore(database), outcomes -> new MemoryJournal());
            cluster.join(database.pool()).toCompletableFuture().get(SECONDS, TimeUnit.SECONDS);
        }

        ThalwegClient client() {
            return ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"));
        }

        boolean stop() throws Exception {
            server.close();
            cluster.close();
            loops.close();
            return true;
        }
    }

    @Test
    void nodesShareDocumentsOverEncryptedConnectionsAndStopTogether() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create());
                ExecutorService threads = Executors.newFixedThreadPool(2)) {
            List<Node> nodes = List.of(new Node(database), new Node(database));
            try (ThalwegClient one = nodes.get(0).client(); ThalwegClient other = nodes.get(1).client()) {
                for (String id : List.of("roof", "walls", "floor")) {
                    SharedDocument<SharedMap> hers = one.open(id).get(SECONDS, TimeUnit.SECONDS);
                    SharedDocument<SharedMap> his = other.open(id).get(SECONDS, TimeUnit.SECONDS);
                    hers.edit(map -> map.set("done", JsonValue.of(true)));
                    await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> his.<Boolean>read(map -> map.has("done")));
                }
                Config pekko = nodes.get(0).cluster.config().getConfig("pekko");
                assertThat(pekko.getDuration("cluster.split-brain-resolver.stable-after"))
                        .isEqualTo(PATIENT.stableTime());
                assertThat(pekko.getDuration("cluster.failure-detector.acceptable-heartbeat-pause"))
                        .isEqualTo(PATIENT.heartbeatPause());
                assertRequiresTheKey(pekko.getInt("remote.artery.bind.port"),
                        new Credentials(TestDatabase.query(database.pool(), "SELECT credentials FROM cluster_node")));
            } finally {
                for (Future<Boolean> stopped : nodes.stream().map(node -> threads.submit(node::stop)).toList()) {
                    stopped.get(SECONDS, TimeUnit.SECONDS);
                }
            }
        }
    }

    /* Pekko's port on the loopback interface refuses a client that only knows the certificate. */
    private static void assertRequiresTheKey(int port, Credentials credentials) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(credentials.store());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        try (Socket socket = context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(SECONDS));
            assertThatThrownBy(() -> {
                if (socket.getInputStream().read() < 0) {
                    throw new IOException("closed");
                }
            }).isInstanceOf(IOException.class).isNotInstanceOf(SocketTimeoutException.class);
        }
    }
}
