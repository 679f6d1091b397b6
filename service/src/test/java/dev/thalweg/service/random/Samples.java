package dev.thalweg.service.random;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.sync.internal.Relay;
import dev.thalweg.sync.internal.SyncJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Valid requests and frames for all endpoints of the service. Add those of new endpoints here. */
final class Samples {
    static final String TENANT = "acme";
    static final String KEY = "a-key-for-random-input";
    static final String ADMINISTRATOR = "administrator-key-with-32-letters";
    static final String DOCUMENT = "random";

    private static final String SUMMARY = """
            "sequenceNumber":0,"values":[],"summary":{"type":"tree","entries":[{"path":"note","type":"blob",\
            "value":{"type":"blob","content":"hello","encoding":"utf-8"}}]}}""";

    /**
     * A request.
     *
     * @param token for the header {@code Authorization}, or empty
     */
    record Request(String method, String target, String token, String body) {}

    /**
     * A WebSocket.
     *
     * @param start frames that are sent first, unchanged
     * @param ready is part of the response to the last of them
     * @param frames messages that are changed; {@code ID} stands for the client id in the response
     * @param probe a message that gets a response, or empty
     * @param answer is part of that response
     */
    record Socket(String target, List<String> start, String ready, List<String> frames, String probe, String answer) {}

    private final String token;

    Samples() throws Exception {
        // A deep run can take longer than the hour for which tokens are valid by default.
        token = new TokenIssuer(TENANT, KEY).withLifetime(Duration.ofDays(1)).sign(DOCUMENT,
                (JsonObject) JsonValue.parse("{\"id\":\"ada\",\"name\":\"Ada\"}"), Scopes.ALL);
    }

    /** Returns the request that creates the document of all others. */
    Request creation() {
        return new Request("POST", "/documents/" + TENANT, token, "{\"id\":\"" + DOCUMENT + "\"," + SUMMARY);
    }

    /** Returns a login of a user who does not exist. */
    Request login() {
        return new Request("POST", "/api/accounts/login", "",
                "{\"email\":\"ada@example.org\",\"password\":\"correct horse\",\"cookie\":false}");
    }

    List<Request> requests() {
        String repository = "/repos/" + TENANT;
        TextDocument text = new TextDocument("ada");
        text.insert(0, "hello");
        text.delete(1, 2);
        List<Request> all = new ArrayList<>(List.of(creation(), login(),
                new Request("GET", "/documents/" + TENANT + "/" + DOCUMENT, token, ""),
                new Request("GET", "/deltas/" + TENANT + "/" + DOCUMENT + "?from=0&to=10", token, ""),
                new Request("GET", repository + "/commits?sha=" + DOCUMENT + "&count=1", token, ""),
                new Request("GET", repository + "/git/trees/0123456789abcdef0123456789abcdef01234567?recursive=1",
                        token,
                        ""),
                new Request("POST", repository + "/git/blobs", token, "{\"content\":\"aGk=\",\"encoding\":\"base64\"}"),
                new Request("POST", repository + "/git/trees", token,
                        "{\"tree\":[{\"path\":\"a\",\"mode\":\"100644\",\"type\":\"blob\","
                                + "\"sha\":\"0123456789abcdef0123456789abcdef01234567\"}]}"),
                new Request("GET", repository + "/git/refs/heads/main", token, ""),
                new Request("GET", "/api/state", token, ""),
                new Request("POST", "/api/pull", token,
                        SyncJson.pull(DocumentKind.TEXT, Map.of("ada", 2), 10).toJson()),
                new Request("POST", "/api/push", token,
                        SyncJson.push(DocumentKind.TEXT, "ada", text.eventsFrom(0)).toJson()),
                new Request("GET", "/socket.io/?EIO=4&transport=polling", "", ""),
                new Request("POST", "/socket.io/?EIO=4&transport=polling&sid=x", "", "42[\"ping\"]\u001e40"),
                new Request("GET", "/health", "", ""), new Request("GET", "/", "", "")));
        administration(all);
        return all;
    }

