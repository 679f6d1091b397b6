package dev.thalweg.service.internal.console;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.internal.OpenConnections.Entry;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.accounts.AccountException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists and closes the connections to documents of both kinds, on all nodes. Blocks. */
/*
 * A request has the members `tenants` and `document`, which select connections if they are present, and `close` with the id
 * of a client. The owner of a service document reports its clients, because only it knows their modes. All else is done
 * by the node that has the socket.
 */
final class Connections {
    private static final int MAX_CLIENTS = 500;
    private static final int RETRY_SECONDS = 5;
    private static final Comparator<JsonObject> LATEST_FIRST = Comparator
            .comparingDouble(client -> client.get("since") instanceof JsonNumber since ? -since.value() : 0);

    private final ConnectedClients clients;
    private volatile @Nullable ThalwegServer server;
    private volatile @Nullable OtherNodes others;

    Connections(ConnectedClients clients) {
        this.clients = clients;
    }

    /** Called when the service has started. */
    void use(ThalwegServer started) {
        server = started;
    }

    /** Called if the service is a node of a cluster. */
    void use(OtherNodes nodes) {
        others = nodes;
    }

    /**
     * Returns the latest connections as {@code clients}, and {@code silentNodes} if those of some nodes are missing.
     *
     * @param tenants null for all
     */
    JsonObject ofTenants(@Nullable Collection<String> tenants) throws SQLException, ProtocolException {
        return list(
                tenants == null ? JsonObject.EMPTY
                        : JsonObject.of("tenants", JsonArray.ofStrings(List.copyOf(tenants))));
    }

    /** Does the same for one document. */
    JsonObject of(DocumentKey document) throws SQLException, ProtocolException {
        return list(selecting(document));
    }

    /** Returns the numbers of this node's connections to documents of both kinds, by tenant. */
    Map<String, Integer> byTenant() {
        Map<String, Integer> counts = clients.byTenant();
        byLocalFirstDocument().forEach((document, count) -> counts.merge(document.tenantId(), count, Integer::sum));
        return counts;
    }

    /** Returns the numbers of this node's connections to local-first documents. */
    Map<DocumentKey, Integer> byLocalFirstDocument() {
        return open().filter(Entry::localFirst).collect(Collectors.toMap(Connections::document, _ -> 1, Integer::sum));
    }

    private Stream<Entry> open() {
        ThalwegServer started = server;
        return started == null ? Stream.empty() : ServerAccess.connections(started).list().stream();
    }

    /** Closes a connection, or throws if no node has it. */
    void close(DocumentKey document, String clientId) throws AccountException, SQLException, ProtocolException {
        OtherNodes.Responses responses = ask(selecting(document).with("close", JsonValue.of(clientId)));
        if (responses.received().stream().anyMatch(response -> JsonValue.of(true).equals(response.get("closed")))) {
            return;
        }
        throw responses.silent() == 0 ? new AccountException(404, "There is no connection '" + clientId + "'")
                : new AccountException(503, "The connection '" + clientId + "' may be on a node that does not respond",
                        RETRY_SECONDS);
    }

    private static JsonObject selecting(DocumentKey document) {
        return JsonObject.of("tenants", JsonArray.ofStrings(List.of(document.tenantId())), "document",
                JsonValue.of(document.documentId()));
    }

    private JsonObject list(JsonObject request) throws SQLException, ProtocolException {
        OtherNodes.Responses responses = ask(request);
        List<JsonObject> found = new ArrayList<>();
        for (JsonObject response : responses.received()) {
            for (JsonValue client : response.array("clients").values()) {
                found.add(JsonCasts.object(client, "client"));
            }
        }
        JsonObject latest = latest(found, request);
        return responses.silent() == 0 ? latest : latest.with("silentNodes", JsonValue.of(responses.silent()));
    }

    private OtherNodes.Responses ask(JsonObject request) throws SQLException, ProtocolException {
        List<JsonObject> received = new ArrayList<>(List.of(respond(request)));
        OtherNodes nodes = others;
        if (nodes == null) {
            return new OtherNodes.Responses(received, 0);
        }
        OtherNodes.Responses responses = nodes.ask(request);
        received.addAll(responses.received());
        return new OtherNodes.Responses(received, responses.silent());
    }

    /** Handles a request on this node. */
    JsonObject respond(JsonObject request) throws ProtocolException {
        Set<String> tenants = request.has("tenants") ? Set.copyOf(request.array("tenants").strings()) : null;
        String documentId = request.optionalString("document");
        Predicate<DocumentKey> wanted = document -> (tenants == null || tenants.contains(document.tenantId()))
                && (documentId == null || documentId.equals(document.documentId()));
        List<Entry> open = open().filter(entry -> wanted.test(document(entry))).toList();
        String closing = request.optionalString("close");
        if (closing != null) {
            List<Entry> closed = open.stream().filter(entry -> entry.id().equals(closing)).toList();
            closed.forEach(entry -> entry.close("An administrator has closed the connection"));
            return JsonObject.of("closed", JsonValue.of(!closed.isEmpty()));
        }
        List<JsonObject> found = new ArrayList<>(clients.list(wanted, limit(request)));
        open.stream().filter(Entry::localFirst).sorted(Comparator.comparingLong(Entry::since).reversed())
                .limit(limit(request)).forEach(entry -> found.add(describe(entry)));
        return latest(found, request);
    }

    private static int limit(JsonObject request) {
        return request.has("document") ? Integer.MAX_VALUE : MAX_CLIENTS;
    }

    private static JsonObject latest(List<JsonObject> found, JsonObject request) {
        return JsonObject.of("clients", new JsonArray(
                found.stream().sorted(LATEST_FIRST).limit(limit(request)).map(JsonValue.class::cast).toList()));
    }

    private static DocumentKey document(Entry entry) {
        return new DocumentKey(entry.claims().tenantId(), entry.claims().documentId());
    }

    private static JsonObject describe(Entry entry) {
        TokenClaims claims = entry.claims();
        return ConnectedClients.describe(document(entry), entry.id(), claims.user(),
                claims.allows(Scopes.WRITE) ? ConnectionMode.WRITE : ConnectionMode.READ, false, entry.since())
                .with("localFirst", JsonValue.of(true));
    }
}
