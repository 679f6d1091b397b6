package org.example.approval;

import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.Inbox;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.example.approval.Request.Purchase;
import org.example.approval.Request.Status;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.Authentication;
import org.springframework.stereotype.Service;

/** The SQL table of all requests, which Thalweg keeps in step with their documents. */
@Service
class Requests implements DocumentAuthorizer {
    record Row(String id, String requester, Status status, String title, BigDecimal total) {}

    private final JdbcClient sql;

    Requests(JdbcClient sql) {
        this.sql = sql;
    }

    /** Every user who has logged in may open every request. */
    @Override
    public Optional<DocumentRole> roleOf(Authentication user, String documentId) {
        return find(documentId).map(row -> DocumentRole.EDITOR);
    }

    /** Fills the bell in the header. The requester learns of all comments. */
    @Bean
    Inbox inbox() {
        return Inbox.of("comments", (tenant, id) -> find(id)
                .map(row -> new Inbox.Page(row.title().isBlank() ? "Untitled" : row.title(), "/requests/" + id)))
                .watchers((tenant, id) -> find(id).map(Row::requester).stream().toList());
    }

    /** The handler is called a second after the last edit of a request, and after a restart for what it has missed. */
    @Bean
    Projection<Request> table(ThalwegClient thalweg) {
        return Projection.of("requests", Request.TYPE, id -> true, state -> {
            String id = state.documentId();
            if (state.deleted()) {
                sql.sql("delete from requests where id = ?").param(id).update();
                return;
            }
            Purchase purchase = state.read(request -> request.purchase().root().value());
            // The row is written after the lock, so that a failure between the two is repaired by the next call.
            if (purchase.status() == Status.APPROVED && find(id).map(Row::status).orElse(null) != Status.APPROVED) {
                thalweg.lockExcept(id, List.of("comments")).join();
            }
            save(id, purchase);
        });
    }

    void save(String id, Purchase purchase) {
        sql.sql("merge into requests (id, requester, status, title, total) values (?, ?, ?, ?, ?)")
                .params(id, purchase.requester(), purchase.status().name(), purchase.title(), purchase.total()).update();
    }

    Optional<Row> find(String id) {
        return sql.sql("select * from requests where id = ?").param(id).query(Row.class).optional();
    }

    List<Row> all() {
        return sql.sql("select * from requests order by created desc").query(Row.class).list();
    }
}
