package dev.thalweg.service.copy;

import dev.thalweg.service.accounts.Database;
import dev.thalweg.service.copy.internal.AccountTables;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Replaces the users, tenants, keys and webhooks of one database by those of another. */
public final class AccountCopy {
    private AccountCopy() {}

    /**
     * Copies all accounts in one transaction, so that an interrupted copy changes nothing. The source is only read. If
     * no service has kept accounts in it, those of the target remain.
     *
     * @return the number of users
     */
    public static int replace(DataSource source, DataSource target) throws SQLException {
        // Creates or updates the tables.
        var unused = Database.open(target);
        try (Connection from = source.getConnection(); Connection to = target.getConnection()) {
            return AccountTables.exist(from) ? AccountTables.replace(from, to) : 0;
        }
    }
}
