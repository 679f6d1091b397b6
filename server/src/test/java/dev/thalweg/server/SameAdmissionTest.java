package dev.thalweg.server;

import static dev.thalweg.server.ReplicaService.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.container.Container;
import dev.thalweg.container.internal.format.Rebasing;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.RawJson;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.loopback.internal.LoopbackOptions;
import dev.thalweg.loopback.internal.LoopbackService;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.rules.EditRule;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.internal.session.RuleCheck;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.testkit.process.ContainerClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The server and the service in memory give the same responses to the same batches. */
class SameAdmissionTest {
    private static final int MAX_BYTES = 1_000_000;
    private static final int MAX_BATCH = 3000;
    private static final String STORED = "stored";
    private static final JsonObject USER = JsonObject.of("id", JsonValue.of("ada"));
    private static final EditRule<SharedMap> RULE = EditRule
            .of(DocumentType.of(parts -> parts.object("map", SharedMap.TYPE)), any -> true, edit -> {});

    private static ReplicaService real;
    private static Service server;
    private static Service memory;

    @BeforeAll
    static void start() throws Exception {
        real = new ReplicaService(ResourceLimits.DEFAULT.with(Limit.MAX_BATCH, MAX_BATCH));
        Replicas replicas = real.server.started().replicas();
        replicas.maxBytes(MAX_BYTES);
        RuleCheck.install(Rules.NONE.and(RULE), replicas, real);
        server = new Service(real.server.started().access(DocumentAccess.writer(TestServer.TENANT, "ada"))::apply);
        memory = new Service(platform -> {
            LoopbackService service = LoopbackService.automatic(platform.timers(), platform.ids(),
                    LoopbackOptions.DEFAULT);
            service.limit(MAX_BYTES, MAX_BATCH);
            service.rule(RULE);
            return service.link(USER, Scopes.ALL);
        });
    }

    @AfterAll
    static void stop() throws Exception {
        server.containers.close();
        memory.containers.close();
        real.close();
    }

    @Test
    void anAttachmentNeedsItsBytes() {
        String blob = GitBlob.of("never uploaded").id();
        assertThat(response(service -> service.attach(service.create(), blob, List.of())))
                .startsWith("403").contains("lacks the bytes");
        assertThat(response(service -> service.attach(service.create(), blob, List.of(Rebasing.SCOPE))))
                .startsWith("429").contains("lacks the bytes");
    }

    @Test
    void anUploadBelongsToOneDocument() {
        List<String> responses = both(service -> {
            String id = service.create();
            String blob = service.upload(id, "photo");
            return List.of(service.attach(id, blob, List.of()), service.attach(service.create(), blob, List.of()));
        });
        assertThat(responses.getFirst()).isEqualTo(STORED);
        assertThat(responses.getLast()).contains("lacks the bytes");
    }

    @Test
    void aDocumentCannotGrowBeyondTheLimit() {
        List<String> responses = both(service -> {
            String id = service.create();
            return List.of("a", "b", "c", "d", "e").stream()
                    .map(key -> service.edit(id, set(key, '"' + "x".repeat(110_000) + '"'))).toList();
        });
        assertThat(responses.subList(0, 4)).containsOnly(STORED);
        assertThat(responses.getLast()).startsWith("403").contains("The document would be too large");
    }

    @Test
    void anEditMustBeSmallEnoughToBeChecked() {
        assertThat(response(service -> service.edit(service.create(), set("a", "[" + "[],".repeat(100_000) + "[]]"))))
                .startsWith("403").contains("too large to be checked");
    }

    @Test
    void theChunksOfABatchHaveALimit() {
        assertThat(response(service -> service.edit(service.create(), chunk(1), chunk(2))))
                .startsWith("403").contains("the limit is " + MAX_BATCH);
    }

    @Test
    void aMalformedEditIsRejected() {
        assertThat(response(service -> service.edit(service.create(), ReplicaService.edit("missing", "{}"))))
                .startsWith("403").contains("malformed");
    }

