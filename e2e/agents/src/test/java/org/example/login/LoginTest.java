package org.example.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.agents.AgentTools;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.test.ThalwegTest;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.spec.McpSchema;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** An application without a filter chain of its own protects its MCP server with OAuth. */
@ThalwegTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = {"server.address=127.0.0.1",
    "server.shutdown=immediate", "spring.ai.mcp.server.protocol=STREAMABLE",
    "spring.ai.mcp.server.annotation-scanner.enabled=false", "spring.security.user.password=secret",
    "spring.security.oauth2.resourceserver.jwt.principal-claim-name=login", "thalweg.mcp.url=" + IdentityProvider.AUDIENCE})
class LoginTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final DocumentType<SharedString> TYPE = DocumentType.of(parts -> parts.object("text", SharedString.TYPE));

    @AutoClose
    private static IdentityProvider provider;
    @AutoClose
    private final HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    @LocalServerPort
    private int port;

    @SpringBootApplication
    static class Notes {
        @Bean
        AgentTools tools() {
            return AgentTools.of("note", TYPE, id -> true);
        }

        @Bean
        DocumentAuthorizer access() {
            return (user, id) -> Optional.of(DocumentRole.EDITOR).filter(role -> user.getName().equals("user"));
        }
    }

    @DynamicPropertySource
    static void startProvider(DynamicPropertyRegistry properties) throws Exception {
        provider = new IdentityProvider();
        properties.add("thalweg.mcp.issuer", () -> provider.issuer);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).header("Accept", "text/html");
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void toolsActForTheUserOfTheToken(@Autowired ThalwegClient backend) throws Exception {
        backend.open("plan", TYPE, text -> text.insertText(0, "Sail north")).join().close();
        var login = HttpRequest.newBuilder().header("Authorization", provider.bearer(claims -> claims.claim("login", "user")));
        try (var client = McpClient
                .sync(HttpClientStreamableHttpTransport.builder("http://127.0.0.1:" + port).requestBuilder(login).build())
                .requestTimeout(PATIENCE).initializationTimeout(PATIENCE).build()) {
            client.initialize();

            assertThat(client.listTools().tools()).filteredOn(tool -> tool.annotations().readOnlyHint())
                    .extracting(McpSchema.Tool::name).containsExactly("read_note");
            assertThat(client.callTool(McpSchema.CallToolRequest.builder("read_note").arguments(Map.of("id", "plan")).build())
                    .content().toString()).contains("Sail north");
        }
    }

    @Test
    void theMetadataIsPublicAndTheAudienceIsChecked() throws Exception {
        assertThat(send(request("/.well-known/oauth-protected-resource/mcp")).body()).contains(provider.issuer);
        assertThat(send(request("/mcp").header("Authorization", provider.bearer(claims -> claims.audience("wiki")))).body())
                .contains("The token is for [wiki]");
    }

    @Test
    void pagesKeepTheirFormLoginWhichDoesNotOpenTheTools() throws Exception {
        var page = send(request("/page").header("Authorization", provider.bearer(claims -> claims)));
        assertThat(page.headers().firstValue("Location").orElseThrow()).contains("/login");

        String csrf = send(request("/login")).body().replaceFirst("(?s).*name=\"_csrf\"[^>]*value=\"([^\"]+)\".*", "$1");
        send(request("/login").header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("username=user&password=secret&_csrf=" + csrf)));

        assertThat(send(request("/thalweg/token?document=plan")).statusCode()).isEqualTo(200);
        assertThat(send(request("/mcp")).statusCode()).isEqualTo(401);
    }
}
