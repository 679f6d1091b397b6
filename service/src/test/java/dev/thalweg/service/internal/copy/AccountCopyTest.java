package dev.thalweg.service.internal.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

class AccountCopyTest {
    @TempDir
    Path folder;

    private DataSource file(String name) {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + folder.resolve(name));
        return source;
    }

    private static void execute(DataSource source, String... statements) throws SQLException {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private static List<String> rows(DataSource source) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            for (String table : AccountTables.ALL) {
                try (ResultSet result = statement.executeQuery("SELECT * FROM " + table)) {
                    while (result.next()) {
                        String row = table;
                        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                            row += " " + result.getString(i);
                        }
                        rows.add(row);
                    }
                }
            }
        }
        return rows;
    }

    private static int replace(DataSource source, DataSource target) throws SQLException {
        // Creates the tables.
        var unused = Database.open(target);
        try (Connection from = source.getConnection(); Connection to = target.getConnection()) {
            return AccountTables.replace(from, to);
        }
    }

    @Test
    void copiesAllTables() throws Exception {
        DataSource source = file("a");
        Accounts.open(source, AccountOptions.DEFAULT).close();
        execute(source, "INSERT INTO account_user (id, name, created) VALUES ('ada', 'Ada', 1766500000000)",
                "INSERT INTO account_tenant (id, name, first_key, second_key, created) VALUES ('t', 'T', 'a', 'b', 2)",
                "INSERT INTO account_member (tenant_id, user_id, role) VALUES ('t', 'ada', 'owner')");
        try (PostgresDatabase target = PostgresDatabase.open(TestDatabase.create())) {
            assertThat(replace(source, target.pool())).isEqualTo(1);
            assertThat(rows(target.pool())).hasSize(3).isEqualTo(rows(source));
            execute(target.pool(), "INSERT INTO account_user (id, name, created) VALUES ('bob', 'Bob', 1)");
            assertThat(replace(source, target.pool())).isEqualTo(1);
            assertThat(rows(target.pool())).isEqualTo(rows(source));
            assertThat(replace(target.pool(), file("b"))).isEqualTo(1);
            assertThat(rows(file("b"))).isEqualTo(rows(source));
        }
    }

    @Test
    void knowsAllTables() throws Exception {
        Accounts.open(file("a"), AccountOptions.DEFAULT).close();
        List<String> tables = new ArrayList<>();
        try (Connection connection = file("a").getConnection();
                ResultSet table = connection.getMetaData().getTables(null, null, "account_%", new String[] {"TABLE"})) {
            while (table.next()) {
                tables.add(table.getString("TABLE_NAME"));
            }
        }
        tables.removeAll(List.of("account_history", "account_addition_history", "account_node", "account_console",
                "account_address"));
        assertThat(tables).containsExactlyInAnyOrderElementsOf(AccountTables.ALL);
    }
}
