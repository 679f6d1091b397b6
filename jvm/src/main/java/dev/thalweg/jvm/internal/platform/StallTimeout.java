package dev.thalweg.jvm.internal.platform;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Cancels an HTTP exchange when no byte of it has been sent or received for some time. Unlike the timeout of
 * {@code java.net.http}, it covers the body of the response and lets a slow transfer finish.
 */
final class StallTimeout {
    /* Data that the operating system has buffered may still be in transit at this rate, 64 kbit/s. */
    private static final double BUFFERED_BYTES = 1024 * 1024;
    private static final double BYTES_PER_MILLI = 8;

    private final Timers timers;
    private final double limitMillis;
    private volatile double progressAt;
    private volatile boolean expired;
    private @Nullable Subscription timer;

    /** Creates a timeout for a request with a body of this size. */
    StallTimeout(Timers timers, double millis, long bodyBytes) {
        this.timers = timers;
        limitMillis = millis + Math.min((double) bodyBytes, BUFFERED_BYTES) / BYTES_PER_MILLI;
        progressAt = timers.now();
    }

    /** Monitors an exchange until it completes. */
    void watch(CompletableFuture<?> exchange) {
        timers.schedule(0, () -> await(exchange, limitMillis));
        var _ = exchange.whenComplete((result, error) -> timers.schedule(0, () -> {
            if (timer != null) {
                timer.cancel();
            }
        }));
    }

    /** Returns whether this timeout cancelled the exchange. */
    boolean expired() {
        return expired;
    }

    /** Returns the reason for an error message. */
    String limit() {
        return "nothing was transferred for " + Math.round(limitMillis / 1000) + " s";
    }

    private void await(CompletableFuture<?> exchange, double millis) {
        if (exchange.isDone()) {
            return;
        }
        timer = timers.schedule(millis, () -> {
            double left = progressAt + limitMillis - timers.now();
            if (left > 0) {
                await(exchange, left);
            } else {
                expired = true;
                exchange.cancel(true);
            }
        });
    }

    private void progress() {
        progressAt = timers.now();
    }

    /** Wraps the body of a request. Each part that is sent counts as progress. */
    BodyPublisher sending(BodyPublisher body) {
        return new BodyPublisher() {
            @Override
            public long contentLength() {
                return body.contentLength();
            }

            @Override
            public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
                body.subscribe(new Flow.Subscriber<ByteBuffer>() {
                    @Override
                    public void onSubscribe(Flow.Subscription subscription) {
                        subscriber.onSubscribe(subscription);
                    }

                    @Override
                    public void onNext(ByteBuffer part) {
                        progress();
                        subscriber.onNext(part);
                    }

                    @Override
                    public void onError(Throwable error) {
                        subscriber.onError(error);
                    }

                    @Override
                    public void onComplete() {
                        subscriber.onComplete();
                    }
                });
            }
        };
    }

    /** Wraps the body of a response. Each part that arrives counts as progress. */
    <T> BodyHandler<T> receiving(BodyHandler<T> handler) {
        return head -> {
            progress();
            BodySubscriber<T> body = handler.apply(head);
            return new BodySubscriber<>() {
                @Override
                public CompletionStage<T> getBody() {
                    return body.getBody();
                }

                @Override
                public void onSubscribe(Flow.Subscription subscription) {
                    body.onSubscribe(subscription);
                }

                @Override
                public void onNext(List<ByteBuffer> parts) {
                    progress();
                    body.onNext(parts);
                }

                @Override
                public void onError(Throwable error) {
                    body.onError(error);
                }

                @Override
                public void onComplete() {
                    body.onComplete();
                }
            };
        };
    }
}
