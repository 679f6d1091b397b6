package dev.thalweg.server.internal.http;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.http.Endpoint;
import dev.thalweg.server.internal.FatalErrors;
import dev.thalweg.server.internal.http.connection.Connection;
import dev.thalweg.server.internal.http.connection.Origins;
import dev.thalweg.server.internal.http.quota.Budgets;
import dev.thalweg.server.internal.http.rest.BodyReader;
import dev.thalweg.server.internal.http.rest.Exchange;
import dev.thalweg.server.internal.http.rest.HealthRoute;
import dev.thalweg.server.internal.http.rest.MemoryNeeded;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.internal.http.rest.RestAccess;
import dev.thalweg.server.internal.http.rest.RestRequest;
import dev.thalweg.server.internal.http.rest.RestResponse;
import dev.thalweg.server.internal.http.rest.RestRoutes;
import dev.thalweg.server.internal.http.rest.StaticPages;
import dev.thalweg.server.internal.http.rest.SyncRoutes;
import dev.thalweg.server.internal.http.route.SocketPath;
import dev.thalweg.server.internal.session.TenantExecutor;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocketHandshake;
import io.vertx.core.net.HostAndPort;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Handles HTTP requests: REST routes, additional endpoints, pages and CORS preflights. */
final class HttpFront {
    private static final System.Logger LOG = SafeLog.of(HttpFront.class);
    private static final String ALLOWED_METHODS = "GET,POST,PUT,PATCH,DELETE,OPTIONS";
    private static final String DEFAULT_HEADERS = "authorization,content-type";
    private static final String ANONYMOUS = TenantExecutor.ANONYMOUS;

    private final Budgets budgets;
    private final Origins origins;
    private final RestAccess access;
    private final Polling polling;
    private final Map<String, SocketEndpoint> sockets;
    private final RestRoutes routes;
    private final SyncRoutes sync;
    private final Map<String, Endpoint> endpoints;
    private final HttpEndpoints httpEndpoints;
    private final StaticPages pages;
    private final HealthRoute health;
    private final TenantExecutor workers;
    private final Executor endpointThreads;
    private final FatalErrors fatal;
    private volatile boolean stopping;

    HttpFront(Budgets budgets, Origins origins, RestAccess access, Polling polling, Map<String, SocketEndpoint> sockets,
            RestRoutes routes, SyncRoutes sync, Map<String, Endpoint> endpoints, HttpEndpoints httpEndpoints,
            StaticPages pages, HealthRoute health, TenantExecutor workers, Executor endpointThreads,
            FatalErrors fatal) {
        this.budgets = budgets;
        this.origins = origins;
        this.access = access;
        this.polling = polling;
        this.sockets = sockets;
        this.routes = routes;
        this.sync = sync;
        this.endpoints = Map.copyOf(endpoints);
        this.httpEndpoints = httpEndpoints;
        this.pages = pages;
        this.health = health;
        this.workers = workers;
        this.endpointThreads = endpointThreads;
        this.fatal = fatal;
    }

    /** Accepts the handshake of a WebSocket if its path exists and its page may use the service. */
    void handshake(ServerWebSocketHandshake handshake) {
        if (origins.allow(handshake.headers()) == null) {
            handshake.reject(403);
            return;
        }
        String path = handshake.path();
        SocketEndpoint endpoint = sockets.get(path);
        if (endpoint != null) {
            if (endpoint.accepts(parameters(handshake.uri()))) {
                handshake.accept();
            } else {
                handshake.reject(403);
            }
            return;
        }
        SocketPath known = SocketPath.of(path);
        String query = handshake.query() == null ? "" : handshake.query();
        if (known != null && (known != SocketPath.SOCKET_IO || ("&" + query + "&").contains("&EIO=4&"))) {
            handshake.accept();
        } else {
            handshake.reject(known != null ? 400 : 404);
        }
    }

    /** Returns the parameters of a WebSocket's URI; of several with the same name the first. */
    static Map<String, String> parameters(String uri) {
        Map<String, String> parameters = new HashMap<>();
        new QueryStringDecoder(uri).parameters().forEach((name, values) -> parameters.put(name, values.get(0)));
        return parameters;
    }

    RestRoutes routes() {
        return routes;
    }

    /** Rejects all further requests. */
    void stop() {
        stopping = true;
    }

