package dev.thalweg.spring.internal.rows;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("deep")
class MariaDbHookTest extends HookTransactionsTest {
    @Override
    DatabaseServer startServer(Path folder) throws IOException {
        return DatabaseServer.mariaDb(folder);
    }
}
