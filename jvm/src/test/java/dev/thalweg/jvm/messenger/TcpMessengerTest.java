package dev.thalweg.jvm.messenger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.messenger.TcpMessenger.Secret;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.Topics;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TcpMessengerTest {
    /* Messages in transit are lost if a pause of a thread counts as silence. */
    private static final int SILENCE_MILLIS = 60_000;
    private static final TcpOptions OPTIONS = new TcpOptions(100_000, 1_000_000, SILENCE_MILLIS, 5, 50);
    private static final TcpOptions SHORT_SILENCE = new TcpOptions(100_000, 1_000_000, 600, 5, 50);
    private static final String SECRET = "sixteen bytes are enough";

    private final JvmPlatform platform = new JvmPlatform();
    private final Map<String, InetSocketAddress> addresses = new ConcurrentHashMap<>();
    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final List<String> refused = new CopyOnWriteArrayList<>();
    private final AtomicInteger connectionAttempts = new AtomicInteger();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
        platform.close();
    }

    private TcpMessenger open(String name, int port, String secret, TcpOptions options) throws IOException {
        TcpMessenger messenger = TcpMessenger.open(new TcpMessenger.Parameters(name,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), this::address,
                new Secret(secret.getBytes(StandardCharsets.UTF_8)), SocketFactory.getDefault(),
                ServerSocketFactory.getDefault(), options, platform.executor(),
                (node, what) -> refused.add(name + " of " + node + ": " + what)));
        open.add(messenger);
        addresses.put(name, new InetSocketAddress(InetAddress.getLoopbackAddress(), messenger.port()));
        messenger.listen((node, message) -> messages.add(name + "<" + node + " " + text(message)));
        return messenger;
    }

    private TcpMessenger open(String name) throws IOException {
        return open(name, 0, SECRET, OPTIONS);
    }

    private InetSocketAddress address(String node) {
        connectionAttempts.incrementAndGet();
        return addresses.get(node);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] message) {
        return message.length > 100 ? message.length + " bytes" : new String(message, StandardCharsets.UTF_8);
    }

    private void awaitMessages(String... lines) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(messages).contains(lines));
    }

    private void awaitReport(String line) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(
                () -> assertThat(refused).anySatisfy(each -> assertThat(each).contains(line)));
    }

    @Test
    void transfersMessagesInBothDirectionsAndToItself() throws Exception {
        TcpMessenger a = open("a");
        TcpMessenger b = open("b");
        for (int i = 0; i < 200; i++) {
            a.send("b", bytes("m" + i));
        }
        b.send("a", bytes("answer"));
        b.send("b", bytes("note"));
        b.send("a", new byte[100_000]);
        a.send("nobody", bytes("lost"));
        awaitMessages("b<a m0", "b<a m199", "a<b answer", "b<b note", "a<b 100000 bytes");
        assertThat(messages.stream().filter(line -> line.startsWith("b<a"))).hasSize(200).first().isEqualTo("b<a m0");
        assertThat(refused).isEmpty();
    }

    @Test
    void rejectsMessagesAboveTheLimit() throws Exception {
        TcpMessenger a = open("a");
        assertThatThrownBy(() -> a.send("b", new byte[100_001])).hasMessageContaining("100001");
        assertThatThrownBy(() -> a.send("b", new byte[0])).hasMessageContaining("1 to 100000");
        assertThatThrownBy(() -> new Secret(new byte[15])).hasMessageContaining("15");
        assertThatThrownBy(() -> open("x".repeat(256))).hasMessageContaining("256");
        assertThatThrownBy(() -> new TcpOptions(10, 9, 100, 1, 1)).hasMessageContaining("9");
    }

    @Test
    void reconnectsToARestartedNode() throws Exception {
        TcpMessenger a = open("a");
        int port = ChildProcess.freePort();
        TcpMessenger b = open("b", port, SECRET, OPTIONS);
        a.send("b", bytes("one"));
        awaitMessages("b<a one");
        int before = connectionAttempts.get();
        b.close();
        // Until the sender notices the end, it writes to the old connection.
        await().atMost(Duration.ofSeconds(30)).until(() -> {
            a.send("b", bytes("into the void"));
            return connectionAttempts.get() > before;
        });
        TcpMessenger again = open("b", port, SECRET, OPTIONS);
        a.send("b", bytes("two"));
        awaitMessages("b<a two");
        again.disconnect();
        // Messages in transit are lost; callers retransmit them.
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            a.send("b", bytes("three"));
            again.send("a", bytes("four"));
            assertThat(messages).contains("b<a three", "a<b four");
        });
    }

    @Test
    void itsPortIsFreeWhenItIsClosed() throws Exception {
        int port = ChildProcess.freePort();
        for (int i = 0; i < 50; i++) {
            try (TcpMessenger a = open("a", port, SECRET, OPTIONS);
                    Socket socket = new Socket(InetAddress.getLoopbackAddress(), a.port())) {
                // After its greeting, the messenger is waiting for the next connection.
                assertThat(socket.getInputStream().read()).isNotNegative();
            }
        }
    }

    @Test
    void rejectsAnotherSecretOnBothSides() throws Exception {
        open("a");
        TcpMessenger mallory = open("mallory", 0, "another secret of sixteen", OPTIONS);
        mallory.send("a", bytes("hello"));
        awaitReport("the nodes have different secrets");
        awaitReport("mallory of a: the node rejected the connection: the nodes have different secrets");
        assertThat(messages).isEmpty();
    }

    @Test
    void rejectsAnUnexpectedNode() throws Exception {
        TcpMessenger a = open("a");
        open("b");
        addresses.put("c", addresses.get("b"));
        a.send("c", bytes("for c alone"));
        awaitReport("node a expected node c, but this is b");
        awaitReport("a of c: the node rejected the connection: node a expected node c, but this is b");
        assertThat(messages).isEmpty();
    }

    @Test
    void closesTheConnectionOnLargeFrames() throws Exception {
        TcpMessenger wordy = open("wordy", 0, SECRET, new TcpOptions(200_000, 200_000, SILENCE_MILLIS, 5, 50));
        TcpMessenger b = open("b");
        wordy.send("b", new byte[100_001]);
        awaitReport("b of wordy: a message may have at most 100000 bytes, this one has 100001");
        awaitReport(
                "wordy of b: the node rejected the connection: a message may have at most 100000 bytes, this one has 100001");
        wordy.send("b", bytes("short"));
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            wordy.send("b", bytes("short"));
            assertThat(messages).contains("b<wordy short");
        });
        b.close();
    }

    @Test
    void rejectsOtherProtocols() throws Exception {
        TcpMessenger a = open("a", 0, SECRET, SHORT_SILENCE);
        for (byte[] said : List.of(new byte[0], bytes("GET / HTTP/1.1\r\nHost: a\r\n\r\n"), new byte[1000])) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), a.port())) {
                socket.setSoTimeout(30_000);
                socket.getOutputStream().write(said);
                // The messenger closes the connection, at the latest when no more data arrives.
                var unused = socket.getInputStream().readAllBytes();
            } catch (IOException e) {
                // Closed while the client was still sending.
            }
        }
        assertThat(messages).isEmpty();
        TcpMessenger b = open("b");
        // This node also closes a messenger's connection after a short silence.
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            b.send("a", bytes("still there"));
            assertThat(messages).contains("a<b still there");
        });
    }

    @Test
    void reportsPeersThatAreNoMessengers() throws Exception {
        TcpMessenger a = open("a");
        try (ServerSocket other = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            addresses.put("b", new InetSocketAddress(InetAddress.getLoopbackAddress(), other.getLocalPort()));
            a.send("b", bytes("hello"));
            try (Socket socket = other.accept()) {
                socket.getOutputStream().write(bytes("HTTP/1.1 400 Bad Request\r\n\r\n"));
                awaitReport("a of b: the peer is not a messenger of this version");
            }
            // A peer that knows the protocol but not the secret.
            try (Socket socket = other.accept()) {
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                out.writeInt(0x54574D31);
                out.write(new byte[16]);
                var unused = new DataInputStream(socket.getInputStream()).readNBytes(16 + 2 + 2 + 32);
                out.writeByte(Handshake.ACCEPTED);
                out.write(new byte[32]);
                awaitReport("a of b: the peer does not have the secret");
            }
        }
    }

    @Test
    void limitsTheQueueOfASlowNode() throws Exception {
        TcpMessenger a = open("a", 0, SECRET, new TcpOptions(100_000, 300_000, 600, 5, 50));
        CountDownLatch stuck = new CountDownLatch(1);
        JvmPlatform slow = new JvmPlatform();
        TcpMessenger b = TcpMessenger.open(new TcpMessenger.Parameters("b",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), addresses::get,
                new Secret(bytes(SECRET)), SocketFactory.getDefault(), ServerSocketFactory.getDefault(), OPTIONS,
                slow.executor(), (node, what) -> {
                }));
        addresses.put("b", new InetSocketAddress(InetAddress.getLoopbackAddress(), b.port()));
        List<String> late = new CopyOnWriteArrayList<>();
        b.listen((node, message) -> {
            try {
                stuck.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            late.add(text(message));
        });
        // More than the window, the queue and the socket buffers can hold.
        for (int i = 0; i < 1000; i++) {
            a.send("b", new byte[100_000]);
        }
        awaitReport("a of b: the queue exceeds the limit of 300000 bytes");
        stuck.countDown();
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            a.send("b", bytes("and now"));
            assertThat(late).contains("and now");
        });
        assertThat(late.size()).isLessThan(1000);
        b.close();
        slow.close();
    }

    @Test
    void reconnectsToASilentNode() throws Exception {
        TcpMessenger a = open("a", 0, SECRET, SHORT_SILENCE);
        try (ServerSocket mute = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            addresses.put("b", new InetSocketAddress(InetAddress.getLoopbackAddress(), mute.getLocalPort()));
            a.send("b", bytes("hello"));
            try (Socket first = mute.accept(); Socket second = mute.accept()) {
                assertThat(first.getPort()).isNotEqualTo(second.getPort());
            }
        }
    }

    @Test
    void topicsShareOneMessenger() throws Exception {
        TcpMessenger a = open("a");
        TcpMessenger b = open("b");
        List<String> received = new CopyOnWriteArrayList<>();
        Topics[] topics = {platform.call(() -> new Topics(a)).join(), platform.call(() -> new Topics(b)).join()};
        Messenger red = topics[0].topic("red");
        Messenger green = topics[0].topic("green");
        platform.run(() -> {
            topics[1].topic("red").listen((node, message) -> received.add("red " + node + " " + text(message)));
            topics[1].topic("green").listen((node, message) -> received.add("green " + node + " " + text(message)));
            topics[0].topic("blue").send("b", bytes("nobody listens"));
            red.send("b", bytes("1"));
            green.send("b", bytes(""));
            a.send("b", new byte[] {0, 1});
            a.send("b", new byte[] {9, 'r'});
            red.send("b", bytes("2"));
        }).join();
        await().atMost(Duration.ofSeconds(30)).untilAsserted(
                () -> assertThat(received).containsExactly("red a 1", "green a ", "red a 2"));
    }
}
