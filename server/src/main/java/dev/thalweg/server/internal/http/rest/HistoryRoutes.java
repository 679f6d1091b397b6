package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.server.internal.http.history.History;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Permission;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import java.util.List;

/** The routes of {@link History}. */
public final class HistoryRoutes {
    static final RouteTable<HistoryRequest> TABLE = table();

    private HistoryRoutes() {}

    private static RouteTable<HistoryRequest> table() {
        RouteTable<HistoryRequest> table = new RouteTable<>(Permission.DOCUMENT_READER, Permission.DOCUMENT_WRITER,
                Permission.DOCUMENT_EDITOR, Permission.MANAGING_TOKEN);
        for (HistoryRequest request : HistoryRequest.values()) {
            table.add(new Route(request.method(), "/deltas/{tenant}/{document}/history" + request.path()
                    + (request.path().endsWith("/") ? "{" + HistoryRequest.VERSION + "}" : ""), permission(request),
                    AuditLog.action(request) != null), request);
        }
        return table;
    }

    public static Permission permission(HistoryRequest request) {
        return switch (request) {
            case PERIODS, CHANGES, CHANGES_HTML, POINT, VERSIONS -> Permission.DOCUMENT_READER;
            case SAVE_VERSION -> Permission.DOCUMENT_WRITER;
            case RENAME_VERSION, DELETE_VERSION, ERASE -> Permission.MANAGING_TOKEN;
            case RESTORE, PREVIEW_RESTORE, REVERT, PREVIEW_REVERT -> Permission.DOCUMENT_EDITOR;
        };
    }

    /** Responds to a request whose token has been checked. */
    static RestResponse answer(History history, RestRequest request, Match<HistoryRequest> match, TokenClaims caller)
            throws Refusal, ProtocolException, StoreException {
        JsonObject arguments = match.handler().reads() ? query(request)
                : request.body().isBlank() ? JsonObject.EMPTY : request.json();
        String version = match.parameters().get(HistoryRequest.VERSION);
        return RestResponse.ok(history.answer(match.handler(),
                new DocumentKey(match.parameter("tenant"), match.parameter("document")), caller,
                version == null ? arguments : arguments.with(HistoryRequest.VERSION, JsonValue.of(version))));
    }

    private static JsonObject query(RestRequest request) throws ProtocolException {
        JsonObject.Builder arguments = JsonObject.builder();
        for (String name : List.of("before", "limit", "from", "to", "sequenceNumber")) {
            if (!request.query().getOrDefault(name, "").isEmpty()) {
                arguments.put(name, request.number(name, 0));
            }
        }
        String time = request.query().getOrDefault("time", "");
        if (!time.isEmpty()) {
            if (!time.matches("-?[0-9]{1,16}")) {
                throw new ProtocolException("time must be whole milliseconds since 1970, was '" + time + "'");
            }
            arguments.put("time", Double.parseDouble(time));
        }
        return arguments.putIfPresent("text", request.query().get("text"))
                .putIfPresent(HistoryRequest.NODE, request.query().get(HistoryRequest.NODE)).build();
    }
}
