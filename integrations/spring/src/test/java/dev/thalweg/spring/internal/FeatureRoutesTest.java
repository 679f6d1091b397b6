package dev.thalweg.spring.internal;

import static dev.thalweg.spring.internal.TestApplication.get;
import static dev.thalweg.spring.internal.TestApplication.json;
import static dev.thalweg.spring.internal.TestApplication.request;
import static dev.thalweg.spring.internal.TestApplication.send;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.Rows;
import dev.thalweg.spring.TenantResolver;
import java.net.CookieManager;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** The routes {@code /schema} and {@code /csrf}, on a shared port and below a context path. */
@Timeout(240)
class FeatureRoutesTest {
    private static final String SCHEMA = "/app/thalweg/schema?document=";
    private static final String CSRF = "/app/thalweg/csrf";
    private static final String ADA = "Basic YWRhOnNlY3JldA==";

    record Note(String title, String body) {}

    @EnableAutoConfiguration(exclude = {HibernateJpaAutoConfiguration.class,
        DataJpaRepositoriesAutoConfiguration.class})
    static class Application {
        @Bean
        DocumentAuthorizer access() {
            return (user, id) -> user.getName().equals("eve") ? Optional.empty() : Optional.of(DocumentRole.VIEWER);
        }

        @Bean
        UserDetailsService users() {
            return name -> User.withUsername(name).password("{noop}secret").build();
        }
    }

    static class Notes implements Rows<Long, Note> {
        final AtomicInteger loads = new AtomicInteger();

        @Bean
        RowLink notesLink() {
            return link(DocumentType.of(parts -> List.of(parts.tree("note", TreeTypes.of("app", Note.class)),
                    Comments.in(parts, "comments"), parts.object("draft", SharedString.TYPE))))
                    .tenantScope((tenant, work) -> work.run());
        }

        RowLink link(DocumentType<?> type) {
            return RowLink.of("note-", type, Note.class, Long.class, this);
        }

        @Override
        public Map<Long, Note> load(Load<Long> load) {
            loads.incrementAndGet();
            return load.keys().contains(2L) ? Map.of(2L, new Note("Plan", "")) : Map.of();
        }

        @Override
        public void write(Note before, Note after, Write<Long> write) {
            throw new AssertionError("no test edits");
        }
    }

    @RestController
    static class CatchAll {
        @GetMapping("/**")
        String page() {
            return "the page";
        }

        @PostMapping("/posted")
        String posted() {
            return "accepted";
        }
    }

    @RestController
    static class OwnSchema {
        @GetMapping(path = "/thalweg/schema", produces = "text/javascript")
        String schema() {
            return "the application's schema";
        }
    }

    static class Tenants {
        @Bean
        TenantResolver resolver() {
            return user -> Optional.of("north");
        }
    }

