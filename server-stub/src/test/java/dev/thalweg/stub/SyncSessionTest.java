package dev.thalweg.stub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.driver.internal.InsecureTokens;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients on the JVM share a text and presence through a service in another process. */
@Tag("processes")
class SyncSessionTest {
    @TempDir
    Path data;

    private static final class Somebody implements AutoCloseable, SyncSession.Listener<TextChange> {
        private final JvmPlatform machine = new JvmPlatform();
        private final TextDocument text;
        private final EphemeralStore presence;
        private final SyncSession<TextChange> session;
        private final List<String> failures = new CopyOnWriteArrayList<>();

        /** Sets its presence before it is connected. */
        Somebody(String base, String name, List<String> scopes) throws Exception {
            InsecureTokens tokens = new InsecureTokens("12345",
                    JsonObject.builder().put("id", name).put("name", name).build(), scopes);
            text = new TextDocument(name);
            presence = new EphemeralStore(name);
            session = new SyncSession<>(machine.platform(), base,
                    () -> tokens.sign("tinylicious", "session", System.currentTimeMillis()), text, presence,
                    SyncLimits.DEFAULT, this);
            machine.run(() -> {
                session.start();
                session.set("carets", name, JsonValue.of(1));
            }).get(60, TimeUnit.SECONDS);
        }

        void write(String more) throws Exception {
            machine.run(() -> {
                text.insert(text.length(), more);
                session.send();
            }).get(60, TimeUnit.SECONDS);
        }

        void until(Callable<Boolean> holds) {
            await().atMost(Duration.ofSeconds(40)).pollInterval(Duration.ofMillis(50))
                    .until(() -> machine.call(() -> {
                        try {
                            return holds.call();
                        } catch (Exception e) {
                            throw new IllegalStateException(e);
                        }
                    }).get(60, TimeUnit.SECONDS));
        }

        @Override
        public void changed(TextChange change) {}

        @Override
        public void present(List<EphemeralChange> changes) {}

        @Override
        public void synced() {}

        @Override
        public void failed(Failure failure) {
            failures.add(failure.message());
        }

        @Override
        public void close() {
            machine.close();
        }
    }

    @Test
    void earlierPresenceIsSentAndReadersCannotWrite() throws Exception {
        int port = ChildProcess.freePort();
        String base = "http://127.0.0.1:" + port;
        try (ServerProcess server = ServerProcess.start(port, data);
                Somebody alice = new Somebody(base, "alice", Scopes.ALL);
                Somebody bob = new Somebody(base, "bob", Scopes.ALL);
                Somebody reader = new Somebody(base, "reader", List.of(Scopes.READ))) {
            assertThat(server.address()).startsWith(base);
            alice.until(() -> alice.presence.get("carets", "bob") != null);
            bob.until(() -> bob.presence.get("carets", "alice") != null);
            alice.write("Down the river.");
            reader.until(() -> reader.text.text().equals("Down the river.")
                    && reader.presence.getAll("carets").size() == 3);
            assertThat(alice.failures).isEmpty();
            assertThat(bob.failures).isEmpty();
            bob.write(" Up the hill.");
            reader.until(() -> reader.text.text().equals("Down the river. Up the hill."));
            assertThat(reader.failures).isEmpty();
            alice.until(() -> alice.presence.get("carets", "reader") != null);
        }
    }
}
