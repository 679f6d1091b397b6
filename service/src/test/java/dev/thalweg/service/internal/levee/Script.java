package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.RawJson;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs one case of {@code src/test/resources/levee}, whose README explains the format. */
final class Script implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final LeveeService service;
    private final Serializer serializer;
    private final Map<String, String> variables = new TreeMap<>((a, b) -> b.compareTo(a));
    private final Map<String, PhoenixClient> clients = new HashMap<>();
    private @Nullable HttpResponse<String> response;

    Script(LeveeService service, Serializer serializer, String documentId) {
        this.service = service;
        this.serializer = serializer;
        variables.put("doc", documentId);
        variables.put("administrator", LeveeService.ADMINISTRATOR);
    }

    void run(List<String> lines) throws Exception {
        for (String line : lines) {
            try {
                run(filled(line));
            } catch (AssertionError | Exception e) {
                throw new AssertionError(line + "\n" + e.getMessage(), e);
            }
        }
        clients.values().forEach(client -> assertThat(client.mismatches()).as("differences from the schema").isEmpty());
    }

    private String filled(String line) {
        String text = line;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            text = text.replace("$" + variable.getKey(), variable.getValue());
        }
        return text;
    }

    private void run(String line) throws Exception {
        String[] words = line.split(" +", 3);
        String rest = words.length < 3 ? "" : words[2];
        if (words[0].equals("=")) {
            responded(Integer.parseInt(words[1]), rest);
        } else if (words[0].matches("GET|POST|PATCH|PUT|DELETE")) {
            request(words[0], words[1], rest);
        } else if (line.equals("service restart")) {
            service.restart();
        } else if (words[0].equals("claims")) {
            match(rest, claims(variables.get(words[1])), "claims");
        } else if (words[0].equals("token")) {
            variables.put(words[1], token(rest));
        } else {
            String[] more = rest.split(" +", 2);
            String payload = more.length < 2 ? "{}" : more[1];
            switch (words[1]) {
                case "open" -> open(words[0]);
                case "connect" -> connect(words[0], rest);
                case ">" -> client(words[0]).push(more[0], parse(payload).toJson());
                case "<" -> match(payload, client(words[0]).next(more[0]), more[0]);
                case "topic" -> {
                    String[] event = payload.split(" +", 2);
                    client(words[0]).send(new PhoenixMessage(null, "0", more[0], event[0], event.length < 2
                            ? PhoenixMessage.EMPTY
                            : RawJson.of(parse(event[1]))));
                }
                case "clear" -> client(words[0]).clear();
                case "closed" -> assertThat(client(words[0]).awaitClosed()).contains(rest);
                case "cut" -> client(words[0]).close();
                default -> throw new IllegalArgumentException(words[1]);
            }
        }
    }

    private PhoenixClient client(String name) {
        return clients.get(name);
    }

    // ---- tokens: document=ID tenant=ID scopes=a,b seconds=N key=K

    private String token(String options) throws Exception {
        Map<String, String> given = new HashMap<>();
        for (String option : options.isBlank() ? new String[0] : options.trim().split(" +")) {
            int equals = option.indexOf('=');
            given.put(option.substring(0, equals), option.substring(equals + 1));
        }
        String scopes = given.getOrDefault("scopes", String.join(",", LeveeService.SCOPES));
        return LeveeService.token(given.getOrDefault("tenant", LeveeService.TENANT),
                given.getOrDefault("document", variables.get("doc")),
                scopes.isEmpty() ? List.of() : Arrays.asList(scopes.split(",")),
                Integer.parseInt(given.getOrDefault("seconds", "3600")), given.getOrDefault("key", LeveeService.KEY));
    }

    /* Returns the claims of a token with the seconds for which it is valid. */
    private static JsonValue claims(String token) throws Exception {
        JsonObject claims = (JsonObject) JsonValue.parse(new String(Base64.getUrlDecoder()
                .decode(token.split("\\.")[1]), StandardCharsets.UTF_8));
        return claims.with("lifetime", JsonValue.of(claims.number("exp") - claims.number("iat")));
    }

    // ---- WebSockets

    private void open(String name) throws Exception {
        PhoenixClient client = new PhoenixClient(service.address(), serializer,
                "document:" + LeveeService.TENANT + ":" + variables.get("doc"));
        clients.put(name, client);
        client.push("phx_join", "{}");
        match("{'status':'ok','response':{}}", client.next("phx_reply"), "phx_reply");
    }

    private void connect(String name, String options) throws Exception {
        if (!clients.containsKey(name)) {
            open(name);
        }
        int brace = options.indexOf('{');
        JsonObject more = brace < 0 ? JsonObject.EMPTY : (JsonObject) parse(options.substring(brace));
        String mode = more.get("mode") instanceof JsonString text ? text.value() : "write";
        JsonObject request = (JsonObject) parse("{'tenantId':'" + LeveeService.TENANT + "','id':'"
                + variables.get("doc") + "','token':'" + token(brace < 0 ? options : options.substring(0, brace))
                + "','client':{'user':{'id':'ada'},'mode':'" + mode
                + "','details':{'capabilities':{'interactive':true}},'permission':[],'scopes':[]},'mode':'" + mode
                + "','versions':['^0.1.0']}");
        for (int i = 0; i < more.size(); i++) {
            request = request.with(more.name(i), more.value(i));
        }
        client(name).push("connect_document", request.toJson());
        JsonObject success = (JsonObject) client(name).next("connect_document_success");
        variables.put(name, success.string("clientId"));
        variables.put(name + ".sn", success.require("checkpointSequenceNumber").toJson());
        if (success.string("mode").equals("write")) {
            match("{'op':[{'type':'join','clientId':null}]}", client(name).next("op"), "op");
        }
    }

    // ---- HTTP

    private void request(String method, String path, String rest) throws Exception {
        int brace = rest.indexOf('{');
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(service.address() + path.substring(1)));
        for (String header : (brace < 0 ? rest : rest.substring(0, brace)).trim().split(" +")) {
            if (header.equals("json")) {
                request.header("content-type", "application/json");
            } else if (!header.isEmpty()) {
                request.header("authorization", header.replace(':', ' '));
            }
        }
        if (brace >= 0) {
            request.setHeader("content-type", "application/json");
        }
        response = HTTP.send(request.method(method, brace < 0 ? BodyPublishers.noBody()
                : BodyPublishers.ofString(parse(rest.substring(brace)).toJson())).build(), BodyHandlers.ofString());
        response.headers().firstValue("location").ifPresent(location -> variables.put("state",
                location.replaceAll(".*[?&]state=([^&]*).*", "$1")));
    }

    private void responded(int status, String pattern) throws Exception {
        HttpResponse<String> last = response;
        assertThat(last).isNotNull();
        assertThat(last.statusCode()).as(last.body()).isEqualTo(status);
        if (!pattern.isEmpty()) {
            match(pattern, JsonValue.parse(last.body()), "body");
        }
    }

    // ---- patterns

    private static JsonValue parse(String text) throws Exception {
        return JsonValue.parse(text.replace('\'', '"'));
    }

    private void match(String pattern, JsonValue value, String where) throws Exception {
        match(parse(pattern), value, where);
    }

    private void match(JsonValue pattern, @Nullable JsonValue value, String where) {
        switch (pattern) {
            case JsonObject members -> {
                assertThat(value).as(where).isInstanceOf(JsonObject.class);
                for (int i = 0; i < members.size(); i++) {
                    match(members.value(i), ((JsonObject) value).get(members.name(i)), where + "." + members.name(i));
                }
            }
            case JsonArray elements -> {
                assertThat(value).as(where).isInstanceOf(JsonArray.class);
                List<JsonValue> values = new ArrayList<>(((JsonArray) value).values());
                assertThat(values).as(where).hasSize(elements.size());
                for (int i = 0; i < elements.size(); i++) {
                    match(elements.get(i), values.get(i), where + "[" + i + "]");
                }
            }
            case JsonString text -> text(text.value(), value, where);
            default -> assertThat(value).as(where).isEqualTo(pattern);
        }
    }

    private void text(String pattern, @Nullable JsonValue value, String where) {
        switch (pattern.isEmpty() || "-#".indexOf(pattern.charAt(0)) >= 0 && pattern.length() > 1 ? ' '
                : pattern.charAt(0)) {
            case '~' -> assertThat(value instanceof JsonString text ? text.value() : "" + value).as(where)
                    .contains(pattern.substring(1));
            case '#' -> assertThat(value).as(where).isInstanceOf(JsonNumber.class);
            case '-' -> assertThat(value).as(where).isNull();
            case '=' -> {
                assertThat(value).as(where).isNotNull().isNotEqualTo(JsonNull.NULL);
                variables.put(pattern.substring(1), value instanceof JsonString text ? text.value() : value.toJson());
            }
            default -> assertThat(value).as(where).isEqualTo(new JsonString(pattern));
        }
    }

    @Override
    public void close() {
        clients.values().forEach(PhoenixClient::close);
    }
}
