package dev.thalweg.replication.eventsourcing.internal;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides under which replica id a node creates events after it has started from a journal. */
/*
 * The journal may be a backup, whose next event numbers have been used since. A new id is always safe, but stays in the
 * version vector of every later event. So the node keeps its id if all others confirm that they have no later event of it.
 *
 * The question is the member `start` of a status. The answer repeats it as `started`, because messengers also deliver what
 * was meant for an earlier process, and has the events in `received`.
 *
 * Each id adds its 40 bytes and the node's name to every later event, so a new one for every start would cost over 40
 * kB after 1,000 restarts. With this check, only a node that writes while a member does not answer adds one. Ids do not
 * change the order of a node's events. A member that answers late is asked when the node hears from it. A ReplicaNode
 * keeps the result for the next opening of the entity, which uses it if the journal has the same events.
 */
public final class RestartCheck {
    private final String newId;
    private final Set<String> answered = new HashSet<>();
    private VersionVector received = VersionVector.EMPTY;
    private @Nullable String chosen;

    /** @param newId one that no node has used */
    public RestartCheck(String newId) {
        this.newId = newId;
    }

    /** Adds the question to a status. */
    public JsonObject ask(JsonObject status) {
        return status.with("start", JsonValue.of(newId));
    }

    /**
     * Adds the answer to a status, if the request has the question.
     *
     * @param received the last event of each replica that this node has in any form
     */
    public static JsonObject answer(JsonObject request, JsonObject status, VersionVector received) {
        JsonValue start = request.get("start");
        return start == null ? status : status.with("started", start).with("received", received.toJson());
    }

    /** Records the answer in a status, if it has one. */
    public void read(String node, JsonObject status) throws ProtocolException {
        if (JsonValue.of(newId).equals(status.get("started")) && !answered.contains(node)) {
            received = received.join(VersionVector.read(status.require("received"), "received"));
            answered.add(node);
        }
    }

    /** Returns whether the id is still to be chosen, and a node has not answered. */
    public boolean awaits(String node) {
        return chosen == null && !answered.contains(node);
    }

    /** Returns whether the id is still to be chosen, and the answers have events that this node lacks. */
    public boolean awaitsEvents(VersionVector seen) {
        return chosen == null && !seen.covers(received);
    }

    /** Ends the check of a node that has started without a journal, and therefore has a new id. */
    public void chooseNewId() {
        chosen = newId;
    }

    /**
     * Returns the id from the journal if its next number is known to be unused, and otherwise a new one. Later calls
     * return the same id.
     */
    public String choose(String storedId, List<String> others, VersionVector seen) {
        if (chosen == null) {
            chosen = answered.containsAll(others) && seen.get(storedId) >= received.get(storedId) ? storedId : newId;
        }
        return chosen;
    }
}
