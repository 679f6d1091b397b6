package dev.thalweg.spring.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.spring.internal.rows.transaction.Transactions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

@Tag("slow")
@Tag("gate")
class PostgresLinkTest extends ApplicationLinkTest {
    @Override
    DatabaseServer startServer(Path folder) throws IOException {
        return DatabaseServer.postgres();
    }

    @Override
    String sessionSettings() {
        return "show default_transaction_isolation";
    }

    @Override
    boolean waitsForLock() {
        return !sql.queryForList("select 1 from pg_locks where not granted").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionHasASnapshotAndAShortLockTimeout(boolean beginsWithQuery) {
        var manager = new DataSourceTransactionManager(sql.getDataSource());
        manager.addListener(new TransactionExecutionListener() {
            @Override
            public void afterBegin(TransactionExecution transaction, Throwable failure) {
                if (beginsWithQuery) {
                    sql.execute("select set_config('app.tenant', 'acme', true)");
                }
            }
        });
        Supplier<String> settings = () -> sql.queryForObject(
                "select current_setting('transaction_isolation') || ' ' || current_setting('lock_timeout')",
                String.class);
        LinkThreads threads = new LinkThreads(1);
        try {
            assertThat(new Transactions(manager, sql.getDataSource(), LinkDefinition.of(Clinic.link("x-")), threads,
                    60_000,
                    false).read("acme", settings)).isEqualTo("repeatable read 200ms");
        } finally {
            threads.close();
        }
        assertThat(settings.get()).isEqualTo("read committed 0");
    }
}
