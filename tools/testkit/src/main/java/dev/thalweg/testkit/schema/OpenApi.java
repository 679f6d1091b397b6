package dev.thalweg.testkit.schema;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Writes {@link Routes} as an OpenAPI 3.1 document. */
final class OpenApi {
    private static final JsonSchema SCHEMA = new JsonSchema("#/components/schemas/");
    private static final JsonType ERROR = JsonType.ref("Error");
    private static final JsonType EVENT = JsonType.ref("WebhookEvent");
    private static final String DOCUMENT = "documentToken";
    private static final String SESSION = "session";
    private static final String ADMINISTRATOR = "administratorKey";

    private OpenApi() {}

    static JsonObject document() {
        Map<String, JsonObject.Builder> paths = new LinkedHashMap<>();
        for (Route route : Routes.ALL) {
            paths.computeIfAbsent(route.path(), path -> JsonObject.builder())
                    .put(route.method().toLowerCase(Locale.ROOT), operation(route));
        }
        JsonObject.Builder all = JsonObject.builder();
        paths.forEach((path, operations) -> all.put(path, operations.build()));
        return JsonObject.builder().put("openapi", "3.1.1")
                .put("info", JsonObject.builder().put("title", "Thalweg service").put("version", "0.3.0")
                        .put("description", "Documents, accounts and webhooks.").build())
                .put("servers", JsonArray.of(JsonObject.of("url", JsonValue.of("/"))))
                .put("tags", new JsonArray(Routes.ALL.stream().map(Route::group).distinct()
                        .map(name -> (JsonValue) JsonObject.of("name", JsonValue.of(name))).toList()))
                .put("paths", all.build())
                .put("webhooks", JsonObject.of("event", JsonObject.of("post", JsonObject.builder()
                        .put("operationId", "receiveEvent").put("summary", "Sends an event to a registered webhook.")
                        .put("requestBody", content(EVENT).with("required", JsonValue.of(true)))
                        .put("responses", JsonObject.of("204", JsonObject.of("description", JsonValue.of("Accepted"))))
                        .build())))
                .put("components", JsonObject.builder().put("schemas", SCHEMA.definitions(used()))
                        .put("securitySchemes", JsonObject.builder()
                                .put(DOCUMENT,
                                        bearer("A document token, which is a JWT signed with a key of the tenant."))
                                .put(SESSION, bearer("The token of a session."))
                                .put(ADMINISTRATOR, bearer("The administrator key of the service.")).build())
                        .build())
                .build();
    }

    private static JsonObject bearer(String description) {
        return JsonObject.builder().put("type", "http").put("scheme", "bearer").put("description", description).build();
    }

    private static JsonObject operation(Route route) {
        List<JsonValue> parameters = new ArrayList<>();
        route.parameters().forEach(name -> parameters.add(parameter(name, "path", "")));
        new TreeMap<>(route.query())
                .forEach((name, description) -> parameters.add(parameter(name, "query", description)));
        JsonObject.Builder operation = JsonObject.builder().put("tags", JsonArray.ofStrings(List.of(route.group())))
                .put("operationId", operationId(route)).put("summary", route.summary())
                .putIfPresent("description", route.access() == Route.Access.ADMINISTRATOR
                        ? "Only for administrators and the administrator key."
                        : null)
                .put("security", new JsonArray(schemes(route.access()).stream()
                        .map(name -> (JsonValue) JsonObject.of(name, JsonArray.EMPTY)).toList()))
                .putIfPresent("parameters", parameters.isEmpty() ? null : new JsonArray(parameters));
        if (route.body() != null) {
            operation.put("requestBody", content(route.body()).with("required", JsonValue.of(true)));
        }
        JsonObject success = route.response() == null ? JsonObject.EMPTY : content(route.response());
        return operation.put("responses", JsonObject.of(String.valueOf(route.status()),
                success.with("description", JsonValue.of("Success")), "default",
                content(ERROR).with("description", JsonValue.of("Error")))).build();
    }

    private static String operationId(Route route) {
        StringBuilder id = new StringBuilder(route.method().toLowerCase(Locale.ROOT));
        for (String segment : route.path().split("\\W+", -1)) {
            if (!segment.isEmpty() && !segment.equals("api")) {
                id.append(Character.toUpperCase(segment.charAt(0))).append(segment.substring(1));
            }
        }
        return id.toString();
    }

    private static List<String> schemes(Route.Access access) {
        return switch (access) {
            case PUBLIC -> List.of();
            case DOCUMENT -> List.of(DOCUMENT);
            case USER, ADMINISTRATOR -> List.of(SESSION, ADMINISTRATOR);
        };
    }

    private static JsonObject parameter(String name, String place, String description) {
        JsonObject.Builder parameter = JsonObject.builder().put("name", name).put("in", place);
        if (place.equals("path")) {
            parameter.put("required", true);
        }
        return parameter.putIfPresent("description", description.isEmpty() ? null : description)
                .put("schema", JsonObject.of("type", JsonValue.of("string"))).build();
    }

    private static JsonObject content(JsonType type) {
        return JsonObject.of("content",
                JsonObject.of("application/json", JsonObject.of("schema", SCHEMA.write(type))));
    }

    /* Returns the definitions to which the routes refer, also indirectly. */
    private static List<Definition> used() {
        Set<String> names = new TreeSet<>();
        Deque<JsonType> open = new ArrayDeque<>(List.of(ERROR, EVENT));
        Routes.ALL.stream().flatMap(route -> Stream.of(route.body(), route.response())).filter(type -> type != null)
                .forEach(open::add);
        while (!open.isEmpty()) {
            for (JsonType part : open.remove().parts()) {
                if (part instanceof JsonType.Ref ref && names.add(ref.name())) {
                    open.add(Definitions.of(ref.name()).type());
                }
            }
        }
        return Definitions.ALL.values().stream().filter(definition -> names.contains(definition.name())).toList();
    }
}
