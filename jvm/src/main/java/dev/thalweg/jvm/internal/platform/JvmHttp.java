package dev.thalweg.jvm.internal.platform;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.BinaryHttp;
import dev.thalweg.platform.internal.SlowRequests;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@link Http} based on {@code java.net.http}. Outcomes are called on the event loop. */
public final class JvmHttp implements BinaryHttp {
    private static final double STALL_MILLIS = 30_000;

    private final Supplier<HttpClient> client;
    private final Loop loop;
    private final double stallMillis;
    /* Each cancels a pending request. */
    private final Set<Runnable> pending = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    JvmHttp(Supplier<HttpClient> client, Loop loop) {
        this(client, loop, STALL_MILLIS);
    }

    /**
     * Creates a client that cancels requests without progress.
     *
     * @param stallMillis the maximum time without transferring a byte
     */
    JvmHttp(Supplier<HttpClient> client, Loop loop, double stallMillis) {
        this.client = client;
        this.loop = loop;
        this.stallMillis = stallMillis;
    }

    @Override
    public void send(Request request, Outcome<Response> outcome) {
        exchange(request, null, BodyHandlers.ofString(StandardCharsets.UTF_8),
                Outcome.then(outcome, response -> outcome.succeeded(withText(response, response.body()))));
    }

    @Override
    public void transfer(Request request, byte @Nullable [] bytes, Outcome<Received> outcome) {
        exchange(request, bytes, BodyHandlers.ofByteArray(), Outcome.then(outcome, response -> {
            boolean binary = response.headers().firstValue("Content-Type").orElse("").startsWith(TYPE);
            outcome.succeeded(binary ? new Received(withText(response, ""), response.body())
                    : new Received(withText(response, new String(response.body(), StandardCharsets.UTF_8)), null));
        }));
    }

    private static Response withText(HttpResponse<?> response, String text) {
        return new Response(response.statusCode(), text, retryAfter(response));
    }

    private <T> void exchange(Request request, byte @Nullable [] bytes, HttpResponse.BodyHandler<T> handler,
            Outcome<HttpResponse<T>> outcome) {
        if (closed) {
            outcome.failed(ClientThread.CLOSED);
            return;
        }
        BodyPublisher body = bytes != null ? BodyPublishers.ofByteArray(bytes)
                : request.body() == null ? BodyPublishers.noBody()
                        : BodyPublishers.ofString(request.body(), StandardCharsets.UTF_8);
        StallTimeout timeout = new StallTimeout(loop, stallMillis + SlowRequests.extraMillis(request),
                body.contentLength());
        HttpRequest built;
        try {
            built = build(request, body.contentLength() == 0 ? body : timeout.sending(body));
        } catch (IllegalArgumentException e) {
            loop.execute(() -> outcome.failed(Failure.permanent(0, request.url() + ": " + e.getMessage())));
            return;
        }
        CompletableFuture<HttpResponse<T>> exchange = client.get().sendAsync(built, timeout.receiving(handler));
        timeout.watch(exchange);
        Runnable cancelling = () -> exchange.cancel(true);
        pending.add(cancelling);
        var _ = exchange.whenComplete((response, error) -> loop.execute(() -> {
            pending.remove(cancelling);
            if (response != null) {
                outcome.succeeded(response);
            } else if (closed) {
                outcome.failed(ClientThread.CLOSED);
            } else {
                outcome.failed(Failure.temporary(0, request.method() + " " + request.url() + " got no response: "
                        + (timeout.expired() ? timeout.limit() : describe(error))));
            }
        }));
    }

    /** Fails all pending requests and all later ones. Called on the event loop. */
    void close() {
        closed = true;
        pending.forEach(Runnable::run);
    }

    private static HttpRequest build(Request request, BodyPublisher body) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(request.url())).method(request.method(), body);
        if (request.url().startsWith("http:")) {
            /* Requesting an upgrade to HTTP/2 costs time and confuses some servers. */
            builder.version(HttpClient.Version.HTTP_1_1);
        }
        request.headers().forEach(builder::header);
        return builder.build();
    }

    /** The delay in seconds. The header contains seconds or a date. */
    private static double retryAfter(HttpResponse<?> response) {
        String value = response.headers().firstValue("Retry-After").orElse("").trim();
        if (value.isEmpty()) {
            return 0;
        }
        try {
            return Math.max(0, Double.parseDouble(value));
        } catch (NumberFormatException e) {
            return untilDate(value);
        }
    }

    private static double untilDate(String value) {
        try {
            Instant then = ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
            return Math.max(0, Duration.between(Instant.now(), then).toMillis() / 1000.0);
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    /** Returns a description of an error without the wrappers of futures. */
    public static String describe(Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        String message = cause.getMessage();
        return message == null || message.isEmpty() ? cause.getClass().getSimpleName() : message;
    }
}
