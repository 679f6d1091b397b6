package dev.thalweg.spring.internal;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.internal.ServerAccess;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.core.Ordered;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.filter.ServerHttpObservationFilter;

/**
 * Passes the requests and WebSockets below {@code thalweg.path} to the embedded service. That checks their tokens and
 * origins, so this filter responds before Spring Security, sessions and the filters that read forms.
 */
final class SharedPortFilter extends OncePerRequestFilter implements Ordered {
    /* After the filters for forwarded headers and metrics. */
    private static final int ORDER = HIGHEST_PRECEDENCE + 10;
    private static final Set<String> ROUTES_OF_STARTER = Set.of("/token", "/service", "/webhook");
    /* Any other segment of a path can be an id, which must not become the tag of a metric. */
    private static final Set<String> FIRST_SEGMENTS = Set.of("documents", "deltas", "repos", "socket.io", "ws",
            "api", "health");

    private final RoutePrefix prefix;
    private final Supplier<LocalService> service;
    private final FeatureRoutes features;

    SharedPortFilter(RoutePrefix prefix, Supplier<LocalService> service, FeatureRoutes features) {
        this.features = features;
        this.prefix = prefix;
        this.service = service;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        // Not decoded, so that the service reads what the client has sent.
        String route = prefix.routeOf(request);
        if (route.isEmpty() || isOfStarter(route) || !service.get().sharesPort()) {
            chain.doFilter(request, response);
            return;
        }
        String first = route.substring(1).split("/", 2)[0];
        ServerHttpObservationFilter.findObservationContext(request).ifPresent(context -> context
                .setPathPattern(prefix.path() + (FIRST_SEGMENTS.contains(first) ? "/" + first : "") + "/**"));
        String query = request.getQueryString();
        String target = route + (query == null ? "" : "?" + query);
        boolean upgrade = request.getMethod().equals("GET")
                && "websocket".equalsIgnoreCase(request.getHeader("upgrade"));
        if (upgrade || !request.isAsyncSupported()) {
            forward(request, response, target, upgrade);
            return;
        }
        // Clients that poll or are slow must not use up the threads of the application.
        AsyncContext async = request.startAsync(request, response);
        async.setTimeout(0);
        Thread.ofVirtual().name("thalweg-forward").start(() -> {
            try {
                try {
                    forward(request, response, target, false);
                } finally {
                    async.complete();
                }
            } catch (IOException | ServletException | RuntimeException e) {
                // After a client has disconnected, Tomcat ends the request itself, and any use of it throws.
                logger.debug("A request to the Thalweg service was not completed", SafeLog.failure(e));
            }
        });
    }

    private boolean isOfStarter(String route) {
        return ROUTES_OF_STARTER.contains(route)
                || features.declared().stream().anyMatch(each -> each.path().equals(route));
    }

    private void forward(HttpServletRequest request, HttpServletResponse response, String target, boolean upgrade)
            throws IOException, ServletException {
        ForwardedRequest forwarded = new ForwardedRequest(request);
        if (!ServerAccess.accept(service.get().embedded().server(), forwarded.channel())) {
            unavailable(response);
            return;
        }
        boolean upgraded = false;
        try {
            forwarded.send(request, target, upgrade);
            int status = forwarded.copyHead(response);
            if (status == HttpServletResponse.SC_SWITCHING_PROTOCOLS) {
                request.upgrade(TomcatSocket.class).continues(forwarded);
                upgraded = true;
            } else if (status != HttpServletResponse.SC_NO_CONTENT && status != HttpServletResponse.SC_NOT_MODIFIED
                    && !request.getMethod().equals("HEAD")) {
                forwarded.copyBody(response.getOutputStream());
            }
        } catch (IOException e) {
            logger.debug("A request to the Thalweg service has failed", SafeLog.failure(e));
            if (!response.isCommitted()) {
                response.reset();
                unavailable(response);
            }
        } finally {
            if (!upgraded) {
                forwarded.channel().end();
            }
        }
    }

    private static void unavailable(HttpServletResponse response) {
        response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        response.setHeader("retry-after", "1");
    }

    @Override
    public int getOrder() {
        return ORDER;
    }
}