    private static ServletWebServerApplicationContext start(Class<?>... beans) {
        return (ServletWebServerApplicationContext) new SpringApplicationBuilder(Application.class).sources(beans)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "server.address=127.0.0.1", "server.port=0", "server.shutdown=immediate",
                        "server.servlet.context-path=/app", "spring.flyway.enabled=false", "thalweg.tenant=acme",
                        "thalweg.embedded.in-memory=true", "thalweg.embedded.shared-port=true",
                        "thalweg.key=" + "k".repeat(32))
                .run();
    }

    @Test
    void onlyUsersWithAccessGetTheSchemaAndOnlyOwnPagesTheCsrfToken() throws Exception {
        try (var context = start(Notes.class, CatchAll.class);
                HttpClient browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                        .cookieHandler(new CookieManager()).build()) {
            int port = context.getWebServer().getPort();
            HttpResponse<String> schema = get(port, "ada", SCHEMA + "note-1");
            assertThat(schema.headers().firstValue("Content-Type")).hasValue("text/javascript;charset=UTF-8");
            assertThat(schema.headers().firstValue("Cache-Control")).hasValue("no-store");
            assertThat(schema.body()).contains("\"tree\":\"note\",\"fields\":[\"title\",\"body\"]",
                    "\"comments\":true,\"full\":false", "class Note extends").doesNotContain("import", "export class");
            assertThat(json(get(port, "ada", SCHEMA + "note-1&format=json").body()).object("schema").object("types")
                    .has("app.Note")).isTrue();
            assertThat(get(port, "ada", SCHEMA + "note-1&format=xml").statusCode()).isEqualTo(400);
            assertThat(get(port, "eve", SCHEMA + "note-1&format=json").statusCode()).isEqualTo(403);
            assertThat(json(get(port, "eve", "/app/thalweg/token?document=note-1").body()).string("userId"))
                    .isEqualTo("eve");
            assertThat(context.getBean(Notes.class).loads).hasValue(0);

            assertThat(get(port, "ada", SCHEMA + "other-1").statusCode()).isEqualTo(404);
            for (String id : List.of("note-1", "other-1")) {
                assertThat(get(port, "eve", SCHEMA + id).statusCode()).isEqualTo(403);
            }
            HttpResponse<String> anonymous = send(request(port, SCHEMA + "note-1").setHeader("Accept", "*/*"));
            assertThat(anonymous.statusCode()).isEqualTo(401);
            assertThat(anonymous.headers().firstValue("WWW-Authenticate")).isEmpty();

            assertThat(send(request(port, CSRF)).statusCode()).isEqualTo(401);
            HttpResponse<String> foreign = send(
                    request(port, CSRF).header("Authorization", ADA).header("Origin", "https://example.org"));
            assertThat(foreign.statusCode()).isEqualTo(403);
            assertThat(foreign.body()).doesNotContain("_csrf");
            String token = json(browser.send(request(port, CSRF).header("Authorization", ADA).build(),
                    BodyHandlers.ofString()).body()).string("_csrf");
            for (String form : List.of("", "_csrf=" + token)) {
                HttpResponse<String> posted = browser.send(request(port, "/app/posted").header("Authorization", ADA)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(form)).build(), BodyHandlers.ofString());
                assertThat(posted.body().equals("accepted")).as(form).isEqualTo(!form.isEmpty());
            }
        }
    }

    @Test
    void aTokenNamesThePartsThatItsPageLinks() throws Exception {
        try (var context = start(Notes.class)) {
            int port = context.getWebServer().getPort();
            String route = "/app/thalweg/token?document=note-2&linked=";
            assertThat(scopes(get(port, "ada", route))).doesNotContain("linked:");
            assertThat(scopes(get(port, "ada", route + "own"))).contains("\"linked:note:tree\"");
            assertThat(scopes(get(port, "ada", route + "a:html,note:tree"))).contains("\"linked:a:html,note:tree\"");
            for (String invalid : List.of("a%20doc:manage", "a".repeat(2001))) {
                HttpResponse<String> refused = get(port, "ada", route + invalid);
                assertThat(refused.statusCode()).isEqualTo(400);
                assertThat(refused.body()).contains("at most 2000 characters");
            }
        }
    }

    private static String scopes(HttpResponse<String> response) throws Exception {
        return TestApplication.claims(json(response.body()).string("token")).array("scopes").toJson();
    }

    @Test
    void theApplicationsOwnRouteWins() throws Exception {
        try (var context = start(Notes.class, OwnSchema.class)) {
            int port = context.getWebServer().getPort();
            assertThat(send(request(port, SCHEMA + "note-1").setHeader("Accept", "*/*").header("Authorization", ADA))
                    .body()).isEqualTo("the application's schema");
            assertThat(get(port, "ada", CSRF).body()).contains("_csrf");
        }
    }

    @Test
    void withoutALinkThePathsStillBelongToTheService() throws Exception {
        try (var context = start(CatchAll.class)) {
            int port = context.getWebServer().getPort();
            assertThat(get(port, "ada", SCHEMA + "note-1").statusCode()).isEqualTo(404);
            assertThat(get(port, "ada", CSRF).statusCode()).isEqualTo(404);
        }
    }

    @Test
    void aPageMustNameItsTenant() throws Exception {
        try (var context = start(Notes.class, Tenants.class)) {
            int port = context.getWebServer().getPort();
            context.getBean(ThalwegTenants.class).create("north");
            context.getBean(ThalwegTenants.class).create("south");
            HttpResponse<String> unnamed = get(port, "ada", SCHEMA + "note-1");
            assertThat(unnamed.statusCode()).isEqualTo(400);
            assertThat(unnamed.body()).contains("needs the attribute tenant");
            assertThat(get(port, "ada", SCHEMA + "note-1&tenant=north").statusCode()).isEqualTo(200);
            assertThat(get(port, "ada", SCHEMA + "note-1&tenant=south").statusCode()).isEqualTo(401);
        }
    }
}
