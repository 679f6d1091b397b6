package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.internal.Blobs;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One connection that sends what watershed's client does, to a service with the development tenant. */
public final class WatershedClient implements AutoCloseable {
    static final String TENANT = ServiceEndpoint.DEVELOPMENT_TENANT;
    static final String KEY = "12345";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** The event connect_document_success. */
    final JsonObject connected;
    final PhoenixClient socket;
    private final String address;
    private final String document;
    private final String token;
    private final Deque<JsonValue> unread = new ArrayDeque<>();

    public WatershedClient(String address, String document) throws Exception {
        this(address, document, LeveeService.SCOPES);
    }

    WatershedClient(String address, String document, List<String> scopes) throws Exception {
        this.address = address;
        this.document = document;
        token = LeveeService.token(TENANT, document, scopes, 3600, KEY);
        socket = new PhoenixClient(address, Serializer.JSON, "document:" + TENANT + ":" + document);
        socket.push("phx_join", "{}");
        socket.push("connect_document", json("{'tenantId':'" + TENANT + "','id':'" + document + "','token':'" + token
                + "','mode':'write','client':{'details':{'type':'watershed-js'}}}"));
        connected = (JsonObject) socket.next("connect_document_success");
    }

    /** Sends edits with these client sequence numbers in one event. */
    public void edit(int... numbers) throws Exception {
        submit("op", "{'address':'root','contents':{'type':'clear'}}", numbers);
    }

    /** Proposes an uploaded tree. */
    public void summarize(int number, String tree) throws Exception {
        submit("summarize", "{'handle':'" + tree + "','head':'" + tree + "','message':'','parents':[]}", number);
    }

    /** Proposes an uploaded tree as newer clients do. The previous version is empty for the first one. */
    void publish(int number, String tree, String previous) throws Exception {
        submit("summarize", "{'handle':'" + tree + "','head':'" + previous + "','message':'number " + number
                + "','parents':[" + (previous.isEmpty() ? "" : "'" + previous + "'") + "]}", number);
    }

    /** @param contents JSON with apostrophes instead of quotation marks */
    void submit(String type, String contents, int... numbers) throws Exception {
        String messages = IntStream.of(numbers).mapToObj(number -> "{'type':'" + type + "','contents':" + contents
                + ",'clientSequenceNumber':" + number + ",'referenceSequenceNumber':-1}")
                .collect(Collectors.joining(","));
        socket.push("submitOp",
                json("{'clientId':'" + connected.string("clientId") + "','messageBatches':[[" + messages + "]]}"));
    }

    /** Returns the client sequence number of the next own message that comes back. */
    public int stored() throws Exception {
        return (int) next("clientId", connected.string("clientId")).number("clientSequenceNumber");
    }

    /** Returns the next sequenced message in which a member has a value. */
    JsonObject next(String member, String value) throws Exception {
        while (true) {
            if (unread.isEmpty()) {
                unread.addAll(((JsonObject) socket.next("op")).array("op").values());
            }
            if (unread.remove() instanceof JsonObject message && JsonValue.of(value).equals(message.get(member))) {
                return message;
            }
        }
    }

    /** Returns the code and the reason of the next nack. */
    public String refused() throws Exception {
        JsonObject content = ((JsonObject) socket.next("nack")).object("content");
        return content.require("code").toJson() + " " + content.string("message");
    }

    /** Returns the handle of the summary that this client was offered, or null. */
    public @Nullable String summary() throws Exception {
        return connected.get("summaryContext") instanceof JsonObject context ? context.string("handle") : null;
    }

    /** Uploads a tree with one blob, and returns its id. */
    public String upload(String name, String text) throws Exception {
        String content = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        String blob = git("blobs", "{'encoding':'base64','content':'" + content + "'}").string("sha");
        return git("trees", "{'tree':[{'type':'blob','path':'" + name + "','sha':'" + blob + "'}]}").string("sha");
    }

    /** Returns the text of the summary that this client was offered. */
    String load() throws Exception {
        return load(summary());
    }

    /** Returns the text of a version. Newer clients take its id for that of a tree if there is no such commit. */
    String load(@Nullable String version) throws Exception {
        assertThat(HTTP.send(request("git/commits/" + version).build(), BodyHandlers.discarding()).statusCode())
                .isEqualTo(404);
        JsonObject header = (JsonObject) git("trees/" + version, null).array("tree").get(0);
        assertThat(header.string("path")).isEqualTo("header");
        return Blobs.decodeText(git("blobs/" + header.string("sha"), null).string("content"));
    }

    /** Returns the latest versions. */
    List<JsonObject> versions(int count) throws Exception {
        return versions(count, "Bearer");
    }

    /** @param scheme of the header with the token. Fluid's driver has {@code Basic} */
    List<JsonObject> versions(int count, String scheme) throws Exception {
        HttpRequest.Builder request = request("commits?sha=" + document + "&count=" + count)
                .setHeader("Authorization", scheme + " " + token);
        HttpResponse<String> response = HTTP.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return ((JsonArray) JsonValue.parse(response.body())).values().stream().map(JsonObject.class::cast).toList();
    }

    /** Returns the earlier messages as the client fetches them, or with further headers as another one does. */
    List<JsonObject> deltas(String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + "deltas/" + TENANT + "/" + document))
                .header("Authorization", "Bearer " + token);
        String body = HTTP.send((headers.length == 0 ? request : request.headers(headers)).build(),
                BodyHandlers.ofString()).body();
        return ((JsonObject) JsonValue.parse(body)).array("value").values().stream().map(JsonObject.class::cast)
                .toList();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(address + "repos/" + TENANT + "/" + path))
                .header("Authorization", "Bearer " + token);
    }

    private JsonObject git(String path, @Nullable String body) throws Exception {
        HttpRequest.Builder request = request("git/" + path);
        HttpResponse<String> response = HTTP.send(
                (body == null ? request : request.POST(BodyPublishers.ofString(json(body)))).build(),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
        return (JsonObject) JsonValue.parse(response.body());
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    @Override
    public void close() {
        socket.close();
        assertThat(socket.mismatches()).as("differences from the schema").isEmpty();
    }
}
