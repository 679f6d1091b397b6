package org.example.releases;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import java.util.Set;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Adds another part, and migrates all documents. */
@RestController
class Third {
    record Request(Second.Request earlier, SharedMap labels) {}

    private static final DocumentType<Request> TYPE = DocumentType
            .of(parts -> new Request(Second.Request.of(parts), parts.object("labels", SharedMap.TYPE)))
            .release(3);

    private static final Migration<Request> ACCOUNT = Migration.of("account", TYPE, Requests::includes,
            (id, request) -> {
                request.earlier().header().upgradeSchema();
                SharedMap fields = request.earlier().fields();
                JsonValue centre = fields.get("centre");
                if (centre != null) {
                    fields.set("account", centre);
                    fields.delete("centre");
                }
            }).includingLocked();

    private final ThalwegClient thalweg;

    Third(ThalwegClient thalweg) {
        this.thalweg = thalweg;
    }

    @Bean
    static EditRule<Request> rule() {
        return EditRule.of(TYPE, Requests::includes, edit -> Requests.check(edit,
                edit.after().earlier().header().root().value().status(), Set.of("comments", "labels")));
    }

    @Bean
    static Projection<Request> table(JdbcClient sql) {
        return Projection.of("requests-2", TYPE, Requests::includes,
                state -> Second.write(sql, state.documentId(), state.read(request -> Second.row(request.earlier()))));
    }

    /** Returns the documents that have failed. */
    @GetMapping("/migrate")
    String migrate() {
        return thalweg.migrate(ACCOUNT).join().failed().toString();
    }
}
