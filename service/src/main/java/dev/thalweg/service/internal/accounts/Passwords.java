package dev.thalweg.service.internal.accounts;

import com.password4j.Argon2Function;
import com.password4j.types.Argon2;
import dev.thalweg.json.ProtocolException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hashes passwords with argon2id on threads of its own, so that many logins do not delay other requests. Each hash
 * needs 19 MiB and some 50 ms.
 */
final class Passwords implements AutoCloseable {
    static final int MIN_LENGTH = 10;
    static final int MAX_LENGTH = 200;

    /* The parameters that OWASP recommends; they are stored with each hash. */
    static final int MEMORY_KIB = 19 * 1024;
    private static final int ITERATIONS = 2;
    private static final int HASH_BYTES = 32;

    private static final int MAX_WAITING = 100;
    private static final int IDLE_SECONDS = 60;
    private static final int RETRY_SECONDS = 5;

    private final int memoryKib;
    private final ThreadPoolExecutor threads;
    /* Reserves the memory for one hash, so it is created at the first login. */
    private @Nullable Argon2Function function;
    /* Checked for unknown users, so that the time of a response does not reveal who has an account. */
    private @Nullable String unknown;

    /**
     * @param concurrent maximum number of hashes that are computed at the same time
     * @param memoryKib memory for one hash, {@link #MEMORY_KIB} except in tests
     */
    Passwords(int concurrent, int memoryKib) {
        this.memoryKib = memoryKib;
        threads = new ThreadPoolExecutor(concurrent, concurrent, IDLE_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_WAITING), task -> {
                    Thread thread = new Thread(task, "thalweg-password");
                    thread.setDaemon(true);
                    return thread;
                });
        threads.allowCoreThreadTimeOut(true);
    }

    /** Throws if a new password is too short or too long. */
    static String checked(String password) throws ProtocolException {
        if (password.length() < MIN_LENGTH || password.length() > MAX_LENGTH) {
            throw new ProtocolException("password must have from " + MIN_LENGTH + " to " + MAX_LENGTH
                    + " characters, had " + password.length());
        }
        return password;
    }

    private synchronized Argon2Function function() {
        Argon2Function known = function;
        if (known == null) {
            known = Argon2Function.getInstance(memoryKib, ITERATIONS, 1, HASH_BYTES, Argon2.ID);
            function = known;
        }
        return known;
    }

    private synchronized String unknown() {
        String known = unknown;
        if (known == null) {
            known = function().hash(Secrets.id()).getResult();
            unknown = known;
        }
        return known;
    }

    /** Returns the hash of a password with its salt and parameters. Dependent stages run on a thread of this class. */
    CompletionStage<String> hash(String password) throws AccountException {
        return run(() -> function().hash(password).getResult());
    }

    /**
     * Returns whether a password matches a hash. Dependent stages run on a thread of this class.
     *
     * @param hash or null if there is none; then the result is false after the usual time
     */
    CompletionStage<Boolean> matches(String password, @Nullable String hash) throws AccountException {
        // A longer one is not hashed, because that would take longer.
        String given = password.length() > MAX_LENGTH ? "" : password;
        return run(() -> {
            String stored = hash == null ? unknown() : hash;
            return Argon2Function.getInstanceFromHash(stored).check(given, stored) && hash != null;
        });
    }

    private <T> CompletionStage<T> run(Supplier<T> task) throws AccountException {
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            threads.execute(() -> {
                try {
                    result.complete(task.get());
                } catch (RuntimeException | Error e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            throw new AccountException(503, "Too many logins at the same time; try again in " + RETRY_SECONDS + " s",
                    RETRY_SECONDS);
        }
        return result;
    }

    /** Abandons hashes that are waiting; their requests have ended with the service. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
