package dev.thalweg.spring.internal.inbox;

import dev.thalweg.spring.internal.rows.DatabaseServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("deep")
class MariaDbInboxTest extends InboxContract {
    @Override
    DatabaseServer startServer(Path folder) throws IOException {
        return DatabaseServer.mariaDb(folder);
    }
}
