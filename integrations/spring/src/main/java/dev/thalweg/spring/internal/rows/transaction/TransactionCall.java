package dev.thalweg.spring.internal.rows.transaction;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.model.RowKeys;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs work on another thread, with a permit for a connection, and repeats it within the time limit. The caller waits in
 * {@link #awaitResult}. The other thread takes these steps, each of which a {@link WriteCall} extends:
 *
 * <ol>
 * <li>{@link #authenticate} sets the security context. The rest runs in the scope of the tenant.
 * <li>{@link #withPermit} waits for a permit in {@link #acquire}, and holds it until the end.
 * <li>{@link #attempts} runs transactions until one succeeds, or fails for another reason than a race.
 * <li>{@link #attempt} runs the work in each of them.
 * </ol>
 */
class TransactionCall<T> implements TransactionOperations {
    static final System.Logger LOG = SafeLog.of(RowLink.class);
    private static final int MAX_ATTEMPTS = 4;
    private static final String ACTIVE_TRANSACTION = "25001";

    final Transactions transactions;
    final CompletableFuture<T> result = new CompletableFuture<>();
    private final String tenantId;
    private final Database.Use use;
    private final Supplier<T> work;
    private final AtomicReference<@Nullable Semaphore> permit = new AtomicReference<>();
    /* Set while it waits for a connection. A later interrupt would close the file of an embedded database. */
    private @Nullable Thread waiting;
    private boolean abandoned;

    TransactionCall(Transactions transactions, String tenantId, Database.Use use, Supplier<T> work) {
        this.transactions = transactions;
        this.tenantId = tenantId;
        this.use = use;
        this.work = work;
    }

    final T await() {
        try {
            transactions.threads.calls.execute(this::run);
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
        return result.get(transactions.limit.millis(), TimeUnit.MILLISECONDS);
    }

    final synchronized RuntimeException abandon() {
        abandoned = true;
        if (waiting != null) {
            waiting.interrupt();
        }
        return new QueryTimeoutException("the database has not answered within " + transactions.limit.millis() + " ms");
    }

    /** Lets {@link #abandon} interrupt this thread. Throws if the call is abandoned already. */
    final synchronized void beginWaiting() {
        requireNotAbandoned();
        waiting = Thread.currentThread();
    }

    /** Throws if the call is abandoned. From now on, this thread is not interrupted. */
    final synchronized void requireNotAbandoned() {
        waiting = null;
        Thread.interrupted();
        if (abandoned) {
            throw new QueryTimeoutException("the transaction was abandoned");
        }
    }

    private void run() {
        try {
            authenticate();
            transactions.scope.accept(tenantId, () -> result.complete(withPermit()));
            if (!result.isDone()) {
                throw new IllegalStateException("the tenantScope has not run the transaction");
            }
        } catch (Throwable e) {
            if (!result.completeExceptionally(e)) {
                LOG.log(Level.WARNING,
                        "Code that runs after a commit of the link '" + transactions.prefix + "' has failed", e);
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
        ConnectionLimits.Permits permits = transactions.threads.connections.of(transactions.source);
        beginWaiting();
        try {
            permit.set(acquire(permits));
        } catch (InterruptedException e) {
            transactions.threads.listeners.connectionsExhausted();
            throw new QueryTimeoutException("all connections of the links are in use", e);
        }
        try {
            requireNotAbandoned();
            return attempts();
        } finally {
            transactions.threads.listeners.end();
            releasePermit();
        }
    }

    /** Waits for a permit, and returns where it must be released. */
    Semaphore acquire(ConnectionLimits.Permits permits) throws InterruptedException {
        permits.regular().acquire();
        return permits.regular();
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
                return transaction(database.definition(use, transactions.limit.millis()), status -> {
                    database.statements(use).forEach(transactions.jdbc::execute);
                    return attempt();
                });
            } catch (RuntimeException e) {
                if (result.isDone()) {
                    throw e;
                } else if (database.isolatesBySql() && Failures.cause(e, SQLException.class)
                        .filter(cause -> ACTIVE_TRANSACTION.equals(cause.getSQLState())).isPresent()) {
                    // The application begins its transactions with a query, after which the level is fixed.
                    transactions.databases.put(tenantId, database.isolatingByJdbc());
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
        Database database = transactions.databases.get(tenantId);
        if (database == null) {
            database = execute(status -> Database.of(transactions.jdbc));
            if (transactions.needsKeys) {
                RowKeys.createTable(transactions.sql, this, database.product());
            }
            transactions.databases.put(tenantId, database);
        }
        return database;
    }

    @Override
    public final <V extends @Nullable Object> V execute(TransactionCallback<V> body) {
        return transaction(TransactionDefinition.withDefaults(), body);
    }

    private <V extends @Nullable Object> V transaction(TransactionDefinition definition, TransactionCallback<V> body) {
        TransactionTemplate template = new TransactionTemplate(transactions.manager, definition);
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        AtomicReference<@Nullable RuntimeException> first = new AtomicReference<>();
        beginWaiting();
        try {
            return template.execute(status -> {
                try {
                    requireNotAbandoned();
                    V value = body.doInTransaction(status);
                    requireNotAbandoned();
                    return value;
                } catch (RuntimeException e) {
                    first.set(e);
                    throw e;
                }
            });
        } catch (RuntimeException e) {
            // On a lost connection, the failure of the rollback hides the cause.
            throw Objects.requireNonNullElse(first.get(), e);
        }
    }
}
