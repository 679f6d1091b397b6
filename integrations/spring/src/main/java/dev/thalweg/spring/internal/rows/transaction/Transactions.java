package dev.thalweg.spring.internal.rows.transaction;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.internal.rows.Author;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.LinkThreads;
import dev.thalweg.spring.internal.rows.refresh.Outage;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.Authentication;
import org.springframework.transaction.PlatformTransactionManager;

/** Runs transactions of the application for a tenant and an author, within a time limit. Thread-safe. */
/*
 * Each runs on another thread, because a driver can block for longer than any timeout of a statement. That thread also
 * lacks the caller's transaction, entity manager and tenant. None is read-only, or it might be routed to a replica that
 * lacks the latest edit.
 */
public final class Transactions {
    public final JdbcClient sql;
    final String prefix;
    final JdbcTemplate jdbc;
    final PlatformTransactionManager manager;
    final BiConsumer<String, Runnable> scope;
    final @Nullable Function<Authentication, Authentication> principals;
    final DataSource source;
    final LinkThreads threads;
    public final TimeLimit limit;
    final boolean needsKeys;
    final Database.Use writes;
    final WriteOrder order;
    public final Outage outage;
    /* The databases that are set up, by tenant. Tenants can have schemas of their own. */
    final Map<String, Database> databases = new ConcurrentHashMap<>();

    public Transactions(PlatformTransactionManager manager, DataSource source, LinkDefinition link, LinkThreads threads,
            long millis, boolean needsKeys) {
        prefix = link.prefix;
        this.manager = manager;
        this.source = source;
        scope = link.tenantScope == null ? (tenant, work) -> work.run() : link.tenantScope;
        principals = link.author;
        this.threads = threads;
        limit = new TimeLimit(millis);
        this.needsKeys = needsKeys;
        writes = link.source instanceof LinkDefinition.Entity ? Database.Use.WRITE_ENTITIES : Database.Use.WRITE_ROWS;
        order = new WriteOrder(millis);
        outage = new Outage(prefix);
        jdbc = new JdbcTemplate(source);
        sql = JdbcClient.create(jdbc);
    }

    /** Runs work that sees one state of all tables. */
    public <T> T read(String tenantId, Supplier<T> work) {
        return outage.watch(tenantId, new TransactionCall<>(this, tenantId, Database.Use.READ, work)::await);
    }

    /** Runs queries about the database itself, whose failure is no outage. */
    public <T> T inspect(String tenantId, Function<JdbcTemplate, T> work) {
        return new TransactionCall<>(this, tenantId, Database.Use.READ, () -> work.apply(jdbc)).await();
    }

    /**
     * Runs work that locks what it writes. It is repeated if a concurrent transaction wins. This returns at the commit,
     * without waiting for what the application runs afterwards.
     */
    public <T> T write(DocumentKey document, Author author, Supplier<T> work) {
        return new WriteCall<>(this, document, author, work).await();
    }
}
