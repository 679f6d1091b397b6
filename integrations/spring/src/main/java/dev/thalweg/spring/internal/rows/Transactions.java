package dev.thalweg.spring.internal.rows;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.DocumentKey;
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
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionOperations;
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
    private final WriteOrder order;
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
        order = new WriteOrder(millis);
        jdbc = new JdbcTemplate(source);
        sql = JdbcClient.create(jdbc);
    }

    /** Runs work that sees one state of all tables. */
    <T> T read(String tenantId, Supplier<T> work) {
        return new Call<>(tenantId, Database.Use.READ, work).await();
    }

    /**
     * Runs work that locks what it writes. It is repeated if a concurrent transaction wins. This returns at the commit,
     * without waiting for what the application runs afterwards.
     */
    <T> T write(DocumentKey document, Authentication author, Supplier<T> work) {
        return new Write<>(document, author, work).await();
    }

    /* Runs work on another thread, with a permit for a connection, and repeats it within the time limit. */
    private class Call<T> implements TransactionOperations {
        final CompletableFuture<T> result = new CompletableFuture<>();
        private final String tenantId;
        private final Database.Use use;
        private final Supplier<T> work;
        private final AtomicReference<@Nullable Semaphore> permit = new AtomicReference<>();
        /* Set while it waits for a connection. A later interrupt would close the file of an embedded database. */
        private @Nullable Thread waiting;
        private boolean abandoned;

        Call(String tenantId, Database.Use use, Supplier<T> work) {
            this.tenantId = tenantId;
            this.use = use;
            this.work = work;
        }

        final T await() {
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

        T awaitResult() throws ExecutionException, InterruptedException, TimeoutException {
            return result.get(millis, TimeUnit.MILLISECONDS);
        }

        final synchronized RuntimeException abandon() {
            abandoned = true;
            if (waiting != null) {
                waiting.interrupt();
            }
            return new QueryTimeoutException("the database has not answered within " + millis + " ms");
        }

        final synchronized void proceed(@Nullable Thread interruptible) {
            waiting = null;
            Thread.interrupted();
            if (abandoned) {
                throw new QueryTimeoutException("the transaction was abandoned");
            }
            waiting = interruptible;
        }

        private void run() {
            try {
                authenticate();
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

        void authenticate() {
            SecurityContextHolder.setContext(new SecurityContextImpl());
        }

        T withPermit() {
            Semaphore permits = threads.connections.of(source);
            proceed(Thread.currentThread());
            try {
                permits.acquire();
            } catch (InterruptedException e) {
                threads.listeners.connectionsExhausted();
                throw new QueryTimeoutException("all connections of the links are in use", e);
            }
            permit.set(permits);
            try {
                proceed(null);
                return attempts();
            } finally {
                threads.listeners.end();
                releasePermit();
            }
        }

        final void releasePermit() {
            Semaphore permits = permit.getAndSet(null);
            if (permits != null) {
                permits.release();
            }
        }

        T attempts() {
            for (int attempt = 1;; attempt++) {
                Database database = database();
                try {
                    return transaction(database.definition(use, millis), status -> {
                        database.statements(use).forEach(jdbc::execute);
                        return attempt();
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

        T attempt() {
            return work.get();
        }

        private Database database() {
            Database database = databases.get(tenantId);
            if (database == null) {
                database = execute(status -> Database.of(jdbc));
                if (needsKeys) {
                    RowKeys.createTable(sql, this, database.product());
                }
                databases.put(tenantId, database);
            }
            return database;
        }

        @Override
        public final <V> V execute(TransactionCallback<V> body) {
            return transaction(TransactionDefinition.withDefaults(), body);
        }

        private <V> V transaction(TransactionDefinition definition, TransactionCallback<V> body) {
            TransactionTemplate template = new TransactionTemplate(manager, definition);
            template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            AtomicReference<@Nullable RuntimeException> first = new AtomicReference<>();
            proceed(Thread.currentThread());
            try {
                return Objects.requireNonNull(template.execute(status -> {
                    try {
                        proceed(null);
                        V value = body.doInTransaction(status);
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
    }

    /* A call whose commit decides an edit. No commit begins after the call is abandoned, and none that has begun is stopped. */
    private final class Write<T> extends Call<T> {
        private final DocumentKey document;
        private final Authentication author;
        private final WriteConnection connection = new WriteConnection();
        private volatile WriteOrder.@Nullable Turn turn;
        private volatile @Nullable Thread thread;
        /* The result of an attempt whose commit has begun. */
        private volatile @Nullable T committing;

        Write(DocumentKey document, Authentication author, Supplier<T> work) {
            super(document.tenantId(), writes, work);
            this.document = document;
            this.author = author;
        }

        @Override
        T awaitResult() throws ExecutionException, InterruptedException, TimeoutException {
            try {
                return super.awaitResult();
            } catch (TimeoutException e) {
                var unused = abandon();
                if (committing != null) {
                    // If the edit were deferred, the client would send the same words again.
                    return result.get(millis / 8, TimeUnit.MILLISECONDS);
                }
                // A hook that is only a little late gets an ordinary rollback, which keeps the connection.
                CompletableFuture.delayedExecutor(millis / 2, TimeUnit.MILLISECONDS, threads.calls)
                        .execute(this::abort);
                return result.get(0, TimeUnit.MILLISECONDS);
            }
        }

        /* The hook may wait for a transaction that waits for this one, which no database can detect. */
        private void abort() {
            Thread running = thread;
            if (running == null) {
                return;
            }
            Throwable place = new Throwable("It is waiting here");
            place.setStackTrace(running.getStackTrace());
            if (connection.abort()) {
                Objects.requireNonNull(turn).overdue();
                releasePermit();
                LOG.log(Level.WARNING, "The link '" + prefix + "' has ended the transaction of an edit of " + document
                        + ", because a hook or the database has exceeded the time limit of " + millis + " ms", place);
            }
        }

        @Override
        void authenticate() {
            SecurityContextHolder.setContext(new SecurityContextImpl(author));
        }

        @Override
        T withPermit() {
            proceed(Thread.currentThread());
            try (WriteOrder.Turn admitted = order.admit(document)) {
                turn = admitted;
                return super.withPermit();
            } catch (InterruptedException e) {
                throw new QueryTimeoutException("code of earlier edits of this document is still running", e);
            }
        }

        @Override
        T attempts() {
            if (principals != null) {
                SecurityContextHolder.setContext(new SecurityContextImpl(
                        Objects.requireNonNull(principals.apply(author), "the option author has returned null")));
            }
            thread = Thread.currentThread();
            return super.attempts();
        }

        /* Among callbacks of the same order, the earlier one runs first. So ours enclose the application's. */
        @Override
        T attempt() {
            committing = null;
            boolean hasEntities = writes == Database.Use.WRITE_ENTITIES;
            if (hasEntities) {
                JpaCommits.afterCompletion(manager, this::completed);
            }
            register(new TransactionSynchronization() {
                @Override
                public int getOrder() {
                    return HIGHEST_PRECEDENCE;
                }

                @Override
                public void afterCommit() {
                    completed(true);
                }

                @Override
                public void afterCompletion(int status) {
                    connection.end();
                }
            });
            // Without callbacks, nothing would tell when the connection returns to its pool.
            if (TransactionSynchronizationManager.isSynchronizationActive()) {
                connection.begin(source);
            }
            T value = super.attempt();
            if (hasEntities) {
                JpaCommits.beforeCommit(manager, () -> beginCommit(value));
            } else {
                register(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        beginCommit(value);
                    }
                });
            }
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
            Objects.requireNonNull(turn).commits();
        }

        private void completed(boolean committed) {
            connection.end();
            T value = committing;
            if (committed && value != null && result.complete(value)) {
                Objects.requireNonNull(turn).awaitEarlier();
                threads.listeners.begin(prefix);
            }
        }
    }
}
