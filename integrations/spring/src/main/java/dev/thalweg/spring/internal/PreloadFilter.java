package dev.thalweg.spring.internal;

import jakarta.servlet.FilterChain;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Presents the requests to the {@link PageRoutes} as requests for JSON. A preload link accepts any type and cannot set
 * headers, so Spring Security would take it for the page that the visitor wants, and return to it after the login.
 */
final class PreloadFilter extends OncePerRequestFilter implements Ordered {
    /* After the filter for forwarded headers, and before Spring Security. */
    private static final int ORDER = HIGHEST_PRECEDENCE + 10;

    private final String path;

    PreloadFilter(String path) {
        this.path = path;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String uri = request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI) instanceof String failed ? failed
                : request.getRequestURI();
        String prefix = request.getContextPath() + path;
        boolean preload = (uri.equals(prefix + "/token") || uri.equals(prefix + "/service"))
                && MediaType.ALL_VALUE.equals(request.getHeader(HttpHeaders.ACCEPT));
        chain.doFilter(preload ? new JsonRequest(request) : request, response);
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

    private static final class JsonRequest extends HttpServletRequestWrapper {
        JsonRequest(HttpServletRequest request) {
            super(request);
        }

        @Override
        public @Nullable String getHeader(String name) {
            return HttpHeaders.ACCEPT.equalsIgnoreCase(name) ? MediaType.APPLICATION_JSON_VALUE : super.getHeader(name);
        }

        @Override
        public Enumeration<String> getHeaders(String name) {
            return HttpHeaders.ACCEPT.equalsIgnoreCase(name)
                    ? Collections.enumeration(List.of(MediaType.APPLICATION_JSON_VALUE))
                    : super.getHeaders(name);
        }
    }
}