    private static String response(Function<Service, String> script) {
        return both(script);
    }

    private static <T> T both(Function<Service, T> script) {
        T expected = script.apply(server);
        assertThat(script.apply(memory)).as("the response in memory").isEqualTo(expected);
        return expected;
    }

    private static String chunk(int number) {
        return JsonObject.of("type", JsonValue.of("chunkedOp"), "contents", JsonObject.builder().put("chunkId", number)
                .put("totalChunks", 9).put("contents", "x".repeat(2000)).build()).toJson();
    }

    private static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(60, TimeUnit.SECONDS).join();
    }

    /** Either service, through the interfaces that clients use. */
    private static final class Service {
        final ContainerClient containers;
        private final ServiceFactory documents;

        Service(Function<Platform, ServiceFactory> factory) {
            JvmPlatform machine = new JvmPlatform();
            documents = factory.apply(machine.platform());
            containers = new ContainerClient(machine::ask, machine::close,
                    ContainerClient.services(machine.platform(), documents, Replicas.TYPES));
        }

        String create() {
            Container container = await(containers.createContainer(ReplicaService.SCHEMA));
            String id = await(containers.attach(container));
            await(containers.run(container::dispose));
            return id;
        }

        String upload(String id, String content) {
            CompletableFuture<String> blob = new CompletableFuture<>();
            await(containers.run(() -> documents.open(id).createBlob(Utf8.encode(content), new Outcome<>() {
                @Override
                public void succeeded(String value) {
                    blob.complete(value);
                }

                @Override
                public void failed(Failure failure) {
                    blob.completeExceptionally(new AssertionError(failure));
                }
            })));
            return await(blob);
        }

        String attach(String id, String blob, List<String> declared) {
            return send(id, declared, JsonObject.builder().put("localId", "photo").put("blobId", blob).build(),
                    "{\"type\":\"blobAttach\"}");
        }

        String edit(String id, String... contents) {
            return send(id, List.of(), JsonObject.EMPTY, contents);
        }

        /* Sends a batch on a new connection, and returns STORED or the code and the text of the nack. */
        private String send(String id, List<String> declared, JsonObject metadata, String... contents) {
            List<DocumentMessage> batch = new ArrayList<>();
            for (String each : contents) {
                batch.add(new DocumentMessage(batch.size() + 1, -1, MessageType.OP,
                        new RawJson(JsonValue.of(each).toJson()), new RawJson(metadata.toJson()), null));
            }
            Client client = new Client(ConnectionMode.WRITE, true, null, null, USER, declared);
            Responses responses = new Responses();
            DeltaConnection connection = await(containers.call(() -> documents.open(id)
                    .connect(new ConnectionRequest(client, ConnectionMode.WRITE, false), responses)));
            await(responses.joined);
            await(containers.run(() -> connection.submit(batch)));
            String response = await(responses.first);
            await(containers.run(connection::close));
            return response;
        }
    }

    private static final class Responses implements DeltaListener {
        final CompletableFuture<Boolean> joined = new CompletableFuture<>();
        final CompletableFuture<String> first = new CompletableFuture<>();
        private @Nullable String clientId;

        @Override
        public void connected(Connected connected) {
            clientId = connected.clientId();
            joined.complete(true);
        }

        @Override
        public void operations(List<SequencedMessage> messages) {
            if (messages.stream().anyMatch(each -> clientId != null && clientId.equals(each.clientId()))) {
                first.complete(STORED);
            }
        }

        @Override
        public void nacked(List<Nack> nacks) {
            first.complete(nacks.getFirst().code() + " " + nacks.getFirst().message());
        }

        @Override
        public void signalled(Signal signal) {}

        @Override
        public void disconnected(Failure failure) {
            joined.completeExceptionally(new AssertionError(failure));
            first.completeExceptionally(new AssertionError(failure));
        }
    }
}
