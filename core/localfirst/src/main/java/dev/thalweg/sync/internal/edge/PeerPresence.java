package dev.thalweg.sync.internal.edge;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.internal.EphemeralJson;
import dev.thalweg.json.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The presence of single peers as JSON that is small enough for the attachment of a socket. */
final class PeerPresence {
    /* The size of one peer's entries in characters, without the one that stands for omitted ones. */
    private static final int MAX_SIZE = 4000;

    private final Map<String, Map<String, EphemeralEntry>> entries = new TreeMap<>();
    private int size;

    private PeerPresence() {}

    /**
     * Returns the entries of some peers in the form of {@link EphemeralJson#entries}, as many as fit.
     *
     * @return only peers that have entries
     */
    static Map<String, JsonObject> of(EphemeralState state, Set<String> peers) {
        Map<String, PeerPresence> found = new TreeMap<>();
        Map<String, EphemeralEntry> latest = new TreeMap<>();
        state.entries().forEach((namespace, keys) -> keys.forEach((key, entry) -> {
            if (peers.contains(entry.peer())
                    && !found.computeIfAbsent(entry.peer(), peer -> new PeerPresence()).add(namespace, key, entry)) {
                latest.merge(entry.peer(), entry, (one, other) -> one.clock() > other.clock() ? one : other);
            }
        }));
        // When the peer leaves, the hub must know its latest clock to remove all its entries from the other clients.
        latest.forEach((peer, entry) -> found.computeIfAbsent(peer, absent -> new PeerPresence()).put("thalweg:omitted",
                peer, new EphemeralEntry(null, entry.timestamp(), entry.clock(), peer)));
        Map<String, JsonObject> json = new TreeMap<>();
        found.forEach((peer, presence) -> json.put(peer, EphemeralJson.entries(presence.entries)));
        return json;
    }

    private boolean add(String namespace, String key, EphemeralEntry entry) {
        int added = EphemeralJson.entries(Map.of(namespace, Map.of(key, entry))).toJson().length();
        if (size + added > MAX_SIZE) {
            return false;
        }
        size += added;
        put(namespace, key, entry);
        return true;
    }

    private void put(String namespace, String key, EphemeralEntry entry) {
        entries.computeIfAbsent(namespace, name -> new TreeMap<>()).put(key, entry);
    }
}
