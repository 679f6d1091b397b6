package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PostgresHookTest extends HookTransactionsTest {
    @Override
    DatabaseServer startServer(Path folder) throws IOException {
        return DatabaseServer.postgres();
    }

    @ParameterizedTest
    @ValueSource(strings = {"serializable", "read committed"})
    void aWriteHasTheIsolationLevelOfTheApplication(String level) {
        sql.execute("alter database postgres set default_transaction_isolation = '" + level + "'");
        ((HikariDataSource) sql.getDataSource()).getHikariPoolMXBean().softEvictConnections();
        assertThat(duringEdit(() -> sql.queryForObject("show transaction_isolation", String.class))).isEqualTo(level);
    }

    @Test
    void anotherTransactionCanReferToTheLockedRoot() {
        assertThat(duringEdit(() -> result(CompletableFuture.supplyAsync(
                () -> sql.update("insert into booking_wishes (booking_id, wishes) values (?, 'cot')", key))))).isOne();
    }

    private <T> T duringEdit(Supplier<T> query) {
        CompletableFuture<T> seen = new CompletableFuture<>();
        around((booking, edit, write) -> {
            edit.run();
            seen.complete(query.get());
        });
        save(open(key), set("night", 2));
        return result(seen);
    }
}
