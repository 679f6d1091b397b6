package dev.thalweg.teavm;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.teavm.internal.backend.BackendTokens;
import dev.thalweg.teavm.internal.backend.Routes;
import dev.thalweg.teavm.internal.backend.ServiceLookup;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a page to the routes of its backend, such as those of the Spring Boot starter. It is immutable, and works only in
 * pages.
 *
 * <pre>{@code
 * ThalwegClient client = Backend.at("/thalweg").client().join();
 * }</pre>
 *
 * <p>The backend answers two {@code GET} requests with JSON. They have the page's cookies, and need no CSRF token.
 *
 * <table>
 * <caption>The routes</caption>
 * <tr><th>request<th>response
 * <tr><td>{@code service}<td>{@code {"url": "https://docs.example.org", "tenant": "acme"}}
 * <tr><td>{@code token?document=ID&tenant=acme}<td>{@code {"token": "JWT"}}
 * </table>
 *
 * <p>The status 401 or a redirect means that the user has to log in. Open documents then close with the code 401, and their
 * stores keep the edits. The status 403 with a JSON object, or with a resource server's {@code insufficient_scope}, means that
 * the user has no access. After any other failure, open documents keep trying.
 *
 * <p>If a response has a {@code sessionTimeout} in seconds, a page that nobody has used for that long sends no more requests,
 * so that the session can end. They fail with the key {@code reasonPaused}. The window gets the event {@code thalweg-pause} at
 * the first of them, and {@code thalweg-resume} at the next use. A page with
 * {@code <meta name="thalweg-session" content="keep-alive">} in its head never pauses.
 */
public final class Backend {
    private final Routes routes;
    private final @Nullable String tenant;
    private final String language;

    private Backend(Routes routes, @Nullable String tenant, String language) {
        this.routes = routes;
        this.tenant = tenant;
        this.language = language;
    }

    /**
     * Returns the backend at a URL. Nothing is sent yet.
     *
     * @param url below which the backend has its routes; absolute, or relative to the page
     * @throws IllegalArgumentException if it is no URL
     */
    public static Backend at(String url) {
        return new Backend(Routes.below(url), null, "");
    }

    /**
     * Returns the same backend for the documents of one tenant. By default, the backend names that of the user. If the backend
     * has several tenants, a page needs this to start while the backend is unreachable.
     */
    public Backend withTenant(String tenant) {
        if (tenant.isEmpty()) {
            throw new IllegalArgumentException("tenant must not be empty");
        }
        return new Backend(routes, tenant, language);
    }

    /**
     * Returns the same backend for a page with a language, such as {@code de-CH}. A {@code RowLink} then words the messages of
     * Bean Validation in it.
     */
    public Backend withLanguage(String language) {
        return new Backend(routes, tenant, Objects.requireNonNull(language, "language"));
    }

    /**
     * Returns the same backend with further headers, such as {@code Authorization}. For another origin, the backend must expose
     * {@code WWW-Authenticate}.
     *
     * @param headers called for each request. If nobody is logged in, return no headers: a failure counts as a lost connection
     */
    public Backend withHeaders(Supplier<CompletableFuture<Map<String, String>>> headers) {
        return new Backend(new Routes(routes.base(), Objects.requireNonNull(headers, "headers"), routes.credentials()),
                tenant, language);
    }

    /** Returns the same backend with requests that have cookies even if it is at another origin. */
    public Backend withCredentials() {
        return new Backend(new Routes(routes.base(), routes.headers(), true), tenant, language);
    }

    /** Returns a client with the {@link #endpoint} and the {@link #tokens}. The future fails like that of the former. */
    public CompletableFuture<ThalwegClient> client() {
        return endpoint().thenApply(endpoint -> ThalwegClient.at(endpoint, tokens()));
    }

    /**
     * Asks the backend for the address of the service and the tenant. The browser remembers the answer in {@code localStorage},
     * and uses it if the backend is unreachable or does not respond within two seconds.
     *
     * @return fails with a {@link ServiceException}, with the code 401 if the user has to log in first
     */
    public CompletableFuture<ServiceEndpoint> endpoint() {
        return ServiceLookup.find(routes, tenant);
    }

    /**
     * Returns a provider that requests tokens from the backend. These exist only for documents with an id, so use
     * {@link ThalwegClient#open(String) open} instead of {@link ThalwegClient#create create}.
     */
    public TokenProvider tokens() {
        return new BackendTokens(routes, language);
    }
}
