package org.example.releases;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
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
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Release 1 or 2 of an application, as the property {@code release} says. Both use the table of {@code releases.sql}, in
 * which each link has its own row. Every request is that of one user, whose login thus survives a deployment.
 */
@SpringBootApplication
@RestController
class Releases {
    @Entity
    @Table(name = "item")
    static class FirstItem {
        @Id
        long id;
        String name;
        Integer weight;
        String notes;
        @OneToMany(cascade = CascadeType.ALL, orphanRemoval = true)
        @JoinColumn(name = "item_id")
        List<Part> parts = new ArrayList<>();
    }

    @Entity
    @Table(name = "item")
    static class SecondItem {
        @Id
        long id;
        String name;
        String sku;
        BigDecimal weight;
        String notes;
        @OneToMany(cascade = CascadeType.ALL, orphanRemoval = true)
        @JoinColumn(name = "item_id")
        List<Part> parts = new ArrayList<>();
    }

    @Entity
    @Table(name = "part")
    static class Part {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String code;
    }

    record PartRow(@Identifier String id, String code) {}

    interface First {
        record Added(String name) {}

        record Changed(String name, Optional<Integer> weight, List<PartRow> parts) {}

        record Original(String name) {}
    }

    interface Second {
        record Added(String name, Optional<String> sku) {}

        record Changed(String name, Optional<BigDecimal> weight, List<PartRow> parts) {}

        record Renamed(String name) {}
    }

    private static final String WITH_SAVE = """
            <form method="dialog">
              <label>Name <input name="name"></label> <label>Weight <input name="weight"></label>
              <button type="button" data-thalweg-save>Save</button> <button formnovalidate>Cancel</button>
            </form>""";

    private final boolean isFirst;
    private final JdbcClient database;
    private final ObjectProvider<ThalwegClient> client;

    Releases(@Value("${release}") int release, JdbcClient database, ObjectProvider<ThalwegClient> client) {
        isFirst = release == 1;
        this.database = database;
        this.client = client;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Releases.class, arguments);
        System.out.println("Ready");
    }

    private <R extends Record> RowLink link(String prefix, Class<R> record, boolean numbered) {
        var type = DocumentType.of(parts -> List.of(parts.tree("form", TreeTypes.of("shop", record)),
                parts.object("notes", SharedString.TYPE), Comments.in(parts, "comments")));
        return RowLink.of(prefix, numbered ? type.release(isFirst ? 1 : 2) : type, record,
                isFirst ? FirstItem.class : SecondItem.class).html("notes");
    }

    @Bean
    RowLink added() {
        return isFirst ? link("added-", First.Added.class, false) : link("added-", Second.Added.class, false);
    }

    @Bean
    RowLink numbered() {
        return isFirst ? link("numbered-", First.Added.class, true) : link("numbered-", Second.Added.class, true);
    }

    @Bean
    RowLink changed() {
        return isFirst ? link("changed-", First.Changed.class, false) : link("changed-", Second.Changed.class, false);
    }

    @Bean
    RowLink renamed() {
        return isFirst ? link("renamed-", First.Original.class, false) : link("renamed-", Second.Renamed.class, false);
    }

    /** Has no comments. */
    @Bean
    RowLink plain() {
        var type = DocumentType.of(parts -> List.of(parts.tree("form", TreeTypes.of("shop", First.Original.class)),
                parts.object("notes", SharedString.TYPE)));
        return RowLink.of("plain-", type, First.Original.class, isFirst ? FirstItem.class : SecondItem.class)
                .html("notes");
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

    @GetMapping(path = "/edit/{link:[a-z]+}/{id}", produces = MediaType.TEXT_HTML_VALUE)
    String page(@PathVariable String link, @PathVariable long id) {
        String further = switch (link) {
            case "changed" -> "<label>Weight <input name=weight></label>"
                    + "<ul data-rows=parts><template><li><input name=code aria-label=Part></li></template></ul>";
            case "renamed" -> "";
            default -> isFirst ? "" : "<label>Number <input name=sku></label>";
        };
        return """
                <!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
                <script src="/press/webjars/thalweg/document.js"></script>
                <link rel="stylesheet" href="/press/webjars/thalweg/elements.css">
                <thalweg-status></thalweg-status>
                <thalweg-document name="%s-%d">
                  <form method="dialog"><label>Name <input name="name"></label> %s <thalweg-editor text="notes"></thalweg-editor></form>
                  <thalweg-threads></thalweg-threads>
                </thalweg-document>""".formatted(link, id, further);
    }

    @GetMapping(path = "/dialog/{id}", produces = MediaType.TEXT_HTML_VALUE)
    String dialog(@PathVariable long id) {
        return """
                <!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
                <script src="/press/webjars/thalweg/document.js"></script>
                <thalweg-status></thalweg-status>
                <thalweg-document name="changed-%d">
                  <thalweg-editor text="notes"></thalweg-editor>
                  <button type="button" onclick="this.nextElementSibling.showModal()">Edit</button>
                  <dialog>%s</dialog>
                </thalweg-document>""".formatted(id, WITH_SAVE);
    }

    /** A page without the tag and without a store. */
    @GetMapping(path = "/bound/{id}", produces = MediaType.TEXT_HTML_VALUE)
    String bound(@PathVariable long id, @RequestParam(defaultValue = "false") boolean status) {
        return """
                <!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
                <script src="/press/webjars/thalweg/importmap.js"></script>
                %s %s
                <script type="module">
                  import { ThalwegClient } from "thalweg/app";
                  import { backendOptions } from "thalweg/backend";
                  import "thalweg/elements";
                  import { bindForm } from "thalweg/forms";
                  import { configurations, schema } from "/press/changed.js";
                  const container = await new ThalwegClient(await backendOptions("/press/thalweg")).openExisting("changed-%d", schema);
                  bindForm(document.forms[0], { container, value: container.initialObjects.form.viewWith(configurations.form).root });
                  Object.assign(document.querySelector("thalweg-status") ?? {}, { container });
                  Object.assign(globalThis, { container, saves: 0 });
                  addEventListener("thalweg-saved", () => saves++);
                </script>""".formatted(status ? "<thalweg-status></thalweg-status>" : "", WITH_SAVE, id);
    }

    @GetMapping(path = "/changed.js", produces = "text/javascript")
    String schema() {
        var type = DocumentType.of(parts -> parts.tree("form", TreeTypes.of("shop", First.Changed.class)));
        return TypeScriptSchema.of(type).importing("thalweg/app").withFormats().asJavaScript().text();
    }

    @GetMapping("/lock/{document}")
    void lock(@PathVariable String document) {
        client.getObject().lock(document).join();
    }

    @GetMapping("/rows/{id}")
    String row(@PathVariable long id) {
        return database.sql("select concat(name, '|', sku, '|', weight) from item where id = ?").param(id)
                .query(String.class).single();
    }
}
