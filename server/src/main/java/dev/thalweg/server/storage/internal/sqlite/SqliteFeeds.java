package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.SqlFeeds;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The feeds in a SQLite database. */
/*
 * Triggers note the changes, so the note is committed with the change, also by the commands for operators and by
 * releases that do not know these tables.
 */
final class SqliteFeeds extends SqlFeeds {
    private static final List<String> SCHEMA = List.of("""
            CREATE TABLE IF NOT EXISTS feed (
                key INTEGER PRIMARY KEY,
                tenant TEXT NOT NULL,
                name TEXT NOT NULL,
                mark INTEGER NOT NULL DEFAULT 1,
                consumer TEXT NOT NULL DEFAULT '',
                leased INTEGER NOT NULL DEFAULT 0,
                UNIQUE (tenant, name))""", """
            CREATE TABLE IF NOT EXISTS feed_entry (
                feed INTEGER NOT NULL,
                id TEXT NOT NULL,
                mark INTEGER NOT NULL,
                since INTEGER NOT NULL,
                handled INTEGER NOT NULL DEFAULT 0,
                created REAL NOT NULL DEFAULT 0,
                position INTEGER NOT NULL DEFAULT 0,
                PRIMARY KEY (feed, id)) WITHOUT ROWID""", """
            CREATE INDEX IF NOT EXISTS feed_entry_pending ON feed_entry (feed, id, mark, handled, since, created,
                position) WHERE mark <> handled""", """
            CREATE TABLE IF NOT EXISTS changed_document (
                tenant TEXT NOT NULL,
                id TEXT NOT NULL,
                PRIMARY KEY (tenant, id)) WITHOUT ROWID""", """
            CREATE TRIGGER IF NOT EXISTS feed_edited AFTER INSERT ON op
            WHEN NOT new.quorum AND EXISTS (SELECT 1 FROM feed) BEGIN
                INSERT OR IGNORE INTO changed_document SELECT tenant, id FROM document
                WHERE key = new.document AND EXISTS (SELECT 1 FROM feed WHERE feed.tenant IN (document.tenant, ''));
            END""", """
            CREATE TRIGGER IF NOT EXISTS feed_created AFTER INSERT ON document
            WHEN EXISTS (SELECT 1 FROM feed WHERE tenant IN (new.tenant, '')) BEGIN
                INSERT OR IGNORE INTO changed_document VALUES (new.tenant, new.id);
            END""", """
            CREATE TRIGGER IF NOT EXISTS feed_deleted AFTER DELETE ON document
            WHEN EXISTS (SELECT 1 FROM feed WHERE tenant IN (old.tenant, '')) BEGIN
                INSERT OR IGNORE INTO changed_document VALUES (old.tenant, old.id);
            END""");

    private final @Nullable WriterConnection writer;

    /** @param writer null if the store was opened for reading */
    SqliteFeeds(@Nullable WriterConnection writer) {
        this.writer = writer;
    }

    /** Creates the missing tables. Releases without them can still use the database, so its version is the same. */
    static void create(Statement statement) throws SQLException {
        // The triggers of earlier releases have the same names, and ignore the feeds of all tenants.
        for (String trigger : list(statement.getConnection(), row -> row.getString(1), """
                SELECT name FROM sqlite_master WHERE name IN ('feed_edited', 'feed_created', 'feed_deleted')
                AND sql NOT LIKE '%tenant IN (%'""")) {
            statement.execute("DROP TRIGGER " + trigger);
        }
        for (String part : SCHEMA) {
            statement.execute(part);
        }
        if (list(statement.getConnection(), row -> true,
                "SELECT 1 FROM pragma_table_info('feed') WHERE name = 'started'").isEmpty()) {
            statement.execute("ALTER TABLE feed ADD COLUMN started INTEGER NOT NULL DEFAULT 0");
        }
    }

    @Override
    protected <T> T transaction(Work<T> work) throws StoreException {
        if (writer == null) {
            throw new StoreException("the data was opened for reading");
        }
        return writer.execute(work);
    }
}
