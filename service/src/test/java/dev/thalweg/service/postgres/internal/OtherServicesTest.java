package dev.thalweg.service.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.service.postgres.PostgresDatabase;
import dev.thalweg.service.postgres.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
    @SuppressWarnings("try") // the services only have to run
    void runningServicesAreReportedAndKilledOnesAreNot() throws Exception {
        List<String> ofFirst = new CopyOnWriteArrayList<>();
        List<String> ofNode = new CopyOnWriteArrayList<>();
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create())) {
            DataSource rows = database.pool();
            execute(rows, "INSERT INTO single_service VALUES ('a', 'killed', now() - interval '3 seconds')");
            try (OtherServices first = OtherServices.watch(rows, false, ofFirst::add);
                    OtherServices node = OtherServices.watch(rows, true, ofNode::add)) {
                assertThat(ofFirst).isEmpty();
                await().atMost(LIMIT).until(() -> {
                    execute(rows, "INSERT INTO cluster_node (address, seen) VALUES ('10.0.0.1:7072', now())"
                            + " ON CONFLICT (address) DO UPDATE SET seen = now()");
                    return !ofFirst.isEmpty() && !ofNode.isEmpty();
                });
                assertThat(ofFirst).containsExactly("node 10.0.0.1:7072 of a cluster");
                assertThat(ofNode).singleElement().asString().startsWith(PROCESS);
                execute(rows, "DELETE FROM cluster_node");
                await().atMost(LIMIT).until(() -> OtherServices.running(rows).equals(ofNode));
            }
            assertThat(OtherServices.running(rows)).isEmpty();
        }
    }
}
