package dev.thalweg.service.internal;

import dev.thalweg.server.http.HttpEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Responds with the OpenAPI document of the service, which {@code ./dev schema} generates. */
public final class ApiDocument implements HttpEndpoint {
    public static final String PATH = "/api/openapi.json";

    private final String document;

    public ApiDocument() throws IOException {
        try (InputStream file = Objects.requireNonNull(ApiDocument.class.getResourceAsStream("/dev/thalweg/service/openapi.json"))) {
            document = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public CompletionStage<Response> respond(Request request) {
        return CompletableFuture.completedFuture(request.method().equals("GET") && request.path().isEmpty()
                ? new Response(200, Map.of(), document)
                : new Response(404, Map.of(), "{\"code\":404,\"message\":\"Not Found\"}"));
    }
}
