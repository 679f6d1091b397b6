package dev.thalweg.spring.internal.rows;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.RowLink;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs transactions of the application for a tenant and an author, within a time limit. Thread-safe. */
/*
 * Each runs on another thread, because a driver can block for longer than any timeout of a statement. That thread also
 * lacks the caller's transaction, entity manager and tenant. None is read-only, or it might be routed to a replica that
 * lacks the latest edit.
 */
final class Transactions {
    private static final System.Logger LOG = SafeLog.of(RowLink.class);
    private static final int MAX_ATTEMPTS = 4;
    private static final String ACTIVE_TRANSACTION = "25001";

    final JdbcClient sql;
    private final String prefix;
    private final JdbcTemplate jdbc;
    private final PlatformTransactionManager manager;
    private final BiConsumer<String, Runnable> scope;
    private final @Nullable Function<Authentication, Authentication> principals;
    private final DataSource source;
    private final LinkThreads threads;
    private final long millis;
    private final boolean needsKeys;
    private final Database.Use writes;
    /* The databases that are set up, by tenant. Tenants can have schemas of their own. */
    private final Map<String, Database> databases = new ConcurrentHashMap<>();

    Transactions(PlatformTransactionManager manager, DataSource source, LinkDefinition link, LinkThreads threads,
            long millis, boolean needsKeys) {
        prefix = link.prefix;
        this.manager = manager;
        this.source = source;
        scope = link.tenantScope == null ? (tenant, work) -> work.run() : link.tenantScope;
        principals = link.author;
        this.threads = threads;
        this.millis = millis;
        this.needsKeys = needsKeys;
        writes = link.source instanceof LinkDefinition.Entity ? Database.Use.WRITE_ENTITIES : Database.Use.WRITE_ROWS;
        jdbc = new JdbcTemplate(source);
        sql = JdbcClient.create(jdbc);
    }

    /** Runs work that sees one state of all tables. */
    <T> T read(String tenantId, Supplier<T> work) {
        return new Call<>(tenantId, null, work).await();
    }

    /**
     * Runs work that locks what it writes. It is repeated if a concurrent transaction wins. This returns at the commit,
     * without waiting for what the application runs afterwards.
     */
    <T> T write(String tenantId, Authentication author, Supplier<T> work) {
        return new Call<>(tenantId, author, work).await();
    }

    private final class Call<T> {
        private final String tenantId;
        private final @Nullable Authentication author;
        private final Supplier<T> work;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        /* Set while it waits for a connection. A later interrupt would close the file of an embedded database. */
        private @Nullable Thread waiting;
        private boolean abandoned;
        /* The result of a write whose commit has begun. */
        private volatile @Nullable T committing;

        Call(String tenantId, @Nullable Authentication author, Supplier<T> work) {
            this.tenantId = tenantId;
            this.author = author;
            this.work = work;
        }

        T await() {
            try {
                threads.calls.execute(this::run);
                return awaitResult();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw abandon();
            } catch (TimeoutException | RejectedExecutionException e) {
                throw abandon();
            }
        }

