package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program in the process of the service edits documents with the typed API, but without a socket and a token. */
class EmbeddedClientTest {
    private static final int SECONDS = 60;

    private final List<String> failures = new CopyOnWriteArrayList<>();
    private ThalwegServer server;

    @BeforeEach
    void start() throws Exception {
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0));
        server = ThalwegServer.start(settings.withLimits(settings.limits().with(Limit.MAX_QUEUED, 100_000)
                .with(Limit.SLOW_READER_TIME, 200)).withMonitor(new ServerMonitor() {
                    @Override
                    public void failed(DocumentKey document, String what, Throwable cause) {
                        failures.add(what);
                    }
                }), new MemoryStore(), outcomes -> new MemoryJournal());
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    private ThalwegClient program(String name) {
        return ThalwegClient.at(server.access(DocumentAccess.writer("tinylicious", name)));
    }

    private ThalwegClient remote(String name) {
        return ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", name));
    }

    private static SharedDocument<SharedMap> open(ThalwegClient client) throws Exception {
        return client.open("stores").get(SECONDS, TimeUnit.SECONDS);
    }

    private static String value(SharedDocument<SharedMap> document, String key) {
        return document.<String>read(map -> String.valueOf(map.get(key)));
    }

    @Test
    void sharesADocumentWithRemoteClients() throws Exception {
        try (ThalwegClient importer = program("Importer"); ThalwegClient ada = remote("Ada")) {
            SharedDocument<SharedMap> inside = open(importer);
            SharedDocument<SharedMap> outside = open(ada);
            inside.edit(map -> map.set("ropes", JsonValue.of(12)));
            outside.edit(map -> map.set("pumps", JsonValue.of(4)));
            await().untilAsserted(() -> {
                assertThat(value(outside, "ropes")).isEqualTo("12");
                assertThat(value(inside, "pumps")).isEqualTo("4");
            });
            inside.edit(map -> map.delete("pumps"));
            assertThat(inside.undo()).isTrue();
            inside.synced().get(SECONDS, TimeUnit.SECONDS);
            await().untilAsserted(() -> assertThat(value(outside, "pumps")).isEqualTo("4"));
        }
    }

    @Test
    void usersOfOtherClientsSeeItsName() throws Exception {
        DocumentType<Container> type = DocumentType
                .of(ContainerSchema.builder().object("root", SharedMap.TYPE).build());
        try (ThalwegClient importer = program("Importer"); ThalwegClient ada = remote("Ada")) {
            SharedDocument<Container> inside = importer.open("stores", type).get(SECONDS, TimeUnit.SECONDS);
            Handle picture = inside.<Handle>ask((container, answer) -> container.uploadBlob(new byte[] {1, 2}, answer))
                    .get(SECONDS, TimeUnit.SECONDS);
            assertThat(inside.<byte[]>ask((container, answer) -> container.readBlob(picture, answer))
                    .get(SECONDS, TimeUnit.SECONDS)).containsExactly(1, 2);
            SharedDocument<Container> outside = ada.open("stores", type).get(SECONDS, TimeUnit.SECONDS);
            await().untilAsserted(() -> assertThat(outside.<List<String>>read(container -> container.audience()
                    .members().values().stream().map(client -> client.user().toJson()).toList()))
                    .anyMatch(user -> user.contains("\"name\":\"Importer\"")));
        }
    }

    @Test
    void itsPermissionsAreEnforced() throws Exception {
        try (ThalwegClient importer = program("Importer");
                ThalwegClient viewer = ThalwegClient.at(server.access(DocumentAccess.reader("tinylicious", "Viewer")));
                ThalwegClient stranger = ThalwegClient.at(server.access(DocumentAccess.writer("acme", "Importer")))) {
            assertThatThrownBy(() -> open(viewer)).hasMessageContaining("doc:write");
            SharedDocument<SharedMap> written = open(importer);
            written.edit(map -> map.set("ropes", JsonValue.of(12)));
            written.synced().get(SECONDS, TimeUnit.SECONDS);
            SharedDocument<SharedMap> viewed = open(viewer);
            await().until(() -> viewed.connectionState() == ConnectionState.CONNECTED);
            assertThat(value(viewed, "ropes")).isEqualTo("12");
            assertThatThrownBy(() -> viewed.edit(map -> map.set("ropes", JsonValue.of(13))))
                    .isInstanceOf(IllegalStateException.class);
            // A tenant has its own documents.
            assertThat(value(open(stranger), "ropes")).isEqualTo("null");
        }
        assertThatThrownBy(() -> new DocumentAccess("acme", JsonObject.EMPTY, Scopes.ALL)).hasMessageContaining("id");
        assertThatThrownBy(() -> new DocumentAccess("acme", JsonObject.of("id", JsonValue.of("a")), List.of()))
                .hasMessageContaining("doc:read");
    }

    @Test
    void aProgramThatDoesNotReadIsDisconnectedAndCatchesUp() throws Exception {
        try (ThalwegClient importer = program("Importer"); ThalwegClient ada = remote("Ada")) {
            SharedDocument<SharedMap> inside = open(importer);
            SharedDocument<SharedMap> outside = open(ada);
            CompletableFuture<Boolean> busy = new CompletableFuture<>();
            CompletableFuture<Boolean> started = new CompletableFuture<>();
            var blocked = CompletableFuture.runAsync(() -> inside.read(map -> started.complete(true) && busy.join()));
            started.get(SECONDS, TimeUnit.SECONDS);
            String text = "x".repeat(10_000);
            for (int i = 0; i < 50; i++) {
                String key = "k" + i;
                outside.edit(map -> map.set(key, JsonValue.of(text)));
            }
            // Other clients wait for a slow one, but not forever.
            outside.synced().get(SECONDS, TimeUnit.SECONDS);
            busy.complete(true);
            blocked.join();
            await().untilAsserted(() -> assertThat(inside.<Integer>read(SharedMap::size)).isEqualTo(50));
            inside.edit(map -> map.set("last", JsonValue.of(1)));
            await().untilAsserted(() -> assertThat(value(outside, "last")).isEqualTo("1"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProgramWhoseThreadHasEndedDisturbsNeitherOthersNorTheStop(boolean othersEdit) throws Exception {
        AtomicBoolean ended = new AtomicBoolean();
        try (ThalwegClient importer = ThalwegClient.at(platform -> server
                .access(DocumentAccess.writer("tinylicious", "Importer")).apply(rejecting(platform, ended)));
                ThalwegClient ada = remote("Ada")) {
            SharedDocument<SharedMap> inside = open(importer);
            inside.edit(map -> map.set("ropes", JsonValue.of(12)));
            inside.synced().get(SECONDS, TimeUnit.SECONDS);
            ended.set(true);
            if (othersEdit) {
                SharedDocument<SharedMap> outside = open(ada);
                outside.edit(map -> map.set("pumps", JsonValue.of(4)));
                outside.synced().get(SECONDS, TimeUnit.SECONDS);
            }
            server.close();
            assertThat(failures).isEmpty();
        }
    }

    /* Returns a platform whose timers behave like an executor that has been shut down, once `ended` is set. */
    private static Platform rejecting(Platform platform, AtomicBoolean ended) {
        return new Platform(new Timers() {
            @Override
            public double now() {
                return platform.timers().now();
            }

            @Override
            public Subscription schedule(double delayMillis, Runnable task) {
                if (ended.get()) {
                    throw new RejectedExecutionException("shut down");
                }
                return platform.timers().schedule(delayMillis, task);
            }
        }, platform.ids(), platform.sockets(), platform.http());
    }

    @Test
    void aDocumentOutlivesTheProgramThatOpenedItFirst() throws Exception {
        ThalwegClient importer = program("Importer");
        open(importer);
        try (ThalwegClient ada = remote("Ada"); ThalwegClient ben = remote("Ben")) {
            SharedDocument<SharedMap> hers = open(ada);
            importer.close();
            SharedDocument<SharedMap> his = open(ben);
            hers.edit(map -> map.set("ropes", JsonValue.of(12)));
            await().untilAsserted(() -> assertThat(value(his, "ropes")).isEqualTo("12"));
        }
    }
}
