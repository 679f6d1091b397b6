package dev.thalweg.service.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.service.internal.cluster.NodeTable.Row;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class NodeTableTest {
    private static void age(DataSource database) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("UPDATE cluster_node SET seen = seen - interval '1 minute'");
        }
    }

    @Test
    void aNewNodeCreatesAClusterOnlyIfNoOtherRenewsItsRow() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create())) {
            DataSource rows = database.pool();
            NodeTable first = new NodeTable(rows, "10.0.0.1:7072");
            NodeTable second = new NodeTable(rows, "10.0.0.2:7072");
            Credentials credentials = Credentials.generate();
            assertThat(first.othersOrAdd(false, credentials)).isEmpty();
            // As after an outage of the database, in which the first node could not renew its row.
            age(rows);
            assertThat(second.othersOrAdd(false, null)).extracting(Row::address).containsExactly("10.0.0.1:7072");
            first.renew(credentials);
            assertThat(second.othersOrAdd(true, null)).extracting(Row::credentials).containsExactly(credentials);
            age(rows);
            assertThat(second.othersOrAdd(true, null)).isEmpty();
            assertThat(first.othersOrAdd(true, null)).extracting(Row::address).containsExactly("10.0.0.2:7072");
            // As after the database was restored, with an earlier row or none.
            second.renew(credentials);
            assertThat(first.othersOrAdd(true, null)).extracting(Row::credentials).containsExactly(credentials);
            second.remove();
            second.renew(credentials);
            assertThat(first.othersOrAdd(true, null)).extracting(Row::credentials).containsExactly(credentials);
        }
    }

    @Test
    void ofTwoNodesThatRemoveEachOtherTheFirstContinues() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create())) {
            var first = new NodeTable.Incarnation("10.0.0.1:7072", 1);
            var second = new NodeTable.Incarnation("10.0.0.2:7072", 2);
            var firstAgain = new NodeTable.Incarnation(first.address(), 3);
            NodeTable one = new NodeTable(database.pool(), first.address());
            NodeTable other = new NodeTable(database.pool(), second.address());
            one.renew(null);
            other.renew(null);

            assertThat(other.removeUnlessRemoved(second, List.of(first))).isTrue();
            assertThat(one.removeUnlessRemoved(first, List.of(second))).isFalse();
            assertThat(other.removeUnlessRemoved(second, List.of(first))).as("repeated").isTrue();
            assertThat(other.othersOrAdd(false, null)).isEmpty();
            // The node that has continued can be the next one to fail.
            assertThat(one.removeUnlessRemoved(firstAgain, List.of(second))).isTrue();
        }
    }
}
