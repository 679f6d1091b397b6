package dev.thalweg.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.sync.SyncDocument;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.testkit.process.ContainerClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections continue when their tokens are renewed. */
class TokenRenewalTest {
    /* Tokens are valid for an hour; with this clock they expire after ten seconds. */
    private static final Duration BEHIND = Duration.ofSeconds(3600 - 10);

    private static ThalwegServer server;

    private final InsecureTokenProvider tokens = new InsecureTokenProvider("12345",
            JsonObject.builder().put("id", "ada").put("name", "Ada").build(), Scopes.ALL,
            () -> Instant.now().minus(BEHIND));

    @BeforeAll
    static void start() throws Exception {
        server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), new MemoryStore());
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @Tag("slow")
    @Test
    void onTheSameConnection() throws Exception {
        try (JvmPlatform machine = new JvmPlatform();
                ContainerClient client = new ContainerClient(machine::ask, () -> {}, ContainerClient
                        .services(machine.platform(), server.address(), tokens, ChannelTypes.of(SharedMap.TYPE)))) {
            Container container = client
                    .createContainer(ContainerSchema.builder().object("map", SharedMap.TYPE).build())
                    .get(20, TimeUnit.SECONDS);
            client.attach(container).get(20, TimeUnit.SECONDS);
            client.connected(container).get(20, TimeUnit.SECONDS);
            String connection = client.call(container::clientId).get();
            List<SyncSession.State> states = new CopyOnWriteArrayList<>();
            SyncSession<TextChange> session = session(machine, states);
            machine.run(session::start).get();
            await().atMost(Duration.ofSeconds(60)).until(() -> states.contains(SyncSession.State.ONLINE));

            Instant firstTokensAreOver = Instant.now().plusSeconds(11);
            await().atMost(Duration.ofSeconds(60)).until(() -> Instant.now().isAfter(firstTokensAreOver));

            client.run(() -> container.object("map", SharedMap.TYPE).set("k", JsonValue.of(1))).get();
            client.saved(container).get(20, TimeUnit.SECONDS);
            assertThat(client.call(container::clientId).get()).isEqualTo(connection);
            assertThat(states).containsOnlyOnce(SyncSession.State.ONLINE).last().isEqualTo(SyncSession.State.ONLINE);
        }
    }

    private SyncSession<TextChange> session(JvmPlatform machine, List<SyncSession.State> states) {
        return new SyncSession<>(machine.platform(), server.address(), tokens,
                new TokenProvider.Request("tinylicious", "notes", false), SyncDocument.of(new TextDocument("ada")),
                new EphemeralStore("ada"), SyncLimits.DEFAULT, new SyncSession.Listener<>() {
                    @Override
                    public void changed(TextChange change) {}

                    @Override
                    public void present(List<EphemeralChange> changes) {}

                    @Override
                    public void synced() {}

                    @Override
                    public void failed(Failure failure) {}

                    @Override
                    public void stateChanged(SyncSession.State state) {
                        states.add(state);
                    }
                });
    }
}
