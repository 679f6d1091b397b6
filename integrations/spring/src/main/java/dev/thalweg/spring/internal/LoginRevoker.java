package dev.thalweg.spring.internal;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.auth.internal.Revocation.Target;
import dev.thalweg.server.internal.Postponement.Store;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.springframework.context.SmartLifecycle;

/** Revokes the tokens of ended logins in the background, so that a logout neither waits for that nor fails. Thread-safe. */
final class LoginRevoker implements SmartLifecycle, AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(LoginRevoker.class);
    /*
     * Pages then ask for new tokens. By that time, the browser has deleted the cookie with which remember-me would log in
     * again on any instance, and its other tabs have sent what the user typed last.
     */
    private static final Duration DELAY = Duration.ofSeconds(1);

    private record Pending(Target target, Store store) {}

    private final Store store;
    private final Duration tokenLifetime;
    private final Set<Pending> pending = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1,
            Thread.ofPlatform().name("thalweg-logouts").daemon().inheritInheritableThreadLocals(false).factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private volatile boolean running;

    LoginRevoker(Store store, Duration tokenLifetime) {
        this.store = store;
        this.tokenLifetime = tokenLifetime;
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Revokes the tokens of a login soon, and tries again until they have expired. */
    void add(Target login) {
        add(login, store);
    }

    /** Does the same for a revocation that the application has asked for during a logout. */
    void add(Target target, Store destination) {
        Pending login = new Pending(target, destination);
        if (pending.add(login)) {
            schedule(login, System.nanoTime() + tokenLifetime.toNanos(), System.Logger.Level.WARNING);
        }
    }

    private void schedule(Pending login, long expiry, System.Logger.Level level) {
        Runnable attempt = () -> {
            if (System.nanoTime() - expiry > 0) {
                pending.remove(login);
            } else if (pending.contains(login) && !revoke(login, level)) {
                schedule(login, expiry, System.Logger.Level.DEBUG);
            }
        };
        // Revoking all tokens of a user blocks, as does a remote service, which must not delay other logouts.
        var _ = timer.schedule(() -> Thread.ofVirtual().name("thalweg-logout").start(attempt), DELAY.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private boolean revoke(Pending login, System.Logger.Level level) {
        try {
            login.store.revoke(login.target);
            pending.remove(login);
            return true;
        } catch (ServerException | RuntimeException e) {
            LOG.log(level, "The pages of " + SafeLog.value(login.target.user()) + " still have access after a logout",
                    e);
            return false;
        }
    }

    @Override
    public void start() {
        running = true;
    }

    /* Other instances, and this one after its restart, would accept the tokens. One failure ends it, since each can be slow. */
    @Override
    public void stop() {
        running = false;
        for (Pending login : pending) {
            if (!revoke(login, System.Logger.Level.WARNING)) {
                return;
            }
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return ServiceLifecycle.PHASE + 1;
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
