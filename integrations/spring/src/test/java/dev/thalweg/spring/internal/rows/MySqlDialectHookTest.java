package dev.thalweg.spring.internal.rows;

import java.io.IOException;
import java.nio.file.Path;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.junit.jupiter.api.Tag;

/** Behind MySQL's driver, Hibernate takes MariaDB for MySQL. */
@Tag("slow")
class MySqlDialectHookTest extends HookTransactionsTest {
    /** Translates two statements of the application that MariaDB refuses, also without a link. The link's locks stay as they are. */
    public static class ForMariaDb implements StatementInspector {
        @Override
        public String inspect(String sql) {
            return sql
                    .replace("as tr on duplicate key update name=tr.name", "on duplicate key update name=values(name)")
                    .replace("from room r1_0 where r1_0.id=? for update of r1_0",
                            "from room r1_0 where r1_0.id=? for update");
        }
    }

    @Override
    DatabaseServer startServer(Path folder) throws IOException {
        return DatabaseServer.mariaDb(folder);
    }

    @Override
    String[] properties() {
        return new String[] {"spring.jpa.database-platform=org.hibernate.dialect.MySQLDialect",
            "spring.jpa.properties.hibernate.session_factory.statement_inspector=" + ForMariaDb.class.getName()};
    }
}
