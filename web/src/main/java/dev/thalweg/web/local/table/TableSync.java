package dev.thalweg.web.local.table;

import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TableMergeResult;
import dev.thalweg.eventgraph.TableRun;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The protocol by which the replicas of a table synchronize over a broadcast channel, and the events that others
 * acknowledged.
 */
/*
 * There are two messages, both with the sender's version vector: `hello` requests a response, `have` does not. A
 * replica that receives a vector sends the events that its sender is missing. A replica that received new events sends
 * its own vector, which acknowledges them. A replica that learns of events that it is missing requests them with
 * `hello`. Every response brings a replica closer to having all events, so the exchange ends when all replicas are
 * equal.
 */
final class TableSync {
    private final TableDocument tables;
    private final Map<String, Integer> acknowledged = new TreeMap<>();

    /**
     * The result of a message.
     *
     * @param from the sender
     * @param response the response to broadcast, or null
     */
    record Received(String from, TableMergeResult merged, @Nullable String response) {}

    TableSync(TableDocument tables) {
        this.tables = tables;
    }

    /** Returns a copy of the version vector that other replicas are known to have. */
    Map<String, Integer> acknowledged() {
        return new TreeMap<>(acknowledged);
    }

    /** Records the version vector of another replica. */
    void acknowledge(Map<String, Integer> vector) {
        vector.forEach((agent, count) -> acknowledged.merge(agent, count, Math::max));
    }

    /** Whether another replica has an event. */
    boolean isAcknowledged(EventId event) {
        return event.sequence() < acknowledged.getOrDefault(event.agent(), 0);
    }

    /** Returns the number of events that no other replica is known to have. */
    int countUnacknowledged() {
        int count = 0;
        for (Map.Entry<String, Integer> mine : tables.versionVector().entrySet()) {
            count += Math.max(0, mine.getValue() - acknowledged.getOrDefault(mine.getKey(), 0));
        }
        return count;
    }

    /** Returns a message that requests a response from all replicas. */
    String hello() {
        return message("hello", List.of());
    }

    /** Returns a message with events that other replicas may be missing. */
    String have(List<TableRun> events) {
        return message("have", events);
    }

    private String message(String type, List<TableRun> events) {
        return JsonObject.builder().put("type", type).put("from", tables.agent())
                .put("known", TableJson.known(tables.versionVector())).put("events", TableJson.runs(events)).build()
                .toJson();
    }

    /**
     * Processes a message.
     *
     * @throws ProtocolException if it cannot be decoded; then nothing has changed
     */
    Received receive(String text) throws ProtocolException {
        JsonObject message = JsonCasts.object(JsonValue.parse(text), "a message");
        String type = message.string("type");
        boolean isHello = type.equals("hello");
        if (!isHello && !type.equals("have")) {
            throw new ProtocolException("type must be hello or have, was " + type);
        }
        String from = message.string("from");
        Map<String, Integer> known = TableJson.readKnown(message.require("known"));
        List<TableRun> events = TableJson.readRuns(message.array("events"));
        Map<String, Integer> before = tables.versionVector();
        TableMergeResult merged = tables.merge(events);
        acknowledge(known);
        Map<String, Integer> mine = tables.versionVector();
        List<TableRun> lacked = tables.runsSince(known);
        String response = null;
        if (isBehind(mine, known)) {
            response = message("hello", lacked);
        } else if (isHello || !lacked.isEmpty() || !before.equals(mine)) {
            response = have(lacked);
        }
        return new Received(from, merged, response);
    }

    private static boolean isBehind(Map<String, Integer> mine, Map<String, Integer> known) {
        for (Map.Entry<String, Integer> other : known.entrySet()) {
            if (other.getValue() > mine.getOrDefault(other.getKey(), 0)) {
                return true;
            }
        }
        return false;
    }
}
