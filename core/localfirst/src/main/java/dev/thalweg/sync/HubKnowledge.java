package dev.thalweg.sync;

import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.internal.PrefixVector;
import dev.thalweg.sync.internal.VersionVectors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a {@link SyncClient} knows about the events of its hub. It outlasts each exchange. */
final class HubKnowledge {
    /** The events that the hub had at the last contact. */
    PrefixVector hubVersion = new PrefixVector(Map.of(), 0);
    /** These events, and those of the pushes that have no response yet. */
    PrefixVector sentVersion = new PrefixVector(Map.of(), 0);
    /** Whether hubVersion can be relied on. Otherwise the next exchange begins with a full pull. */
    boolean upToDate;
    /** The number of events that the hub had at the last pull, or -1 if it does not say. */
    int position = -1;
    /** The entries of hubVersion that have changed since. */
    Map<String, Integer> recent = new HashMap<>();
    /** The number of calls of reconnected. */
    int connection;
    /** Whether this agent's events and the last ones of the others were compared with a hub without digests. */
    boolean compared;
    /** The id of the service, once it has been checked. */
    @Nullable
    String service;

    void reconnected() {
        connection++;
        upToDate = false;
    }

    /** Adds events that the hub has stored or sent. */
    void acknowledge(List<EventRun> events) {
        VersionVectors.add(events, hubVersion);
        VersionVectors.add(events, sentVersion);
        VersionVectors.add(events, recent);
    }

    /**
     * Takes the version vector that ends a full pull.
     *
     * @param since the connection at its first request
     */
    void pulledFully(Map<String, Integer> vector, int since) {
        PrefixVector versions = new PrefixVector(vector, 0);
        // Events may have arrived over the WebSocket after the hub had responded.
        recent.forEach((agent, count) -> versions.merge(agent, count, Math::max));
        hubVersion = versions;
        sentVersion = new PrefixVector(versions, 0);
        upToDate = since == connection;
        compared = true;
    }

    /**
     * Notes the position at the end of any pull.
     *
     * @param covered events that the hub had when it responded
     */
    void caughtUp(int reached, Map<String, Integer> covered) {
        position = reached;
        recent.entrySet().removeIf(entry -> entry.getValue() <= covered.getOrDefault(entry.getKey(), 0));
        // A map that was large once stays slow to iterate.
        recent = new HashMap<>(recent);
    }

    /** Forgets the pushes that have no response. */
    void forgetSent() {
        sentVersion = new PrefixVector(hubVersion, hubVersion.prefix());
    }
}
