package dev.thalweg.sync.internal.edge;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralJson;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.KeyValueJournal;
import dev.thalweg.replication.internal.KeyValueStore;
import dev.thalweg.replication.internal.KeyValueStore.Entry;
import dev.thalweg.sync.HubMember;
import dev.thalweg.sync.HubMessages;
import dev.thalweg.sync.SyncHub;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Lets a hub catch up with the events and presence of other processes. Each process with clients of a document has a key
 * with their presence. The clients of other processes become subscribers of the hub that receive nothing.
 */
final class PresenceExchange {
    private static final double RENEW_MILLIS = 10_000;
    /* A key that has not changed for so long is of a process that has crashed. */
    private static final double EXPIRY_MILLIS = 30_000;
    private static final int MAX_PROCESSES = 100;

    private final EdgeService service;
    private final SyncHub hub;
    private final Supplier<Map<String, JsonObject>> local;
    private final String prefix;
    private final String key;
    private final Map<String, OtherProcess> others = new HashMap<>();
    private String written = "";
    private double writtenAt = Double.NEGATIVE_INFINITY;
    private boolean busy;
    private boolean withdrawn;

    /** What is known about another process. */
    private static final class OtherProcess {
        final Map<String, HubMember> members = new HashMap<>();
        String stamp = "";
        double changedAt;
    }

    /** @param local returns the presence of this process's clients */
    PresenceExchange(EdgeService service, String stream, SyncHub hub, Supplier<Map<String, JsonObject>> local) {
        this.service = service;
        this.hub = hub;
        this.local = local;
        prefix = "presence/" + KeyValueJournal.hash(stream) + "/";
        key = prefix + service.random.get();
    }

    void poll() {
        withdrawn = false;
        if (busy) {
            return;
        }
        busy = true;
        service.store.list(prefix, prefix + "~", MAX_PROCESSES, new Outcome<>() {
            @Override
            public void succeeded(List<Entry> entries) {
                // Events first: a cursor must not arrive before the text that it refers to.
                hub.state(Outcome.then(this, refreshed -> write(merge(entries))));
            }

            @Override
            public void failed(Failure why) {
                ended();
            }
        });
    }

    /* Returns the deletions of expired keys. */
    private List<Entry> merge(List<Entry> entries) {
        double now = service.timers.now();
        List<Entry> expired = new ArrayList<>();
        Map<String, OtherProcess> gone = new HashMap<>(others);
        for (Entry entry : entries) {
            if (entry.key().equals(key)) {
                continue;
            }
            OtherProcess process = others.computeIfAbsent(entry.key(), name -> new OtherProcess());
            if (!process.stamp.equals(entry.stamp())) {
                process.stamp = entry.stamp();
                process.changedAt = now;
                merge(process, entry.bytes(), now);
            }
            if (now - process.changedAt > EXPIRY_MILLIS) {
                expired.add(Entry.delete(entry.key()));
            } else {
                gone.remove(entry.key());
            }
        }
        gone.forEach((name, process) -> {
            others.remove(name);
            process.members.values().forEach(HubMember::leave);
        });
        return expired;
    }

    private void merge(OtherProcess process, byte[] value, double now) {
        try {
            JsonObject peers = JsonCasts.object(JsonValue.parse(Utf8.decode(value)), "presence");
            for (String peer : List.copyOf(process.members.keySet())) {
                HubMember member = peers.has(peer) ? null : process.members.remove(peer);
                if (member != null) {
                    member.leave();
                }
            }
            for (int i = 0; i < peers.size(); i++) {
                HubMember member = process.members.get(peers.name(i));
                if (member == null) {
                    member = subscribe(process, peers.name(i));
                    process.members.put(peers.name(i), member);
                }
                for (Map.Entry<String, Map<String, EphemeralEntry>> namespace : EphemeralJson
                        .readEntries(peers.value(i)).entrySet()) {
                    member.received(HubMessages.update(namespace.getKey(), namespace.getValue()).toJson(), now);
                }
            }
        } catch (ProtocolException e) {
            service.warnings.accept("Skipped the presence of another process: " + e.getMessage());
        }
    }

    private HubMember subscribe(OtherProcess process, String peer) {
        return hub.join(peer, null, new SyncHub.Listener() {
            @Override
            public void told(String text) {}

            @Override
            public void closed(Failure why) {
                process.members.remove(peer);
                process.stamp = "";
            }
        });
    }

    private void write(List<Entry> expired) {
        double now = service.timers.now();
        // A single process only shows that it exists, so that moving a cursor costs no write.
        String value = others.isEmpty() ? "{}" : encode();
        List<Entry> changes = new ArrayList<>(expired);
        if (!withdrawn && (!value.equals(written) || now - writtenAt >= RENEW_MILLIS)) {
            written = value;
            writtenAt = now;
            changes.add(Entry.set(key, Utf8.encode(value)));
        }
        if (changes.isEmpty()) {
            ended();
            return;
        }
        service.store.commit("", "", changes, new Outcome<>() {
            @Override
            public void succeeded(Boolean done) {
                ended();
            }

            @Override
            public void failed(Failure why) {
                written = "";
                ended();
            }
        });
    }

    private String encode() {
        JsonObject.Builder peers = JsonObject.builder();
        int size = 0;
        for (Map.Entry<String, JsonObject> peer : local.get().entrySet()) {
            size += Utf8.length(JsonObject.of(peer.getKey(), peer.getValue()).toJson());
            if (size < KeyValueStore.MAX_VALUE) {
                peers.put(peer.getKey(), peer.getValue());
            }
        }
        return peers.build().toJson();
    }

    private void ended() {
        busy = false;
        if (withdrawn && writtenAt != Double.NEGATIVE_INFINITY) {
            writtenAt = Double.NEGATIVE_INFINITY;
            service.store.commit("", "", List.of(Entry.delete(key)), Outcome.ignored());
        }
    }

    /**
     * Removes the key of this process until the next poll. The clients of the others stay subscribed, because leaving
     * would hide their presence from later clients.
     */
    void withdraw() {
        withdrawn = true;
        if (!busy) {
            ended();
        }
    }
}
