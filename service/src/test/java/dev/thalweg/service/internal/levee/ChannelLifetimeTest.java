package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.RawJson;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.internal.TokenSigner;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the service ends a channel, or its place in the quorum. */
class ChannelLifetimeTest {
    private static final String KEY = "12345";

    private ThalwegServer server;

    @BeforeEach
    void start() throws Exception {
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0));
        server = ThalwegServer.start(
                Levee.addTo(settings.withLimits(
                        settings.limits().with(Limit.WRITER_IDLE_TIME, 500).with(Limit.REQUEST_MEMORY, 4_000_000))),
                new MemoryStore(), outcomes -> new MemoryJournal());
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    private PhoenixClient open(String document) throws Exception {
        try (ThalwegClient creator = ThalwegClient.at(server.address(), new InsecureTokenProvider(KEY, "Ada"))) {
            creator.open(document).get(60, TimeUnit.SECONDS).close();
        }
        return new PhoenixClient(server.address(), Serializer.JSON, "document:tinylicious:" + document);
    }

    /* Returns the id of the client. */
    private static String connect(PhoenixClient client, String document) throws Exception {
        double now = System.currentTimeMillis() / 1000.0;
        String token = TokenSigner.sign(new TokenClaims(document, "tinylicious", LeveeService.SCOPES,
                JsonObject.of("id", JsonValue.of("ada")), now, now + 3600), KEY.getBytes(StandardCharsets.UTF_8));
        client.push("connect_document", """
                {"tenantId":"tinylicious","id":"%s","token":"%s","mode":"write","versions":["^0.1.0"],"client":
                {"user":{"id":"ada"},"mode":"write","details":{"capabilities":{"interactive":true}},"permission":[],
                "scopes":[]}}""".formatted(document, token));
        return ((JsonObject) client.next("connect_document_success")).string("clientId");
    }

    private static void propose(PhoenixClient client, String clientId) {
        client.push("submitOp", """
                {"clientId":"%s","messageBatches":[[{"clientSequenceNumber":1,"referenceSequenceNumber":-1,
                "type":"propose","contents":{"key":"day","value":1}}]]}""".formatted(clientId));
    }

    @Test
    void aLateLeaveDoesNotCloseANewerJoin() throws Exception {
        try (PhoenixClient client = open("plan")) {
            String earlier = client.push("phx_join", "{}");
            client.push("phx_join", "{}");
            client.send(new PhoenixMessage(earlier, "9", "document:tinylicious:plan", "phx_leave", new RawJson("{}")));
            assertThat(connect(client, "plan")).isNotEmpty();
        }
    }

    @Test
    void aMessageWithTooManyValuesClosesTheSocket() throws Exception {
        for (Serializer serializer : Serializer.values()) {
            try (PhoenixClient client = new PhoenixClient(server.address(), serializer, "document:tinylicious:plan")) {
                client.push("phx_join", "[" + "[7],".repeat(60_000) + "0]");
                assertThatThrownBy(() -> client.next("phx_reply")).hasMessageContaining("too many values");
            }
        }
    }

    @Test
    void theValuesInsideASignalCount() throws Exception {
        try (PhoenixClient client = open("plan")) {
            client.push("phx_join", "{}");
            String signal = "{\"clientId\":\"" + connect(client, "plan") + "\",\"contentBatches\":[\"%s\"]}";
            client.push("submitSignal", signal.formatted("\\u007b\\\"content\\\":[" + "[7],".repeat(60_000) + "0]}"));
            assertThatThrownBy(() -> client.next("never")).hasMessageContaining("too many values");
        }
    }

    @Test
    void onlyAWriterThatIsBehindLeavesTheQuorum() throws Exception {
        try (PhoenixClient quiet = open("quiet")) {
            quiet.push("phx_join", "{}");
            String worker = connect(quiet, "quiet");
            // Each takes longer than the idle time.
            for (String document : new String[] {"first", "second"}) {
                try (PhoenixClient behind = open(document)) {
                    behind.push("phx_join", "{}");
                    String id = connect(behind, document);
                    propose(behind, id);
                    behind.await(message -> message.event().equals("op") && message.payload().text().contains(id)
                            && message.payload().text().contains("\"type\":\"leave\""));
                }
            }
            propose(quiet, worker);
            assertThat(quiet.await(message -> message.payload().text().contains("\"propose\"")).event())
                    .isEqualTo("op");
        }
    }
}