        private T awaitResult() throws ExecutionException, InterruptedException, TimeoutException {
            try {
                return result.get(millis, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                var unused = abandon();
                // A commit cannot be stopped. If its edit were deferred, the client would send the same words again.
                return result.get(committing == null ? 0 : millis / 8, TimeUnit.MILLISECONDS);
            }
        }

        private synchronized RuntimeException abandon() {
            abandoned = true;
            if (waiting != null) {
                waiting.interrupt();
            }
            return new QueryTimeoutException("the database has not answered within " + millis + " ms");
        }

        private synchronized void proceed(@Nullable Thread interruptible) {
            waiting = null;
            Thread.interrupted();
            if (abandoned) {
                throw new QueryTimeoutException("the transaction was abandoned");
            }
            waiting = interruptible;
        }

        private void run() {
            SecurityContextHolder
                    .setContext(author == null ? new SecurityContextImpl() : new SecurityContextImpl(author));
            try {
                scope.accept(tenantId, () -> result.complete(withPermit()));
                if (!result.isDone()) {
                    throw new IllegalStateException("the tenantScope has not run the transaction");
                }
            } catch (Throwable e) {
                if (!result.completeExceptionally(e)) {
                    LOG.log(Level.WARNING, "Code that runs after a commit of the link '" + prefix + "' has failed", e);
                }
            } finally {
                SecurityContextHolder.clearContext();
                synchronized (this) {
                    waiting = null;
                }
            }
        }

        private T withPermit() {
            Semaphore permits = threads.connections.of(source);
            proceed(Thread.currentThread());
            try {
                permits.acquire();
            } catch (InterruptedException e) {
                threads.listeners.connectionsExhausted();
                throw new QueryTimeoutException("all connections of the links are in use", e);
            }
            try {
                proceed(null);
                if (author != null && principals != null) {
                    SecurityContextHolder.setContext(new SecurityContextImpl(
                            Objects.requireNonNull(principals.apply(author), "the option author has returned null")));
                }
                return attempts();
            } finally {
                threads.listeners.end();
                permits.release();
            }
        }

        private T attempts() {
            Database.Use use = author == null ? Database.Use.READ : writes;
            for (int attempt = 1;; attempt++) {
                Database database = database();
                try {
                    return transaction(database.definition(use, millis), () -> {
                        database.statements(use).forEach(jdbc::execute);
                        return author == null ? work.get() : write();
                    });
                } catch (RuntimeException e) {
                    if (result.isDone()) {
                        throw e;
                    } else if (database.isolatesBySql() && Failures.cause(e, SQLException.class)
                            .filter(cause -> ACTIVE_TRANSACTION.equals(cause.getSQLState())).isPresent()) {
                        // The application begins its transactions with a query, after which the level is fixed.
                        databases.put(tenantId, database.isolatingByJdbc());
                    } else if (attempt >= MAX_ATTEMPTS || !Failures.isRace(e)) {
                        throw e;
                    }
                }
            }
        }

        /* Among callbacks of the same order, the earlier one runs first. So these two enclose the application's. */
        private T write() {
            committing = null;
            if (writes == Database.Use.WRITE_ENTITIES) {
                JpaStore.afterCommit(manager, this::committed);
            }
            register(new TransactionSynchronization() {
                @Override
                public int getOrder() {
                    return HIGHEST_PRECEDENCE;
                }

                @Override
                public void afterCommit() {
                    committed();
                }
            });
            T value = work.get();
            register(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    beginCommit(value);
                }
            });
            return value;
        }

        private static void register(TransactionSynchronization callback) {
            if (TransactionSynchronizationManager.isSynchronizationActive()) {
                TransactionSynchronizationManager.registerSynchronization(callback);
            }
        }

        private synchronized void beginCommit(T value) {
            proceed(null);
            committing = value;
        }

        private void committed() {
            T value = committing;
            if (value != null && result.complete(value)) {
                threads.listeners.begin(prefix);
            }
        }

        private <V> V transaction(Supplier<V> body) {
            return transaction(TransactionDefinition.withDefaults(), body);
        }

        private <V> V transaction(TransactionDefinition definition, Supplier<V> body) {
            TransactionTemplate template = new TransactionTemplate(manager, definition);
            template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            AtomicReference<@Nullable RuntimeException> first = new AtomicReference<>();
            proceed(Thread.currentThread());
            try {
                return Objects.requireNonNull(template.execute(status -> {
                    try {
                        proceed(null);
                        V value = body.get();
                        proceed(null);
                        return value;
                    } catch (RuntimeException e) {
                        first.set(e);
                        throw e;
                    }
                }));
            } catch (RuntimeException e) {
                // On a lost connection, the failure of the rollback hides the cause.
                throw Objects.requireNonNullElse(first.get(), e);
            }
        }

        private Database database() {
            Database database = databases.get(tenantId);
            if (database == null) {
                database = transaction(() -> Database.of(jdbc));
                if (needsKeys && !hasKeyTable()) {
                    createKeyTable(RowKeys.CREATE
                            + (database.product() == Database.Product.MARIADB ? RowKeys.MARIADB_OPTIONS : ""));
                }
                databases.put(tenantId, database);
            }
            return database;
        }

        /* A user without the right to create tables cannot run "create table if not exists" either. */
        private boolean hasKeyTable() {
            try {
                return transaction(
                        () -> sql.sql("select row_key from thalweg_row_keys where 1 = 0").query().listOfRows()
                                .isEmpty());
            } catch (BadSqlGrammarException e) {
                return false;
            }
        }

        private void createKeyTable(String statement) {
            try {
                int unused = transaction(() -> sql.sql(statement).update());
            } catch (DataAccessException e) {
                // Another instance may have been faster.
                if (!hasKeyTable()) {
                    throw new IllegalStateException("its table is missing. Create it with: " + statement, e);
                }
            }
        }
    }
}
