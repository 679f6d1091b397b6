package dev.thalweg.service.postgres;

import dev.thalweg.server.storage.StoreException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Whether messages and objects of a database may be compressed, which earlier releases cannot read. */
/*
 * The migration V4 permits it, and keeps these releases from starting. A service applies it when it starts and finds
 * none of them running, so they can be restarted until the last node of a cluster is upgraded.
 */
final class Compression {
    /** The last migration with which releases without compression start. */
    static final String EARLIER = "3";
    /** The migration that permits compression. */
    static final String VERSION = "4";

    private final DataSource pool;
    private final String history;
    private volatile boolean permitted;
    private volatile boolean table;

    /** @param history the qualified name of the table of migrations */
    Compression(DataSource pool, String history) {
        this.pool = pool;
        this.history = history;
    }

    /** Returns the result of the last {@link #check}. */
    boolean isPermitted() {
        return permitted;
    }

    /** Returns whether any service has permitted compression by now. */
    boolean check() throws StoreException {
        if (!permitted) {
            permitted = exists("SELECT 1 FROM " + history + " WHERE version = '" + VERSION + "'");
        }
        return permitted;
    }

    /** Returns false for a database of an earlier release that is only being read. */
    boolean hasTable() throws StoreException {
        if (!table) {
            table = exists("SELECT 1 WHERE to_regclass('op_segment') IS NOT NULL");
        }
        return table;
    }

    /** @param ability the column in which services announce what earlier releases lack */
    boolean isEarlierReleaseRunning(String ability) throws StoreException {
        String running = " WHERE NOT " + ability + " AND seen > clock_timestamp() - interval '1 minute'";
        return exists("SELECT 1 FROM cluster_node" + running + " UNION ALL SELECT 1 FROM single_service" + running);
    }

    private boolean exists(String query) throws StoreException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next();
        } catch (SQLException e) {
            throw new StoreException("cannot read: " + e.getMessage(), e);
        }
    }
}
