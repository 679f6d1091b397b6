package dev.thalweg.spring.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.IssuerClaim;
import dev.thalweg.server.auth.internal.LocaleScope;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.LinkedScope;
import jakarta.servlet.http.HttpSession;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.StringUtils;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Tells pages the address of the service, and gives them tokens. Both routes use GET and change no data, so they need no
 * CSRF token; other origins can read the responses only if the application's CORS rules permit it. It also serves the
 * {@link FeatureRoutes}.
 */
public final class PageRoutes {
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final Set<String> ANY_ADDRESS = Set.of("0.0.0.0", "::");
    private static final String TIMEOUT = "sessionTimeout";

    private final ThalwegProperties properties;
    private final RoutePrefix prefix;
    private final DocumentTokens tokens;
    private final DocumentTokens.Logins logins;
    private final List<RowLink> links;
    private final String address;
    private final boolean sharesPort;
    private final @Nullable PageContents contents;
    private final boolean hasSecurityFilters;
    private final AtomicBoolean warned = new AtomicBoolean();

    PageRoutes(ThalwegProperties properties, RoutePrefix prefix, DocumentTokens tokens, DocumentTokens.Logins logins,
            Service service, List<RowLink> links, boolean hasSecurityFilters) {
        this.prefix = prefix;
        this.links = links;
        this.properties = properties;
        this.tokens = tokens;
        this.logins = logins;
        address = service.address();
        sharesPort = service.sharesPort();
        contents = service.contents(tokens);
        this.hasSecurityFilters = hasSecurityFilters;
    }

    RouterFunction<ServerResponse> routes(FeatureRoutes features) {
        RouterFunctions.Builder routes = RouterFunctions.route().GET(properties.path() + "/token", this::token)
                .GET(properties.path() + "/service", this::service);
        for (PageFeature.Route route : features.declared()) {
            routes.route(RequestPredicates.method(route.method())
                    .and(RequestPredicates.path(properties.path() + route.path()))
                    .and(request -> features.serves(route.method(), route.path())), request -> handle(route, request));
        }
        return routes.build();
    }

    private ServerResponse handle(PageFeature.Route route, ServerRequest request) {
        try {
            return route.handler().handle(request, DocumentTokens.requireLogin(user(request)), tenant(request));
        } catch (DocumentTokens.Refusal refusal) {
            return refused(refusal);
        }
    }

    private ServerResponse token(ServerRequest request) {
        if (request.param("contents").filter("1"::equals).isPresent()) {
            ServerResponse found = contents == null ? null : contents.respond(request, user(request), tenant(request));
            return found != null ? found : ServerResponse.noContent().cacheControl(CacheControl.noStore()).build();
        }
        Duration timeout = sessionTimeout(request);
        JsonValue seconds = timeout == null ? null : JsonValue.of((double) timeout.toSeconds());
        try {
            String id = request.param("document").orElse("");
            List<String> stated = new ArrayList<>(LocaleScope.of(request.param("language").orElse("")));
            stated.addAll(linkedScopes(id, request.param("linked").orElse("")));
            Authentication user = user(request);
            String token = tokens.issue(user, tenant(request), id, stated, timeout,
                    grant -> login(request, Objects.requireNonNull(user), grant));
            return json(200, JsonObject.builder().put("token", token).putIfPresent(TIMEOUT, seconds).build());
        } catch (DocumentTokens.Refusal refusal) {
            int status = refusal.failure().code();
            // A page repeats its request after 503, which would keep the session alive, too.
            return json(status, body(refusal).putIfPresent("userId", status == 403 ? userId(request) : null)
                    .putIfPresent(TIMEOUT, status == 503 ? seconds : null).build());
        }
    }

    /* Returns null if the request has no session, or one that never expires. */
    private static @Nullable Duration sessionTimeout(ServerRequest request) {
        HttpSession session = request.servletRequest().getSession(false);
        int seconds = session == null ? 0 : session.getMaxInactiveInterval();
        return seconds > 0 ? Duration.ofSeconds(seconds) : null;
    }

