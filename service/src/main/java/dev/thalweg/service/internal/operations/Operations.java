package dev.thalweg.service.internal.operations;

import static dev.thalweg.server.internal.http.route.Permission.ANYONE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.RouteTable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests of operators on an address of its own, which normally only they can reach: {@code /metrics},
 * {@code /live} and {@code /ready}.
 */
public final class Operations implements AutoCloseable {
    private static final String PLAIN = "text/plain; charset=utf-8";

    private final RouteTable<HttpHandler> table = new RouteTable<HttpHandler>(ANYONE)
            .add("GET", "/metrics", ANYONE, this::sendMetrics)
            .add("GET", "/live", ANYONE, Operations::sendLiveness)
            .add("GET", "/ready", ANYONE, this::sendReadiness);
    private final Metrics metrics;
    private final @Nullable HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(2, task -> {
        Thread thread = new Thread(task, "thalweg-operations");
        thread.setDaemon(true);
        return thread;
    });
    private volatile String unready = "The service is starting";

    private Operations(Metrics metrics, @Nullable HttpServer server) {
        this.metrics = metrics;
        this.server = server;
    }

    /**
     * Starts to listen. Until {@link #ready}, the service counts as not ready.
     *
     * @param address null to listen nowhere
     * @throws IOException if the address cannot be used
     */
    public static Operations start(@Nullable InetSocketAddress address, Metrics metrics) throws IOException {
        HttpServer server = address == null ? null : HttpServer.create(address, 0);
        Operations operations = new Operations(metrics, server);
        if (server != null) {
            server.createContext("/", operations::respond);
            server.setExecutor(operations.threads);
            server.start();
        }
        return operations;
    }

    /** Returns the port on which it listens, or 0. */
    public int port() {
        return server == null ? 0 : server.getAddress().getPort();
    }

    /** Called when clients can use the service. */
    public void ready() {
        unready = "";
    }

    /** Called when the service is about to stop, so that load balancers send new clients elsewhere. */
    public void stopping() {
        unready = "The service is stopping";
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!exchange.getRequestMethod().equals("GET") && !exchange.getRequestMethod().equals("HEAD")) {
                send(exchange, 405, PLAIN, "Only GET is supported\n");
                return;
            }
            Match<HttpHandler> match = table.find("GET",
                    List.of(exchange.getRequestURI().getPath().substring(1).split("/", -1)));
            if (match == null) {
                send(exchange, 404, PLAIN, "The paths are /metrics, /live and /ready\n");
            } else {
                match.handler().handle(exchange);
            }
        }
    }

    private void sendMetrics(HttpExchange exchange) throws IOException {
        send(exchange, 200, "text/plain; version=0.0.4; charset=utf-8", metrics.text());
    }

    private static void sendLiveness(HttpExchange exchange) throws IOException {
        // Other fatal errors end the process.
        boolean locked = ManagementFactory.getThreadMXBean().findDeadlockedThreads() != null;
        send(exchange, locked ? 503 : 200, PLAIN, locked ? "Threads wait for each other\n" : "ok\n");
    }

    private void sendReadiness(HttpExchange exchange) throws IOException {
        String reason = unready;
        send(exchange, reason.isEmpty() ? 200 : 503, PLAIN, (reason.isEmpty() ? "ok" : reason) + "\n");
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, head ? -1 : body.length);
        if (!head) {
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        if (server != null) {
            server.stop(0);
        }
        threads.shutdown();
    }
}
