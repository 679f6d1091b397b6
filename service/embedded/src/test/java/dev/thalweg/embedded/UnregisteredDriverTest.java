package dev.thalweg.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.journals.SqlJournal;
import dev.thalweg.json.JsonValue;
import dev.thalweg.server.storage.internal.ReadOnlySqlite;
import java.nio.file.Path;
import java.sql.Driver;
import java.sql.DriverManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** In a WAR, {@code DriverManager} does not know the drivers of the application. */
@Isolated
class UnregisteredDriverTest {
    @Test
    void foldersAndJournalsOpen(@TempDir Path folder) throws Exception {
        Driver driver = DriverManager.getDriver("jdbc:sqlite:");
        DriverManager.deregisterDriver(driver);
        try (var service = EmbeddedService.builder().folder(folder.resolve("documents"))
                .tenant("acme", "k".repeat(32)).port(0).start()) {
            try (var plan = service.client("ada").open("plan").join()) {
                plan.edit(root -> root.set("ropes", JsonValue.of(12)));
                plan.synced().join();
            }
            JsonValue stored = service.client("bob").open("plan").join().read(root -> root.get("ropes"));
            assertThat(stored).isEqualTo(JsonValue.of(12));

            SqlJournal.sqlite(folder.resolve("journal.sqlite")).close();
            ReadOnlySqlite.open(folder.resolve("journal.sqlite")).close();
        } finally {
            DriverManager.registerDriver(driver);
        }
    }
}
