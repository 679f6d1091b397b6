package dev.thalweg.spring.internal;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Presents the requests to the {@link PageRoutes} as requests for JSON. A preload link or an import accepts any type and
 * cannot set headers, so Spring Security would take it for the page that the visitor wants, and return to it after the login.
 */
final class PreloadFilter extends OncePerRequestFilter implements Ordered {
    /* After the filter for forwarded headers, and before Spring Security. */
    private static final int ORDER = HIGHEST_PRECEDENCE + 10;
    private static final Map<String, String> PRELOAD = Map.of("accept", MediaType.APPLICATION_JSON_VALUE);
    /* Without the second one, the browser would show a password dialog when the login has expired. */
    private static final Map<String, String> IMPORT = Map.of("accept", MediaType.APPLICATION_JSON_VALUE,
            "x-requested-with", "XMLHttpRequest");

    private final RoutePrefix prefix;
    private final FeatureRoutes features;

    PreloadFilter(RoutePrefix prefix, FeatureRoutes features) {
        this.features = features;
        this.prefix = prefix;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String route = prefix.routeOf(request);
        boolean preload = route.equals("/token") || route.equals("/service");
        boolean imported = route.equals(SchemaRoute.PATH) && features.serves(HttpMethod.GET, SchemaRoute.PATH);
        boolean changes = (preload || imported) && MediaType.ALL_VALUE.equals(request.getHeader(HttpHeaders.ACCEPT));
        chain.doFilter(changes ? new WithHeaders(request, preload ? PRELOAD : IMPORT) : request, response);
    }

    /* If the error page needs a login too, Spring Security would return to that. */
    @Override
    protected boolean shouldNotFilterErrorDispatch() {
        return false;
    }

    @Override
    public int getOrder() {
        return ORDER;
    }

    private static final class WithHeaders extends HttpServletRequestWrapper {
        private final Map<String, String> headers;

        WithHeaders(HttpServletRequest request, Map<String, String> headers) {
            super(request);
            this.headers = headers;
        }

        @Override
        public @Nullable String getHeader(String name) {
            String value = headers.get(name.toLowerCase(Locale.ROOT));
            return value == null ? super.getHeader(name) : value;
        }

        @Override
        public Enumeration<String> getHeaders(String name) {
            String value = headers.get(name.toLowerCase(Locale.ROOT));
            return value == null ? super.getHeaders(name) : Collections.enumeration(List.of(value));
        }
    }
}
