package dev.thalweg.jvm.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.thalweg.loopback.internal.LoopbackTimers;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http.Request;
import dev.thalweg.platform.Http.Response;
import dev.thalweg.platform.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The timeout limits the time without progress, not the duration of a request. */
class JvmHttpTest {
    private static final int STALL_MILLIS = 500;

    private final EventLoop loop = new EventLoop("http");
    private final HttpClient client = HttpClient.newHttpClient();
    private final JvmHttp http = new JvmHttp(() -> client, loop, STALL_MILLIS);
    private final CountDownLatch end = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.start();
    }

    @AfterEach
    void stop() {
        end.countDown();
        server.stop(0);
        threads.shutdownNow();
        loop.end();
    }

    @Test
    void failsWhenTheBodyStalls() {
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write("some".getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
            await(end, 60_000);
        });
        assertThatThrownBy(() -> get().get(30, TimeUnit.SECONDS)).hasMessageContaining("nothing was transferred for");
    }

    @Test
    void doesNotCancelSlowTransfers() {
        LoopbackTimers timers = new LoopbackTimers(0);
        StallTimeout timeout = new StallTimeout(timers, 30_000, 80_000);
        CompletableFuture<String> exchange = new CompletableFuture<>();
        timeout.watch(exchange);
        List<Flow.Subscription> request = new ArrayList<>();
        timeout.sending(BodyPublishers.ofByteArray(new byte[80_000])).subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                request.add(subscription);
            }

            @Override
            public void onNext(ByteBuffer part) {}

            @Override
            public void onError(Throwable error) {}

            @Override
            public void onComplete() {}
        });
        for (int i = 0; i < 4; i++) {
            timers.advance(25_000);
            request.get(0).request(1);
        }
        BodySubscriber<String> response = timeout.receiving(BodyHandlers.ofString()).apply(new Head());
        for (int i = 0; i < 4; i++) {
            timers.advance(25_000);
            response.onNext(List.of(ByteBuffer.wrap(new byte[1])));
        }
        assertThat(exchange).isNotDone();
        // 80,000 bytes may still be in transit for 10 s.
        timers.advance(39_999);
        assertThat(exchange).isNotDone();
        timers.advance(1);
        assertThat(exchange).isCancelled();
        assertThat(timeout.expired()).isTrue();
    }

    private static final class Head implements ResponseInfo {
        @Override
        public int statusCode() {
            return 200;
        }

        @Override
        public HttpHeaders headers() {
            return HttpHeaders.of(Map.of(), (name, value) -> true);
        }

        @Override
        public HttpClient.Version version() {
            return HttpClient.Version.HTTP_1_1;
        }
    }

    private static void await(CountDownLatch latch, long millis) {
        try {
            latch.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private CompletableFuture<Response> get() {
        CompletableFuture<Response> result = new CompletableFuture<>();
        http.send(new Request("GET", "http://127.0.0.1:" + server.getAddress().getPort() + "/", Map.of(), null),
                new Outcome<>() {
                    @Override
                    public void succeeded(Response response) {
                        result.complete(response);
                    }

                    @Override
                    public void failed(Failure failure) {
                        result.completeExceptionally(new IOException(failure.message()));
                    }
                });
        return result;
    }
}
