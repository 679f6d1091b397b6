package dev.thalweg.service.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.server.internal.http.EventLoops;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeSocketsTest {
    private static final int PLAIN = 0x5448_5747;
    /* It begins like the handshake of Pekko's TLS. */
    private static final String TLS_RECORD = "\026AKKA";
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();
    private static final int SECONDS = 30;

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final EventLoops threads = new EventLoops(1);
    private final ClusterLoop loop = new ClusterLoop(threads.next());
    private ServerSocket pekko;
    private NodeSockets a;
    private NodeSockets b;
    private String nameOfA;
    private String nameOfB;

    private Encryption encryption;

    @BeforeEach
    void start() throws Exception {
        encryption = new Encryption(Credentials.generate());
        pekko = new ServerSocket(0, 1, HOST);
        nameOfA = HOST.getHostAddress() + ":" + ChildProcess.freePort();
        nameOfB = HOST.getHostAddress() + ":" + ChildProcess.freePort();
        a = open(nameOfA);
        b = open(nameOfB);
    }

    @AfterEach
    void stop() throws IOException, TimeoutException {
        a.close();
        b.close();
        loop.close();
        threads.close();
        pekko.close();
    }

    private NodeSockets open(String name) throws IOException {
        NodeSockets sockets = new NodeSockets(loop, name, new InetSocketAddress(HOST, port(name)),
                (node, chunk) -> received.add(node + " " + new String(chunk, StandardCharsets.UTF_8)));
        sockets.accept(pekko.getLocalPort(), encryption);
        return sockets;
    }

    private static int port(String name) {
        return Integer.parseInt(name.substring(name.lastIndexOf(':') + 1));
    }

    private void send(String chunk) {
        loop.execute(() -> a.send(nameOfB, chunk.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void chunksArriveInOrderAndAfterAReconnect() throws Exception {
        send("1");
        send("2");
        assertThat(received.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo(nameOfA + " 1");
        assertThat(received.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo(nameOfA + " 2");
        loop.execute(() -> a.disconnect(nameOfB));
        send("3");
        assertThat(received.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo(nameOfA + " 3");
    }

    @Test
    void otherConnectionsAreForwardedToPekko() throws Exception {
        byte[] question = TLS_RECORD.getBytes(StandardCharsets.US_ASCII);
        try (Socket client = new Socket(HOST, port(nameOfB))) {
            client.getOutputStream().write(question);
            try (Socket forwarded = pekko.accept()) {
                assertThat(forwarded.getInputStream().readNBytes(question.length)).isEqualTo(question);
                forwarded.getOutputStream().write(42);
                assertThat(client.getInputStream().read()).isEqualTo(42);
            }
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void nodesWithAnUnknownFormatAreDisconnected() throws Exception {
        byte[] beginning = new MessageWriter().number((byte) (NodeMessage.VERSION + 1)).text("10.0.0.1:7072").toBytes();
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(encryption.credentials().store());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(Credentials.keys(encryption.credentials().store()), trust.getTrustManagers(), null);
        try (Socket client = context.getSocketFactory().createSocket(connect(NodeSockets.MAGIC_TLS), null, 0, true)) {
            DataOutputStream out = new DataOutputStream(client.getOutputStream());
            out.writeInt(beginning.length);
            out.write(beginning);
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(received).isEmpty();
        byte[] request = {NodeMessage.VERSION + 1, 0, 0, 0, 1, 'a', 0, 0, 0, 1, 'b'};
        assertThatThrownBy(() -> Arrival.document(request)).hasMessageContaining("format 2");
    }

    @Test
    void connectionsEndWhenTheNodeCloses() throws Exception {
        try (Socket client = new Socket(HOST, port(nameOfB))) {
            client.getOutputStream().write(TLS_RECORD.getBytes(StandardCharsets.US_ASCII));
            try (Socket forwarded = pekko.accept()) {
                assertThat(forwarded.getInputStream().readNBytes(5)).asString().isEqualTo(TLS_RECORD);
                b.close();
                client.setSoTimeout((int) TimeUnit.SECONDS.toMillis(SECONDS));
                forwarded.setSoTimeout((int) TimeUnit.SECONDS.toMillis(SECONDS));
                assertThat(client.getInputStream().read()).isEqualTo(-1);
                assertThat(forwarded.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    /* Introduces itself as a node, sends a chunk, and waits until the other side closes the connection. */
    private static void talk(Socket socket) throws IOException {
        socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(SECONDS));
        byte[] name = new MessageWriter().number(NodeMessage.VERSION).text("10.0.0.1:7072").toBytes();
        try {
            socket.getOutputStream().write(new MessageWriter().bytes(name).text("stranger").toBytes());
            socket.getInputStream().readAllBytes();
        } catch (SocketException | SSLException e) {
            // It has closed it earlier.
        }
    }

    private Socket connect(int magic) throws IOException {
        Socket socket = new Socket(HOST, port(nameOfB));
        new DataOutputStream(socket.getOutputStream()).writeInt(magic);
        return socket;
    }

    @Test
    void anEncryptedNodeAcceptsOnlyThoseWithItsCredentials() throws Exception {
        try (Socket plain = connect(PLAIN)) {
            talk(plain);
        }
        // It trusts the certificate of the cluster, which is not secret, but has none of its own.
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(encryption.credentials().store());
        // The second one has the key of another cluster.
        for (KeyManager[] keys : new KeyManager[][] {null, Credentials.keys(Credentials.generate().store())}) {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trust.getTrustManagers(), null);
            try (Socket stranger = context.getSocketFactory().createSocket(connect(NodeSockets.MAGIC_TLS), null, 0,
                    true)) {
                talk(stranger);
            }
        }
        send("member");
        assertThat(received.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo(nameOfA + " member");
    }

    @Test
    void aNodeSendsNothingToOneWithOtherCredentials() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, HOST)) {
            loop.execute(() -> a.send(HOST.getHostAddress() + ":" + other.getLocalPort(), new byte[] {1}));
            try (Socket socket = other.accept()) {
                assertThat(new DataInputStream(socket.getInputStream()).readInt()).isEqualTo(NodeSockets.MAGIC_TLS);
                Socket encrypted = Credentials.generate().context().getSocketFactory().createSocket(socket, null, true);
                assertThatThrownBy(() -> encrypted.getInputStream().read()).isInstanceOf(IOException.class);
            }
        }
    }
}
