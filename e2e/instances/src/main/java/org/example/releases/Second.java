package org.example.releases;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.util.Optional;
import java.util.Set;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Adds a part, a field and a constant, and reads the key {@code centre} also under its future name. */
class Second {
    enum Status { DRAFT, APPROVED, WITHDRAWN }

    record Header(String title, Status status, Optional<String> supplier) {}

    record Request(TypedTree<Header> header, SharedMap fields, SharedMap comments) {
        static Request of(DocumentType.Parts parts) {
            return new Request(parts.tree("header", TreeTypes.of("request", Header.class)),
                    parts.object("fields", SharedMap.TYPE), parts.object("comments", SharedMap.TYPE));
        }
    }

    private static final DocumentType<Request> TYPE = DocumentType.of(Request::of).release(2);

    @Bean
    static EditRule<Request> rule() {
        return EditRule.of(TYPE, Requests::includes,
                edit -> Requests.check(edit, edit.after().header().root().value().status(), Set.of("comments")));
    }

    /** With a new name, it fills the new column for all documents. */
    @Bean
    static Projection<Request> table(JdbcClient sql) {
        return Projection.of("requests-2", TYPE, Requests::includes,
                state -> write(sql, state.documentId(), state.read(Second::row)));
    }

    static String[] row(Request request) {
        return new String[] {Requests.field(request.fields(), "centre", "account"),
                request.header().root().value().status() + " " + request.comments().size()};
    }

    static void write(JdbcClient sql, String id, String[] row) {
        sql.sql("INSERT INTO request VALUES (?, ?, ?)"
                + " ON CONFLICT (id) DO UPDATE SET account = excluded.account, state = excluded.state")
                .params(id, row[0], row[1]).update();
    }
}
