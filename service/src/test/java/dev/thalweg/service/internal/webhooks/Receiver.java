package dev.thalweg.service.internal.webhooks;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A server on the loopback interface that records the requests of webhooks. */
final class Receiver implements AutoCloseable {
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(8);
    private final HttpServer server;
    private final String scheme;
    volatile int status = 204;
    /** Requests get their response when this is complete. */
    volatile CompletableFuture<?> held = CompletableFuture.completedFuture(null);

    /** A request. */
    record Call(String id, String timestamp, String signature, String body) {
        String type() {
            return text("type");
        }

        JsonObject data() {
            try {
                return json().object("data");
            } catch (Exception e) {
                throw new AssertionError(body, e);
            }
        }

        private String text(String name) {
            try {
                return json().string(name);
            } catch (Exception e) {
                throw new AssertionError(body, e);
            }
        }

        private JsonObject json() throws Exception {
            return JsonCasts.object(JsonValue.parse(body), "body");
        }
    }

    Receiver() throws IOException {
        this(null);
    }

    Receiver(@Nullable SSLContext encryption) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        scheme = encryption == null ? "http" : "https";
        if (encryption == null) {
            server = HttpServer.create(address, 0);
        } else {
            HttpsServer encrypted = HttpsServer.create(address, 0);
            encrypted.setHttpsConfigurator(new HttpsConfigurator(encryption));
            server = encrypted;
        }
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                var headers = exchange.getRequestHeaders();
                calls.add(new Call(headers.getFirst("webhook-id"), headers.getFirst("webhook-timestamp"),
                        headers.getFirst("webhook-signature"),
                        new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
                held.join();
                // Never followed.
                exchange.getResponseHeaders().set("location", "/moved");
                exchange.sendResponseHeaders(status, -1);
            }
        });
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** Returns a URL of this server with a name that only the test resolves. */
    String url(String host) {
        return scheme + "://" + host + ":" + port() + "/hook?a=b";
    }

    /** Returns the requests in the order in which they arrived. */
    List<Call> calls() {
        return calls;
    }

    List<Call> calls(EventType type) {
        return calls.stream().filter(call -> call.type().equals(type.label())).toList();
    }

    @Override
    public void close() {
        held.cancel(false);
        server.stop(0);
        threads.shutdown();
    }
}
