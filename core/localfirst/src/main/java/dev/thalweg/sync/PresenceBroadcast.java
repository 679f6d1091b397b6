package dev.thalweg.sync;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.internal.EphemeralJson;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.RawJson;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Sends changed presence to the subscribers of a hub: immediately while there is little, and otherwise combined. */
/*
 * If n subscribers each change an entry, sending the changes one by one takes n² messages, and a message costs far more
 * than an entry in it. Combined, they take n.
 */
final class PresenceBroadcast {
    /** For how many milliseconds a change waits for others. */
    static final int DELAY = 25;
    /** The number of messages to all subscribers together that are sent without a delay, at once and for each second. */
    static final int IMMEDIATE = 400;
    /** The characters of updates that may wait. Each sender needs a text of its own with those of the others. */
    static final int MAX_WAITING = 32 * 1024;

    private final Collection<HubMember> members;
    private Map<String, Map<String, Change>> waiting = new TreeMap<>();
    private int waitingSize;
    private boolean scheduled;
    private double allowance = IMMEDIATE;
    private double countedAt;

    private static final class Change {
        final HubMember sender;
        final EphemeralEntry entry;
        @Nullable
        RawJson json;

        Change(HubMember sender, EphemeralEntry entry) {
            this.sender = sender;
            this.entry = entry;
        }
    }

    /** @param members a view of the current subscribers */
    PresenceBroadcast(Collection<HubMember> members) {
        this.members = members;
    }

    /**
     * Sends entries to all subscribers except their sender. They replace waiting ones with the same key.
     *
     * @param fresh entries that the hub has just merged, without tombstones
     * @param size the characters of the message that had them
     * @param now the current time in milliseconds
     */
    void add(HubMember sender, EphemeralState fresh, int size, double now) {
        if (waitingSize + size > MAX_WAITING) {
            flush();
        }
        fresh.entries().forEach((namespace, keys) -> keys.forEach((key, entry) -> waiting
                .computeIfAbsent(namespace, name -> new TreeMap<>()).put(key, new Change(sender, entry))));
        waitingSize += size;
        allowance = Math.min(IMMEDIATE, allowance + Math.max(0, now - countedAt) / 1000 * IMMEDIATE);
        countedAt = now;
        if (allowance >= members.size() - 1 && !scheduled || waitingSize > MAX_WAITING) {
            flush();
        } else if (!scheduled) {
            scheduled = true;
            sender.schedule(DELAY, () -> {
                scheduled = false;
                flush();
            });
        }
    }

    /** Sends what is waiting. Called before any other message, so that all stay in the order in which they arose. */
    void flush() {
        if (waiting.isEmpty()) {
            return;
        }
        Map<String, Map<String, Change>> changes = waiting;
        waiting = new TreeMap<>();
        waitingSize = 0;
        allowance = Math.max(0, allowance - (members.size() - 1));
        Set<HubMember> senders = new HashSet<>();
        changes.values().forEach(keys -> keys.values().forEach(change -> senders.add(change.sender)));
        String shared = null;
        for (HubMember member : List.copyOf(members)) {
            if (!senders.contains(member)) {
                shared = shared == null ? diff(changes, member) : shared;
                member.send(shared);
            } else if (senders.size() > 1) {
                member.send(diff(changes, member));
            }
        }
    }

    /* Returns the text of HubMessages.diff without the receiver's own entries. Each entry is encoded only once. */
    private static String diff(Map<String, Map<String, Change>> changes, HubMember receiver) {
        JsonWriter out = new JsonWriter().beginObject().name("type").string("ephemeral_diff").name("entries")
                .beginObject();
        changes.forEach((namespace, keys) -> {
            boolean begun = false;
            for (Map.Entry<String, Change> each : keys.entrySet()) {
                Change change = each.getValue();
                if (change.sender == receiver) {
                    continue;
                }
                if (!begun) {
                    out.name(namespace).beginObject();
                    begun = true;
                }
                if (change.json == null) {
                    change.json = RawJson.of(EphemeralJson.entry(each.getKey(), change.entry));
                }
                out.name(each.getKey()).raw(change.json);
            }
            if (begun) {
                out.endObject();
            }
        });
        return out.endObject().name("left").beginObject().endObject().endObject().toString();
    }
}
