package dev.thalweg.spring.internal;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.security.core.Authentication;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/** A bean that adds routes for pages below {@code thalweg.path}. If there are any, the route {@code /csrf} exists too. */
public interface PageFeature {
    /** Returns no routes if the application does not use the feature. It is called once. */
    List<Route> routes();

    /**
     * A route for users who have logged in.
     *
     * @param path below {@code thalweg.path}, such as {@code /schema}
     */
    record Route(HttpMethod method, String path, Handler handler) {}

    /** Responds to the requests of a route. */
    interface Handler {
        /**
         * Returns the response.
         *
         * @param tenantId the one that the page asks for, which {@link DocumentTokens} has yet to check; or null
         * @throws DocumentTokens.Refusal to respond with its status and message
         */
        ServerResponse handle(ServerRequest request, Authentication user, @Nullable String tenantId)
                throws DocumentTokens.Refusal;
    }
}
