package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.internal.http.route.Permission;
import dev.thalweg.testkit.schema.Mismatch;
import dev.thalweg.testkit.schema.Route;
import dev.thalweg.testkit.schema.Routes;
import dev.thalweg.testkit.schema.SchemaFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the route tables, the OpenAPI document and a running service. */
class RoutesTest {
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final String TENANT_KEY = "0123456789abcdef";
    private static final Set<String> METHODS = Set.of("GET", "POST", "PUT", "PATCH", "DELETE");
    /** These need a login provider or a new service, or write the audit log themselves; tests of accounts use them. */
    private static final Set<String> OTHERS = Set.of("POST /api/accounts/login/code",
            "POST /api/accounts/login/code/check", "POST /api/accounts/password-reset",
            "POST /api/accounts/login/{provider}",
            "POST /api/accounts/login/complete", "GET /api/accounts/callback");
    /** The pages of the console and the routes of Levee are not in the OpenAPI document. */
    private static final List<String> UNDESCRIBED = List.of("/console", "/auth", "/api/auth", "/api/tenants",
            "/api/admin/tenants");

    private static List<dev.thalweg.server.internal.http.route.Route> declared = List.of();

    private final HttpClient http = HttpClient.newHttpClient();
    private final Set<String> used = new TreeSet<>(OTHERS);
    private String address = "";

    @TempDir
    Path folder;

    @BeforeAll
    static void readTables(@TempDir Path empty) throws Exception {
        declared = ServiceRoutes.declared(empty);
    }

    private List<String> audit() throws IOException {
        return Files.readAllLines(folder.resolve("audit.log"));
    }

