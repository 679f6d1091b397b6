package dev.thalweg.journals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.replication.StreamExtent;
import dev.thalweg.testkit.process.ChildProcess;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs against a server that the test starts. */
class PostgresqlJournalTest extends SqlJournalContract {
    private static EmbeddedPostgres server;

    @BeforeAll
    static void start() throws IOException {
        server = EmbeddedPostgres.builder().setPort(ChildProcess.freePort()).setPGStartupWait(Duration.ofMinutes(1))
                .start();
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    @Override
    SqlJournal open() throws IOException {
        return SqlJournal.postgresql(server.getPostgresDatabase());
    }

    @Override
    Connection connect() throws SQLException {
        return server.getPostgresDatabase().getConnection();
    }

    @Test
    void reopensALostConnection() throws Exception {
        try (SqlJournal journal = open()) {
            journal.write(List.of(append("lost", 0, "one")));
            try (Connection connection = connect(); Statement statement = connection.createStatement()) {
                statement.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                        + " WHERE pid <> pg_backend_pid() AND backend_type = 'client backend'");
            }
            assertThat(journal.write(List.of(append("lost", 1, "two"))).get(0).extent())
                    .isEqualTo(new StreamExtent(0, 2));
        }
    }

    @Test
    void readsWithoutThePermissionToWrite() throws Exception {
        try (SqlJournal journal = open()) {
            journal.write(List.of(append("read-only", 0, "one")));
        }
        DataSource readOnly = server.getPostgresDatabase(Map.of("options", "-c default_transaction_read_only=on"));
        try (SqlJournal journal = SqlJournal.postgresql(readOnly)) {
            assertThat(journal.streams("read-")).containsExactly("read-only");
            assertThatThrownBy(() -> journal.write(List.of(append("read-only", 1, "two"))))
                    .isInstanceOf(IOException.class).hasMessageContaining("read-only transaction");
            assertThat(journal.extent("read-only")).isEqualTo(new StreamExtent(0, 1));
        }
    }
}
