package dev.thalweg.spring.internal.rows;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Behind MySQL's driver, Hibernate takes MariaDB for MySQL. */
@Tag("slow")
class MySqlDialectHookTest extends HookTransactionsTest {
    @Override
    DatabaseServer startServer(Path folder) throws IOException {
        return DatabaseServer.mariaDb(folder);
    }

    @Override
    String[] properties() {
        return new String[] {"spring.jpa.database-platform=org.hibernate.dialect.MySQLDialect"};
    }
}
