package dev.thalweg.jvm.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

class DocumentManagerTest {
    @Test
    void repeatsARequestOnlyWhileTheServiceIsUnavailable() throws Exception {
        Queue<Integer> statuses = new ConcurrentLinkedQueue<>(List.of(503, 200, 404, 200));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(statuses.remove(), 2);
                exchange.getResponseBody().write(new byte[] {'{', '}'});
            }
        });
        server.start();
        try (ThalwegClient client = ThalwegClient.at("http://127.0.0.1:" + server.getAddress().getPort(),
                new InsecureTokenProvider("12345", "Ada"))) {
            client.unlock("plan").get();
            assertThatThrownBy(() -> client.unlock("plan").get()).hasMessageContaining("404");
            assertThat(statuses).containsExactly(200);
        } finally {
            server.stop(0);
        }
    }
}
