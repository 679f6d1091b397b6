package dev.thalweg.service.internal.postgres;

import dev.thalweg.jvm.internal.SafeLog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Replaces connections after a switchover or a read-only period. Thread-safe.
 */
/*
 * Neither ends all connections: those that were opened read-only can remain so, and those to a machine that has failed
 * wait for their timeout. A new connection that can write shows that they are obsolete. This class opens one each second
 * while there is reason for doubt.
 */
final class ServerWatch implements Connections.Observer, AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(ServerWatch.class);
    private static final int CHECK_MILLIS = 1000;
    private static final int ANSWER_SECONDS = 2;

    private final Runnable evict;
    /* The servers of open connections. Guarded by this. */
    private final IdentityHashMap<Connection, String> servers = new IdentityHashMap<>();
    private volatile boolean readOnly;
    private volatile boolean closed;

    /** @param evict makes the pool close all its connections as soon as they are not in use */
    ServerWatch(Runnable evict) {
        this.evict = evict;
    }

    /** Starts to check the server. */
    void start(DataSource source) {
        Thread.ofPlatform().name("thalweg-database-watch").daemon().start(() -> {
            Connection connection = null;
            try {
                while (!closed) {
                    connection = check(connection, source);
                    TimeUnit.MILLISECONDS.sleep(CHECK_MILLIS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private @Nullable Connection check(@Nullable Connection connection, DataSource source) {
        try {
            if (connection != null) {
                if (!readOnly && connection.isValid(ANSWER_SECONDS)) {
                    return connection;
                }
                connection.close();
            }
            return closed ? null : source.getConnection();
        } catch (SQLException e) {
            // Outages are reported by the store.
            LOG.log(System.Logger.Level.DEBUG, "The database does not respond", e);
            return null;
        }
    }

    /** Called when the server has refused a change because a connection is read-only. */
    void refused() {
        readOnly = true;
    }

    @Override
    public void opened(Connection connection, String server, boolean writable) throws SQLException {
        if (register(connection, server, writable)) {
            evict.run();
        }
    }

    /* Returns whether there are obsolete connections. */
    private synchronized boolean register(Connection connection, String server, boolean writable) throws SQLException {
        if (closed) {
            throw new SQLException("the database has been closed", "08003");
        }
        boolean obsolete = writable && readOnly;
        readOnly = !writable;
        for (Iterator<Map.Entry<Connection, String>> all = servers.entrySet().iterator(); all.hasNext();) {
            Map.Entry<Connection, String> other = all.next();
            if (other.getKey().isClosed()) {
                all.remove();
            } else if (writable && !other.getValue().equals(server)) {
                other.getKey().abort(Runnable::run);
                all.remove();
                obsolete = true;
            }
        }
        servers.put(connection, server);
        return obsolete;
    }

    /** Closes all connections. */
    @Override
    public synchronized void close() {
        closed = true;
        for (Connection connection : servers.keySet()) {
            try {
                connection.abort(Runnable::run);
            } catch (SQLException e) {
                LOG.log(System.Logger.Level.DEBUG, "cannot close a connection", e);
            }
        }
        servers.clear();
    }
}
