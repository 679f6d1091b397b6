package dev.thalweg.jvm.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.jvm.EchoServer;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.SocketRecorder;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JvmSocketTest {
    private final JvmPlatform machine = new JvmPlatform();
    private final SocketRecorder recorder = new SocketRecorder();

    @AfterEach
    void close() {
        machine.close();
    }

    @Test
    void transfersMessagesInOrderOnOneThread() throws IOException {
        try (EchoServer server = new EchoServer((frame, peer) -> {
            if (frame.opcode() == EchoServer.TEXT) {
                peer.text(frame.text());
            }
        })) {
            int count = 5_000;
            TextSocket socket = open(server.url());
            machine.run(() -> {
                for (int i = 0; i < count; i++) {
                    socket.send("é" + i);
                }
            }).join();
            await().until(() -> recorder.events.size() == count + 1);
            assertThat(recorder.events.get(0)).isEqualTo("opened");
            for (int i = 0; i < count; i++) {
                assertThat(recorder.events.get(i + 1)).isEqualTo("received é" + i);
            }
            assertThat(recorder.threads).singleElement().asString().startsWith("thalweg-");
            assertThat(machine.call(socket::buffered).join()).isZero();
        }
    }

    @Test
    void reassemblesFragmentedMessages() throws IOException {
        String text = "grüße 😀 ".repeat(20_000);
        try (EchoServer server = new EchoServer((frame, peer) -> {
            if (frame.opcode() == EchoServer.TEXT) {
                peer.parts(text, 1_001);
                peer.send(true, EchoServer.PING, new byte[] {1});
                peer.parts("short", 2);
            }
        })) {
            TextSocket socket = open(server.url());
            machine.run(() -> socket.send("go")).join();
            await().until(() -> recorder.events.size() == 3);
            assertThat(recorder.events).containsExactly("opened", "received " + text, "received short");
            await().until(() -> server.received.stream().anyMatch(frame -> frame.opcode() == EchoServer.PONG));
        }
    }

    @Test
    void closeDeliversPendingMessagesAndNotifiesOnce() throws IOException {
        try (EchoServer server = new EchoServer((frame, peer) -> {
            if (frame.opcode() == EchoServer.CLOSE) {
                peer.send(true, EchoServer.CLOSE, frame.payload());
            }
        })) {
            TextSocket socket = open(server.url());
            machine.run(() -> {
                socket.send("x".repeat(200_000));
                socket.send("41");
                socket.close();
                socket.close();
                socket.send("too late");
            }).join();
            await().until(() -> server.received.stream().anyMatch(frame -> frame.opcode() == EchoServer.CLOSE));
            int frames = server.received.size();
            assertThat(server.received.subList(0, frames - 2)).extracting(frame -> frame.payload().length)
                    .satisfies(lengths -> assertThat(lengths.stream().mapToInt(it -> it).sum()).isEqualTo(200_000));
            assertThat(server.received.get(frames - 2).text()).isEqualTo("41");
            assertThat(server.received.get(frames - 1).opcode()).isEqualTo(EchoServer.CLOSE);
            await().until(() -> recorder.events.size() >= 2);
            machine.close();
            assertThat(recorder.events.stream().filter(it -> it.startsWith("closed")))
                    .containsExactly("closed 1000 closed by this client");
        }
    }

    @Test
    void reportsCodeAndReasonOfAServerClose() throws IOException {
        try (EchoServer server = new EchoServer((frame, peer) -> {
            byte[] reason = "  too slow".getBytes(StandardCharsets.UTF_8);
            reason[0] = (byte) (4001 >> 8);
            reason[1] = (byte) 4001;
            peer.send(true, EchoServer.CLOSE, reason);
        })) {
            TextSocket socket = open(server.url());
            machine.run(() -> socket.send("hello")).join();
            await().until(() -> recorder.events.contains("closed 4001 too slow"));
            machine.run(() -> socket.send("after")).join();
            assertThat(machine.call(socket::buffered).join()).isZero();
        }
    }

    @Test
    void reportsALostConnectionOnce() throws IOException {
        try (EchoServer server = new EchoServer((frame, peer) -> peer.cut())) {
            TextSocket socket = open(server.url());
            machine.run(() -> socket.send("hello")).join();
            await().until(() -> recorder.events.size() == 2);
            machine.run(socket::close).join();
            assertThat(recorder.events).hasSize(2).last().asString().startsWith("closed 1006 ");
        }
    }

    @Test
    void closesOnBinaryMessages() throws IOException {
        try (EchoServer server = new EchoServer(
                (frame, peer) -> peer.send(true, EchoServer.BINARY, new byte[] {1, 2}))) {
            TextSocket socket = open(server.url());
            machine.run(() -> socket.send("hello")).join();
            await().until(() -> recorder.events.size() == 2);
            assertThat(recorder.events.get(1)).startsWith("closed 1003 ");
        }
    }

    @Test
    void carriesNoBytesForAListenerThatAcceptsOnlyText() throws IOException {
        try (EchoServer server = new EchoServer((frame, peer) -> {})) {
            TextSocket socket = open(server.url());
            await().until(() -> recorder.events.contains("opened"));
            assertThat(machine.call(socket::carriesBytes).join()).isFalse();
        }
    }

    @Test
    void reportsAnUnreachableServer() throws IOException {
        int port = ChildProcess.freePort();
        for (String url : List.of("ws://127.0.0.1:" + port + "/", "not a url", "http://127.0.0.1/")) {
            SocketRecorder one = new SocketRecorder();
            machine.run(() -> machine.platform().sockets().open(url, one)).join();
            await().until(() -> one.events.size() == 1);
            assertThat(one.events.get(0)).startsWith("closed 1006 could not connect: ");
        }
    }

    @Test
    void notifiesOnlyAfterOpenReturnsAndQueuesMessages() throws IOException {
        try (EchoServer server = new EchoServer((frame, peer) -> peer.text(frame.text()))) {
            machine.run(() -> {
                TextSocket socket = machine.platform().sockets().open(server.url(), recorder);
                assertThat(recorder.events).isEmpty();
                socket.send("early");
                assertThat(socket.buffered()).isEqualTo(5);
            }).join();
            await().until(() -> recorder.events.equals(List.of("opened", "received early")));
        }
    }

    @Test
    void countsBufferedCharacters() throws IOException {
        CountDownLatch go = new CountDownLatch(1);
        try (EchoServer server = new EchoServer((frame, peer) -> {
            try {
                go.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        })) {
            TextSocket socket = open(server.url());
            int buffered = machine.call(() -> {
                for (int i = 0; i < 40; i++) {
                    socket.send("x".repeat(1_000_000));
                }
                return socket.buffered();
            }).join();
            assertThat(buffered).isBetween(1_000_000, 40_000_000);
            go.countDown();
            await().until(() -> machine.call(socket::buffered).join() == 0);
        }
    }

    @Test
    void closingThePlatformClosesSockets() throws IOException {
        try (EchoServer server = new EchoServer((frame, peer) -> {
        })) {
            TextSocket socket = open(server.url());
            machine.run(() -> socket.send("41"));
            machine.close();
            await().until(() -> server.received.size() == 2);
            assertThat(server.received.get(1).opcode()).isEqualTo(EchoServer.CLOSE);
            machine.close();
            assertThat(machine.run(() -> {
            }).isCancelled()).isTrue();
        }
    }

    private TextSocket open(String url) {
        TextSocket socket = machine.call(() -> machine.platform().sockets().open(url, recorder)).join();
        await().until(() -> recorder.events.contains("opened"));
        return socket;
    }
}
