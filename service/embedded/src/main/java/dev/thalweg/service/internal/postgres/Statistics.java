package dev.thalweg.service.internal.postgres;

import dev.thalweg.jvm.internal.SafeLog;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** Keeps what users have written out of PostgreSQL's statistics, where samples of it would outlast its deletion. */
/*
 * Not a migration: that would have to wait for a running backup, and all writes would wait behind it. No query needs the
 * statistics of these columns.
 */
public final class Statistics {
    private static final System.Logger LOG = SafeLog.of(Statistics.class);
    /* Giving a column the type that it has deletes its statistics without rewriting it, but resets its storage. */
    private static final String CHANGES = """
            SELECT format('ALTER TABLE %I ALTER %I SET STATISTICS 0', relname, a.attname)
                || CASE WHEN s.attname IS NULL THEN '' ELSE format(
                    '; ALTER TABLE %1$I ALTER %2$I TYPE %3$s; ALTER TABLE %1$I ALTER %2$I SET STORAGE %4$s',
                    relname, a.attname, format_type(atttypid, atttypmod),
                    CASE attstorage WHEN 'e' THEN 'EXTERNAL' ELSE 'EXTENDED' END) END
            FROM pg_attribute a JOIN pg_class c ON c.oid = attrelid JOIN pg_namespace n ON n.oid = relnamespace
                LEFT JOIN pg_stats s ON s.schemaname = nspname AND s.tablename = relname AND s.attname = a.attname
            WHERE nspname = current_schema() AND (attstattarget IS DISTINCT FROM 0 OR s.attname IS NOT NULL)
                AND relname || '.' || a.attname IN ('document.checkpoint', 'op.message', 'op_segment.bytes',
                    'object.bytes', 'ref.target', 'thalweg_record.bytes', 'thalweg_stream.snapshot', 'account_user.name',
                    'account_user.email', 'account_user.password', 'account_secret.contents', 'account_console.body',
                    'account_webhook_delivery.payload')""";

    private Statistics() {}

    /** Switches the statistics of those columns off that exist, and deletes them. A failure is only logged. */
    public static void disable(DataSource source) {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            List<String> changes = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery(CHANGES)) {
                while (rows.next()) {
                    changes.add(rows.getString(1));
                }
            }
            connection.setAutoCommit(false);
            // One table at a time, so that no deadlock with a running service is possible.
            for (String change : changes) {
                try {
                    statement.execute("SET LOCAL lock_timeout = '2s'; " + change);
                    connection.commit();
                } catch (SQLException e) {
                    connection.rollback();
                    warn(change + ": " + e.getMessage());
                }
            }
        } catch (SQLException e) {
            warn(String.valueOf(e.getMessage()));
        }
    }

    private static void warn(String cause) {
        LOG.log(System.Logger.Level.WARNING,
                "The view pg_stats may keep samples of deleted data until the next start. Cause: " + cause);
    }
}
