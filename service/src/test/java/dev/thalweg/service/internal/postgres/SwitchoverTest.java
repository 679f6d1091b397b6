package dev.thalweg.service.internal.postgres;

import static dev.thalweg.service.internal.postgres.TestDatabase.plain;
import static dev.thalweg.service.internal.postgres.TestDatabase.query;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A standby server takes over, or the database is read-only for a while. Clients continue, and lose no edit. */
@Tag("processes")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "controls PostgreSQL with the commands of Unix")
class SwitchoverTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path folder;

    private static void recovers(String event, HostedService service) throws Exception {
        long start = System.nanoTime();
        service.synced();
        System.out.println("Edits were stored " + (System.nanoTime() - start) / 1_000_000 + " ms after " + event);
        service.addUser();
    }

    @Test
    void continuesOnTheStandbyAfterASwitchoverAndAfterAFailure() throws Exception {
        try (RestartableServer first = new RestartableServer(folder.resolve("first"));
                RestartableServer second = first.standby(folder.resolve("second"));
                RestartableServer third = second.standby(folder.resolve("third"))) {
            // No timeout would end the connections to the server that hangs.
            PostgresSettings all = new PostgresSettings("postgresql://127.0.0.1:" + second.port() + ",127.0.0.1:"
                    + first.port() + ",127.0.0.1:" + third.port() + "/postgres?socketTimeout=0", "postgres", null);
            try (HostedService service = new HostedService(all)) {
                service.edit();
                service.synced();
                second.awaitReplicationOf(first);
                first.stop();
                service.edit();
                second.execute("SELECT pg_promote()");
                recovers("a switchover", service);
                third.awaitReplicationOf(second);
                second.signal("STOP");
                try {
                    service.edit();
                    third.execute("SELECT pg_promote()");
                    recovers("the promotion of the standby of a server that hangs", service);
                } finally {
                    second.signal("CONT");
                }
            }
            HostedService.assertStored(third.settings(), 3);
        }
    }

    @Test
    void replacesConnectionsThatRemainReadOnly() throws Exception {
        PostgresSettings settings = TestDatabase.create();
        try (HostedService service = new HostedService(settings);
                Connection operator = plain(settings).getConnection()) {
            service.edit();
            service.synced();
            String change = "ALTER DATABASE " + operator.getCatalog() + " SET default_transaction_read_only = ";
            query(operator, change + "on");
            query(operator, "SELECT count(pg_terminate_backend(pid, 60000)) FROM pg_stat_activity"
                    + " WHERE datname = current_database() AND pid <> pg_backend_pid()");
            service.edit();
            await().atMost(LIMIT).untilAsserted(
                    () -> assertThatThrownBy(service::addUser).hasMessageContaining("read-only transaction"));
            await().atMost(LIMIT).ignoreExceptions()
                    .until(() -> query(service.database.pool(), "SHOW transaction_read_only").equals("on"));
            query(operator, change + "off");
            recovers("a read-only period", service);
        }
        HostedService.assertStored(settings, 2);
    }
}
