package dev.thalweg.spring.internal;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.LoginId;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.auth.internal.Authority;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.auth.internal.Revocation;
import dev.thalweg.spring.internal.DocumentTokens.Grant;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.event.LogoutSuccessEvent;
import org.springframework.security.core.Authentication;
import org.springframework.web.filter.OncePerRequestFilter;

/** Gives the tokens of each session a login id, and reports the ids that a request has ended. */
/*
 * A session has an attribute "thalweg.login.ID" for each tenant and user who has received a token in it. The id is part
 * of the name, so that concurrent requests on several instances each add theirs, and none is overwritten. An id has
 * ended if a request has seen its attribute, and the session lacks it afterwards. That covers every way in which a
 * request can end its session, and needs no session events, which Spring Session publishes only for some stores.
 * Only those events tell of a session that another request ends, such as that of an administrator.
 *
 * A login can copy the attributes to a new session. A concurrent request then takes their ids for ended, so an id is
 * used for new tokens only in the session that has created it.
 *
 * With Spring Session, a concurrent logout can miss a new attribute, so its StoredLogin is watched for a while.
 */
final class SessionLogins extends OncePerRequestFilter
        implements DocumentTokens.Logins, ApplicationListener<LogoutSuccessEvent>, HttpSessionListener, Ordered {
    private static final String PREFIX = "thalweg.login.";
    private static final ScopedValue<WatchedRequest> CURRENT = ScopedValue.newInstance();

    private final ThalwegProperties properties;
    private final Supplier<DocumentTokens> tokens;
    private final Consumer<Revocation.Target> ended;
    private final ExecutorService watches = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("thalweg-login").factory());

    SessionLogins(ThalwegProperties properties, Supplier<DocumentTokens> tokens, Consumer<Revocation.Target> ended) {
        this.properties = properties;
        this.tokens = tokens;
        this.ended = ended;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        WatchedRequest watched = new WatchedRequest(request);
        try {
            ScopedFilters.proceed(ScopedValue.where(CURRENT, watched), chain, watched, response);
        } finally {
            if (!watched.seen.isEmpty()) {
                Map<String, String> gone = new HashMap<>(watched.seen);
                gone.keySet().removeAll(loginsIn(request.getSession(false)).keySet());
                gone.forEach(this::report);
            }
        }
    }

    @Override
    public @Nullable LoginId of(Grant grant) throws Refusal {
        if (!CURRENT.isBound()) {
            return null;
        }
        WatchedRequest request = CURRENT.get();
        HttpSession session = request.getSession(false);
        if (!request.hadSession) {
            return null;
        }
        StoredLogin stored = request.stored;
        // As text, which every store of sessions can serialize.
        String owner = JsonObject.builder()
                .put("tenant", Objects.requireNonNullElse(grant.tenantId(), properties.tenant()))
                .put("user", Credential.user(grant.user())).put("created", request.created)
                .putIfPresent("session", stored == null ? null : stored.name()).build().toJson();
        // Also one that a logout has removed while the authorizer ran: the token must end with it.
        String id = request.seen.entrySet().stream().filter(login -> login.getValue().equals(owner))
                .map(Map.Entry::getKey).findAny().orElseGet(() -> add(request, session, owner));
        if (id == null) {
            throw new Refusal(401, "You are not logged in");
        }
        // A remote service would look for the id among the sessions of its own accounts.
        return properties.url().isEmpty() ? new LoginId(id) : null;
    }

    /* Returns null if the session has ended. */
    private @Nullable String add(WatchedRequest request, @Nullable HttpSession session, String owner) {
        if (session == null) {
            return null;
        }
        String id = UUID.randomUUID().toString();
        StoredLogin stored = request.stored;
        // A session that this request has begun is not stored yet, and no other request knows it.
        if (stored != null && stored.sessionId().equals(request.getRequestedSessionId())
                && !stored.watch(watches, () -> report(id, owner))) {
            return null;
        }
        try {
            session.setAttribute(PREFIX + id, owner);
            return id;
        } catch (IllegalStateException invalidated) {
            return null;
        }
    }

    @Override
    public void onApplicationEvent(LogoutSuccessEvent event) {
        HttpSession session = CURRENT.isBound() ? CURRENT.get().getSession(false) : null;
        // An application can keep the session at a logout.
        if (session != null) {
            loginsIn(session).keySet().forEach(id -> session.removeAttribute(PREFIX + id));
            StoredLogin.end(CURRENT.get(), session);
        }
        if (event.getAuthentication() instanceof RememberMeAuthenticationToken || !CURRENT.isBound()
                || !CURRENT.get().hadSession) {
            reportAllSessions(event.getAuthentication());
        }
    }

    @Override
    public void sessionDestroyed(HttpSessionEvent event) {
        // A stopping server destroys its filters, and then all sessions. Their pages can go on after its restart.
        if (watches.isShutdown() || hasTimedOut(event.getSession())) {
            return;
        }
        Map<String, String> logins = new HashMap<>(loginsIn(event.getSession()));
        if (CURRENT.isBound()) {
            // The end of the request tells whether a login has copied them to a new session.
            logins.keySet().removeAll(CURRENT.get().seen.keySet());
        }
        logins.forEach(this::report);
    }

    /* Its tokens have expired by then. */
    private static boolean hasTimedOut(HttpSession session) {
        return session.getMaxInactiveInterval() > 0 && Duration.ofSeconds(session.getMaxInactiveInterval())
                .compareTo(Duration.between(Instant.ofEpochMilli(session.getLastAccessedTime()), Instant.now())) <= 0;
    }

    /*
     * Without a session, tokens have no id. Or remember-me has replaced a session that was lost, as in a restart, and whose
     * ids other tabs may still use. So all tokens of the user end, and the other devices get new ones.
     */
    private void reportAllSessions(Authentication user) {
        try {
            String tenant = tokens.get().tenant(user, null);
            String id = Credential.user(tokens.get().user(user, tenant));
            if (!id.equals(properties.user())) {
                ended.accept(Authority.target(Objects.requireNonNullElse(tenant, properties.tenant()), id, null));
            }
        } catch (Refusal | RuntimeException e) {
            // An authorizer need not know the users who open no documents, and the logout must succeed.
            logger.debug("A logout ends only the tokens of its own session", SafeLog.failure(e));
        }
    }

    private void report(String id, String owner) {
        try {
            JsonObject json = JsonCasts.object(JsonValue.parse(owner), "login");
            ended.accept(new Revocation.Target(json.string("user"), json.string("tenant"), "", id));
        } catch (ProtocolException e) {
            logger.warn("A session attribute that begins with " + PREFIX + " was not written by Thalweg");
        }
    }

    /* Returns the owners by the ids. */
    private static Map<String, String> loginsIn(@Nullable HttpSession session) {
        if (session == null) {
            return Map.of();
        }
        try {
            Map<String, String> logins = new HashMap<>();
            for (String name : Collections.list(session.getAttributeNames())) {
                if (name.startsWith(PREFIX) && session.getAttribute(name) instanceof String owner) {
                    logins.put(name.substring(PREFIX.length()), owner);
                }
            }
            return Map.copyOf(logins);
        } catch (IllegalStateException invalidated) {
            return Map.of();
        }
    }

    @Override
    public void destroy() {
        watches.shutdownNow();
    }

    @Override
    public int getOrder() {
        return StaleCookieFilter.ORDER;
    }

    /* It reads the session only when other code does, so that no further request loads it or keeps it alive. */
    private static final class WatchedRequest extends HttpServletRequestWrapper {
        final Map<String, String> seen = new ConcurrentHashMap<>();
        volatile boolean hadSession;
        /* When the latest session was created. Unlike its id, this time changes only if the session is replaced. */
        volatile long created;
        volatile @Nullable StoredLogin stored;

        WatchedRequest(HttpServletRequest request) {
            super(request);
        }

        @Override
        public @Nullable HttpSession getSession() {
            return getSession(true);
        }

        @Override
        public @Nullable HttpSession getSession(boolean create) {
            HttpSession session = super.getSession(create);
            if (session != null) {
                hadSession = true;
                seen.putAll(loginsIn(session));
                try {
                    created = session.getCreationTime();
                    stored = StoredLogin.of(this, session);
                } catch (IllegalStateException invalidated) {
                    // Another request has just ended it, so no id can be added to it.
                }
            }
            return session;
        }
    }
}
