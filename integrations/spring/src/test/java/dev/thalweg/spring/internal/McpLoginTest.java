package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.spring.ThalwegAutoConfiguration;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.convert.converter.Converter;
import org.springframework.security.authentication.DisabledException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** An application with a context path and a chain of its own. In {@code e2e/agents}, one has Spring Boot's default chain. */
class McpLoginTest {
    private static final String METADATA = "/.well-known/oauth-protected-resource/mcp";
    private static final String CHAT = "https://chat.example.org";

    private static IdentityProvider provider;
    private static ConfigurableApplicationContext application;
    private static int port;
    private static String valid;

    static final class Shop implements Converter<Jwt, Authentication> {
        @Override
        public Authentication convert(Jwt token) {
            if (token.getSubject().equals("nils")) {
                throw new DisabledException("has left");
            }
            return UsernamePasswordAuthenticationToken.authenticated("user " + token.getSubject(), token, List.of());
        }

        @Bean
        SecurityFilterChain pages(HttpSecurity http) throws Exception {
            return http.authorizeHttpRequests(all -> all.anyRequest().authenticated())
                    .httpBasic(Customizer.withDefaults()).build();
        }

        @Bean
        RouterFunction<ServerResponse> names() {
            return RouterFunctions.route(request -> true,
                    request -> ServerResponse.ok().body(request.principal().orElseThrow().getName()));
        }
    }

    @BeforeAll
    static void startWhileTheProviderIsDown() throws Exception {
        provider = new IdentityProvider();
        provider.status = 503;
        valid = provider.bearer(claims -> claims);
        application = new SpringApplication(TestApplication.class, Shop.class).run("--server.port=0",
                "--server.servlet.context-path=/shop", "--thalweg.url=", "--thalweg.key=",
                "--thalweg.embedded.in-memory=true", "--thalweg.embedded.port=0",
                "--spring.ai.mcp.server.protocol=STATELESS", "--thalweg.mcp.url=" + IdentityProvider.AUDIENCE,
                "--thalweg.mcp.issuer=" + provider.issuer, "--thalweg.mcp.scopes=documents,offline",
                "--thalweg.mcp.required-scopes=documents", "--thalweg.mcp.origins=" + CHAT);
        port = application.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        assertThat(call(valid).statusCode()).isEqualTo(503);
        provider.status = 200;
    }

    @AfterAll
    static void stop() {
        application.close();
        provider.close();
    }

    private static HttpResponse<String> send(String method, String path, String... headers) throws Exception {
        return TestApplication
                .send(TestApplication.request(port, "/shop" + path).method(method, BodyPublishers.noBody())
                        .headers(headers));
    }

    private static HttpResponse<String> call(String authorization) throws Exception {
        return send("POST", "/mcp", "Authorization", authorization);
    }

    @Test
    void aClientFindsTheProvider() throws Exception {
        var refusal = send("POST", "/mcp", "Accept", "text/html");

        assertThat(refusal.statusCode()).isEqualTo(401);
        assertThat(refusal.headers().firstValue("WWW-Authenticate")).hasValue(
                "Bearer resource_metadata=\"https://app.example.org/shop" + METADATA
                        + "\", scope=\"documents offline\"");
        assertThat(send("POST", "/mcp/", "Accept", "text/html").body()).contains("without a final slash");
        assertThat(send("GET", METADATA, "Authorization", "Bearer old").body())
                .contains(IdentityProvider.AUDIENCE, "\"authorization_servers\":[\"" + provider.issuer + "\"]");
    }

    @Test
    void eachKindOfLoginCountsOnlyInItsPlace() throws Exception {
        assertThat(call(valid).body()).isEqualTo("user ada");
        assertThat(call(valid).headers().firstValue("Set-Cookie")).isEmpty();
        assertThat(send("GET", "/page", "Authorization", valid).statusCode()).isEqualTo(401);
        assertThat(TestApplication.get(port, "ada", "/shop/page").body()).isEqualTo("ada");
        assertThat(TestApplication.get(port, "ada", "/shop/mcp").statusCode()).isEqualTo(401);
        assertThat(TestApplication.get(port, "ada", "/shop/%6dcp").statusCode()).isEqualTo(401);
    }

    @Test
    void invalidTokensAreRefused() throws Exception {
        try (var other = new IdentityProvider()) {
            for (String token : List.of("Bearer opaque", other.bearer(claims -> claims.issuer(provider.issuer)),
                    provider.bearer(claims -> claims.issuer(other.issuer)),
                    provider.bearer(claims -> claims.audience(CHAT)),
                    provider.bearer(claims -> claims.claim("aud", null)),
                    provider.bearer(claims -> claims.claim("exp", null)),
                    provider.bearer(claims -> claims.claim("exp", Instant.now().getEpochSecond() - 5)),
                    provider.bearer(claims -> claims.claim("cnf", Map.of("jkt", "key"))))) {
                var refusal = call(token);
                assertThat(refusal.statusCode()).as(refusal.body()).isEqualTo(401);
                assertThat(refusal.headers().firstValue("WWW-Authenticate").orElseThrow()).contains(METADATA,
                        "invalid_token");
            }
        }
    }

    @Test
    void theScopesAndTheUserAreChecked() throws Exception {
        assertThat(call(provider.bearer(claims -> claims.claim("scope", "profile"))).statusCode()).isEqualTo(403);
        assertThat(call(provider.bearer(claims -> claims.claim("scope", null).claim("scp", List.of("documents"))))
                .statusCode()).isEqualTo(200);
        assertThat(call(provider.bearer(claims -> claims.subject("nils"))).statusCode()).isEqualTo(403);
    }

    @Test
    void onlyListedOriginsAreAdmitted() throws Exception {
        for (var each : Map.of(CHAT, 200, "https://app.example.org", 200, "https://other.example.org", 403, "null", 403,
                "http://127.0.0.1:" + port, 403).entrySet()) {
            assertThat(send("POST", "/mcp", "Authorization", valid, "Origin", each.getKey()).statusCode())
                    .as(each.getKey()).isEqualTo(each.getValue());
        }
        var preflight = send("OPTIONS", "/mcp", "Origin", CHAT, "Access-Control-Request-Method", "POST");
        assertThat(preflight.statusCode()).isEqualTo(200);
        assertThat(preflight.headers().firstValue("Access-Control-Allow-Origin")).hasValue(CHAT);
    }

    @Test
    void anIncompleteSetupStopsTheStart() {
        var runner = new WebApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(ThalwegAutoConfiguration.class, McpLoginAutoConfiguration.class))
                .withPropertyValues("thalweg.tenant=a", "thalweg.embedded.in-memory=true", "thalweg.embedded.port=0",
                        "thalweg.mcp.url=" + IdentityProvider.AUDIENCE, "thalweg.mcp.issuer=" + provider.issuer);
        Map.of("Declare a SecurityFilterChain", runner,
                "thalweg.mcp.url is ''", runner.withPropertyValues("thalweg.mcp.url="),
                "thalweg.mcp.origins has '*'", runner.withPropertyValues("thalweg.mcp.origins=*"),
                "needs Spring Security's resource server",
                runner.withClassLoader(new FilteredClassLoader("org.springframework.security.oauth2")))
                .forEach((reason, each) -> each
                        .run(context -> assertThat(context).getFailure().hasStackTraceContaining(reason)));
    }
}
