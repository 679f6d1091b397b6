package dev.thalweg.service;

import static org.awaitility.Awaitility.await;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.sync.internal.Relay;
import dev.thalweg.testkit.async.SocketListener;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A client of the relay for peers. */
final class RelayProbe {
    private final StringBuffer received = new StringBuffer();
    private final String id;
    private final WebSocket socket;

    private RelayProbe(HttpClient http, int port, String document) throws Exception {
        String secret = "secret" + port;
        id = Relay.peerOf(secret);
        socket = http.newWebSocketBuilder().buildAsync(URI.create("ws://127.0.0.1:" + port + "/ws?peer_id=" + id),
                new SocketListener(received::append)).get(60, TimeUnit.SECONDS);
        send(HubMessages
                .join(new InsecureTokenProvider("12345", "Ada").sign("tinylicious", document), DocumentKind.TEXT)
                .with("relay", JsonValue.of(secret)));
        expect("\"peers\"");
    }

    /** Connects a peer to each port, and checks that each one's signal reaches the next. */
    static void assertSignalsArrive(List<Integer> ports, String document) throws Exception {
        HttpClient http = HttpClient.newHttpClient();
        try {
            List<RelayProbe> peers = new ArrayList<>();
            for (int port : ports) {
                peers.add(new RelayProbe(http, port, document));
            }
            for (int i = 0; i < peers.size(); i++) {
                RelayProbe next = peers.get((i + 1) % peers.size());
                peers.get(i).send(
                        JsonObject.builder().put("type", "signal").put("to", next.id).put("data", "offer").build());
                next.expect("\"from\":\"" + peers.get(i).id + "\"");
            }
        } finally {
            http.shutdownNow();
        }
    }

    private void send(JsonObject message) throws Exception {
        socket.sendText(message.toJson(), true).get(60, TimeUnit.SECONDS);
    }

    private void expect(String part) {
        await().atMost(Duration.ofSeconds(90)).until(received::toString, text -> text.contains(part));
    }
}
