package dev.thalweg.spring.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.server.resource.BearerTokenError;
import org.springframework.security.oauth2.server.resource.web.DefaultBearerTokenResolver;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.cors.CorsUtils;
import org.springframework.web.cors.DefaultCorsProcessor;
import org.springframework.web.filter.CorsFilter;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * The filter chain of the MCP endpoint and of its metadata (RFC 9728). Unlike in Spring Security's own metadata, all
 * addresses come from the properties and none from a request, so they are also right behind a proxy.
 */
final class McpLogin {
    private static final String METADATA = "/.well-known/oauth-protected-resource";
    private static final String PROTOCOL = "spring.ai.mcp.server.protocol";

    private final ThalwegProperties.Mcp settings;
    private final RequestMatcher endpoint;
    private final RequestMatcher withSlash;
    private final RequestMatcher metadata;
    private final String metadataUrl;
    private final CorsConfiguration origins = new CorsConfiguration();

    McpLogin(ThalwegProperties.Mcp settings, Environment environment) {
        this.settings = settings;
        // The older transport has other endpoints, which would keep the login of the pages.
        String protocol = environment.getProperty(PROTOCOL, "");
        if (!protocol.equalsIgnoreCase("STATELESS") && !protocol.equalsIgnoreCase("STREAMABLE")) {
            throw new SetupException("thalweg.mcp.url is set, but " + PROTOCOL + " is '" + protocol + "'.",
                    "Set that to STATELESS or STREAMABLE.");
        }
        String servlet = RoutePrefix.servletPath(environment);
        String path = environment.getProperty("spring.ai.mcp.server.streamable-http.mcp-endpoint", "/mcp");
        URI url = URI.create(settings.url());
        if (!url.getRawPath().endsWith(path)) {
            throw new SetupException("thalweg.mcp.url is '" + url + "'.",
                    "Set it to the address that users enter in their clients, which ends with " + path + ".");
        }
        endpoint = PathPatternRequestMatcher.withDefaults().matcher(servlet + path);
        withSlash = PathPatternRequestMatcher.withDefaults().matcher(servlet + path + "/");
        metadata = PathPatternRequestMatcher.withDefaults().matcher(servlet + METADATA + path);
        metadataUrl = settings.url().substring(0, settings.url().length() - path.length()) + METADATA + path;

        origins.addAllowedOrigin(url.getScheme() + "://" + url.getRawAuthority());
        settings.origins().forEach(origins::addAllowedOrigin);
        origins.addAllowedHeader(CorsConfiguration.ALL);
        origins.setAllowedMethods(List.of("GET", "POST", "DELETE"));
        origins.setExposedHeaders(List.of(HttpHeaders.WWW_AUTHENTICATE, "Mcp-Session-Id"));
    }

    SecurityFilterChain chain(ApplicationContext context) {
        McpTokens tokens = new McpTokens(settings, context);
        return context.getBean(HttpSecurity.class).securityMatcher(new OrRequestMatcher(endpoint, withSlash, metadata))
                .cors(cors -> cors.disable())
                .addFilterAt(new OriginAndMetadata(), CorsFilter.class)
                .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
                .oauth2ResourceServer(server -> server.authenticationManagerResolver(request -> tokens)
                        .bearerTokenResolver(new DefaultBearerTokenResolver())
                        .authenticationEntryPoint(this::challenge))
                .exceptionHandling(errors -> errors.authenticationEntryPoint(this::challenge))
                // Cookies are ignored, so another site cannot forge a request.
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .csrf(csrf -> csrf.disable())
                .build();
    }

    private void challenge(HttpServletRequest request, HttpServletResponse response, AuthenticationException cause)
            throws IOException {
        String challenge = "Bearer resource_metadata=\"" + metadataUrl + "\""
                + (settings.scopes().isEmpty() ? "" : ", scope=\"" + String.join(" ", settings.scopes()) + "\"");
        if (cause instanceof OAuth2AuthenticationException refusal
                && refusal.getError() instanceof BearerTokenError error) {
            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, challenge + ", error=\"" + error.getErrorCode() + "\"");
            refuse(response, error.getHttpStatus().value(), error.getErrorCode(),
                    Objects.requireNonNullElse(error.getDescription(), error.getErrorCode()));
        } else {
            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, challenge);
            refuse(response, 401, "unauthorized", "Log in at " + settings.issuer());
        }
    }

    private static void refuse(HttpServletResponse response, int status, String code, String reason)
            throws IOException {
        send(response, status, JsonObject.builder().put("error", code).put("error_description", reason).build());
    }

    /* With sendError, the chain of the pages would get the request, and redirect it to their login. */
    private static void send(HttpServletResponse response, int status, JsonObject body) throws IOException {
        response.setStatus(status);
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        response.getOutputStream().write(body.toJson().getBytes(UTF_8));
    }

    private JsonObject description() {
        JsonObject resource = JsonObject.builder().put("resource", settings.url())
                .put("authorization_servers", array(List.of(settings.issuer())))
                .put("bearer_methods_supported", array(List.of("header"))).build();
        return settings.scopes().isEmpty() ? resource : resource.with("scopes_supported", array(settings.scopes()));
    }

    private static JsonArray array(List<String> texts) {
        return new JsonArray(texts.stream().<JsonValue>map(JsonValue::of).toList());
    }

    private final class OriginAndMetadata extends OncePerRequestFilter {
        @Override
        protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain rest)
                throws IOException, ServletException {
            // A CorsFilter admits any origin that equals the Host header, as it does after DNS rebinding.
            String origin = request.getHeader(HttpHeaders.ORIGIN);
            if (origin != null && origins.checkOrigin(origin) == null) {
                refuse(response, 403, "access_denied", "The origin " + origin + " is not in thalweg.mcp.origins");
                return;
            }
            if (!new DefaultCorsProcessor().processRequest(origins, request, response)
                    || CorsUtils.isPreFlightRequest(request)) {
                return;
            }
            if (metadata.matches(request)) {
                send(response, 200, description());
            } else if (withSlash.matches(request)) {
                refuse(response, 404, "invalid_request", "Use " + settings.url() + ", without a final slash");
            } else {
                rest.doFilter(request, response);
            }
        }
    }
}