    private HttpResponse<String> send(String method, String path, String token, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path.substring(1))).method(method,
                body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        return http.send((token.isEmpty() ? request : request.header("Authorization", "Bearer " + token)).build(),
                BodyHandlers.ofString());
    }

    /**
     * Uses a route, and compares the bodies and the status with its description, and the audit log with its
     * declaration.
     *
     * @param body JSON with apostrophes instead of quotation marks, or empty
     * @param parameters in the order of the path, and then perhaps a query
     */
    private JsonValue call(String label, String token, String body, String... parameters) throws Exception {
        Route route = Routes.ALL.stream().filter(each -> each.label().equals(label)).findAny().orElseThrow();
        String path = route.path();
        for (String parameter : parameters) {
            path = parameter.startsWith("?") ? path + parameter : path.replaceFirst("\\{\\w+\\}", parameter);
        }
        String json = body.replace('\'', '"');
        assertThat(json.isEmpty()).as("%s has no body", label).isEqualTo(route.body() == null);
        if (route.body() != null) {
            assertThat(Mismatch.of(JsonValue.parse(json), route.body())).as("request %s", label).isEmpty();
        }
        int entries = audit().size();
        HttpResponse<String> response = send(route.method(), path, token, json);
        assertThat(response.statusCode()).as("%s %s", label, response.body()).isEqualTo(route.status());
        boolean audited = declared.stream().anyMatch(each -> each.audited() && each.label().equals(label));
        assertThat(audit()).as("audit log after %s", label).hasSize(entries + (audited ? 1 : 0));
        used.add(label);
        if (route.response() == null) {
            return JsonNull.NULL;
        }
        JsonValue answer = JsonValue.parse(response.body());
        assertThat(Mismatch.of(answer, route.response())).as("response %s %s", label, response.body()).isEmpty();
        return answer;
    }

    private static String text(JsonValue value, String... path) {
        JsonValue current = value;
        for (String name : path) {
            current = current instanceof JsonArray array ? array.get(0) : current;
            current = ((JsonObject) current).get(name);
        }
        return ((JsonString) (current instanceof JsonArray array ? array.get(0) : current)).value();
    }

    @Test
    void behaveAsDocumented() throws Exception {
        try (ServiceProcess service = ServiceProcess.start(Map.of("THALWEG_ADMINISTRATOR_KEY", KEY, "THALWEG_METRICS",
                "off"), "--port", "0", "--data", folder.resolve("data").toString(), "--webhook-internal", "--audit-log",
                folder.resolve("audit.log").toString())) {
            address = service.address();
            accounts();
            webhooks();
            documents();
            history();
            management();
            console();
            assertThat(used).as("Call every route in this test")
                    .containsExactlyInAnyOrderElementsOf(Routes.ALL.stream().map(Route::label).toList());
            hasNoOtherMethods();
            rejectsCallersWithoutToken();
        }
    }

    private void accounts() throws Exception {
        String accounts = "/api/accounts";
        String tenant = accounts + "/tenants/{tenant}";
        call("GET " + accounts, "", "");
        call("GET /health", "", "");
        assertThat(call("GET /api/openapi.json", "", ""))
                .isEqualTo(JsonValue.parse(Files.readString(SchemaFiles.API)));
        String ada = text(call("POST " + accounts + "/users", KEY,
                "{'email':'ada@example.org','name':'Ada','password':'correct horse'}"), "id");
        call("POST " + accounts + "/tenants", KEY, "{'id':'acme','name':'Acme','owner':'" + ada + "','keys':['"
                + TENANT_KEY + "','" + TENANT_KEY + "']}");
        call("GET " + accounts + "/tenants", KEY, "");
        String session = text(call("POST " + accounts + "/login", "",
                "{'email':'ada@example.org','password':'correct horse'}"), "session");
        call("GET " + accounts + "/me", session, "");
        call("PATCH " + accounts + "/me", session, "{'name':'Ada L.'}");
        String code = text(call("POST " + accounts + "/users/{user}/password-reset", KEY, "", ada), "code");
        call("POST " + accounts + "/password-reset/account", "", "{'code':'" + code + "'}");
        call("GET " + tenant, session, "", "acme");
        call("PATCH " + tenant, session, "{'name':'ACME'}", "acme");
        call("GET " + tenant + "/keys", session, "", "acme");
        call("POST " + tenant + "/keys", session, "", "acme");
        String invitation = text(call("POST " + tenant + "/invitations", session, "{'role':'member'}", "acme"),
                "invitation");
        call("GET " + tenant + "/invitations", session, "", "acme");
        JsonValue registered = call("POST " + accounts + "/register", "", "{'invitation':'" + invitation
                + "','email':'bob@example.org','password':'battery staple'}");
        String bob = text(registered, "user", "id");
        String his = text(registered, "session");
        call("GET " + tenant + "/members", his, "", "acme");
        call("PATCH " + tenant + "/members/{user}", session, "{'role':'admin'}", "acme", bob);
        call("DELETE " + tenant + "/members/{user}", session, "", "acme", bob);
        String shared = tenant + "/documents/{document}";
        call("PUT " + shared + "/members/{user}", session, "{'role':'viewer'}", "acme", "plan", bob);
        String guest = text(call("POST " + tenant + "/invitations", session, "{'role':'member','document':'plan'}",
                "acme"), "id");
        call("GET " + shared + "/members", session, "", "acme", "plan");
        call("GET " + tenant + "/guests", session, "", "acme");
        call("GET " + tenant + "/documents", his, "", "acme");
        call("GET " + accounts + "/me", his, "");
        call("DELETE " + shared + "/invitations/{invitation}", session, "", "acme", "plan", guest);
        call("DELETE " + shared + "/members/{user}", session, "", "acme", "plan", bob);
        call("POST " + tenant + "/revocations", session, "{'user':'" + bob + "'}", "acme");
        call("POST " + tenant + "/members", KEY, "{'user':'" + bob + "','role':'viewer'}", "acme");
        String id = text(call("POST " + tenant + "/invitations", session, "{'role':'admin'}", "acme"), "id");
        call("DELETE " + tenant + "/invitations/{invitation}", session, "", "acme", id);
        String other = text(call("POST " + tenant + "/invitations", session, "{'role':'admin'}", "acme"),
                "invitation");
        call("POST " + accounts + "/invitation", "", "{'invitation':'" + other + "'}");
        call("POST " + accounts + "/join", his, "{'invitation':'" + other + "'}");
        call("POST " + accounts + "/password", his, "{'current':'battery staple','password':'staple battery'}");
        call("POST " + accounts + "/login", "", "{'email':'bob@example.org','password':'staple battery'}");
        JsonArray sessions = ((JsonObject) call("GET " + accounts + "/sessions", his, "")).array("sessions");
        String latest = sessions.values().stream().map(JsonObject.class::cast)
                .filter(each -> JsonValue.of(false).equals(each.get("current"))).map(each -> text(each, "id")).findAny()
                .orElseThrow();
        call("DELETE " + accounts + "/sessions/{session}", his, "", latest);
        call("POST " + accounts + "/logout", his, "");
        call("GET " + accounts + "/users", KEY, "");
        call("PATCH " + accounts + "/users/{user}", KEY, "{'administrator':true}", bob);
        call("DELETE " + accounts + "/users/{user}/sessions", KEY, "", bob);
        call("PUT " + accounts + "/users/{user}/lock", KEY, "", bob);
        call("DELETE " + accounts + "/users/{user}/lock", KEY, "", bob);
        call("DELETE " + accounts + "/users/{user}", KEY, "", bob);
        // Its path ends like that of the route for tokens, which is not audited.
        call("POST " + accounts + "/tenants", KEY, "{'id':'token'}");
        call("DELETE " + tenant, KEY, "", "token");
        assertThat(audit()).last().asString().contains("DELETE /api/accounts/tenants/token");
    }

    private void webhooks() throws Exception {
        String webhooks = "/api/accounts/tenants/{tenant}/webhooks";
        // Nothing listens on this port.
        String id = text(call("POST " + webhooks, KEY, "{'url':'http://127.0.0.1:1/','events':['document.idle']}",
                "acme"), "id");
        call("GET " + webhooks, KEY, "", "acme");
        call("GET " + webhooks + "/{webhook}", KEY, "", "acme", id);
        call("PATCH " + webhooks + "/{webhook}", KEY, "{'events':['document.created']}", "acme", id);
        call("POST " + webhooks + "/{webhook}/secret", KEY, "", "acme", id);
        String event = text(call("POST " + webhooks + "/{webhook}/test", KEY, "", "acme", id), "id");
        call("GET " + webhooks + "/{webhook}/deliveries", KEY, "", "acme", id);
        call("POST " + webhooks + "/{webhook}/deliveries/{event}", KEY, "", "acme", id, event);
        call("DELETE " + webhooks + "/{webhook}", KEY, "", "acme", id);
    }

    private void documents() throws Exception {
        String token = text(call("POST /api/accounts/tenants/{tenant}/token", KEY, "{'document':'plan'}", "acme"),
                "token");
        call("POST /documents/{tenant}", token, "{'id':'plan','summary':{'type':'tree','entries':[{'path':'a',"
                + "'type':'blob','value':{'type':'blob','content':'text','encoding':'utf-8'}}]}}", "acme");
        call("GET /documents/{tenant}/{document}", token, "", "acme", "plan");
        call("GET /documents/{tenant}/session/{document}", token, "", "acme", "plan");
        call("GET /deltas/{tenant}/{document}", token, "", "acme", "plan");
        call("GET /documents/{tenant}/{document}/deltas", token, "", "acme", "plan");
        String git = "/repos/{tenant}/git";
        JsonValue versions = call("GET /repos/{tenant}/commits", token, "", "acme");
        String commit = text(versions, "sha");
        call("GET " + git + "/commits/{sha}", token, "", "acme", commit);
        String tree = text(versions, "commit", "tree", "sha");
        call("GET " + git + "/trees/{sha}", token, "", "acme", tree);
        call("GET " + git + "/trees/{sha}", token, "", "acme", tree + "?recursive=1&blobs=1");
        String blob = text(call("POST " + git + "/blobs", token, "{'content':'x','encoding':'utf-8'}", "acme"), "sha");
        call("GET " + git + "/blobs/{sha}", token, "", "acme", blob);
        call("POST " + git + "/trees", token, "{'tree':[{'path':'b','type':'blob','sha':'" + blob + "'}]}", "acme");
        call("POST " + git + "/commits", token, "{'tree':'" + tree + "','message':'mine'}", "acme");
        call("GET " + git + "/summaries/{commit}", token, "", "acme", "latest");
        call("POST " + git + "/summaries", token, "{'type':'channel','entries':[{'path':'b','type':'blob','value':"
                + "{'content':'x','encoding':'utf-8'}}]}", "acme");
        call("GET " + git + "/refs/{ref}", token, "", "acme", "plan");
        call("POST " + git + "/refs", token, "{'ref':'mine','sha':'" + commit + "'}", "acme");
        call("GET " + git + "/refs", token, "", "acme");
        call("POST " + git + "/refs/{ref}", token, "{'ref':'other','sha':'" + commit + "'}", "acme", "ignored");
        call("PATCH " + git + "/refs/{ref}", token, "{'sha':'" + commit + "'}", "acme", "mine");
        String text = text(call("POST /api/accounts/tenants/{tenant}/token", KEY, "{'document':'text'}", "acme"),
                "token");
        call("POST /api/push", text, "{'peer_id':'ada','events':[],'kind':'text'}");
        call("GET /api/state", text, "");
        call("POST /api/pull", text, "{'known_peers':{},'kind':'text'}");
    }

    private void history() throws Exception {
        String key = text(call("GET /api/accounts/tenants/{tenant}/keys", KEY, "", "acme"), "keys");
        TokenIssuer issuer = new TokenIssuer("acme", key);
        JsonObject user = JsonObject.of("id", JsonValue.of("backend"));
        List<String> scopes = List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE);
        String token = issuer.sign("notes-1", user, scopes);
        int edited;
        try (ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(address, "acme"),
                issuer.provider(user, scopes))) {
            SharedDocument<SharedMap> notes = client.open("notes-1").get(60, TimeUnit.SECONDS);
            notes.edit(map -> map.set("soup", JsonValue.of(1)));
            notes.synced().get(60, TimeUnit.SECONDS);
            edited = notes.sequenceNumber();
            client.open("letter", DocumentType.of(parts -> parts.object("body", SharedString.TYPE)),
                    body -> body.insertText(0, "1 < 2")).get(60, TimeUnit.SECONDS).close();
        }
        String history = "/deltas/{tenant}/{document}/history";
        assertThat(text(call("GET " + history + "/changes", token, "", "acme", "notes-1", "?from=0&to=" + edited),
                "edits", "changes", "kind")).isEqualTo("set");
        assertThat(text(call("GET " + history + "/changes/html", issuer.sign("letter", user, scopes), "", "acme",
                "letter", "?from=0&to=0&text=body"), "html")).isEqualTo("<p>1 &lt; 2</p>\n");
        call("GET " + history + "/point", token, "", "acme", "notes-1", "?sequenceNumber=1");
        String version = text(call("POST " + history + "/versions", token, "{'name':'Draft'}", "acme", "notes-1"),
                "id");
        call("PUT " + history + "/versions/{version}", token, "{'name':'Final'}", "acme", "notes-1", version);
        call("GET " + history + "/versions", token, "", "acme", "notes-1");
        String edits = "{'edits':[{'sequenceNumber':" + edited
                + ",'changes':[{'part':'root','path':['soup'],'kind':'set'}]}]}";
        call("POST " + history + "/revert/preview", token, edits, "acme", "notes-1");
        call("POST " + history + "/revert", token, edits, "acme", "notes-1");
        call("POST " + history + "/restore/preview", token, "{'sequenceNumber':0}", "acme", "notes-1");
        call("POST " + history + "/restore", token, "{'sequenceNumber':0}", "acme", "notes-1");
        assertThat(text(call("GET " + history, token, "", "acme", "notes-1"), "periods", "users", "id"))
                .isEqualTo("backend");
        call("DELETE " + history + "/versions/{version}", token, "", "acme", "notes-1", version);
        call("POST " + history + "/versions", token, "{'name':'Empty','sequenceNumber':0}", "acme", "notes-1");
        assertThat(text(call("POST " + history + "/erase", token, "{}", "acme", "notes-1"), "deletedVersions", "name"))
                .isEqualTo("Empty");
    }

    private void management() throws Exception {
        String key = text(call("GET /api/accounts/tenants/{tenant}/keys", KEY, "", "acme"), "keys");
        String token = new TokenIssuer("acme", key).sign("", JsonObject.of("id", JsonValue.of("backend")),
                List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE));
        call("POST /documents/{tenant}", token, "{'id':'draft','summary':{'type':'tree','entries':[]}}", "acme");
        String document = "/documents/{tenant}/{document}";
        assertThat(text(call("GET /documents/{tenant}", token, "", "acme"), "documents", "id")).isEqualTo("draft");
        call("PUT " + document + "/lock", token, "{'sequenceNumber':0}", "acme", "draft");
        call("DELETE " + document + "/lock", token, "", "acme", "draft");
        call("POST /deltas/{tenant}/users/replace", token, "{'id':'eve','newId':'former','newName':''}", "acme");
        String feed = "/deltas/{tenant}/feeds/{name}";
        assertThat(text(call("POST " + feed, token, "{'consumer':'one'}", "acme", "table"), "documents", "id"))
                .isEqualTo("draft");
        call("GET /deltas/{tenant}/{document}/edits", token, "", "acme", "draft");
        call("DELETE " + feed, token, "", "acme", "table");
        call("POST " + document + "/remove-attachments", token, "{'unusedSeconds':60}", "acme", "draft");
        call("POST /deltas/{tenant}/attachments/remove", token, "{'unusedSeconds':60}", "acme");
        call("DELETE " + document, token, "", "acme", "draft");
        call("POST " + document + "/erase", token, "", "acme", "draft");
    }

    private void console() throws Exception {
        String console = "/api/console";
        try (ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(address, "acme"),
                new InsecureTokenProvider(TENANT_KEY, "Ada"))) {
            SharedDocument<SharedMap> votes = client.open("votes").get(60, TimeUnit.SECONDS);
            votes.edit(map -> map.set("soup", JsonValue.of(1)));
            votes.synced().get(60, TimeUnit.SECONDS);
            call("DELETE " + console + "/documents/{tenant}/{document}/clients/{client}", KEY, "", "acme", "votes",
                    text(call("GET " + console + "/clients", KEY, ""), "clients", "id"));
            SharedDocument<RichText> notes = client.openText("notes").get(60, TimeUnit.SECONDS);
            notes.edit(text -> text.insert(0, "Soup"));
            notes.synced().get(60, TimeUnit.SECONDS);
            call("GET " + console + "/local-first", KEY, "");
            call("GET " + console + "/local-first/{tenant}/{document}", KEY, "", "acme", "notes");
            call("DELETE " + console + "/local-first/{tenant}/{document}", KEY, "", "acme", "notes");
        }
        call("GET " + console + "/activity", KEY, "");
        call("GET " + console + "/tenants", KEY, "");
        call("GET " + console + "/tenants/{tenant}/usage", KEY, "", "acme");
        call("GET " + console + "/documents", KEY, "");
        String document = console + "/documents/{tenant}/{document}";
        call("GET " + document, KEY, "", "acme", "votes");
        call("GET " + document + "/contents", KEY, "", "acme", "votes");
        call("GET " + document + "/operations", KEY, "", "acme", "votes");
        call("GET " + document + "/history", KEY, "", "acme", "votes");
        call("GET " + document + "/history/changes", KEY, "", "acme", "votes", "?from=0&to=1");
        String summary = text(((JsonObject) call("GET " + document + "/summaries", KEY, "", "acme", "votes"))
                .get("summaries"), "id");
        call("GET " + document + "/summaries/{summary}", KEY, "", "acme", "votes", summary);
        call("DELETE " + document, KEY, "", "acme", "votes");
    }

    private void hasNoOtherMethods() throws Exception {
        Map<String, Set<String>> documented = new TreeMap<>();
        // The name of a ref is part of the path or of the body; the service ignores the other one.
        Routes.ALL.stream().filter(route -> !route.path().contains("/git/refs"))
                .forEach(route -> documented.computeIfAbsent(route.path().replaceAll("\\{tenant\\}", "acme")
                        .replaceAll("\\{\\w+\\}", "x"), path -> new TreeSet<>()).add(route.method()));
        Set<String> undocumented = new TreeSet<>();
        for (Map.Entry<String, Set<String>> path : documented.entrySet()) {
            for (String method : METHODS) {
                int status = path.getValue().contains(method) ? 404 : send(method, path.getKey(), KEY, "").statusCode();
                if (status != 404 && status != 405) {
                    undocumented.add(method + " " + path.getKey() + ": " + status);
                }
            }
        }
        assertThat(undocumented).as("Add these to Routes in tools/testkit, and run ./dev schema").isEmpty();
    }

    private void rejectsCallersWithoutToken() throws Exception {
        for (var route : declared) {
            if (route.permission() != Permission.ANYONE) {
                String path = route.path().replace("{tenant}", "acme").replaceAll("\\{[\\w.]+\\}", "x");
                assertThat(send(route.method(), path, "", "").statusCode()).as(route.label()).isEqualTo(401);
            }
        }
    }

    @Test
    void areDeclaredAsTheOpenApiDocumentDescribesThem() throws Exception {
        Map<String, String> described = new TreeMap<>();
        JsonObject paths = ((JsonObject) JsonValue.parse(Files.readString(SchemaFiles.API))).object("paths");
        for (int i = 0; i < paths.size(); i++) {
            JsonObject methods = (JsonObject) paths.value(i);
            for (int k = 0; k < methods.size(); k++) {
                JsonObject operation = (JsonObject) methods.value(k);
                JsonArray security = operation.array("security");
                described.put(methods.name(k).toUpperCase(Locale.ROOT) + " " + paths.name(i),
                        operation.has("description") ? operation.string("description")
                                : security.values().isEmpty() ? "anyone" : ((JsonObject) security.get(0)).name(0));
            }
        }
        Map<String, String> expected = new TreeMap<>();
        declared.stream().filter(route -> UNDESCRIBED.stream().noneMatch(route.path()::startsWith))
                .forEach(route -> expected.put(route.label().replace("...", ""), security(route.permission())));
        assertThat(described).as("Change Routes in tools/testkit, and run ./dev schema")
                .containsExactlyInAnyOrderEntriesOf(expected);
    }

    private static String security(Permission permission) {
        return switch (permission) {
            case ANYONE -> "anyone";
            case DOCUMENT_READER, DOCUMENT_WRITER, DOCUMENT_EDITOR, DOCUMENT_CREATOR, OBJECT_READER, OBJECT_WRITER,
                    BLOB_WRITER, MANAGING_TOKEN, LOCAL_FIRST_READER, LOCAL_FIRST_WRITER -> "documentToken";
            case USER, TENANT_USER, TENANT_VIEWER, TENANT_ADMIN, TENANT_OWNER, ROLE_MANAGER, ROLE_MANAGER_OR_SELF,
                    ADMIN_OF_ANY_TENANT, TENANT_GUEST, INVITER, DOCUMENT_MANAGER, DOCUMENT_MANAGER_OR_SELF,
                    DOCUMENT_LISTER, REVOKER -> "session";
            case ADMINISTRATOR -> "Only for administrators and the administrator key.";
        };
    }
}
