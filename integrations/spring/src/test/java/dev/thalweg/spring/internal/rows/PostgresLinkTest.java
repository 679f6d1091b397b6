package dev.thalweg.spring.internal.rows;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class PostgresLinkTest extends JpaLinkTest {
    @Override
    DatabaseServer startServer(Path folder) throws IOException {
        return DatabaseServer.postgres();
    }

    @Override
    boolean waitsForLock() {
        return !sql.queryForList("select 1 from pg_locks where not granted").isEmpty();
    }
}
