package dev.thalweg.spring.internal;

import dev.thalweg.jvm.internal.SafeLog;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A login in the repository of Spring Session. Each request has its own copy of such a session, so a logout does not see
 * the id that a concurrent request adds, nor that request the logout. Only the repository tells.
 *
 * @param logout the mark of the latest logout that has kept the session; empty if there was none
 */
/*
 * The starter reads the stored session before the first token, and six times in the next minute. It refuses the token,
 * or revokes the id, if that session is gone or has another mark.
 *
 * It uses reflection, because the starter works with the Spring Session of each supported Spring Boot, and without one.
 */
record StoredLogin(Object repository, String sessionId, String logout) {
    private static final System.Logger LOG = SafeLog.of(StoredLogin.class);
    private static final String REPOSITORY = "org.springframework.session.SessionRepository";
    private static final String SESSION = "org.springframework.session.Session";
    private static final String LOGOUT = "thalweg.logout";
    /* A logout can have read the session before the id was stored, and end it only after slow handlers. */
    private static final List<Duration> PAUSES = Stream.of(1, 2, 4, 8, 16, 32).map(Duration::ofSeconds).toList();

    /** Returns null without Spring Session. */
    static @Nullable StoredLogin of(HttpServletRequest request, HttpSession session) {
        Object repository = request.getAttribute(REPOSITORY);
        return repository == null ? null
                : new StoredLogin(repository, session.getId(), Objects.toString(session.getAttribute(LOGOUT), ""));
    }

    /** Ends the login of a session that stays. */
    static void end(HttpServletRequest request, HttpSession session) {
        if (request.getAttribute(REPOSITORY) != null) {
            session.setAttribute(LOGOUT, UUID.randomUUID().toString());
        }
    }

    /** Returns a text that no later login has, so that none uses an id which {@link #watch} has reported. */
    String name() {
        return sessionId + logout;
    }

    /** Returns false if it has ended. Otherwise, it reports an end during the next minute. */
    boolean watch(Executor threads, Runnable ended) {
        // A repository can depend on the thread of the request, as with a database for each tenant.
        if (CompletableFuture.supplyAsync(this::hasEnded, threads).join()) {
            return !hasEnded();
        }
        threads.execute(() -> {
            try {
                for (Duration pause : PAUSES) {
                    Thread.sleep(pause);
                    if (hasEnded()) {
                        ended.run();
                        return;
                    }
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
        return true;
    }

    /* False if in doubt, because a session whose id is revoked by mistake gets no valid token again. */
    private boolean hasEnded() {
        try {
            Object session = call(REPOSITORY, repository, "findById", sessionId);
            return session == null
                    || !logout.equals(Objects.toString(call(SESSION, session, "getAttribute", LOGOUT), ""));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read a session again after its first token", e);
            return false;
        }
    }

    private static @Nullable Object call(String type, Object target, String method, String argument) {
        Class<?> declaring = ClassUtils.resolveClassName(type, target.getClass().getClassLoader());
        return ReflectionUtils.invokeMethod(ClassUtils.getMethod(declaring, method, String.class), target, argument);
    }
}
