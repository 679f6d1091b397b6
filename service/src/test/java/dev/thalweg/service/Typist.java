package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.SyncSession;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A client of a local-first text that uses binary messages, or JSON and HTTP as released clients do. */
final class Typist implements SyncSession.Listener<TextChange>, AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(60);

    final TextDocument text;
    final SyncSession<TextChange> session;
    private final JvmPlatform jvm = new JvmPlatform();
    private final AtomicInteger requests = new AtomicInteger();
    private final boolean binary;

    private record TextOnly(TextSocket socket) implements TextSocket {
        @Override
        public void send(String message) {
            socket.send(message);
        }

        @Override
        public int buffered() {
            return socket.buffered();
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    /** Opens a text and waits until it has the service's events. */
    Typist(String agent, String address, String document, boolean binary) throws Exception {
        this.binary = binary;
        Platform real = jvm.platform();
        Platform platform = new Platform(real.timers(), real.ids(),
                binary ? real.sockets() : (url, listener) -> new TextOnly(real.sockets().open(url, listener)),
                (request, outcome) -> {
                    requests.incrementAndGet();
                    real.http().send(request, outcome);
                });
        String token = new InsecureTokenProvider("12345", agent).sign("tinylicious", document);
        text = new TextDocument(agent);
        session = new SyncSession<>(platform, address, () -> token, text, new EphemeralStore(agent), SyncLimits.DEFAULT,
                this);
        jvm.run(session::start).get(60, TimeUnit.SECONDS);
        await().atMost(LIMIT).until(() -> call(session::state) == SyncSession.State.ONLINE);
    }

    <T> T call(Callable<T> task) throws Exception {
        return jvm.call(task).get(60, TimeUnit.SECONDS);
    }

    void type(String letters) throws Exception {
        jvm.run(() -> {
            text.insert(text.length() / 2, letters);
            session.send();
        }).get(60, TimeUnit.SECONDS);
    }

    /** Lets all type at once, and checks that they get the same text in the way that they have asked for. */
    static void typeTogether(List<Typist> typists) throws Exception {
        for (int i = 0; i < 50; i++) {
            for (Typist typist : typists) {
                typist.type(typist.text.agent().substring(0, 1));
            }
        }
        Typist first = typists.getFirst();
        for (Typist typist : typists) {
            await().atMost(LIMIT).until(() -> typist.call(typist.session::acknowledgedEvents) == 50 * typists.size());
            assertThat(typist.<String>call(typist.text::text)).isEqualTo(first.call(first.text::text));
            assertThat(typist.requests.get() == 0).as("no HTTP requests").isEqualTo(typist.binary);
        }
    }

    @Override
    public void changed(TextChange changes) {}

    @Override
    public void present(List<EphemeralChange> changes) {}

    @Override
    public void synced() {}

    @Override
    public void failed(Failure failure) {}

    @Override
    public void close() {
        jvm.close();
    }
}
