package dev.thalweg.jvm.internal.platform;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Short requests that belong to no client. Outcomes are called on any thread, and responses have no delay for a retry. */
final class SharedHttp implements Http {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final HttpClient CLIENT = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();

    @Override
    public void send(Request request, Outcome<Response> outcome) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(request.url())).timeout(TIMEOUT).method(
                request.method(),
                request.body() == null ? BodyPublishers.noBody() : BodyPublishers.ofString(request.body()));
        request.headers().forEach(builder::header);
        var _ = CLIENT.sendAsync(builder.build(), BodyHandlers.ofString()).whenComplete((response, error) -> {
            if (error == null) {
                outcome.succeeded(new Response(response.statusCode(), response.body(), 0));
            } else {
                outcome.failed(Failure.temporary(0, request.url() + " got no response: " + JvmHttp.describe(error)));
            }
        });
    }
}
