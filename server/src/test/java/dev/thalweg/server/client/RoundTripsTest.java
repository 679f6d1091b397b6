package dev.thalweg.server.client;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Counts the round trips of opening a document at a real server. An answer belongs to the round trip after that of the
 * event which caused its request, and a new TCP connection takes one more.
 */
class RoundTripsTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("root", SharedMap.TYPE).build();
    private static final InsecureTokenProvider TOKENS = new InsecureTokenProvider("12345", "Ada");

    private final MemoryStore store = new MemoryStore();
    private final JvmPlatform machine = new JvmPlatform();
    private final CompletableFuture<Integer> connected = new CompletableFuture<>();
    private ThalwegServer server;
    private UnaryOperator<String> urls = UnaryOperator.identity();
    private boolean answersAfterLoading = true;
    /* The round trip of the event that is being handled. */
    private int trip;
    private int requests;
    private int sockets;
    private int closedSockets;
    private int loaded;

    @BeforeEach
    void start() throws Exception {
        server = ThalwegServer.start(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)), store,
                outcomes -> new MemoryJournal());
    }

    @AfterEach
    void stop() throws Exception {
        machine.close();
        server.close();
    }

    @Test
    void theContentsArriveAfterTwoAndEditsAreSentAfterThree() throws Exception {
        String id = document(3, 10);
        answersAfterLoading = false;

        Container container = open(id, SCHEMA);

        assertThat(loaded).isEqualTo(2);
        assertThat(get(machine.call(() -> container.object("root", SharedMap.TYPE).size()))).isEqualTo(3);
        assertThat(get(connected)).isEqualTo(3);
        assertThat(sockets).isEqualTo(1);
        assertThat(requests).isEqualTo(1);
    }

    @Test
    void aSmallSummaryIsUploadedWithOneRequest() throws Exception {
        String id = document(3, 10);

        get(machine.<SummaryReport>ask(outcome -> Container.summarize(services(), id, outcome)));

        assertThat(requests).as("loading and uploading").isEqualTo(2);
        Container container = open(id, SCHEMA);
        assertThat(get(machine.call(() -> container.object("root", SharedMap.TYPE).size()))).isEqualTo(3);
    }

    @Test
    void messagesThatDoNotFitIntoTheFirstResponseAreRequested() throws Exception {
        Container container = open(document(150, 10_000), SCHEMA);

        assertThat(loaded).isEqualTo(4);
        assertThat(get(machine.call(() -> container.object("root", SharedMap.TYPE).size()))).isEqualTo(150);
    }

    @Test
    void aServiceThatIgnoresTheRequestForContentsTakesFive() throws Exception {
        urls = url -> url.replace("&contents=1", "");

        Container container = open(document(3, 10), SCHEMA);

        assertThat(loaded).isEqualTo(5);
        assertThat(get(machine.call(() -> container.object("root", SharedMap.TYPE).size()))).isEqualTo(3);
        get(connected);
        assertThat(sockets).isEqualTo(1);
    }

    @Test
    void theSocketIsClosedIfTheDocumentCannotBeOpened() throws Exception {
        String id = document(1, 10);
        ContainerSchema other = ContainerSchema.builder().object("count", SharedCounter.TYPE).build();

        assertThatThrownBy(() -> open("missing", SCHEMA)).hasMessageContaining("no document missing");
        assertThatThrownBy(() -> open(id, other)).hasMessageContaining("no initial object count");

        assertThat(get(machine.call(() -> closedSockets))).isEqualTo(sockets).isEqualTo(2);
    }

    /** Creates a document with edits after its summary, and waits until its author has left. */
    private String document(int edits, int length) throws Exception {
        try (ThalwegClient author = ThalwegClient.at(server.address(), TOKENS)) {
            SharedDocument<Container> document = get(author.create(DocumentType.of(SCHEMA), container -> {}));
            String id = document.id();
            await().until(() -> document.connectionState() == ConnectionState.CONNECTED);
            for (int i = 0; i < edits; i++) {
                String key = "key " + i;
                document.edit(container -> {
                    container.object("root", SharedMap.TYPE).set(key, JsonValue.of("x".repeat(length)));
                });
                document.read(container -> {
                    container.flush();
                    return null;
                });
            }
            document.close();
            await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10))
                    .until(() -> store.page(new DocumentKey("tinylicious", id), 0, Integer.MAX_VALUE, 1000, 1 << 24)
                            .getLast().json().contains("\"type\":\"leave\""));
            return id;
        }
    }

    private ContainerServices services() {
        Platform real = machine.platform();
        Platform counted = new Platform(real.timers(), real.ids(), this::socket, this::send);
        return new ContainerServices(
                new SocketIoServiceFactory(counted, ServiceEndpoint.at(server.address(), "tinylicious"), TOKENS),
                real.timers(), real.ids(), ChannelTypes.of(SharedMap.TYPE), ContainerOptions.DEFAULT,
                ContainerServices.WRITER);
    }

    private Container open(String id, ContainerSchema schema) throws Exception {
        return get(machine.<Container>ask(
                outcome -> Container.load(services(), id, schema, Outcome.then(outcome, container -> {
                    loaded = trip;
                    container.subscribe(event -> {
                        if (event instanceof ContainerEvent.ConnectionChanged changed
                                && changed.state() == ConnectionState.CONNECTED) {
                            connected.complete(trip);
                        }
                    });
                    outcome.succeeded(container);
                }))));
    }

    private void send(Http.Request request, Outcome<Http.Response> outcome) {
        int answer = trip + (requests++ == 0 ? 2 : 1);
        if (loaded == 0 || answersAfterLoading) {
            machine.platform().http().send(
                    new Http.Request(request.method(), urls.apply(request.url()), request.headers(), request.body()),
                    Outcome.then(outcome, response -> {
                        trip = answer;
                        outcome.succeeded(response);
                    }));
        }
    }

    private TextSocket socket(String url, TextSocket.Listener listener) {
        sockets++;
        return new CountedSocket(url, listener);
    }

    private final class CountedSocket implements TextSocket, TextSocket.Listener {
        private final TextSocket socket;
        private final TextSocket.Listener listener;
        /* The server's first frame follows the response to the upgrade. */
        private int answer = trip + 2;

        CountedSocket(String url, TextSocket.Listener listener) {
            this.listener = listener;
            socket = machine.platform().sockets().open(url, this);
        }

        @Override
        public void send(String text) {
            answer = Math.max(answer, trip + 1);
            socket.send(text);
        }

        @Override
        public int buffered() {
            return socket.buffered();
        }

        @Override
        public void close() {
            closedSockets++;
            socket.close();
        }

        @Override
        public void opened() {
            listener.opened();
        }

        @Override
        public void received(String text) {
            trip = answer;
            listener.received(text);
        }

        @Override
        public void closed(int code, String reason) {
            listener.closed(code, reason);
        }
    }
}
