package dev.thalweg.service.internal.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Connections that the service opens itself, and replaces after a switchover. */
final class OwnPool implements ConnectionSource {
    private static final int POOL_SIZE = 16;

    private final ServerWatch watch = new ServerWatch(this::evict);
    private final Connections connections;
    private final HikariDataSource pool;
    private volatile @Nullable Runnable eviction;

    OwnPool(PostgresSettings settings, LoginSource login, String schema, boolean writing) throws SQLException {
        connections = new Connections(settings, login, schema, writing, watch);
        HikariConfig config = new HikariConfig();
        config.setPoolName("thalweg");
        config.setDataSource((Opener) connections::open);
        config.setMaximumPoolSize(POOL_SIZE);
        config.setMinimumIdle(1);
        config.setConnectionTimeout(connections.connectMillis());
        config.setExceptionOverride(new SQLExceptionOverride() {
            @java.lang.Override
            public SQLExceptionOverride.Override adjudicate(SQLException error) {
                if (SqlErrors.isReadOnly(error)) {
                    watch.refused();
                    evict();
                }
                return SQLExceptionOverride.Override.CONTINUE_EVICT;
            }
        });
        pool = new HikariDataSource(config);
        eviction = pool.getHikariPoolMXBean()::softEvictConnections;
    }

    PoolUsage usage() {
        HikariPoolMXBean numbers = pool.getHikariPoolMXBean();
        return new PoolUsage(numbers::getActiveConnections, numbers::getIdleConnections,
                numbers::getThreadsAwaitingConnection, POOL_SIZE);
    }

    private void evict() {
        Runnable ready = eviction;
        if (ready != null) {
            ready.run();
        }
    }

    @Override
    public DataSource pool() {
        return pool;
    }

    @Override
    public Connection open() throws SQLException {
        return connections.open();
    }

    @Override
    public Connection openWithoutTimeout() throws SQLException {
        return connections.openWithoutTimeout();
    }

    @Override
    public void writing() {
        watch.start((Opener) connections::open);
    }

    @Override
    public void close() {
        pool.close();
        watch.close();
    }
}
