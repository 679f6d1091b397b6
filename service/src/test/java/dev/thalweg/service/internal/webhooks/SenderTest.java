package dev.thalweg.service.internal.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpClientOptions;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SenderTest {
    private static final int LIMIT_MILLIS = 60_000;

    @Test
    void readsBothFormsOfRetryAfter() {
        Instant now = Instant.parse("2030-03-04T12:00:00Z");
        assertThat(Stream.of("90", "Mon, 04 Mar 2030 12:02:00 GMT", "Mon, 04 Mar 2030 11:00:00 GMT", "soon", null))
                .extracting(header -> Sender.retrySeconds(header, now)).containsExactly(90L, 120L, 0L, 0L, 0L);
    }

    @Test
    void closesTheConnectionToAReceiverThatDoesNotRespond() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket receiver = new ServerSocket(0, 1, loopback);
                Sender sender = new Sender(new TargetPolicy(true, host -> new InetAddress[] {loopback}),
                        new HttpClientOptions(), 500)) {
            CompletionStage<Sender.Result> result = sender
                    .send(URI.create("http://hooks.example.org:" + receiver.getLocalPort()), Map.of(), "{}", 0);
            receiver.setSoTimeout(LIMIT_MILLIS);
            try (Socket connection = receiver.accept()) {
                connection.setSoTimeout(LIMIT_MILLIS);
                // Returns when the sender has closed the connection.
                connection.getInputStream().readAllBytes();
            }
            assertThat(result.toCompletableFuture().get(LIMIT_MILLIS, TimeUnit.MILLISECONDS).error())
                    .startsWith("The receiver cannot be reached").containsIgnoringCase("timeout");
        }
    }
}
