package dev.thalweg.spring.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.security.Principal;
import java.util.List;
import java.util.TreeSet;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application with a login of its own, which knows neither Spring Security nor Thalweg. */
@EnableAutoConfiguration
@RestController
public class Shop {
    @Entity(name = "Article")
    static class Article {
        @Id
        Long id;
        String name;
    }

    private final JdbcTemplate database;

    Shop(JdbcTemplate database) {
        this.database = database;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
        System.out.println("ready");
    }

    @Bean
    static Filter login() {
        return (in, out, chain) -> {
            HttpServletRequest request = (HttpServletRequest) in;
            String user = request.getHeader("X-User");
            if (request.getRequestURI().startsWith("/admin") && !"admin".equals(user)) {
                ((HttpServletResponse) out).setStatus(403);
                return;
            }
            chain.doFilter(user == null ? request : new HttpServletRequestWrapper(request) {
                @Override
                public Principal getUserPrincipal() {
                    return () -> user;
                }
            }, out);
        };
    }

    @PostMapping("/articles")
    int add(Principal user) {
        return database.update("INSERT INTO article (id, name) VALUES (1, ?)", "rope of " + user.getName());
    }

    @GetMapping("/articles")
    List<String> articles() {
        return database.queryForList("SELECT name FROM article", String.class);
    }

    @GetMapping("/admin/stack")
    List<String> stack(HttpServletRequest request) {
        ServletContext server = request.getServletContext();
        return List.of(server.getServerInfo(), new TreeSet<>(server.getServletRegistrations().keySet()).toString());
    }

    @GetMapping("/admin/filters")
    String filters(HttpServletRequest request) {
        return String.join(" ", new TreeSet<>(request.getServletContext().getFilterRegistrations().keySet()));
    }
}
