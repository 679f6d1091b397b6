package dev.thalweg.service.internal.console;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The clients that are connected to documents of this service. */
public final class ConnectedClients implements ServerMonitor {
    /** @param since when it connected, in milliseconds since 1970 */
    private record Connection(DocumentKey document, String clientId, Client client, long since) {
        JsonObject toJson() {
            return describe(document, clientId, client.user(), client.mode(), client.summarizer(), since);
        }
    }

    private final Map<DocumentKey, Map<String, Connection>> documents = new ConcurrentHashMap<>();

    @Override
    public void joined(DocumentKey document, String clientId, Client client) {
        Connection connection = new Connection(document, clientId, client, System.currentTimeMillis());
        documents.compute(document, (key, known) -> {
            Map<String, Connection> all = known == null ? new ConcurrentHashMap<>() : known;
            all.put(clientId, connection);
            return all;
        });
    }

    @Override
    public void left(DocumentKey document, String clientId) {
        documents.computeIfPresent(document, (key, known) -> {
            known.remove(clientId);
            return known.isEmpty() ? null : known;
        });
    }

    /** Returns the name in the claim {@code user} of a token, or else its id. */
    static String userName(JsonObject user) {
        return user.get("name") instanceof JsonString name ? name.value()
                : user.get("id") instanceof JsonString id ? id.value() : "";
    }

    /** Returns a connection as the routes of the console show it. */
    static JsonObject describe(DocumentKey document, String clientId, JsonObject user, ConnectionMode mode,
            boolean summarizer, long since) {
        return JsonObject.builder().put("tenant", document.tenantId()).put("document", document.documentId())
                .put("id", clientId).put("user", userName(user)).put("mode", mode.wireName())
                .put("summarizer", summarizer).put("since", since).build();
    }

    /** Returns the ids of the clients of a document, sorted. */
    public List<String> ids(DocumentKey document) {
        return documents.getOrDefault(document, Map.of()).keySet().stream().sorted().toList();
    }

    /** Returns the number of clients of a document. */
    int count(DocumentKey document) {
        return documents.getOrDefault(document, Map.of()).size();
    }

    /** Returns the numbers of clients by tenant, in a new map. */
    Map<String, Integer> byTenant() {
        Map<String, Integer> counts = new HashMap<>();
        documents.forEach((document, clients) -> counts.merge(document.tenantId(), clients.size(), Integer::sum));
        return counts;
    }

    /** Returns the clients of some documents, the latest first. */
    List<JsonObject> list(Predicate<DocumentKey> wanted, int limit) {
        List<Connection> found = new ArrayList<>();
        documents.forEach((document, clients) -> {
            if (wanted.test(document)) {
                found.addAll(clients.values());
            }
        });
        found.sort(Comparator.comparingLong(Connection::since).reversed().thenComparing(Connection::clientId));
        return found.stream().limit(limit).map(Connection::toJson).toList();
    }
}
