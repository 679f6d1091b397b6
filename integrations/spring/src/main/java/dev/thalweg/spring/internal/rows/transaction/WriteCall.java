package dev.thalweg.spring.internal.rows.transaction;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.internal.rows.Author;
import dev.thalweg.spring.internal.rows.jpa.JpaCommits;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A call whose commit decides an edit. No commit begins after the call is abandoned, and none that has begun is stopped. */
final class WriteCall<T> extends TransactionCall<T> {
    private final DocumentKey document;
    private final Author author;
    private final WriteConnection connection = new WriteConnection();
    private volatile WriteOrder.@Nullable Turn turn;
    private volatile @Nullable Thread thread;
    /* The result of an attempt whose commit has begun. */
    private volatile @Nullable T committing;
    private ConnectionLimits.@Nullable Permits pool;
    private boolean usesReserve;

    WriteCall(Transactions transactions, DocumentKey document, Author author, Supplier<T> work) {
        super(transactions, document.tenantId(), transactions.writes, work);
        this.document = document;
        this.author = author;
    }

    @Override
    T awaitResult() throws ExecutionException, InterruptedException, TimeoutException {
        try {
            return super.awaitResult();
        } catch (TimeoutException e) {
            var _ = abandon();
            if (committing != null) {
                // If the edit were deferred, the client would send the same words again.
                return result.get(transactions.limit.commitMillis(), TimeUnit.MILLISECONDS);
            }
            // A hook that is only a little late gets an ordinary rollback, which keeps the connection.
            CompletableFuture
                    .delayedExecutor(transactions.limit.rollbackMillis(), TimeUnit.MILLISECONDS,
                            transactions.threads.calls)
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
            LOG.log(Level.WARNING,
                    "The link '" + transactions.prefix + "' has ended the transaction of an edit of " + document
                            + ", because a hook or the database has exceeded the time limit of "
                            + transactions.limit.millis() + " ms",
                    place);
        }
    }

    @Override
    void authenticate() {
        SecurityContextHolder.setContext(new SecurityContextImpl(author.authentication()));
    }

    @Override
    T withPermit() {
        beginWaiting();
        try (WriteOrder.Turn admitted = transactions.order.admit(document, author.isApplication())) {
            turn = admitted;
            return super.withPermit();
        } catch (InterruptedException e) {
            throw new QueryTimeoutException("code of earlier edits of this document is still running", e);
        }
    }

    @Override
    Semaphore acquire(ConnectionLimits.Permits permits) throws InterruptedException {
        pool = permits;
        usesReserve = author.isApplication() && isStalled() && permits.reserve().tryAcquire();
        return usesReserve ? permits.reserve() : super.acquire(permits);
    }

    /* Listeners that wait for edits of the application would never return their connections. */
    private boolean isStalled() {
        return Objects.requireNonNull(pool).regular().availablePermits() == 0
                && transactions.threads.listeners.isStuck();
    }

    @Override
    T attempts() {
        if (transactions.principals != null) {
            SecurityContextHolder.setContext(new SecurityContextImpl(Objects.requireNonNull(
                    transactions.principals.apply(author.authentication()), "the option author has returned null")));
        }
        thread = Thread.currentThread();
        return super.attempts();
    }

    /* Among callbacks of the same order, the earlier one runs first. So ours enclose the application's. */
    @Override
    T attempt() {
        committing = null;
        boolean hasEntities = transactions.writes == Database.Use.WRITE_ENTITIES;
        if (hasEntities) {
            JpaCommits.afterCompletion(transactions.manager, this::completed);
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
            connection.begin(transactions.source);
        }
        T value = super.attempt();
        if (hasEntities) {
            JpaCommits.beforeCommit(transactions.manager, () -> beginCommit(value));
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
        requireNotAbandoned();
        committing = value;
        Objects.requireNonNull(turn).commits();
    }

    private void completed(boolean committed) {
        connection.end();
        T value = committing;
        if (committed && value != null && result.complete(value)) {
            WriteOrder.Turn own = Objects.requireNonNull(turn);
            if (!own.awaitEarlier(() -> (own.exceedsLimit || usesReserve) && isStalled())) {
                LOG.log(Level.WARNING, "The listeners of the application's own edit of " + document + " run before"
                        + " those of earlier edits, because slow listeners hold all connections of the links. Run"
                        + " these in the background, for example with @Async");
            }
            transactions.threads.listeners.begin(transactions.prefix);
        }
    }
}
