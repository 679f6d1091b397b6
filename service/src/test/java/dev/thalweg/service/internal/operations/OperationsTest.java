package dev.thalweg.service.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.auth.TokenError;
import dev.thalweg.server.storage.DocumentKey;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;

class OperationsTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static HttpResponse<String> get(Operations operations, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + operations.port() + path);
        return HTTP.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }

    @Test
    void reportsHealth() throws Exception {
        try (Metrics metrics = new Metrics();
                Operations operations = Operations.start(new InetSocketAddress("127.0.0.1", 0), metrics)) {
            assertThat(get(operations, "/live").statusCode()).isEqualTo(200);
            assertThat(get(operations, "/ready").body()).isEqualTo("The service is starting\n");
            operations.ready();
            assertThat(get(operations, "/ready").statusCode()).isEqualTo(200);
            operations.stopping();
            assertThat(get(operations, "/ready").statusCode()).isEqualTo(503);
            assertThat(get(operations, "/other").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void countsOperationsAndFailures() throws Exception {
        try (Metrics metrics = new Metrics();
                Operations operations = Operations.start(new InetSocketAddress("127.0.0.1", 0), metrics)) {
            metrics.broadcast(new DocumentKey("acme", "plan"), 3, 4_000_000);
            metrics.stored(1_500_000, true);
            metrics.stored(1_500_000, false);
            metrics.refused(new TokenError.Expired(1));
            HttpResponse<String> response = get(operations, "/metrics");
            assertThat(response.headers().firstValue("content-type")).hasValueSatisfying(
                    type -> assertThat(type).startsWith("text/plain; version=0.0.4"));
            assertThat(response.body()).contains("\nthalweg_operations_total 3.0\n",
                    "\nthalweg_broadcast_latency_seconds_bucket{le=\"0.002\"} 0\n",
                    "\nthalweg_broadcast_latency_seconds_bucket{le=\"0.005\"} 1\n",
                    "\nthalweg_store_write_seconds_count 2\n", "\nthalweg_store_failures_total 1.0\n",
                    "\nthalweg_tokens_refused_total{reason=\"expired\"} 1.0\n");
        }
    }
}
