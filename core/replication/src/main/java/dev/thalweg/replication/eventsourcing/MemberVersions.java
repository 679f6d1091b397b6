package dev.thalweg.replication.eventsourcing;

import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.replication.Membership;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The durable events that the other members have reported in their status messages. */
/*
 * No future event can be concurrent with an event that all members are known to have, so such events can be deleted. This
 * requires that every new event is created with knowledge of all nodes' base states. A node with its complete journal has
 * that knowledge. A node without a journal requests the base states of all members before it creates its first event, and
 * every member that has responded waits for it from then on.
 */
final class MemberVersions {
    private final Membership membership;
    private final Map<String, VersionVector> reported = new HashMap<>();
    private final Map<String, VersionVector> confirmed = new HashMap<>();
    private JsonArray members = JsonArray.EMPTY;

    MemberVersions(Membership membership) {
        this.membership = membership;
    }

    /** Returns the status of this node. Unless it is an answer, its receiver responds with its own. */
    JsonObject status(VersionVector durable, boolean answer) {
        return JsonObject.builder().put("has", durable.toJson()).put("members", members()).put("answer", answer)
                .build();
    }

    /** Records the status of a node, and returns its events. */
    VersionVector read(String node, JsonObject status) throws ProtocolException {
        VersionVector has = VersionVector.read(status.require("has"), "has");
        if (members().equals(status.array("members"))) {
            reported.put(node, has);
        }
        return has;
    }

    /** Returns whether a node has reported these events. */
    boolean has(String node, VersionVector events) {
        VersionVector has = reported.get(node);
        return has != null && has.covers(events);
    }

    /** Returns the events that all members have. A report counts only when this node has all of its events. */
    VersionVector stable(List<String> others, VersionVector durable) {
        VersionVector known = durable;
        members();
        for (String node : others) {
            VersionVector has = reported.get(node);
            if (has != null && durable.covers(has)) {
                confirmed.put(node, has);
            }
            VersionVector confirmedVersion = confirmed.get(node);
            known = confirmedVersion == null ? VersionVector.EMPTY : known.meet(confirmedVersion);
        }
        return known;
    }

    /** Forgets all reports. A node that has departed or lost its journal may have sent events to only some nodes. */
    void clear() {
        reported.clear();
        confirmed.clear();
    }

    private JsonArray members() {
        JsonArray now = JsonArray.ofStrings(membership.members());
        if (!now.equals(members)) {
            members = now;
            clear();
        }
        return now;
    }
}
