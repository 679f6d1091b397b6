package dev.thalweg.spring.internal.rows;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs transactions of the application for a tenant and an author, within a time limit. Thread-safe. */
/*
 * Each runs on another thread, because a driver can block for longer than any timeout of a statement. That thread also
 * lacks the caller's transaction, entity manager and tenant. None is read-only, or it might be routed to a replica that
 * lacks the latest edit.
 */
final class Transactions {
    private static final int MAX_ATTEMPTS = 4;

    final JdbcClient sql;
    private final JdbcTemplate jdbc;
    private final PlatformTransactionManager manager;
    private final BiConsumer<String, Runnable> scope;
    private final Executor threads;
    private final long millis;
    private final boolean needsKeys;
    /* The product names of the databases that are set up, by tenant. Tenants can have schemas of their own. */
    private final Map<String, String> products = new ConcurrentHashMap<>();

    Transactions(PlatformTransactionManager manager, DataSource source, @Nullable BiConsumer<String, Runnable> scope,
            Executor threads, long millis, boolean needsKeys) {
        this.manager = manager;
        this.scope = scope == null ? (tenant, work) -> work.run() : scope;
        this.threads = threads;
        this.millis = millis;
        this.needsKeys = needsKeys;
        jdbc = new JdbcTemplate(source);
        sql = JdbcClient.create(jdbc);
    }

    /** Runs work that sees one state of all tables. */
    <T> T read(String tenantId, Supplier<T> work) {
        return new Call<>(tenantId, null, work).await();
    }

    /** Runs work that locks what it writes. It is repeated if a concurrent transaction wins. */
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

        Call(String tenantId, @Nullable Authentication author, Supplier<T> work) {
            this.tenantId = tenantId;
            this.author = author;
            this.work = work;
        }

        T await() {
            try {
                threads.execute(this::run);
                return result.get(millis, TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw abandon();
            } catch (TimeoutException | RejectedExecutionException e) {
                throw abandon();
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
                scope.accept(tenantId, () -> result.complete(attempts()));
                if (!result.isDone()) {
                    throw new IllegalStateException("the tenantScope has not run the transaction");
                }
            } catch (Throwable e) {
                result.completeExceptionally(e);
            } finally {
                SecurityContextHolder.clearContext();
                synchronized (this) {
                    waiting = null;
                }
            }
        }

        private T attempts() {
            // Hibernate's lock in PostgreSQL does not keep out new children, to which a deletion could cascade. With a
            // snapshot, that fails. In other databases, a snapshot would hide what was committed before a lock.
            boolean snapshot = product().equals("PostgreSQL") || author == null;
            for (int attempt = 1;; attempt++) {
                try {
                    return transaction(snapshot, work);
                } catch (RuntimeException e) {
                    if (attempt == MAX_ATTEMPTS || !Failures.isRace(e)) {
                        throw e;
                    }
                }
            }
        }

        private <V> V transaction(boolean snapshot, Supplier<V> body) {
            TransactionTemplate template = new TransactionTemplate(manager);
            template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            template.setIsolationLevel(snapshot ? TransactionDefinition.ISOLATION_REPEATABLE_READ
                    : TransactionDefinition.ISOLATION_READ_COMMITTED);
            // Hibernate rounds the remaining seconds down, and fails at zero.
            template.setTimeout((int) Math.max(2, millis / 1000));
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

        private String product() {
            String product = products.get(tenantId);
            if (product == null) {
                product = transaction(false, () -> Objects.requireNonNull(jdbc.execute(
                        (ConnectionCallback<String>) connection -> connection.getMetaData().getDatabaseProductName())));
                if (needsKeys && !hasKeyTable()) {
                    createKeyTable(RowKeys.CREATE + (product.matches("MariaDB|MySQL") ? RowKeys.MARIADB_OPTIONS : ""));
                }
                products.put(tenantId, product);
            }
            return product;
        }

        /* A user without the right to create tables cannot run "create table if not exists" either. */
        private boolean hasKeyTable() {
            try {
                return transaction(false,
                        () -> sql.sql("select row_key from thalweg_row_keys where 1 = 0").query().listOfRows()
                                .isEmpty());
            } catch (BadSqlGrammarException e) {
                return false;
            }
        }

        private void createKeyTable(String statement) {
            try {
                int unused = transaction(false, () -> sql.sql(statement).update());
            } catch (DataAccessException e) {
                // Another instance may have been faster.
                if (!hasKeyTable()) {
                    throw new IllegalStateException("its table is missing. Create it with: " + statement, e);
                }
            }
        }
    }
}