    private static void administration(List<Request> all) {
        String[][] routes = {{"GET", "", ""}, {"GET", "/me", ""}, {"GET", "/sessions", ""}, {"GET", "/users", ""},
            {"POST", "/register", "{\"email\":\"ada@example.org\",\"name\":\"Ada\",\"password\":\"x\"}"},
            {"POST", "/users", "{\"email\":\"ada@example.org\",\"name\":\"Ada\",\"password\":\"short\"}"},
            {"POST", "/password", "{\"current\":\"x\",\"password\":\"y\"}"},
            {"POST", "/join", "{\"invitation\":\"x\"}"},
            {"POST", "/logout", ""}, {"GET", "/tenants", ""},
            {"POST", "/tenants", "{\"id\":\"other\",\"name\":\"Other\"}"},
            {"GET", "/tenants/other", ""}, {"PATCH", "/tenants/other", "{\"name\":\"Others\"}"},
            {"POST", "/tenants/other/keys", ""}, {"GET", "/tenants/other/members", ""},
            {"POST", "/tenants/other/members", "{\"user\":\"x\",\"role\":\"member\"}"},
            {"POST", "/tenants/other/invitations", "{\"email\":\"bo@example.org\",\"role\":\"viewer\"}"},
            {"POST", "/tenants/other/token", "{\"document\":\"d\"}"},
            // Without a valid address, so that the service never sends anything.
            {"POST", "/tenants/other/webhooks", "{\"url\":\"none\",\"events\":[\"document.created\"]}"},
            {"GET", "/tenants/other/webhooks", ""}, {"DELETE", "/users/nobody", ""}, {"DELETE", "/tenants/nobody", ""}};
        for (String[] route : routes) {
            all.add(new Request(route[0], "/api/accounts" + route[1], ADMINISTRATOR, route[2]));
        }
        String document = "documents/" + TENANT + "/" + DOCUMENT;
        for (String path : List.of("activity?after=0", "tenants", "tenants/" + TENANT + "/usage", "clients",
                "documents?tenant=" + TENANT + "&search=ran&limit=10", document, document + "/contents?known=1",
                document + "/operations?after=0", document + "/summaries", document + "/summaries/1")) {
            all.add(new Request("GET", "/api/console/" + path, ADMINISTRATOR, ""));
        }
    }

    List<Socket> sockets() {
        String operation = "{\"type\":\"op\",\"clientSequenceNumber\":1,\"referenceSequenceNumber\":1,"
                + "\"contents\":{\"address\":\"x\",\"contents\":[1,2]}}";
        String connect = "{\"client\":{\"details\":{\"capabilities\":{\"interactive\":true}},\"permission\":[],"
                + "\"scopes\":[],\"user\":{\"id\":\"ada\"},\"mode\":\"write\"},\"id\":\"" + DOCUMENT
                + "\",\"mode\":\"write\",\"tenantId\":\"" + TENANT + "\",\"token\":\"" + token
                + "\",\"versions\":[\"^0.4.0\"]}";
        Socket fluid = new Socket("/socket.io/?EIO=4&transport=websocket",
                List.of("40", "42[\"connect_document\"," + connect + "]"), "42[\"connect_document_success\"",
                List.of("42[\"submitOp\",\"ID\",[[" + operation + "]]]",
                        "42[\"submitOp\",\"ID\",[" + operation + "," + operation.replace("r\":1,\"ref", "r\":2,\"ref")
                                + "]]",
                        "42[\"submitSignal\",\"ID\",[{\"content\":{\"type\":\"x\"},\"targetClientId\":\"ID\"}]]",
                        "42[\"submitSignal\",\"ID\",[\"{\\\"content\\\":1}\"]]",
                        "42[\"connect_document\"," + connect + "]",
                        "42[\"disconnect_document\",\"ID\",\"" + DOCUMENT + "\"]", "421[\"ping\"]", "3", "2probe"),
                "427[\"ping\"]", "437[]");
        JsonObject update = HubMessages.update("cursors",
                Map.of("ada", new EphemeralEntry(JsonValue.of(4), System.currentTimeMillis(), 1, "ada")));
        Socket sync = new Socket("/ws?peer_id=ada", List.of(HubMessages.join(token, DocumentKind.TEXT).toJson()), "{",
                List.of(update.toJson(), HubMessages.renewingJoin(token, DocumentKind.TEXT).toJson()), "", "");
        String peer = Relay.peerOf("secret");
        Socket relay = new Socket("/ws?peer_id=" + peer,
                List.of(HubMessages.join(token, DocumentKind.TEXT).with("relay", JsonValue.of("secret")).toJson()), "{",
                List.of("{\"type\":\"signal\",\"to\":\"" + peer + "\",\"data\":\"{}\"}", HubConnection.PING), "", "");
        String topic = "\"document:" + TENANT + ":" + DOCUMENT + "\"";
        Socket levee = new Socket("/socket/websocket?vsn=2.0.0",
                List.of("[\"1\",\"1\"," + topic + ",\"phx_join\"," + "{\"token\":\"" + token + "\"}]",
                        "[\"1\",\"2\"," + topic + ",\"connect_document\"," + connect + "]"),
                "connect_document_success",
                List.of("[\"1\",\"3\"," + topic + ",\"submitOp\",{\"clientId\":\"ID\",\"messages\":[[" + operation
                        + "]]}]",
                        "[\"1\",\"4\"," + topic
                                + ",\"submitSignal\",{\"clientId\":\"ID\",\"signals\":[{\"content\":1}]}]",
                        "[\"1\",\"5\"," + topic + ",\"connect_document\"," + connect + "]",
                        "[\"1\",\"6\"," + topic + ",\"phx_leave\",{}]", "[null,\"7\",\"phoenix\",\"heartbeat\",{}]"),
                "[null,\"99\",\"phoenix\",\"heartbeat\",{}]", "\"99\"");
        return List.of(fluid, sync, levee, relay);
    }
}
