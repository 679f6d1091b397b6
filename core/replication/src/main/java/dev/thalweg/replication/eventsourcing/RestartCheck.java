package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides under which replica id a node creates events after it has started from a journal. */
/*
 * The journal may be a backup, whose next event numbers have been used since. A new id is always safe, but stays in the
 * version vector of every later event. So the node keeps its id if all others confirm that they have no later event of it.
 *
 * The question is the member `start` of a status. The answer repeats it as `started`, because messengers also deliver what
 * was meant for an earlier process, and has the events in `received`. Earlier releases ignore the question.
 */
final class RestartCheck {
    private final String newId;
    private final Set<String> answered = new HashSet<>();
    private VersionVector received = VersionVector.EMPTY;

    /** @param newId one that no node has used */
    RestartCheck(String newId) {
        this.newId = newId;
    }

    /** Adds the question to a status. */
    JsonObject ask(JsonObject status) {
        return status.with("start", JsonValue.of(newId));
    }

    /**
     * Adds the answer to a status, if the request has the question.
     *
     * @param received the last event of each replica that this node has in any form
     */
    static JsonObject answer(JsonObject request, JsonObject status, VersionVector received) {
        JsonValue start = request.get("start");
        return start == null ? status : status.with("started", start).with("received", received.toJson());
    }

    /** Records the answer in a status, if it has one. */
    void read(String node, JsonObject status) throws ProtocolException {
        if (JsonValue.of(newId).equals(status.get("started")) && !answered.contains(node)) {
            received = received.join(VersionVector.read(status.require("received"), "received"));
            answered.add(node);
        }
    }

    /** Returns whether all other nodes have answered, and this one has the events that they had then. */
    boolean isComplete(List<String> others, VersionVector seen) {
        return answered.containsAll(others) && seen.covers(received);
    }

    /** Returns the id from the journal if its next number is known to be unused, and otherwise a new one. */
    String choose(String storedId, List<String> others, VersionVector seen) {
        return answered.containsAll(others) && seen.get(storedId) >= received.get(storedId) ? storedId : newId;
    }
}
