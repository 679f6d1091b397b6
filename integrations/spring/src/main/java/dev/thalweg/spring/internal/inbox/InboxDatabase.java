package dev.thalweg.spring.internal.inbox;

import dev.thalweg.spring.internal.SetupException;
import dev.thalweg.spring.internal.rows.OwnTables;
import dev.thalweg.spring.internal.rows.transaction.ConnectionLimits;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import javax.sql.DataSource;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Creates the table {@code thalweg_inbox}, and runs transactions on it. Thread-safe. */
/*
 * Each runs on another thread, which has no tenant by which a data source could route it. Requests and projections thus
 * reach the same table. That thread is never interrupted, which would close the file of an embedded database.
 */
final class InboxDatabase implements AutoCloseable {
    static final String TABLE = """
            create table thalweg_inbox (
              tenant_id varchar(256) not null, user_id varchar(256) not null, event_id char(36) not null,
              document_id varchar(256) not null, internal boolean not null,
              thread_id varchar(1000) not null, comment_id varchar(256) not null, reason varchar(20) not null,
              received bigint not null, unread boolean not null, remind_at bigint, claimed boolean not null,
              primary key (tenant_id, user_id, event_id)
            )""";
    static final List<String> INDEXES = List.of(
            "create index thalweg_inbox_user on thalweg_inbox (tenant_id, user_id, unread, received)",
            "create index thalweg_inbox_document on thalweg_inbox (tenant_id, document_id)",
            "create index thalweg_inbox_reminder on thalweg_inbox (remind_at)");
    /** By default, MariaDB ignores the case of ids and spaces at their end. */
    static final String MARIADB_OPTIONS = " character set utf8mb4 collate utf8mb4_nopad_bin";

    final InboxPermits permits;
    private final JdbcTemplate jdbc;
    private final JdbcClient sql;
    private final TransactionTemplate transactions;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("thalweg-inbox-sql").daemon().inheritInheritableThreadLocals(false).factory());

    InboxDatabase(DataSource source) {
        permits = new InboxPermits(ConnectionLimits.sizeOf(source));
        jdbc = new JdbcTemplate(source);
        sql = JdbcClient.create(jdbc);
        // A pool may not commit by itself.
        transactions = new TransactionTemplate(new DataSourceTransactionManager(source));
    }

    <T> T run(InboxPermits.Caller caller, Function<JdbcClient, T> work) {
        caller.acquire();
        CompletableFuture<T> result;
        try {
            result = CompletableFuture.supplyAsync(() -> {
                try {
                    return Objects.requireNonNull(transactions.execute(status -> work.apply(sql)));
                } finally {
                    // Not earlier, because a statement keeps its connection after its request has given up.
                    caller.release();
                }
            }, threads);
        } catch (RejectedExecutionException closed) {
            caller.release();
            throw closed;
        }
        try {
            return caller.join(result);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private <T> T run(Function<JdbcClient, T> work) {
        return run(permits.background(), work);
    }

    /* A user without the right to create tables cannot run "create table if not exists" either. */
    void createTable() {
        String product = run(_ -> Objects.requireNonNull(jdbc.execute(
                (ConnectionCallback<String>) connection -> connection.getMetaData().getDatabaseProductName())));
        String table = TABLE + switch (product) {
            case "MariaDB" -> MARIADB_OPTIONS;
            case "MySQL" -> " character set utf8mb4 collate utf8mb4_bin";
            default -> "";
        };
        OwnTables.create(
                () -> run(client -> client.sql("select claimed from thalweg_inbox where 1 = 0").query().listOfRows()),
                () -> run(client -> client.sql(table).update()
                        + INDEXES.stream().mapToInt(index -> client.sql(index).update()).sum()),
                cause -> new SetupException("The Inbox bean cannot create its table.",
                        "Create it with: " + table + ";\n" + String.join(";\n", INDEXES) + ";", cause));
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
