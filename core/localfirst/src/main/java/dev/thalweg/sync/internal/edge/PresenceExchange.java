package dev.thalweg.sync.internal.edge;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.internal.EphemeralJson;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.internal.KeyValueJournal;
import dev.thalweg.replication.internal.KeyValueStore;
import dev.thalweg.replication.internal.KeyValueStore.Entry;
import dev.thalweg.sync.HubMember;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.internal.HubMessages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a hub catch up with the events and presence of other processes. Each process with clients of a document has a key
 * with their presence. The clients of other processes become subscribers of the hub that receive nothing.
 *
 * <p>It reads when the store reports a change of the document's head or of the signal, a key that every process sets
 * together with its presence: a store can watch keys, but no ranges. It also reads when it renews its key, which catches
 * what was not reported.
 */
final class PresenceExchange {
    private static final double RENEW_MILLIS = 10_000;
    /* A key that has not changed for so long is of a process that has crashed. */
    private static final double EXPIRY_MILLIS = 30_000;
    private static final int MAX_PROCESSES = 100;

    private final EdgeService service;
    private final SyncHub hub;
    private final Supplier<Map<String, JsonObject>> local;
    private final Runnable merged;
    private final String head;
    private final String signal;
    private final String key;
    private final Map<String, OtherProcess> others = new HashMap<>();
    private String written = "";
    private double writtenAt = Double.NEGATIVE_INFINITY;
    private boolean busy;
    private @Nullable Subscription watch;
    private @Nullable Subscription timer;
    private double timerAt = Double.POSITIVE_INFINITY;
    private double polledAt = Double.NEGATIVE_INFINITY;

    /** What is known about another process. */
    private static final class OtherProcess {
        final Map<String, HubMember> members = new HashMap<>();
        String stamp = "";
        double changedAt;
    }

    /**
     * Creates an exchange that has not begun.
     *
     * @param local returns the presence of this process's clients
     * @param merged is called when the hub may have grown
     */
    PresenceExchange(EdgeService service, String stream, SyncHub hub, Supplier<Map<String, JsonObject>> local,
            Runnable merged) {
        this.merged = merged;
        this.service = service;
        this.hub = hub;
        this.local = local;
        head = KeyValueJournal.headKey(stream);
        signal = "presence/" + KeyValueJournal.hash(stream);
        key = signal + "/" + service.random.get();
    }

    /** Begins to follow the other processes, unless it does already. */
    void follow() {
        if (watch == null) {
            watch = service.store.watch(List.of(head, signal), () -> pollBy(0));
            pollBy(0);
        }
    }

    /** Passes a change of this process's presence on to the others soon, if there are any. */
    void presenceChanged() {
        if (!others.isEmpty()) {
            pollBy(0);
        }
    }

    /* Changes in quick succession are read together. */
    private void pollBy(double time) {
        double now = service.timers.now();
        double at = Math.max(Math.max(now, time), polledAt + service.settings.pollMillis());
        if (watch != null && at < timerAt) {
            cancelTimer();
            timerAt = at;
            timer = service.timers.schedule(at - now, this::poll);
        }
    }

    private void cancelTimer() {
        timerAt = Double.POSITIVE_INFINITY;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void poll() {
        cancelTimer();
        polledAt = service.timers.now();
        if (busy) {
            pollBy(0);
            return;
        }
        busy = true;
        service.store.list(signal, signal + "/~", MAX_PROCESSES + 1, new Outcome<>() {
            @Override
            public void succeeded(List<Entry> entries) {
                // Events first: a cursor must not arrive before the text that it refers to.
                hub.state(Outcome.then(this, refreshed -> {
                    merged.run();
                    write(merge(entries));
                }));
            }

            @Override
            public void failed(Failure why) {
                pollBy(0);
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
            if (entry.key().equals(key) || entry.key().equals(signal)) {
                continue;
            }
            OtherProcess process = others.computeIfAbsent(entry.key(), name -> new OtherProcess());
            if (!process.stamp.equals(entry.stamp())) {
                process.stamp = entry.stamp();
                process.changedAt = now;
                merge(process, entry.bytes(), now);
            }
            if (now - process.changedAt >= EXPIRY_MILLIS) {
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
                pollBy(0);
            }
        });
    }

    private void write(List<Entry> expired) {
        double now = service.timers.now();
        // A single process only shows that it exists, so that moving a cursor costs no write.
        String value = others.isEmpty() ? "{}" : encode();
        List<Entry> changes = new ArrayList<>(expired);
        if (watch != null && (!value.equals(written) || now - writtenAt >= RENEW_MILLIS)) {
            changes.add(Entry.set(key, Utf8.encode(value)));
            // A process that is alone signals only its arrival, or each renewal would make it read again.
            if (written.isEmpty() || !others.isEmpty()) {
                changes.add(Entry.set(signal, new byte[0]));
            }
            written = value;
            writtenAt = now;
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
        // A write that has failed is repeated soon.
        pollBy(written.isEmpty() ? 0 : writtenAt + RENEW_MILLIS);
        others.values().forEach(process -> pollBy(process.changedAt + EXPIRY_MILLIS));
        if (watch == null && writtenAt != Double.NEGATIVE_INFINITY) {
            written = "";
            writtenAt = Double.NEGATIVE_INFINITY;
            service.store.commit("", "",
                    List.of(Entry.delete(key),
                            others.isEmpty() ? Entry.delete(signal) : Entry.set(signal, new byte[0])),
                    Outcome.ignored());
        }
    }

    /**
     * Removes the key of this process until {@link #follow} is called. The clients of the others stay subscribed, because leaving
     * would hide their presence from later clients.
     */
    void withdraw() {
        if (watch != null) {
            watch.cancel();
            watch = null;
        }
        cancelTimer();
        if (!busy) {
            ended();
        }
    }
}
