package dev.thalweg.service.internal.postgres;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/** Applies migrations so that the process can end at any moment. */
/*
 * With PostgreSQL, Flyway commits a migration on one connection, and then its row in the history on another one. If the
 * process ends in between, every later start repeats the migration and fails. With one connection, both are in the same
 * transaction. Flyway's own setting for that needs a lock of the session, which does not work through a pooler.
 */
public final class Migrations {
    private Migrations() {}

    /** Applies the missing migrations of a configuration, with one connection of its source. */
    public static void apply(FluentConfiguration flyway) throws SQLException {
        DataSource source = flyway.getDataSource();
        try (Connection connection = source.getConnection()) {
            Connection shared = replacing(Connection.class, connection, "close", (proxy, method, arguments) -> null);
            var _ = flyway
                    .dataSource(replacing(DataSource.class, source, "getConnection", (proxy, method, none) -> shared))
                    .load().migrate();
        }
    }

    /* Returns an object that calls the target, except for the methods with a name. */
    private static <T> T replacing(Class<T> type, T target, String name, InvocationHandler replacement) {
        return type.cast(Proxy.newProxyInstance(Migrations.class.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    try {
                        return method.getName().equals(name) ? replacement.invoke(proxy, method, arguments)
                                : method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }
}
