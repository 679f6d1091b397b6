package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class OtherServicesTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String PROCESS = "process " + ProcessHandle.current().pid() + " on ";

    private static void execute(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void runningServicesAreReportedAndKilledOnesAreNot() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create())) {
            DataSource rows = database.pool();
            execute(rows, "INSERT INTO single_service VALUES ('a', 'killed', now() - interval '3 seconds')");
            try (DocumentLease first = DocumentLease.request(rows)) {
                List<String> running = await().atMost(LIMIT).until(() -> OtherServices.running(rows),
                        found -> !found.isEmpty());
                assertThat(running).singleElement().asString().startsWith(PROCESS);
                await().atMost(LIMIT).until(() -> {
                    execute(rows, "INSERT INTO cluster_node (address, seen) VALUES ('10.0.0.1:7072', now())"
                            + " ON CONFLICT (address) DO UPDATE SET seen = now()");
                    return first.problem() != null;
                });
                assertThat(first.problem()).contains("node 10.0.0.1:7072 of a cluster");
                execute(rows, "DELETE FROM cluster_node");
                await().atMost(LIMIT).until(() -> OtherServices.running(rows).equals(running));
            }
            assertThat(OtherServices.running(rows)).isEmpty();
        }
    }

    @Test
    void nodesHaveOneReleaseOnlyIfEachAnnouncesTheSameLinks() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create());
                NodeReleases own = new NodeReleases(database.pool(), "second")) {
            execute(database.pool(), "INSERT INTO cluster_node (address, seen)"
                    + " VALUES ('a:1', now() + interval '1 hour'), ('b:1', now() + interval '1 hour')");
            assertThat(own.areEqual()).as("beside a node that announces nothing").isFalse();
            try (NodeReleases other = new NodeReleases(database.pool(), "first")) {
                assertThat(List.of(own.areEqual(), other.areEqual())).containsOnly(false);
            }
            try (NodeReleases other = new NodeReleases(database.pool(), "second")) {
                assertThat(List.of(own.areEqual(), other.areEqual())).containsOnly(true);
            }
        }
    }
}
