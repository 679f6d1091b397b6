package org.example.instances;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.AccessRevoker;
import dev.thalweg.spring.EmbeddedServiceCustomizer;
import java.io.IOException;
import org.example.organizations.Organizations;
import org.example.products.Products;
import org.example.releases.Deployment;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Lists with a rule and a table. The benchmark of the shared port runs it without a database. */
@SpringBootApplication
@RestController
class Application {
    private static final DocumentType<SharedMap> LIST = DocumentType.of(parts -> parts.object("items", SharedMap.TYPE));

    private final ThalwegClient thalweg;
    private final AccessRevoker revoker;

    Application(ThalwegClient thalweg, AccessRevoker revoker) {
        this.thalweg = thalweg;
        this.revoker = revoker;
    }

    public static void main(String[] args) throws IOException {
        if (args.length > 0 && args[0].equals("releases")) {
            Deployment.run(args);
            return;
        }
        if (args.length > 0 && args[0].equals("products")) {
            Deployment.run(Products.Access.class, Products.RELEASES, args);
            return;
        }
        boolean organizations = args.length > 0 && args[0].equals("organizations");
        SpringApplication.run(organizations ? Organizations.class : Application.class, args);
        System.out.println("Ready");
    }

    @Bean
    static EditRule<SharedMap> forbiddenItems() {
        return EditRule.of(LIST, id -> id.startsWith("list-"), edit -> {
            for (Change change : edit.changes()) {
                if (change.path().stream().anyMatch(key -> key.startsWith("forbidden"))) {
                    edit.reject("This item is forbidden");
                }
            }
        });
    }

    @Bean
    @ConditionalOnProperty("spring.datasource.url")
    static Projection<SharedMap> table(JdbcClient sql) {
        return Projection.of("table", LIST, id -> id.startsWith("list-"), state -> sql
                .sql("INSERT INTO document VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET items = excluded.items")
                .params(state.documentId(), state.read(items -> String.join(" ", items.keys()))).update());
    }

    /** The tokens of the benchmark have a key that is too short for thalweg.key. */
    @Bean
    @ConditionalOnProperty("benchmark.key")
    static EmbeddedServiceCustomizer benchmarkKey(@Value("${benchmark.key}") String key) {
        return builder -> builder.previousKey(key);
    }

    // GET, so that the test needs no CSRF token.

    @GetMapping("/add/{id}/{item}")
    void add(@PathVariable String id, @PathVariable String item) {
        try (var list = thalweg.open(id, LIST).join()) {
            list.edit(items -> items.set(item, JsonValue.of(true)));
            list.synced().join();
        }
    }

    @GetMapping("/lock/{id}")
    void lock(@PathVariable String id) {
        thalweg.lock(id).join();
    }

    @GetMapping("/unlock/{id}")
    void unlock(@PathVariable String id) {
        thalweg.unlock(id).join();
    }

    @GetMapping("/revoke/{user}")
    void revoke(@PathVariable String user) {
        revoker.revoke(user);
    }
}
