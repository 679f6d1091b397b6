package dev.thalweg.service.internal;

import static dev.thalweg.server.internal.http.route.Permission.ANYONE;

import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.internal.http.route.DeclaredRoutes;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Responds with the OpenAPI document of the service, which {@code ./dev schema} generates. */
public final class ApiDocument implements HttpEndpoint, DeclaredRoutes {
    public static final String PATH = "/api/openapi.json";

    private final RouteTable<Response> table = new RouteTable<>(ANYONE);

    public ApiDocument() throws IOException {
        try (InputStream file = Objects
                .requireNonNull(ApiDocument.class.getResourceAsStream("/dev/thalweg/service/openapi.json"))) {
            table.add("GET", "", ANYONE,
                    new Response(200, Map.of(), new String(file.readAllBytes(), StandardCharsets.UTF_8)));
        }
    }

    @Override
    public List<Route> routes() {
        return table.routes();
    }

    @Override
    public CompletionStage<Response> respond(Request request) {
        Match<Response> match = table.find(request.method(), request.path());
        return CompletableFuture.completedFuture(match != null ? match.handler()
                : new Response(404, Map.of(), "{\"code\":404,\"message\":\"Not Found\"}"));
    }
}
