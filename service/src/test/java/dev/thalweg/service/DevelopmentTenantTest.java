package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.copy.AccountTables;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Everyone knows the key of the development tenant. */
@Tag("slow")
class DevelopmentTenantTest {
    @Test
    void aServiceBehindAProxyServesItOnlyOnRequest() throws Exception {
        try (var service = ServiceProcess.start(Map.of(), "--port", "0", "--memory", "--proxies", "1")) {
            assertThatThrownBy(() -> CountedDocument.increment(service, 1)).hasCauseInstanceOf(ServiceException.class);
            assertThat(service.process().log()).contains("does not serve the development tenant");
        }
        try (var service = ServiceProcess.start(Map.of(), "--port", "0", "--memory", "--proxies", "1", "--tenant",
                "tinylicious:12345")) {
            CountedDocument.increment(service, 1);
        }
    }

    /* Adds the row of a tenant with this id, which has keys unless it is of the configuration. */
    private static void addTenant(DataSource tables, String key, @Nullable Long deleted) throws SQLException {
        Database.open(tables).run(work -> work.update("DELETE FROM account_tenant")
                + work.update("INSERT INTO account_tenant VALUES ('tinylicious', 'Real', ?, ?, 1, ?)", key, key,
                        deleted));
    }

    private static void assertRefused(ServiceProcess service) {
        assertThatThrownBy(() -> CountedDocument.increment(service, 1)).hasCauseInstanceOf(ServiceException.class);
        assertThat(service.process().log()).contains("have or had a tenant 'tinylicious'");
    }

    @Test
    void thePublicKeyDoesNotOpenATenantOfTheAccounts(@TempDir Path folder) throws Exception {
        Storage.folder(folder).close();
        addTenant(Storage.accounts(folder), "a key that is secret", null);
        try (var service = ServiceProcess.start(Map.of(), "--port", "0", "--metrics", "off", "--data",
                folder.toString())) {
            assertRefused(service);
        }
        addTenant(Storage.accounts(folder), "a key that is secret", 5L);
        try (var service = ServiceProcess.start(Map.of(), "--port", "0", "--metrics", "off", "--data",
                folder.toString(), "--no-console")) {
            assertRefused(service);
        }
        try (var service = ServiceProcess.start(Map.of(), "--port", "0", "--metrics", "off", "--data",
                folder.toString(), "--no-console", "--tenant", "tinylicious:12345")) {
            CountedDocument.increment(service, 1);
        }
    }

    @Test
    void webhooksOfTheDevelopmentTenantDoNotMakeItOneOfTheAccounts(@TempDir Path folder) throws Exception {
        for (DataSource tables : List.of(Storage.accounts(folder), TestDatabase.plain(TestDatabase.create()))) {
            assertThat(hadTenant(tables)).isFalse();
            addTenant(tables, "", -1L);
            assertThat(hadTenant(tables)).isFalse();
            // A deleted tenant whose id was then used in the configuration.
            addTenant(tables, "a key that is secret", -1L);
            assertThat(hadTenant(tables)).isTrue();
        }
    }

    private static boolean hadTenant(DataSource tables) throws SQLException {
        try (Connection connection = tables.getConnection()) {
            return AccountTables.hadTenant(connection, "tinylicious");
        }
    }
}
