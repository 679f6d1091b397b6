package dev.thalweg.service.internal.accounts;

import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

class SqliteAccountStoreTest extends AccountStoreContract {
    @TempDir
    Path folder;

    @Override
    DataSource database() {
        return sqlite(folder);
    }

    static DataSource sqlite(Path folder) {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + folder.resolve("accounts.db"));
        return database;
    }
}
