package dev.thalweg.service.internal.webhooks;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to webhooks. Each connects to an address that the {@link TargetPolicy} has just permitted, whatever
 * the name resolves to later. Redirects are not followed.
 */
final class Sender implements AutoCloseable {
    private static final int CONNECT_MILLIS = 10_000;
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final int RESOLVERS = 8;
    private static final int MAX_BODY = 65_536;

    private final TargetPolicy policy;
    private final int timeoutMillis;
    private final Vertx vertx;
    private final HttpClient client;

    /**
     * The response to a request.
     *
     * @param status 0 if there was none
     * @param retrySeconds after which the receiver accepts further requests, or 0
     * @param error null if the event was accepted
     */
    record Result(int status, long retrySeconds, @Nullable String error) {}

    Sender(TargetPolicy policy, HttpClientOptions options) {
        this(policy, options, TIMEOUT_MILLIS);
    }

    /** @param timeoutMillis how long a receiver has to respond */
    Sender(TargetPolicy policy, HttpClientOptions options, int timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        this.policy = policy;
        vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(RESOLVERS));
        client = vertx.createHttpClient(options.setKeepAlive(false).setConnectTimeout(CONNECT_MILLIS)
                .setSslHandshakeTimeout(CONNECT_MILLIS).setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS),
                new PoolOptions().setHttp1MaxSize(Dispatcher.MAX_SENDING));
    }

    /**
     * Sends a JSON text.
     *
     * @param attempt selects one of several addresses
     */
    CompletionStage<Result> send(URI url, Map<String, String> headers, String body, int attempt) {
        Future<HttpClientRequest> connected = vertx.executeBlocking(() -> policy.addresses(url), false)
                .map(Objects::requireNonNull)
                .compose(addresses -> request(url, headers, addresses.get(attempt % addresses.size())));
        return connected.compose(request -> request.send(Buffer.buffer(body)).map(response -> {
            discard(request, response);
            return result(response);
        })).timeout(timeoutMillis, TimeUnit.MILLISECONDS)
                // A timeout does not end the request, whose connection would keep its place in the pool.
                .onFailure(failure -> connected.onSuccess(request -> request.connection().close()))
                .otherwise(failure -> new Result(0, 0, describe(failure))).toCompletionStage();
    }

    private Future<HttpClientRequest> request(URI url, Map<String, String> headers, InetAddress address) {
        boolean encrypted = "https".equalsIgnoreCase(url.getScheme());
        int port = url.getPort() > 0 ? url.getPort() : encrypted ? 443 : 80;
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        RequestOptions options = new RequestOptions().setMethod(HttpMethod.POST).setSsl(encrypted)
                .setServer(SocketAddress.inetSocketAddress(port, address.getHostAddress())).setHost(url.getHost())
                .setPort(port).setURI(url.getRawQuery() == null ? path : path + "?" + url.getRawQuery())
                .setFollowRedirects(false);
        headers.forEach(options::putHeader);
        return client.request(options);
    }

    /* The body is not needed, and can have any length. */
    private void discard(HttpClientRequest request, HttpClientResponse response) {
        AtomicInteger received = new AtomicInteger();
        response.handler(part -> {
            if (received.addAndGet(part.length()) > MAX_BODY) {
                var _ = request.connection().close();
            }
        });
        long timer = vertx.setTimer(CONNECT_MILLIS, late -> request.connection().close());
        response.endHandler(end -> vertx.cancelTimer(timer));
        response.exceptionHandler(closed -> vertx.cancelTimer(timer));
    }

    private static Result result(HttpClientResponse response) {
        int status = response.statusCode();
        if (status >= 200 && status < 300) {
            return new Result(status, 0, null);
        }
        return new Result(status, retrySeconds(response.getHeader("retry-after"), Instant.now()),
                status >= 300 && status < 400 ? "The receiver responded " + status + "; redirects are not followed"
                        : "The receiver responded " + status);
    }

    /** Returns the delay in the header {@code Retry-After}, which has seconds or a date, or 0. */
    static long retrySeconds(@Nullable String header, Instant now) {
        if (header == null) {
            return 0;
        }
        try {
            Instant then = ZonedDateTime.parse(header, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
            return Math.clamp(then.getEpochSecond() - now.getEpochSecond(), 0, 999_999);
        } catch (DateTimeParseException e) {
            return header.matches("\\d{1,6}") ? Long.parseLong(header) : 0;
        }
    }

    private static String describe(Throwable failure) {
        return failure instanceof UnknownHostException ? String.valueOf(failure.getMessage())
                : "The receiver cannot be reached: " + failure.getMessage();
    }

    @Override
    public void close() {
        var _ = List.of(client.close(), vertx.close());
    }
}
