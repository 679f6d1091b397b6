package dev.thalweg.service.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.server.internal.session.DocumentConnection;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.session.Loop;
import dev.thalweg.server.internal.session.Newcomer;
import dev.thalweg.server.internal.session.Peer;
import dev.thalweg.server.storage.DocumentKey;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client's node repeats its request until the owner responds, so the owner can respond several times. */
class ClusterDocumentsTest {
    private static final String OTHER = "127.0.0.1:1";
    private static final ConnectError SUSPENDED = new ConnectError(503, "suspended", 1);

    private final EventLoopGroup events = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ClusterLoop loop = new ClusterLoop(events.next());
    private final Queue<Runnable> network = new ArrayDeque<>();
    private final List<Arrival> requests = new ArrayList<>();
    private final List<NodeMessage> sent = new ArrayList<>();
    private final List<String> notified = new ArrayList<>();
    private ServiceCluster cluster;
    private ClusterDocuments documents;
    private NodeLink near;
    private NodeLink far;

    private final class Visitor implements Newcomer, Peer {
        @Override
        public Peer peer() {
            return this;
        }

        @Override
        public ConnectRequest request() {
            Client client = new Client(ConnectionMode.WRITE, true, null, null, JsonObject.EMPTY, Scopes.ALL);
            return new ConnectRequest("acme", "plan", null, client, client.mode(), ConnectRequest.VERSIONS, true);
        }

        @Override
        public TokenClaims claims() {
            return new TokenClaims("plan", "acme", Scopes.ALL, JsonObject.EMPTY, 0, 0);
        }

        @Override
        public void connected(DocumentConnection connection) {
            notified.add("connected");
        }

        @Override
        public void refused(ConnectError error) {
            notified.add("refused");
        }

        @Override
        public Loop loop() {
            return loop;
        }

        @Override
        public void send(Frame frame) {
            notified.add("frame");
        }

        @Override
        public void close(String reason) {
            notified.add("closed");
        }
    }

    @BeforeEach
    void start() throws IOException {
        cluster = ServiceCluster.start(new ClusterSettings("127.0.0.1", 0, List.of()), events.next());
        Runnable nothing = () -> {
        };
        near = new NodeLink(true, 1, network::add, network::add, bytes -> network.add(() -> far.received(bytes)),
                nothing, message -> documents.received(OTHER, (RelayMessage) message), nothing);
        far = new NodeLink(false, 1, network::add, network::add, bytes -> network.add(() -> near.received(bytes)),
                nothing, sent::add, nothing);
        // This node owns no document.
        documents = new ClusterDocuments(null, cluster, loop, requests::add, node -> near);
    }

    @AfterEach
    void stop() {
        cluster.close();
        events.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    @Test
    void aClientStaysWhenOnlyARepetitionOfItsRequestIsRefused() {
        onLoop(() -> {
            long number = connect();
            receive(new RelayMessage.Accepted(number, "ada", true, true));
            receive(new RelayMessage.Refused(number, SUSPENDED));

            assertThat(notified).containsExactly("connected");
            assertThat(sent).isEmpty();
        });
    }

    @Test
    void aRefusedClientLeavesEvenIfARepetitionIsAccepted() {
        onLoop(() -> {
            long number = connect();
            receive(new RelayMessage.Refused(number, SUSPENDED));
            receive(new RelayMessage.Accepted(number, "ada", true, true));

            assertThat(notified).containsExactly("refused");
            assertThat(sent).containsExactly(new RelayMessage.Left(number), new RelayMessage.Left(number));
        });
    }

    @Test
    void anOwnerClosesAnUnknownConnectionInsteadOfIgnoringItsEdits() {
        onLoop(() -> {
            receive(new RelayMessage.Submitted(7, List.of()));

            assertThat(sent).singleElement().isInstanceOfSatisfying(RelayMessage.Closed.class,
                    closed -> assertThat(closed.connection()).isEqualTo(7));
        });
    }

    private void onLoop(Runnable test) {
        CompletableFuture.runAsync(test, events).join();
    }

    private long connect() {
        documents.connect(new DocumentKey("acme", "plan"), new Visitor());
        return requests.getFirst().connection();
    }

    private void receive(RelayMessage message) {
        documents.received(OTHER, message);
        while (!network.isEmpty()) {
            network.remove().run();
        }
    }
}
