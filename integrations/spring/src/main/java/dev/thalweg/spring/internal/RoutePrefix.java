package dev.thalweg.spring.internal;

import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.charset.StandardCharsets;
import org.springframework.core.env.Environment;
import org.springframework.web.util.UriUtils;

/**
 * Where the starter's routes and the shared port lie. Unlike the patterns of routes, filters and pages see the path of Spring
 * MVC's servlet. Tomcat runs no filter for a request that no servlet would get.
 *
 * @param path the encoded path of that servlet, followed by {@code thalweg.path}
 */
record RoutePrefix(String path) {
    static RoutePrefix of(ThalwegProperties properties, Environment environment) {
        return new RoutePrefix(
                UriUtils.encodePath(servletPath(environment), StandardCharsets.UTF_8) + properties.path());
    }

    static String servletPath(Environment environment) {
        return environment.getProperty("spring.mvc.servlet.path", "").replaceFirst("/$", "");
    }

    /** Returns it with the context path. */
    String in(HttpServletRequest request) {
        return request.getContextPath() + path;
    }

    /**
     * Returns the rest of a request's path, such as {@code /token}, without decoding it. That is empty if the request is not
     * below this prefix. For an error page, it is that of the request which has failed.
     */
    String routeOf(HttpServletRequest request) {
        String uri = request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI) instanceof String failed ? failed
                : request.getRequestURI();
        String prefix = in(request);
        return uri.startsWith(prefix + "/") ? uri.substring(prefix.length()) : "";
    }
}