    /** Handles a request whose header has arrived. */
    void request(HttpServerRequest request, Connection connection) {
        connection.expectNothing();
        HostAndPort authority = request.authority();
        if (authority != null && !request.headers().contains("host")) {
            // HTTP/2 has no such header.
            request.headers().set("host", authority.toString());
        }
        String origin = origins.allow(request.headers());
        Exchange exchange = new Exchange(budgets, request, connection, origin);
        if (stopping) {
            exchange.reject(RestResponse.busy(503, "The server is stopping", 1));
        } else if (origin == null) {
            exchange.reject(RestResponse.error(403, "Pages of " + request.getHeader("origin")
                    + " may not use this service; its operator can allow them with --origin"));
        } else if (request.method().equals(HttpMethod.OPTIONS)) {
            preflight(exchange);
        } else {
            Map<String, String> headers = new HashMap<>();
            request.headers().forEach((name, value) -> headers.putIfAbsent(name.toLowerCase(Locale.ROOT), value));
            if (request.isSSL()) {
                headers.put("x-forwarded-proto", "https");
            }
            try {
                RestRequest head = RestRequest.read(request.method().name(), request.uri(), headers);
                if (SocketPath.of(request.path()) == SocketPath.SOCKET_IO) {
                    polling.request(exchange, head);
                } else {
                    route(exchange, head);
                }
            } catch (ProtocolException e) {
                exchange.reject(RestResponse.error(400, String.valueOf(e.getMessage())));
            }
        }
    }

    private void route(Exchange exchange, RestRequest head) {
        String path = "/" + String.join("/", head.path());
        Endpoint endpoint = endpoints.get(path);
        boolean route = endpoint == null && (RestRoutes.covers(head.path()) || SyncRoutes.has(head.path()));
        HttpEndpoints.Mounted other = endpoint == null && !route ? httpEndpoints.find(head.path()) : null;
        RestResponse status = health.answer(head);
        if (status != null) {
            exchange.respond(status);
        } else if (other != null) {
            pass(exchange, head, other);
        } else if (!BodyReader.hasBody(exchange.request())) {
            String tenant = route ? tenant(head) : ANONYMOUS;
            if (tenant.equals(ANONYMOUS) || exchange.admit(tenant)) {
                work(exchange, head, endpoint, tenant, Buffer.buffer());
            } else {
                exchange.respond(Exchange.busy(Exchange.TOO_MANY));
            }
        } else if (endpoint == null && !route) {
            exchange.reject(RestResponse.notFound());
        } else {
            if (route && routes.uploadsToBucket(head)) {
                exchange.expectBucket();
            }
            new BodyReader(budgets, exchange, head, route ? access : null, (tenant, body) -> work(exchange, head,
                    endpoint, tenant == null ? ANONYMOUS : tenant, body)).start();
        }
    }

    private void pass(Exchange exchange, RestRequest head, HttpEndpoints.Mounted route) {
        BodyReader.Done done = (tenant, body) -> endpointThreads.execute(() -> attempt(exchange, () -> {
            String text = body.toString();
            exchange.reserveValues(text);
            await(exchange, route.endpoint().respond(route.request(exchange, head, text)),
                    answer -> exchange.respond(answer.status(), answer.headers(), answer.body()));
        }));
        if (BodyReader.hasBody(exchange.request())) {
            new BodyReader(budgets, exchange, head, null, done).start();
        } else {
            done.read(null, Buffer.buffer());
        }
    }

    /* Returns the tenant whose quota applies; the route checks whether the token allows the request. */
    private String tenant(RestRequest head) {
        String tenant = access.tenant(head);
        return tenant == null ? ANONYMOUS : tenant;
    }

    private void work(Exchange exchange, RestRequest head, @Nullable Endpoint endpoint, String tenant, Buffer body) {
        if (endpoint != null) {
            endpointThreads.execute(() -> attempt(exchange,
                    () -> answer(exchange, endpoint, withValues(exchange, head.withBody(body.toString())))));
        } else {
            double wait = tenant.equals(ANONYMOUS) || head.method().equals("GET") ? 0 : budgets.rates().take(tenant, 1);
            if (wait > 0) {
                exchange.respond(RestResponse.busy(429, budgets.rates().reason(tenant), (int) Math.ceil(wait)));
                return;
            }
            Runnable task = () -> attempt(exchange,
                    () -> answer(exchange, withValues(exchange, head.withBody(body)), tenant, 0));
            Executor own = tenant.equals(ANONYMOUS) ? null : routes.threads(head, tenant);
            if (own != null) {
                own.execute(task);
            } else {
                workers.execute(tenant, task);
            }
        }
    }

