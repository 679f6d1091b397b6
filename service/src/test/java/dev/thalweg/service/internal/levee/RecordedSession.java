package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.RawJson;
import dev.thalweg.testkit.schema.JsonType;
import dev.thalweg.testkit.schema.Mismatch;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends what recorded clients of Levee have sent, and compares the responses with the recorded ones. These are from a
 * server with which the clients work. Where it rejected something on purpose, the replay sends something that the
 * service rejects for the same reason.
 */
final class RecordedSession implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    /* More messages at once than the service permits. */
    private static final int BURST = 20_001;
    private static final int VALID = 600;

    private final LeveeService service;
    private final Names names = new Names();
    private final Comparison comparison = new Comparison(names);
    private final Map<String, JsonObject> tokens = new HashMap<>();
    private final Map<String, HttpResponse<String>> responses = new HashMap<>();
    private final Map<String, PhoenixClient> clients = new HashMap<>();
    /* Operations that clients have received, but which have not been compared. */
    private final Map<String, Deque<JsonObject>> operations = new HashMap<>();
    private int lost;

    /** @param session token of the user who logs in in some captures */
    RecordedSession(LeveeService service, String session) {
        this.service = service;
        names.put("<session token of alice>", session);
    }

    /**
     * Replays a capture.
     *
     * @param missed how many operations the recorded server did not send to one of its clients
     */
    void run(Capture capture, int missed) throws Exception {
        lost = missed;
        for (int i = 0; i < capture.lines().size(); i++) {
            Capture.Line line = capture.lines().get(i);
            try {
                if (line.source().equals("token")) {
                    tokens.put("<" + line.words()[0] + ">", line.object());
                } else if (line.ofSocket()) {
                    socket(capture, i, line);
                } else if (line.sent()) {
                    responses.put(line.source(), send(line, status(capture, i)));
                } else {
                    HttpResponse<String> response = responses.remove(line.source());
                    assertThat(response.statusCode()).as(response.body()).isEqualTo(
                            Integer.parseInt(line.words()[0]));
                    if (response.statusCode() < 300) {
                        comparison.compare("body", line.object().require("body"), JsonValue.parse(response.body()));
                    }
                }
            } catch (AssertionError | Exception e) {
                throw new AssertionError(capture.name() + " " + (i + 1) + ": " + line + "\n" + e.getMessage(), e);
            }
        }
        assertThat(lost).as("operations that the recorded server did not send").isZero();
        for (PhoenixClient client : clients.values()) {
            assertThat(client.mismatches()).isEmpty();
            client.close();
        }
        clients.clear();
        operations.clear();
    }

    // ---- requests

    private static int status(Capture capture, int index) {
        String source = capture.lines().get(index).source();
        return capture.lines().subList(index + 1, capture.lines().size()).stream()
                .filter(line -> line.source().equals(source)).mapToInt(line -> Integer.parseInt(line.words()[0]))
                .findFirst().orElseThrow();
    }

    private HttpResponse<String> send(Capture.Line line, int expected) throws Exception {
        JsonObject options = line.object();
        String path = names.translate(line.words()[1]);
        if (path.startsWith("/deltas/")) {
            path = renumbered(path);
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(service.address() + path.substring(1)));
        for (String header : List.of("authorization", "content-type")) {
            String value = options.object("headers").string(header);
            String token = value.replace("Bearer ", "");
            JsonObject claims = tokens.get(token);
            request.header(header, claims == null ? names.translate(value)
                    : "Bearer " + token(claims, expected == 401 ? -1 : VALID));
        }
        JsonValue body = options.get("body");
        return HTTP.send(request.method(line.words()[0], body == null ? BodyPublishers.noBody()
                : BodyPublishers.ofString(names.translate(body.toJson()))).build(), BodyHandlers.ofString());
    }

    private String renumbered(String path) {
        String[] parts = path.split("(?<==)", -1);
        StringBuilder result = new StringBuilder(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            String digits = parts[i].replaceAll("\\D.*", "");
            result.append(names.translate(Integer.parseInt(digits))).append(parts[i].substring(digits.length()));
        }
        return result.toString();
    }

    private String token(JsonObject claims, int seconds) throws Exception {
        return LeveeService.token(claims.string("tenantId"), names.translate(claims.string("documentId")),
                claims.array("scopes").strings(), seconds, LeveeService.KEY, claims.object("user"));
    }

    // ---- WebSockets

    private void socket(Capture capture, int index, Capture.Line line) throws Exception {
        String source = line.source();
        if (line.text().startsWith("GET ")) {
            clients.put(source, new PhoenixClient(service.address(), line.text().contains("vsn=2.0.0")
                    ? Serializer.JSON
                    : Serializer.MESSAGE_PACK, ""));
            operations.put(source, new ArrayDeque<>());
        } else if (line.text().startsWith("close")) {
            // A capture can begin with the end of a connection of the one before.
            if (clients.containsKey(source)) {
                clients.get(source).close();
            }
        } else if (line.message()) {
            PhoenixMessage message = PhoenixMessage.read(line.text(), JsonLimits.DEFAULT);
            if (line.sent()) {
                String expected = capture.responseAfter(index);
                submit(source, message, expected.isEmpty() ? null
                        : PhoenixMessage.read(expected, JsonLimits.DEFAULT));
            } else if (message.event().equals("op")) {
                for (JsonValue each : ((JsonObject) message.payload().value()).array("op").values()) {
                    receive(source, (JsonObject) each);
                }
            } else {
                PhoenixMessage received = clients.get(source).message(message.event());
                if (message.ref() != null) {
                    assertThat(received.ref()).isEqualTo(message.ref());
                }
                JsonObject payload = (JsonObject) message.payload().value();
                if (message.event().equals("summaryAck")) {
                    comparison.message(payload, (JsonObject) received.payload().value());
                } else {
                    comparison.compare(message.event(), payload, received.payload().value());
                }
            }
        }
    }

    private void submit(String source, PhoenixMessage message, PhoenixMessage expected) throws Exception {
        PhoenixClient client = clients.get(source);
        JsonObject payload = (JsonObject) JsonValue.parse(names.translate(message.payload().text()));
        if (message.event().equals("connect_document")) {
            assertThat(Mismatch.of(payload, JsonType.ref("LeveeConnectRequest"))).isEmpty();
            JsonObject claims = tokens.get(((JsonObject) message.payload().value()).string("token"));
            boolean refused = expected != null && expected.event().equals("connect_document_error");
            payload = payload.with("token", JsonValue.of(token(refused ? claims.with("scopes", JsonArray.EMPTY)
                    : claims, VALID)));
        }
        String nack = expected != null && expected.event().equals("nack")
                && payload.has("messageBatches") ? code(expected) : "";
        if (message.event().equals("submitOp") && payload.has("messageBatches")) {
            payload = payload.with("messageBatches", batches(payload.array("messageBatches"), nack));
        }
        client.send(new PhoenixMessage(message.joinRef(), message.ref(), names.translate(message.topic()),
                message.event(), RawJson.of(payload)));
        if (message.event().equals("submitOp") && nack.isEmpty() && payload.has("messageBatches")) {
            // Those of other clients must be sequenced after it.
            awaitOwn(client, payload);
        }
    }

    private static String code(PhoenixMessage nack) throws Exception {
        return ((JsonObject) nack.payload().value()).object("content").require("code").toJson();
    }

    private JsonArray batches(JsonArray recorded, String nack) throws Exception {
        List<JsonValue> batches = new ArrayList<>();
        for (JsonValue batch : recorded.values()) {
            List<JsonValue> messages = new ArrayList<>();
            for (JsonValue each : ((JsonArray) batch).values()) {
                JsonObject message = (JsonObject) each;
                int reference = names.translate((int) message.number("referenceSequenceNumber"));
                message = message.with("referenceSequenceNumber", JsonValue.of(nack.equals("400") ? 1_000_000
                        : reference));
                messages.add(nack.equals("403") ? message.with("type", JsonValue.of("summarize")).with("contents",
                        JsonValue.of("{\"handle\":\"a\",\"head\":\"b\",\"message\":\"c\",\"parents\":[]}")) : message);
            }
            while (nack.equals("429") && messages.size() < BURST) {
                messages.add(JsonObject.builder().put("type", "noop").put("referenceSequenceNumber", -1)
                        .put("clientSequenceNumber", messages.size() + 1).build());
            }
            batches.add(new JsonArray(messages));
        }
        return new JsonArray(batches);
    }

    private static void awaitOwn(PhoenixClient client, JsonObject payload) throws Exception {
        String clientId = payload.string("clientId");
        int last = 0;
        for (JsonValue batch : payload.array("messageBatches").values()) {
            for (JsonValue message : ((JsonArray) batch).values()) {
                last = ((JsonObject) message).string("type").equals("noop") ? last
                        : (int) ((JsonObject) message).number("clientSequenceNumber");
            }
        }
        if (last > 0) {
            String own = "\"clientId\":\"" + clientId + "\"";
            String number = "\"clientSequenceNumber\":" + last + ",";
            client.await(message -> message.event().equals("op") && message.payload().text().contains(own)
                    && message.payload().text().contains(number));
        }
    }

    /* The service replaces noops by others, at other times. */
    private void receive(String source, JsonObject recorded) throws Exception {
        if (recorded.string("type").equals("noop")) {
            return;
        }
        Deque<JsonObject> received = operations.get(source);
        JsonObject actual = null;
        while (actual == null) {
            while (received.isEmpty()) {
                for (JsonValue each : ((JsonObject) clients.get(source).next("op")).array("op").values()) {
                    received.add((JsonObject) each);
                }
            }
            JsonObject next = received.remove();
            int number = (int) recorded.number("sequenceNumber");
            if (next.string("type").equals("noop")) {
                continue;
            }
            if (lost > 0 && names.knows(number - 1) && next.number("sequenceNumber") == names.translate(number - 1)) {
                lost--;
                continue;
            }
            actual = next;
        }
        names.put((int) recorded.number("sequenceNumber"), (int) actual.number("sequenceNumber"));
        comparison.message(recorded, actual);
    }

    @Override
    public void close() {
        clients.values().forEach(PhoenixClient::close);
    }
}
