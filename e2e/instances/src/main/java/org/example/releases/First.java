package org.example.releases;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.util.Set;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The first release. */
@RestController
class First {
    enum Status { DRAFT, APPROVED }

    record Header(String title, Status status) {}

    record Request(TypedTree<Header> header, SharedMap fields) {}

    private static final DocumentType<Request> TYPE = DocumentType.of(parts -> new Request(
            parts.tree("header", TreeTypes.of("request", Header.class)), parts.object("fields", SharedMap.TYPE)))
            .release(1);

    private final ThalwegClient thalweg;

    First(ThalwegClient thalweg) {
        this.thalweg = thalweg;
    }

    @Bean
    static EditRule<Request> rule() {
        return EditRule.of(TYPE, Requests::includes,
                edit -> Requests.check(edit, edit.after().header().root().value().status(), Set.of()));
    }

    @Bean
    static Projection<Request> table(JdbcClient sql) {
        return Projection.of("requests", TYPE, Requests::includes, state -> sql
                .sql("INSERT INTO request (id, account) VALUES (?, ?)"
                        + " ON CONFLICT (id) DO UPDATE SET account = excluded.account")
                .params(state.documentId(), state.read(request -> Requests.field(request.fields(), "centre")))
                .update());
    }

    // GET, so that the test needs no CSRF token.
    @GetMapping("/create/{id}/{status}")
    void create(@PathVariable String id, @PathVariable Status status) {
        thalweg.open(id, TYPE, request -> {
            request.header().initialize(new Header("Pumps", status));
            request.fields().set("centre", JsonValue.of(410));
        }).join().close();
    }
}