    /* Returns a request when there is memory for the values in its body. */
    private static RestRequest withValues(Exchange exchange, RestRequest request) throws Refusal {
        exchange.reserveValues(request.body());
        return request;
    }

    @FunctionalInterface
    private interface Work {
        void run() throws Refusal, ProtocolException, IOException;
    }

    /* Handles a request and sends an error response after any exception. */
    private void attempt(Exchange exchange, Work work) {
        try {
            work.run();
        } catch (ProtocolException e) {
            exchange.respond(RestResponse.error(400, String.valueOf(e.getMessage())));
        } catch (Refusal e) {
            exchange.respond(e.response());
        } catch (IOException | RuntimeException | Error e) {
            exchange.respond(RestResponse.error(500, "Internal error"));
            if (!fatal.check(e)) {
                HttpServerRequest request = exchange.request();
                LOG.log(System.Logger.Level.ERROR, "cannot respond to " + request.method() + " " + request.path(), e);
            }
        }
    }

    private void answer(Exchange exchange, Endpoint endpoint, RestRequest request) throws ProtocolException {
        if (!request.method().equals("POST")) {
            exchange.respond(RestResponse.error(405, "This route supports only POST"));
            return;
        }
        await(exchange, endpoint.answerLater(request.json()), answer -> exchange.respond(RestResponse.ok(answer)));
    }

    /* Responds with the result of an endpoint. */
    private <T> void await(Exchange exchange, CompletionStage<T> stage, Consumer<T> respond) {
        var _ = stage.whenComplete((answer, failure) -> attempt(exchange, () -> {
            if (failure == null) {
                respond.accept(answer);
                return;
            }
            Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause()
                    : failure;
            if (cause instanceof ProtocolException refused) {
                throw refused;
            }
            throw new IllegalStateException("an endpoint failed", cause);
        }));
    }

    private void answer(Exchange exchange, RestRequest request, String tenant, long reserved)
            throws Refusal, ProtocolException, IOException {
        // These return documents and pages. Tokens come from endpoints, and from the POST that creates a document.
        if (request.method().equals("GET") || SyncRoutes.has(request.path())) {
            exchange.allowCompression();
        }
        if (sync.answer(request, exchange, task -> workers.execute(tenant, () -> attempt(exchange, task::run)))) {
            return;
        }
        RestResponse response;
        try {
            response = routes.answer(request, reserved);
        } catch (MemoryNeeded needed) {
            Executor threads = needed.usesBucket() ? ExternalBlobs.THREADS : task -> workers.execute(tenant, task);
            if (needed.usesBucket()) {
                exchange.expectBucket();
            }
            // An object that is larger than all memory for requests was stored by a service with more memory.
            exchange.reserve(Math.min(needed.bytes(), budgets.memory().perTenant()),
                    () -> threads.execute(
                            () -> attempt(exchange, () -> answer(exchange, request, tenant, needed.bytes()))),
                    () -> exchange.respond(Exchange.busy("Too many large responses at the same time")));
            return;
        }
        if (response == null && (request.method().equals("GET") || request.method().equals("HEAD"))) {
            String path = exchange.request().path();
            boolean folder = path == null || path.endsWith("/");
            StaticPages.Page page = pages.find(request.path(), folder);
            if (page != null) {
                exchange.respond(page);
                return;
            }
            List<String> segments = request.path();
            boolean inManual = segments.indexOf("docs") == 0;
            StaticPages.Page notFound = inManual ? pages.find(List.of("docs", "404.html"), false) : null;
            if (notFound != null && segments.size() > 1) {
                exchange.respondNotFound(notFound);
                return;
            }
            // The manual is an optional part of the demo's site. This page opens it, or says how to get it.
            if (inManual && !segments.getLast().contains(".")
                    && pages.find(List.of("docs.html"), false) != null) {
                exchange.response().putHeader("location",
                        "../".repeat(segments.size() - (folder ? 0 : 1)) + "docs.html");
                exchange.end(302);
                return;
            }
        }
        exchange.respond(response == null ? RestResponse.notFound() : response);
    }

    private static void preflight(Exchange exchange) {
        String asked = exchange.request().getHeader("access-control-request-headers");
        exchange.response().putHeader("access-control-allow-methods", ALLOWED_METHODS)
                .putHeader("access-control-allow-headers", asked == null ? DEFAULT_HEADERS : asked)
                .putHeader("access-control-max-age", "86400")
                .headers().add("vary", "access-control-request-headers");
        exchange.end(204);
    }
}
