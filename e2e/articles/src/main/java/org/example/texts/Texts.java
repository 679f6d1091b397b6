package org.example.texts;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Release 1 links {@code notes} as HTML. Release 2 links them as plain text, and adds the text {@code sku}. Both use the
 * first row of {@code releases.sql}, and every request is that of one user.
 */
@SpringBootApplication
@RestController
class Texts {
    @Entity(name = "Item")
    static class Item {
        @Id
        long id;
        String name;
        String sku;
        String notes;
    }

    record ItemForm(String name) {}

    private final boolean isFirst;
    private final JdbcClient database;

    Texts(@Value("${release}") int release, JdbcClient database) {
        isFirst = release == 1;
        this.database = database;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Texts.class, arguments);
        System.out.println("Ready");
    }

    @Bean
    RowLink items() {
        var type = DocumentType.of(parts -> List.of(parts.tree("form", TreeTypes.of("shop", ItemForm.class)),
                parts.object("notes", SharedString.TYPE), isFirst ? "" : parts.object("sku", SharedString.TYPE)));
        RowLink link = RowLink.of("item-", type, ItemForm.class, Item.class);
        return isFirst ? link.html("notes") : link.text("notes").text("sku");
    }

    @Bean
    static DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    @Bean
    static SecurityFilterChain security(HttpSecurity http) {
        return http.addFilterBefore((request, response, chain) -> {
            SecurityContextHolder.getContext()
                    .setAuthentication(UsernamePasswordAuthenticationToken.authenticated("ada", "", List.of()));
            chain.doFilter(request, response);
        }, AnonymousAuthenticationFilter.class).build();
    }

    @GetMapping(path = "/edit", produces = MediaType.TEXT_HTML_VALUE)
    String page() {
        return """
                <!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
                <script src="/press/webjars/thalweg/document.js"></script>
                <link rel="stylesheet" href="/press/webjars/thalweg/elements.css">
                <thalweg-status></thalweg-status>
                <thalweg-document name="item-1"><form method="dialog"><input name="name"> %s</form></thalweg-document>"""
                .formatted(isFirst ? "<thalweg-editor text=notes></thalweg-editor>"
                        : "<textarea name=notes></textarea> <textarea name=sku></textarea>");
    }

    @GetMapping("/rows/1")
    String row() {
        return database.sql("select concat(name, '|', sku, '|', notes) from item where id = 1").query(String.class)
                .single();
    }
}
