package dev.thalweg.spring.internal;

import dev.thalweg.server.auth.internal.Revocation;
import dev.thalweg.server.internal.Postponement;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.security.authentication.event.LogoutSuccessEvent;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Hides the cookies of a browser that has just logged out from its requests below {@code thalweg.path}.
 *
 * <p>A page can ask for a token before the browser has received the response that deletes its cookies. Remember-me would
 * then log the user in again, with a new session. Other instances do not know these cookies, so the filter also postpones
 * what would make pages ask: the revocations of the application's listeners.
 */
final class StaleCookieFilter extends OncePerRequestFilter implements ApplicationListener<LogoutSuccessEvent>, Ordered {
    /** After Spring Session's filter and before Spring Security's. As a listener, it precedes those of the application. */
    static final int ORDER = HIGHEST_PRECEDENCE + 60;
    private static final ScopedValue<HttpServletRequest> CURRENT = ScopedValue.newInstance();

    private final RoutePrefix prefix;
    private final BiConsumer<Revocation.Target, Postponement.Store> later;
    /* The cookies of the last minute's logouts, by the ids of their sessions. */
    private final Map<String, Set<String>> stale = new ConcurrentHashMap<>();

    StaleCookieFilter(RoutePrefix prefix, BiConsumer<Revocation.Target, Postponement.Store> later) {
        this.prefix = prefix;
        this.later = later;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest visible = prefix.routeOf(request).isEmpty() ? request : new WithoutStaleCookies(request);
        try {
            ScopedFilters.proceed(ScopedValue.where(CURRENT, request), chain, visible, response);
        } finally {
            Postponement.end().forEach(later);
        }
    }

    @Override
    public void onApplicationEvent(LogoutSuccessEvent event) {
        if (!CURRENT.isBound()) {
            return;
        }
        HttpServletRequest request = CURRENT.get();
        String session = request.getRequestedSessionId();
        if (session != null && request.getCookies() != null) {
            Set<String> cookies = Stream.of(request.getCookies()).map(StaleCookieFilter::text)
                    .collect(Collectors.toSet());
            stale.put(session, cookies);
            Postponement.begin();
            CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES).execute(() -> stale.remove(session, cookies));
        }
    }

    private static String text(Cookie cookie) {
        return cookie.getName() + "=" + cookie.getValue();
    }

    /* Spring Security's filters run again for the error page of a 401. */
    @Override
    protected boolean shouldNotFilterErrorDispatch() {
        return false;
    }

    @Override
    public int getOrder() {
        return ORDER;
    }

    private final class WithoutStaleCookies extends HttpServletRequestWrapper {
        WithoutStaleCookies(HttpServletRequest request) {
            super(request);
        }

        /* The cookies that a later login has set have other values. */
        @Override
        public Cookie @Nullable [] getCookies() {
            Cookie[] cookies = super.getCookies();
            String session = cookies == null || stale.isEmpty() ? null : getRequestedSessionId();
            Set<String> hidden = session == null ? null : stale.get(session);
            return hidden == null ? cookies
                    : Stream.of(cookies).filter(cookie -> !hidden.contains(text(cookie))).toArray(Cookie[]::new);
        }
    }
}
