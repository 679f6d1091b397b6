package org.example.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.embedded.TenantQuota;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.spring.AgentToolProvider;
import dev.thalweg.spring.test.ThalwegTest;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.spec.McpSchema;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.ai.chat.client.ChatClient;
import org.springframework.ai.tool.ToolCallbackProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;

/** The official MCP client and a scripted model act for the users of {@link Orders}. */
@ThalwegTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = {"server.address=127.0.0.1",
    "spring.ai.mcp.server.protocol=STATELESS", "spring.ai.mcp.server.annotation-scanner.enabled=false"})
class AgentsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Map<String, Object> COMMENT = Map.of("op", "comment", "path", "/order", "body", "Why?");
    private static final Map<String, Object> SUGGEST = Map.of("op", "replace", "path", "/terms", "find", "Monday",
            "with", "Friday");

    private final Map<String, McpSyncClient> clients = new ConcurrentHashMap<>();
    @LocalServerPort
    private int port;
    @Autowired
    private Orders application;
    @Autowired
    private ThalwegTenants tenants;
    @Autowired
    private AgentToolProvider agents;
    private String id;

    @BeforeEach
    void create() {
        id = Orders.create(tenants);
    }

    @AfterEach
    void close() {
        clients.values().forEach(McpSyncClient::close);
        application.revoked.clear();
        application.guests.clear();
    }

    /** @param user empty for no login */
    private McpSyncClient client(String user) {
        return clients.computeIfAbsent(user, name -> {
            HttpRequest.Builder request = name.isEmpty() ? HttpRequest.newBuilder() : HttpRequest.newBuilder().header(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString((name + ":secret").getBytes(UTF_8)));
            McpSyncClient client = McpClient
                    .sync(HttpClientStreamableHttpTransport.builder("http://127.0.0.1:" + port).requestBuilder(request).build())
                    .requestTimeout(PATIENCE).initializationTimeout(PATIENCE).build();
            client.initialize();
            return client;
        });
    }

    private String call(String user, String tool, Map<String, Object> arguments) {
        var result = client(user).callTool(McpSchema.CallToolRequest.builder(tool).arguments(arguments).build());
        return (result.isError() ? "ERROR " : "") + ((McpSchema.TextContent) result.content().getFirst()).text();
    }

    private String read(String user) {
        return call(user, "read_order", Map.of("id", id));
    }

    private static int number(String result) {
        return Integer.parseInt(result.lines().findFirst().orElseThrow().replaceAll("\\D", ""));
    }

    private String change(String user, Map<String, Object> change) {
        return change(user, number(read(user)), change);
    }

    private String change(String user, int version, Map<String, Object> change) {
        return call(user, "change_order", Map.of("id", id, "version", version, "changes", List.of(change)));
    }

    private static Map<String, Object> set(String field, Object value) {
        return Map.of("op", "set", "path", "/order/" + field, "value", value);
    }

    private ThalwegClient backend(String tenant) {
        return tenants.get(tenant).client();
    }

    private List<Author> suggesters(String tenant) {
        return backend(tenant).read(id, Orders.TYPE,
                parts -> Suggestions.list(parts.terms()).stream().map(Suggestion::author).toList()).join();
    }

    /** Returns which of a comment, a suggestion and a value the agent of a user can store. */
    private List<Boolean> stored(String user) {
        return Stream.of(COMMENT, SUGGEST, set("amount", 5)).map(each -> change(user, each).startsWith("stored")).toList();
    }

    @Test
    void anAgentHasTheRightsOfItsUser() {
        assertThat(client("ada").listTools().tools()).extracting(McpSchema.Tool::name)
                .containsExactlyInAnyOrder("read_order", "change_order", "undo_order", "find_order");
        assertThat(stored("vic")).containsExactly(false, false, false);
        assertThat(stored("cleo")).containsExactly(true, false, false);
        assertThat(stored("sue")).containsExactly(false, true, false);
        assertThat(stored("ada")).containsExactly(true, true, true);
        assertThat(read("nils")).startsWith("ERROR You have no access");
        assertThat(read("")).startsWith("ERROR You are not logged in");
        assertThat(backend("north").history(id).join().periods().getFirst().users())
                .contains(new Author("ada", "Assistant for ADA"));
    }

    @Test
    void rulesSeeTheUserAndTheAgent() {
        assertThat(change("ada", set("approved", true))).startsWith("ERROR").contains("Nobody approves their own");
        assertThat(change("ada", set("amount", 13))).startsWith("ERROR").contains("Agents do not order 13");
        assertThat(change("ada", set("amount", 900))).startsWith("ERROR").contains("Only managers");
        int version = number(read("grace"));
        change("ada", set("amount", 2));
        assertThat(change("grace", version, set("approved", true))).startsWith("ERROR").contains("has changed");
        String stored = change("grace", set("amount", 900));

        assertThat(call("ada", "undo_order", Map.of("id", id, "edit", number(stored)))).contains("not one of your edits");
        assertThat(call("grace", "undo_order", Map.of("id", id, "edit", number(stored)))).startsWith("taken back");
        assertThat(read("ada")).contains("{\"amount\":2,\"approved\":false");
    }

    @Test
    void toolsHaveAnnotations() {
        assertThat(client("ada").listTools().tools()).allSatisfy(tool -> {
            boolean reads = tool.name().matches("(read|find)_order");
            assertThat(tool.annotations().readOnlyHint()).isEqualTo(reads);
            assertThat(tool.annotations().destructiveHint()).isEqualTo(!reads);
            assertThat(tool.annotations().openWorldHint()).isFalse();
        });
    }

    @Test
    void aSearchHasTheUserAndTheTenantOfItsCall() {
        Map<String, Object> words = Map.of("words", id);
        assertThat(call("zoe", "find_order", words)).contains("south for zoe").doesNotContain("north");
        assertThat(call("nils", "find_order", words)).contains("nothing found");
        assertThat(call("", "find_order", words)).startsWith("ERROR You are not logged in");

        application.guests.add("ada");
        var inSouth = List.of(agents.actingFor(login("ada"), "south").getToolCallbacks()).getLast();
        assertThat(inSouth.call("{\"words\":\"" + id + "\"}")).contains("south for ada").doesNotContain("north");
    }

    @Test
    void locksApply() {
        backend("north").lockExcept(id, List.of("comments")).join();
        assertThat(stored("ada")).containsExactly(true, false, false);
        backend("north").lock(id).join();
        assertThat(change("ada", COMMENT)).startsWith("ERROR").contains("locked");
    }

    @Test
    void aRevokedUserAndASuspendedTenantAreRefusedAtTheNextCall() {
        int version = number(read("ada"));
        application.revoked.add("ada");
        tenants.get("south").suspend();
        try {
            assertThat(change("ada", version, SUGGEST)).startsWith("ERROR You have no access");
            assertThat(read("zoe")).startsWith("ERROR").contains("suspended");
        } finally {
            tenants.get("south").resume();
        }
    }

    @Test
    void aFullStorageIsAnErrorAndNoWait() {
        var large = Map.of("op", "comment", "path", "/order", "body", "x".repeat(5000));
        tenants.get("south").setQuota(TenantQuota.DEFAULT.withBytes(1));
        try {
            assertThat(call("zoe", "change_order",
                    Map.of("id", id, "version", number(read("zoe")), "changes", Collections.nCopies(100, large))))
                    .startsWith("ERROR").contains("its quota is 1");
        } finally {
            tenants.get("south").setQuota(TenantQuota.DEFAULT);
        }
    }

    @Test
    void aHiddenHistoryCannotBeProbed() {
        int early = number(read("ada"));
        try (var document = backend("north").openExisting(id, Orders.TYPE).join()) {
            // Enough for a summary, with which a limited history begins.
            for (int i = 0; i < 1200; i++) {
                document.edit(parts -> parts.terms().insertText(1, "x"));
                document.synced().join();
            }
            await().atMost(PATIENCE).untilAsserted(() -> {
                application.invited.put(id, Instant.now());
                assertThat(change("grace", early, Map.of("op", "replace", "path", "/terms", "find", "guess", "with", "x")))
                        .startsWith("ERROR").contains("history").doesNotContain("guess");
            });
        }
        assertThat(stored("ada")).containsExactly(true, true, true);
    }

    @Test
    void internalDocumentsAndTheErrorsOfTheApplicationStayHidden() {
        Internal.open(backend("north"), id, Orders.TYPE).join().close();

        assertThat(call("ada", "read_order", Map.of("id", "thalweg#internal:" + id))).startsWith("ERROR")
                .contains("is not the id of a document");
        assertThat(call("ada", "read_order", Map.of("id", "broken"))).startsWith("ERROR").doesNotContain("MEMBERS");
    }

    @Test
    void tenantsWithEqualIdsStayApartInParallelCalls() {
        List<CompletableFuture<String>> reads = IntStream.range(0, 10).mapToObj(
                i -> CompletableFuture.supplyAsync(() -> read(i % 2 == 0 ? "ada" : "zoe"), Thread::startVirtualThread))
                .toList();
        for (int i = 0; i < reads.size(); i++) {
            assertThat(reads.get(i).join()).contains(i % 2 == 0 ? "north gate" : "south gate");
        }

        change("zoe", SUGGEST);

        assertThat(suggesters("south")).containsExactly(new Author("zoe", "Assistant for ZOE"));
        assertThat(suggesters("north")).isEmpty();
    }

    private static Authentication login(String name) {
        return UsernamePasswordAuthenticationToken.authenticated(name, "", List.of());
    }

    private ChatClient.ChatClientRequestSpec ask(ToolCallbackProvider tools) {
        return ChatClient.create(new ScriptedModel()).prompt().user(id).tools(tools);
    }

    @Test
    void aModelActsForTheNamedUserAlsoWhileStreaming() {
        assertThat(ask(agents.actingFor(login("zoe"))).call().content()).startsWith("stored as edit");
        var answers = Stream.of("ada", "vic", "nils", "sue").map(user -> ask(agents.actingFor(login(user)))
                .user(id + (user.equals("sue") ? " north" : "")).stream().content()
                .collect(Collectors.joining()).toFuture()).toList();

        assertThat(answers.stream().map(CompletableFuture::join)).satisfiesExactly(
                ada -> assertThat(ada).startsWith("stored"), vic -> assertThat(vic).contains("may only read"),
                nils -> assertThat(nils).contains("no access"), sue -> assertThat(sue).startsWith("stored"));
        assertThat(suggesters("north")).extracting(Author::name)
                .containsExactlyInAnyOrder("Assistant for ADA", "Assistant for SUE");
        assertThat(suggesters("south")).extracting(Author::id).containsExactly("zoe");
        assertThat(ask(agents).stream().content().collect(Collectors.joining()).block()).contains("not logged in");
    }

    @Test
    void aGuestHasTheRightsThatTheOtherTenantGives() {
        ToolCallbackProvider inSouth = agents.actingFor(login("ada"), "south");
        assertThat(ask(inSouth).call().content()).contains("not logged in to this organization");

        application.guests.add("ada");

        assertThat(inSouth.getToolCallbacks()[0].call("{\"id\":\"" + id + "\"}")).contains("south gate");
        assertThat(ask(inSouth).call().content()).contains("may only read");
    }
}
