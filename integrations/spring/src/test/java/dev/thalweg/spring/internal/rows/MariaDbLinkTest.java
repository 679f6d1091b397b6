package dev.thalweg.spring.internal.rows;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("deep")
class MariaDbLinkTest extends ApplicationLinkTest {
    @Override
    DatabaseServer startServer(Path folder) throws IOException {
        return DatabaseServer.mariaDb(folder);
    }

    @Override
    String sessionSettings() {
        return "select concat(@@session.tx_isolation, @@session.innodb_lock_wait_timeout)";
    }

    @Override
    boolean waitsForLock() {
        return !sql.queryForList("select 1 from information_schema.global_status"
                + " where variable_name = 'INNODB_ROW_LOCK_CURRENT_WAITS' and variable_value > 0").isEmpty();
    }
}
