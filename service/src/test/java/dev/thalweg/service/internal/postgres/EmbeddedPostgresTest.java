package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An embedded service on the database of an application. */
@Tag("smoke")
class EmbeddedPostgresTest {
    private static EmbeddedService.Builder builder() {
        return EmbeddedService.builder().tenant("acme", "0123456789abcdef0123456789abcdef").port(0);
    }

    /** @param opened is called between opening and editing */
    private static String edit(EmbeddedService service, Callable<?> opened) throws Exception {
        ThalwegClient client = service.client("backend");
        SharedDocument<SharedCounter> visits = client
                .open("plan", DocumentType.of(parts -> parts.object("visits", SharedCounter.TYPE)))
                .get(60, TimeUnit.SECONDS);
        SharedDocument<RichText> notes = client.openText("plan").get(60, TimeUnit.SECONDS);
        opened.call();
        visits.edit(counter -> counter.increment(1));
        notes.edit(text -> text.insert(0, "x"));
        visits.synced().get(60, TimeUnit.SECONDS);
        notes.synced().get(60, TimeUnit.SECONDS);
        return visits.<String>read(counter -> (int) counter.value() + " ") + notes.<String>read(RichText::text);
    }

    @Test
    void borrowsConnectionsAndReturnsThemUnchanged() throws Exception {
        PostgresSettings database = TestDatabase.create();
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(database.url());
        config.setUsername(database.user());
        config.setPassword(database.password());
        config.setMaximumPoolSize(4);
        config.setAutoCommit(false);
        config.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        String session = "SELECT current_setting('search_path') || current_setting('transaction_isolation')"
                + " || (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid())";
        try (HikariDataSource pool = new HikariDataSource(config)) {
            String before = TestDatabase.query(pool, session);
            try (EmbeddedService service = builder().postgres(pool).retention(Duration.ofDays(1)).start()) {
                assertThat(edit(service, () -> true)).isEqualTo("1 x");
            }
            try (EmbeddedService service = builder().postgres(database.url(), database.user(), database.password())
                    .start()) {
                assertThat(edit(service, () -> true)).isEqualTo("2 xx");
            }
            assertThat(TestDatabase.query(pool, "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"))
                    .isEqualTo("0");
            List<Connection> all = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                all.add(pool.getConnection());
                try (Statement statement = all.getLast().createStatement();
                        ResultSet row = statement.executeQuery(session)) {
                    row.next();
                    assertThat(row.getString(1)).isEqualTo(before);
                }
            }
            for (Connection connection : all) {
                connection.close();
            }

            try (EmbeddedService service = builder().postgres(pool).start()) {
                String terminate = "SELECT count(pg_terminate_backend(pid, 60000)) FROM pg_stat_activity"
                        + " WHERE datname = current_database() AND pid <> pg_backend_pid()";
                assertThat(edit(service, () -> TestDatabase.query(pool, terminate)))
                        .as("after the connections were lost").isEqualTo("3 xxx");
            }
        }
    }
}
