package dev.thalweg.spring.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import dev.thalweg.spring.internal.PageFeature.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;
import org.springframework.web.servlet.handler.AbstractUrlHandlerMapping;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;

/**
 * The routes of the {@link PageFeature} beans. Applications may have had such paths before the starter did, so their own
 * mapping of exactly a route's path wins. The beans are read late, because filters are created early.
 */
final class FeatureRoutes {
    /* As a string, because the class is optional. */
    private static final String CSRF_ATTRIBUTE = "org.springframework.security.web.csrf.CsrfToken";

    private final Supplier<List<Route>> declared;
    private final Supplier<List<Route>> served;

    FeatureRoutes(ApplicationContext context, String prefix) {
        declared = SingletonSupplier.of(() -> {
            List<Route> routes = new ArrayList<>();
            context.getBeanProvider(PageFeature.class).forEach(feature -> routes.addAll(feature.routes()));
            if (!routes.isEmpty()) {
                routes.add(new Route(HttpMethod.GET, "/csrf", (request, user, tenantId) -> csrf(request)));
            }
            return routes;
        });
        served = SingletonSupplier.of(() -> declared().stream()
                .filter(route -> !isMapped(context, route.method(), prefix + route.path())).toList());
    }

    /** Returns all routes, also those to which the application responds itself. */
    List<Route> declared() {
        return declared.get();
    }

    /** Returns whether the starter responds to a method and a path below {@code thalweg.path}. */
    boolean serves(HttpMethod method, String path) {
        return served.get().stream().anyMatch(route -> route.method().equals(method) && route.path().equals(path));
    }

    /* Spring asks router functions before controllers. Those of the application come before the starter's anyway. */
    private static boolean isMapped(ApplicationContext context, HttpMethod method, String path) {
        return context.getBeanProvider(RequestMappingInfoHandlerMapping.class).stream()
                .flatMap(mapping -> mapping.getHandlerMethods().keySet().stream())
                .anyMatch(info -> info.getPatternValues().contains(path) && accepts(info, method))
                || context.getBeanProvider(AbstractUrlHandlerMapping.class).stream()
                        .anyMatch(mapping -> mapping.getHandlerMap().containsKey(path));
    }

    private static boolean accepts(RequestMappingInfo info, HttpMethod method) {
        Set<RequestMethod> methods = info.getMethodsCondition().getMethods();
        return methods.isEmpty() || methods.contains(RequestMethod.resolve(method));
    }

    private static ServerResponse csrf(ServerRequest request) throws Refusal {
        // A script of another origin cannot leave out this header, so no CORS rule can reveal the token.
        if (request.headers().firstHeader(HttpHeaders.ORIGIN) != null) {
            throw new Refusal(403, "Only pages of the application's own origin get a CSRF token");
        }
        Object attribute = request.servletRequest().getAttribute(CSRF_ATTRIBUTE);
        return PageRoutes.json(200, attribute == null ? JsonObject.builder().build() : Parameter.of(attribute));
    }

    /* A class of its own, which is loaded only with Spring Security's filters. */
    private static final class Parameter {
        static JsonObject of(Object attribute) {
            CsrfToken token = (CsrfToken) attribute;
            return JsonObject.of(token.getParameterName(), JsonValue.of(token.getToken()));
        }
    }
}
