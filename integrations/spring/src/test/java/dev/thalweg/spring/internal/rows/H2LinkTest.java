package dev.thalweg.spring.internal.rows;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("deep")
class H2LinkTest extends ApplicationLinkTest {
    @Override
    DatabaseServer startServer(Path folder) throws IOException {
        return null;
    }

    @Override
    String sessionSettings() {
        return "select setting_value from information_schema.settings where setting_name = 'QUERY_TIMEOUT'";
    }

    @Override
    boolean waitsForLock() {
        return !sql.queryForList("select 1 from information_schema.sessions where blocker_id is not null").isEmpty();
    }
}
