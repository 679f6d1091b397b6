package dev.thalweg.service.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.http.route.SocketPath;
import dev.thalweg.service.ServiceRoutes;
import dev.thalweg.testkit.async.Futures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tries every route and socket of a service as each kind of caller, and compares the results with a written table. */
@Tag("gate")
class AccessTableTest {
    private static final List<String> CALLERS = List.of("anonymous", "foreign", "elsewhere", "revoked", "guest",
            "viewer",
            "member", "creator", "admin", "owner", "key");
    private static final String PLAN = "plan";
    /* Requests below these paths carry a document token, the others a session. */
    private static final List<String> WITH_TOKEN = List.of("/documents", "/deltas", "/repos", "/api/state", "/api/pull",
            "/api/push");

    private static Node node;
    private static Set<String> declared;
    private static World shared;

    /**
     * A line of the table.
     *
     * @param changes whether a successful request changes what other requests depend on
     */
    private record Row(String label, List<String> expected, boolean changes, String body) {}

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = Node.inFolder(folder.resolve("data"));
        declared = new TreeSet<>(List.of("POLLING " + SocketPath.SOCKET_IO.path(), "RELAY " + SocketPath.SYNC.path()));
        ServiceRoutes.declared(folder).forEach(route -> declared.add(route.label()));
        Stream.concat(Stream.of(SocketPath.values()).map(SocketPath::path),
                ServerExtensions.of(node.settings).sockets().keySet().stream())
                .forEach(path -> declared.add("SOCKET " + path));
        shared = new World();
        try (ThalwegClient client = shared.tenant.client(shared.session("creator"))) {
            Futures.get(client.open(PLAN));
        }
        shared.tenant.write(shared.session("creator"), PLAN);
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    private static Map<String, Row> table() throws IOException {
        Map<String, Row> rows = new LinkedHashMap<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/access/table.txt"))) {
            if (!line.isBlank() && !line.startsWith("#")) {
                List<String> words = List.of(line.split(" +", -1));
                String path = words.get(CALLERS.size() + 1);
                String rest = String.join(" ", words.subList(CALLERS.size() + 2, words.size()));
                // Levee has the same routes below two paths.
                for (String each : path.startsWith("/api/tenants")
                        ? List.of(path, path.replace("/api/", "/api/admin/"))
                        : List.of(path)) {
                    String label = words.get(CALLERS.size()) + " " + each;
                    assertThat(rows.put(label, new Row(label, words.subList(0, CALLERS.size()), rest.startsWith("!"),
                            rest.replaceFirst("^! ?", "")))).as(label).isNull();
                }
            }
        }
        return rows;
    }

    @Test
    void theTableHasAllRoutesAndSockets() throws IOException {
        assertThat(table().keySet()).as("The lines of access/table.txt").containsExactlyInAnyOrderElementsOf(declared);
    }

    @Test
    void eachCallerGetsWhatTheTableSays() throws Exception {
        List<String> wrong = new ArrayList<>();
        World spare = World.withDocument();
        for (Row row : table().values()) {
            List<String> actual = new ArrayList<>();
            for (String caller : CALLERS) {
                String result = (row.changes() ? spare : shared).attempt(row, caller);
                actual.add(result);
                if (row.changes() && result.startsWith("2")) {
                    spare = World.withDocument();
                }
            }
            if (!actual.equals(row.expected())) {
                wrong.add("\n" + row.label() + "\n  expected " + row.expected() + "\n  actual   " + actual);
            }
        }
        assertThat(wrong).as("Results for %s", CALLERS).isEmpty();
    }

    /** A tenant with a document, and the callers. Most is created when a request needs it. */
    private static final class World {
        private final Tenant tenant = new Tenant(node);
        private final Map<String, Tenant.User> users = new HashMap<>();
        private final Map<String, String> tokens = new HashMap<>();
        private final Map<String, String> values = new HashMap<>();

        World() throws Exception {}

        static World withDocument() throws Exception {
            World world = new World();
            world.tenant.create(world.session("creator"), PLAN);
            return world;
        }

        String session(String caller) throws Exception {
            return caller.equals("anonymous") ? "" : caller.equals("key") ? Node.KEY : user(caller).session();
        }

        private Tenant.User user(String caller) throws Exception {
            if (!users.containsKey(caller)) {
                users.put(caller, add(caller));
            }
            return users.get(caller);
        }

        private Tenant.User add(String caller) throws Exception {
            switch (caller) {
                case "foreign" -> {
                    Tenant other = new Tenant(node);
                    Tenant.User owner = other.member("owner");
                    tokens.put(caller, other.token(owner.session(), PLAN));
                    return owner;
                }
                case "elsewhere" -> {
                    tenant.create(Node.KEY, "other");
                    Tenant.User guest = tenant.guest("other", "member");
                    tokens.put(caller, tenant.token(guest.session(), "other"));
                    return guest;
                }
                case "revoked" -> {
                    Tenant.User former = tenant.member("admin");
                    tokens.put(caller, tenant.token(former.session(), PLAN));
                    node.send("DELETE", tenant.path + "/members/" + former.id(), Node.KEY, "").is(200);
                    return former;
                }
                case "bystander" -> {
                    Tenant.User viewer = tenant.member("viewer");
                    tenant.share(Node.KEY, PLAN, viewer, "viewer").is(200);
                    return viewer;
                }
                case "guest" -> {
                    return tenant.guest(PLAN, "member");
                }
                default -> {
                    return tenant.member(caller.equals("creator") ? "member" : caller);
                }
            }
        }

        private String token(String caller) throws Exception {
            String session = session(caller);
            if (!tokens.containsKey(caller)) {
                tokens.put(caller, session.isEmpty() ? "" : tenant.token(session, PLAN));
            }
            return tokens.get(caller);
        }

        String attempt(Row row, String caller) throws Exception {
            String[] label = row.label().split(" ", -1);
            if (List.of("SOCKET", "POLLING", "RELAY").contains(label[0])) {
                try (Wire wire = Wire.open(node, row.label(), tenant.id, PLAN, token(caller))) {
                    return wire.result();
                }
            }
            String path = label[1].replace("blobs/{sha}", "blobs/{blob}").replace("trees/{sha}", "trees/{tree}")
                    .replace("{sha}", "{commit}");
            if (path.contains("/local-first/") && row.changes() && !values.containsKey("text")) {
                tenant.write(Node.KEY, PLAN);
                values.put("text", PLAN);
            }
            String bearer = WITH_TOKEN.stream().anyMatch(path::startsWith) ? token(caller) : session(caller);
            return String.valueOf(node.send(label[0], filled(path), bearer, filled(row.body())).status());
        }

        private String filled(String template) throws Exception {
            Matcher parameter = Pattern.compile("\\{(\\w+)\\.*}").matcher(template);
            StringBuilder text = new StringBuilder();
            while (parameter.find()) {
                String name = parameter.group(1);
                if (!values.containsKey(name)) {
                    values.put(name, value(name));
                }
                parameter.appendReplacement(text, values.get(name));
            }
            return parameter.appendTail(text).toString();
        }

        private String value(String name) throws Exception {
            return switch (name) {
                case "tenant" -> tenant.id;
                case "document", "ref", "version" -> PLAN;
                case "user" -> user("bystander").id();
                case "session" -> user("bystander").session();
                case "outsider" -> tenant.user().id();
                case "invitation" -> node.send("POST", tenant.path + "/invitations", Node.KEY,
                        "{'role':'viewer','document':'plan'}").is(201).string("id");
                case "commit", "summary" -> version().string("sha");
                case "tree" -> version().object("commit").object("tree").string("sha");
                case "blob" -> node.send("POST", "/repos/" + tenant.id + "/git/blobs", token("key"),
                        "{'content':'secret','encoding':'utf-8'}").is(201).string("sha");
                case "kind" -> "commits";
                case "url" -> node.uri("/health").toString();
                case "webhook" -> node.send("POST", tenant.path + "/webhooks", Node.KEY, filled("{'url':'{url}'}"))
                        .is(201).string("id");
                case "event" ->
                        node.send("POST", filled(tenant.path + "/webhooks/{webhook}/test"), Node.KEY, "").is(202)
                                .string("id");
                case "file" -> "console.js";
                case "slot" -> "2";
                default -> "unknown";
            };
        }

        private JsonObject version() throws Exception {
            return (JsonObject) ((JsonArray) JsonValue.parse(
                    node.send("GET", "/repos/" + tenant.id + "/commits", token("key"), "").is(200).text())).get(0);
        }
    }
}
