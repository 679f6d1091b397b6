package dev.thalweg.service.internal.postgres;

import static dev.thalweg.service.internal.postgres.TestDatabase.plain;
import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The service behind PgBouncer, which refuses some startup parameters and can change the session at any commit. */
@Tag("processes")
class PgBouncerTest {
    private static final int SESSIONS = 4;

    @TempDir
    Path folder;

    private ChildProcess start(String program, String mode, PostgresSettings server, int port) throws Exception {
        URI address = URI.create(server.url().substring("jdbc:".length()));
        Path settings = Files.writeString(folder.resolve("pgbouncer.ini"), """
                [databases]
                app = host=127.0.0.1 port=%d dbname=%s user=postgres
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = %s
                default_pool_size = %d
                server_round_robin = 1
                %s
                """.formatted(address.getPort(), address.getPath().substring(1), port, mode,
                mode.equals("session") ? 25 : SESSIONS,
                System.getProperty("user.name").equals("root") ? "user = nobody" : ""));
        return ProcessCommand.of(program, settings.toString()).start();
    }

    @ParameterizedTest
    @ValueSource(strings = {"session", "transaction"})
    void storesEverythingSynchronouslyAndLeavesTheSessionsUnchanged(String mode) throws Exception {
        String program = InstalledProgram.find("pgbouncer");
        PostgresSettings direct = TestDatabase.create();
        int port = ChildProcess.freePort();
        PostgresSettings pooled = TestDatabase.settings(port, "app");
        try (ChildProcess pooler = start(program, mode, direct, port)) {
            pooler.awaitPort(port);
            assertSessionsAreUnchanged(pooled);
            try (HostedService service = new HostedService(pooled)) {
                refuseAsynchronousCommits(direct);
                // The driver prepares a statement on the server when it is used for the fifth time.
                for (int i = 0; i < 12; i++) {
                    service.edit();
                    service.synced();
                    service.addUser();
                }
                assertTransactionsWork(service.database);
                try (PostgresStore one = new PostgresStore(service.database);
                        PostgresStore other = new PostgresStore(service.database)) {
                    for (PostgresStore holder : List.of(one, other)) {
                        try (AutoCloseable reservation = holder.reserveCleaning()) {
                            assertThat(reservation).isNotNull();
                            for (int i = 0; i < SESSIONS; i++) {
                                assertThat(other.reserveCleaning()).isNull();
                            }
                        }
                    }
                }
                assertThat(new Availability(service.database::connect, true, 1000).probe()).isNull();
                service.assertOutlastsTransactionOf(service.database);
            }
            assertSessionsAreUnchanged(pooled);
            HostedService.assertStored(direct, 13);
        }
    }

    private static void refuseAsynchronousCommits(PostgresSettings direct) throws Exception {
        for (String table : List.of("op", "thalweg_record", "account_user")) {
            query(plain(direct), "ALTER TABLE thalweg." + table
                    + " ADD CHECK (current_setting('synchronous_commit') = 'on') NOT VALID");
        }
    }

    private static void assertTransactionsWork(PostgresDatabase database) throws Exception {
        try (Connection connection = database.pool().getConnection()) {
            assertThatThrownBy(() -> query(connection, "SELECT 1 / 0")).hasMessageContaining("division by zero");
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setAutoCommit(false);
            assertThat(query(connection, "SHOW transaction_isolation")).isEqualTo("repeatable read");
            query(connection, "DELETE FROM account_user");
            connection.rollback();
            assertThat(query(connection, "SELECT count(*) FROM account_user")).isEqualTo("12");
        }
    }

    /* Open transactions occupy all sessions of the pooler. */
    private static void assertSessionsAreUnchanged(PostgresSettings pooled) throws Exception {
        List<Connection> all = new ArrayList<>();
        for (int i = 0; i < SESSIONS; i++) {
            Connection connection = plain(new PostgresSettings(pooled.url() + "?prepareThreshold=0", "postgres", null))
                    .getConnection();
            all.add(connection);
            connection.setAutoCommit(false);
            assertThat(query(connection, "SHOW search_path")).isEqualTo("\"$user\", public");
            assertThat(query(connection, "SHOW synchronous_commit")).isEqualTo("off");
            assertThat(query(connection, "SHOW lock_timeout")).isEqualTo("0");
            assertThat(query(connection, "SELECT name FROM pg_prepared_statements")).isNull();
        }
        for (Connection connection : all) {
            connection.rollback();
            connection.close();
        }
    }
}