    private List<String> linkedScopes(String documentId, String parts) throws DocumentTokens.Refusal {
        if (parts.equals(LinkedScope.OWN)) {
            return links.stream().map(LinkDefinition::of).filter(link -> documentId.startsWith(link.prefix))
                    .map(link -> LinkedScope.of(link).scope()).toList();
        }
        try {
            return parts.isEmpty() ? List.of() : List.of(LinkedScope.parse(parts).scope());
        } catch (IllegalArgumentException e) {
            throw new DocumentTokens.Refusal(400, String.valueOf(e.getMessage()));
        }
    }

    private IssuerClaim login(ServerRequest request, Authentication user, DocumentTokens.Grant grant)
            throws DocumentTokens.Refusal {
        IssuerClaim claim = Objects.requireNonNullElse(logins.of(grant), IssuerClaim.NONE);
        return FixedIds.isFixed(user, grant.user(), request.servletRequest()) ? claim.withFixedId() : claim;
    }

    /* A page that has outlived a login learns from it that the unsaved work in its status is another user's. */
    private @Nullable JsonValue userId(ServerRequest request) {
        try {
            return tokens.user(user(request), tokens.tenant(user(request), tenant(request))).get("id");
        } catch (DocumentTokens.Refusal | RuntimeException e) {
            // An authorizer need not know the users whom it refuses.
            return null;
        }
    }

    private ServerResponse service(ServerRequest request) {
        try {
            String tenant = tokens.tenant(user(request), tenant(request));
            return json(200, JsonObject.builder().put("url", url(request))
                    .put("tenant", tenant == null ? properties.tenant() : tenant)
                    .putIfPresent("multiTenant", tenant == null ? null : JsonValue.of(true)).build());
        } catch (DocumentTokens.Refusal refusal) {
            return refused(refusal);
        }
    }

    private @Nullable Authentication user(ServerRequest request) {
        Authentication known = SecurityContextHolder.getContext().getAuthentication();
        // Where Spring Security decides, the container or another filter must not log in a user past it.
        if (known != null || hasSecurityFilters) {
            return known;
        }
        // Reading has created an empty context, which no filter would remove from the server's thread.
        SecurityContextHolder.clearContext();
        return request.principal().filter(principal -> StringUtils.hasText(principal.getName()))
                .map(principal -> principal instanceof Authentication login ? login
                        : UsernamePasswordAuthenticationToken.authenticated(principal, "", List.of()))
                .orElse(null);
    }

    private static @Nullable String tenant(ServerRequest request) {
        return request.param("tenant").filter(id -> !id.isEmpty()).orElse(null);
    }

    private static ServerResponse refused(DocumentTokens.Refusal refusal) {
        return json(refusal.failure().code(), body(refusal).build());
    }

    private static JsonObject.Builder body(DocumentTokens.Refusal refusal) {
        return JsonObject.builder().put("message", refusal.failure().message())
                .putIfPresent("key", refusal.failure().key());
    }

    private String url(ServerRequest request) {
        if (!properties.publicUrl().isEmpty()) {
            return properties.publicUrl();
        }
        if (sharesPort) {
            // A path, so that pages use the scheme and host that they know, whatever proxies are in between.
            return prefix.in(request.servletRequest());
        }
        URI own = URI.create(address);
        String host = request.servletRequest().getServerName();
        boolean anyAddress = properties.url().isEmpty() && ANY_ADDRESS.contains(properties.embedded().host());
        String url = anyAddress ? own.getScheme() + "://" + host + ":" + own.getPort() + "/" : address;
        boolean unreachable = (!anyAddress && LOOPBACK.contains(String.valueOf(own.getHost())))
                || (request.servletRequest().isSecure() && !address.startsWith("https:"));
        if (unreachable && !LOOPBACK.contains(host) && !warned.getAndSet(true)) {
            LogFactory.getLog(PageRoutes.class).warn("Browsers on other machines cannot use the Thalweg service at "
                    + address
                    + ". Forward an address of your reverse proxy to it, and set thalweg.public-url to that address"
                    + (properties.url().isEmpty() ? ", or set thalweg.embedded.shared-port=true" : ""));
        }
        return url;
    }

    /** Returns a response that is never cached. It has bytes, so that the application's JSON settings do not apply. */
    public static ServerResponse json(int status, JsonObject body) {
        return ServerResponse.status(status).cacheControl(CacheControl.noStore())
                .contentType(MediaType.APPLICATION_JSON)
                .body(body.toJson().getBytes(StandardCharsets.UTF_8));
    }
}
