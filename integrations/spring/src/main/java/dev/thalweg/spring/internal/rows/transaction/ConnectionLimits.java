package dev.thalweg.spring.internal.rows.transaction;

import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;

/** Limits the connections that all links together take from each pool of the application. Thread-safe. */
public final class ConnectionLimits {
    /**
     * The links' share of one pool.
     *
     * @param reserve one further connection, for an edit for which the listeners that hold all others may be waiting
     */
    record Permits(Semaphore regular, Semaphore reserve) {}

    /* The smallest default among the pools that Spring Boot supports, that of DBCP. */
    private static final int UNKNOWN_SIZE = 8;
    private static final String SIZE = "maximumPoolSize";

    private final @Nullable Integer configured;
    private final Map<Object, Permits> pools = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param configured null for half of each pool */
    public ConnectionLimits(@Nullable Integer configured) {
        this.configured = configured;
    }

    /** Returns the permits for a data source. Call it in the scope of a tenant, which may have a pool of its own. */
    Permits of(DataSource source) {
        return pools.computeIfAbsent(poolOf(source), pool -> new Permits(
                new Semaphore(configured == null ? Math.max(1, sizeOf(source) / 2) : configured, true),
                new Semaphore(1)));
    }

    /** Returns the HikariCP pool behind a data source, or else the data source. */
    static Object poolOf(DataSource source) {
        try {
            Class<?> hikari = Class.forName("com.zaxxer.hikari.HikariDataSource");
            return source.isWrapperFor(hikari) ? source.unwrap(hikari) : source;
        } catch (ClassNotFoundException | SQLException | RuntimeException unknownPool) {
            return source;
        }
    }

    /** Returns how many connections the pool behind a data source can have. */
    public static int sizeOf(DataSource source) {
        BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(poolOf(source));
        return properties.isReadableProperty(SIZE) && properties.getPropertyValue(SIZE) instanceof Integer size
                && size > 0 ? size : UNKNOWN_SIZE;
    }
}
