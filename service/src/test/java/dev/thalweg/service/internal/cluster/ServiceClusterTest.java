package dev.thalweg.service.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.http.EventLoops;
import dev.thalweg.service.internal.levee.Levee;
import dev.thalweg.service.internal.levee.WatershedClient;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
        final List<String> edits = new CopyOnWriteArrayList<>();
        final ServiceCluster cluster;
        final ThalwegServer server;

        Node(PostgresDatabase database) throws Exception {
            String host = NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) == null ? "127.0.0.1"
                    : "[::1]";
            cluster = ServiceCluster.start(ClusterSettings.of(host + ":" + ChildProcess.freePort(), List.of()), PATIENT,
                    loops.next());
            ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0));
            server = ThalwegServer.start(
                    ServerExtensions.inCluster(Levee.addTo(settings), loops, cluster::host, cluster::localFirst)
                            .withMonitor(new ServerMonitor() {
                                @Override
                                public void edited(DocumentEdited edited) {
                                    edits.add(edited.documentId() + " " + edited.localFirst() + " " + edited.users());
                                }
                            }),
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
                assertOnlyTheOwnerReportsEdits(nodes);
                assertWatershedContinuesAtEitherNode(nodes);
                Config pekko = nodes.get(0).cluster.config().getConfig("pekko");
                assertThat(pekko.getDuration("cluster.split-brain-resolver.stable-after"))
                        .isEqualTo(PATIENT.stableTime());
                assertThat(pekko.getDuration("cluster.failure-detector.acceptable-heartbeat-pause"))
                        .isEqualTo(PATIENT.heartbeatPause());
                assertRequiresTheKey(nodes.get(0).cluster.pekkoPort(),
                        new Credentials(TestDatabase.query(database.pool(), "SELECT credentials FROM cluster_node")));
            } finally {
                for (Future<Boolean> stopped : nodes.stream().map(node -> threads.submit(node::stop)).toList()) {
                    stopped.get(SECONDS, TimeUnit.SECONDS);
                }
            }
        }
    }

    @Test
    void joiningFailsIfPekkoThrowsACheckedException() throws Exception {
        System.setProperty("pekko.logging-filter", "org.example.Missing");
        ConfigFactory.invalidateCaches();
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create());
                EventLoops loops = new EventLoops(1);
                ServiceCluster cluster = ServiceCluster
                        .start(new ClusterSettings("127.0.0.1", ChildProcess.freePort(), List.of()), loops.next())) {
            assertThatThrownBy(() -> cluster.join(database.pool()).toCompletableFuture().get(SECONDS, TimeUnit.SECONDS))
                    .hasMessageContaining("The cluster cannot be started")
                    .hasRootCauseInstanceOf(ClassNotFoundException.class);
        } finally {
            System.clearProperty("pekko.logging-filter");
            ConfigFactory.invalidateCaches();
        }
    }

    private static void assertWatershedContinuesAtEitherNode(List<Node> nodes) throws Exception {
        String summary = null;
        for (int i = 0; i <= nodes.size(); i++) {
            try (WatershedClient client = new WatershedClient(nodes.get(i % 2).server.address(), "cellar")) {
                assertThat(client.summary()).isEqualTo(summary);
                int first = 40 + 2 * i;
                summary = client.upload("header", "state " + i);
                client.edit(first);
                client.summarize(first + 1, summary);
                client.edit(first + 3);
                assertThat(List.of(client.stored(), client.stored())).containsExactly(first, first + 1);
                assertThat(client.refused()).contains("Gap");
            }
        }
    }

    /* One of the nodes owns each document, so one of the two users edits it through the other node. */
    private static void assertOnlyTheOwnerReportsEdits(List<Node> nodes) throws Exception {
        for (int i = 0; i < nodes.size(); i++) {
            try (ThalwegClient client = ThalwegClient
                    .at(nodes.get(i).server.access(DocumentAccess.writer("tinylicious", "user" + i)))) {
                SharedDocument<SharedMap> map = client.open("door").get(SECONDS, TimeUnit.SECONDS);
                map.edit(items -> items.set("open", JsonValue.of(true)));
                map.synced().get(SECONDS, TimeUnit.SECONDS);
                SharedDocument<RichText> sign = client.openText("door").get(SECONDS, TimeUnit.SECONDS);
                sign.edit(text -> text.insert(0, "x"));
                sign.synced().get(SECONDS, TimeUnit.SECONDS);
            }
        }
        assertThat(nodes.stream().flatMap(node -> node.edits.stream()).filter(edit -> edit.startsWith("door")))
                .containsExactlyInAnyOrder("door false [user0]", "door false [user1]", "door true [user0]",
                        "door true [user1]");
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
