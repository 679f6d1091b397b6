package org.example.articles;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.TenantResolver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.core.env.Environment;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;

/** Linked articles below a context path. The profile {@code tenants} adds tenants, and CSRF tokens in cookies. */
@SpringBootApplication
class Application {
    record ArticleForm(String title, List<SourceRow> sources) {}

    record SourceRow(@Identifier String id, String label) {}

    /** The rows whose edits wait in the hook until a test releases them. */
    static final Map<Long, CompletableFuture<Void>> HELD = new ConcurrentHashMap<>();

    static volatile String tenant = "north";

    public static void main(String[] arguments) {
        SpringApplication.run(Application.class, arguments);
        System.out.println("Ready");
    }

    @Bean
    RowLink articles() {
        var type = DocumentType.of(parts -> List.of(parts.tree("article", TreeTypes.of("press", ArticleForm.class)),
                parts.object("teaser", SharedString.TYPE), parts.object("body", SharedString.TYPE),
                Comments.in(parts, "comments")));
        return RowLink.of("article-", type, ArticleForm.class, Article.class).text("teaser").html("body")
                .tenantAttribute("tenant").around(Article.class, (article, edit, write) -> {
                    edit.run();
                    if (article.title.equals("Forbidden")) {
                        throw write.rejection("title", "Choose another title");
                    }
                    HELD.getOrDefault(article.id, CompletableFuture.completedFuture(null)).join();
                });
    }

    /** Its type needs {@code thalweg/full}, and has no comments. */
    @Bean
    RowLink counted() {
        var type = DocumentType.of(parts -> List.of(parts.tree("article", TreeTypes.of("press", ArticleForm.class)),
                parts.object("teaser", SharedString.TYPE), parts.object("body", SharedString.TYPE),
                parts.object("likes", SharedCounter.TYPE)));
        return RowLink.of("counted-", type, ArticleForm.class, Article.class).text("teaser").html("body")
                .tenantAttribute("tenant");
    }

    @Bean
    DocumentAuthorizer access() {
        return new DocumentAuthorizer() {
            @Override
            public Optional<DocumentRole> roleOf(Authentication user, String documentId) {
                return switch (user.getName()) {
                    case "stranger" -> Optional.empty();
                    case "viewer", "reviewer" -> Optional.of(DocumentRole.VIEWER);
                    default -> Optional.of(DocumentRole.EDITOR);
                };
            }

            @Override
            public Set<String> suggestibleParts(Authentication user, String documentId) {
                return user.getName().equals("reviewer") ? Set.of("body") : Set.of();
            }
        };
    }

    @Bean
    @Profile("tenants")
    TenantResolver resolver() {
        return user -> Optional.of(tenant);
    }

    @Bean
    UserDetailsService users() {
        return name -> User.withUsername(name).password("{noop}secret").build();
    }

    @Bean
    SecurityFilterChain security(HttpSecurity http, Environment environment) {
        if (environment.matchesProfiles("tenants")) {
            http.csrf(csrf -> csrf.spa());
        }
        return http.authorizeHttpRequests(requests -> requests.requestMatchers("/rows/**", "/error").permitAll()
                .anyRequest().authenticated()).formLogin(Customizer.withDefaults())
                .httpBasic(Customizer.withDefaults()).build();
    }
}
