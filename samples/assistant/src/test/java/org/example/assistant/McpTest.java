package org.example.assistant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

import dev.thalweg.spring.test.TestClients;
import dev.thalweg.spring.test.ThalwegTest;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import java.net.http.HttpRequest;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.json.JsonMapper;

/** An MCP client uses the tools while Ada edits. The application has no model. */
@ThalwegTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "assistant.password=" + Ada.PASSWORD)
class McpTest {
    @LocalServerPort
    private int port;
    private Ada ada;
    private McpSyncClient mcp;

    @BeforeEach
    void connect(@Autowired TestClients clients) {
        ada = new Ada(clients, "We meet on Monday.\n\nBring boots.\n");
        mcp = client(Ada.AUTHORIZATION);
        mcp.initialize();
    }

    @AfterEach
    void close() {
        mcp.close();
        ada.close();
    }

    private McpSyncClient client(String authorization) {
        return McpClient.sync(HttpClientStreamableHttpTransport.builder("http://127.0.0.1:" + port)
                .requestBuilder(HttpRequest.newBuilder().header("Authorization", authorization)).build())
                .requestTimeout(Ada.PATIENCE).initializationTimeout(Ada.PATIENCE).build();
    }

    private CallToolResult call(String tool, Map<String, Object> arguments) {
        return mcp.callTool(McpSchema.CallToolRequest.builder(tool).arguments(arguments).build());
    }

    private static String text(CallToolResult result) {
        return ((McpSchema.TextContent) result.content().getFirst()).text();
    }

    private Notes.Version read() {
        return JsonMapper.shared().readValue(text(call("read_notes", Map.of())), Notes.Version.class);
    }

    private CallToolResult revise(int sequenceNumber, String markdown) {
        return call("revise_notes", Map.of("sequenceNumber", sequenceNumber, "markdown", markdown));
    }

    @Test
    void aRevisionIsSuggestedAndKeepsWhatWasTypedSinceReading() {
        assertThat(mcp.listTools().tools()).extracting(McpSchema.Tool::name)
                .containsExactlyInAnyOrder("read_notes", "revise_notes");
        Notes.Version version = read();
        await().atMost(Ada.PATIENCE).until(() -> ada.sees("Assistant is reading"));
        ada.replace("boots", "boots and a hat");

        CallToolResult result = revise(version.sequenceNumber(), version.markdown().replace("Monday", "**Friday**"));

        assertThat(result.isError()).as(text(result)).isFalse();
        assertThat(JsonMapper.shared().readValue(text(result), NotesTools.Revised.class).now().markdown())
                .isEqualTo("We meet on Monday.\n\nBring boots and a hat.\n");
        assertThat(ada.lastAuthor()).isEqualTo("Assistant");
        assertThat(ada.accept("Monday>Friday")).isEqualTo("We meet on **Friday**.\n\nBring boots and a hat.\n");
    }

    @Test
    void theReasonOfARuleIsTheErrorAndNothingChanges() {
        ada.replace("boots", "boots, ".repeat(60) + "boots");
        Notes.Version version = read();

        CallToolResult result = revise(version.sequenceNumber(), "We meet on Friday.");

        assertThat(result.isError()).isTrue();
        assertThat(text(result)).contains("those of the assistant may delete 300");
        assertThat(read().markdown()).isEqualTo(version.markdown());
        assertThat(ada.lastAuthor()).isEqualTo("ada");
    }

    @Test
    void reportsWhatTheTextCannotKeep() {
        Notes.Version version = read();
        String result = text(revise(version.sequenceNumber(), version.markdown() + "\n[Map](file:///map.pdf)"));
        assertThat(JsonMapper.shared().readValue(result, NotesTools.Revised.class).notKept())
                .singleElement().satisfies(lost -> assertThat(lost.content()).isEqualTo("file:///map.pdf"));
    }

    @Test
    void invalidArgumentsAreErrors() {
        Notes.Version version = read();
        assertThat(revise(version.sequenceNumber() + 1000, "Later").isError()).isTrue();
        assertThat(revise(-1, "Earlier").isError()).isTrue();
        assertThat(call("revise_notes", Map.of("sequenceNumber", version.sequenceNumber())).isError()).isTrue();
        assertThat(call("revise_notes", Map.of("markdown", "Any time")).isError()).isTrue();
        assertThat(read().markdown()).isEqualTo(version.markdown());
    }

    @Test
    void aClientNeedsThePassword() {
        try (McpSyncClient stranger = client(Ada.authorization("mistyped"))) {
            assertThatException().isThrownBy(stranger::initialize).withStackTraceContaining("Authorization");
        }
    }
}
