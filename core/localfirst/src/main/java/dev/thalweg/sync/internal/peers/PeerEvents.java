package dev.thalweg.sync.internal.peers;

import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.SyncDocument;
import dev.thalweg.sync.internal.GraphReplica;
import dev.thalweg.sync.internal.MessageSize;
import dev.thalweg.sync.internal.SyncJson;
import dev.thalweg.sync.internal.VersionVectors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A text, a list or tables among peers.
 *
 * @param <C> the type of a change
 */
final class PeerEvents<C> implements PeerDocument {
    private final GraphReplica<?, C> replica;
    private final SyncDocument<C> document;
    private final Consumer<C> changed;
    /* The version vector of the first `counted` events. The document would compute it from all agents. */
    private final Map<String, Integer> vector;
    private int counted;

    PeerEvents(GraphReplica<?, C> replica, Consumer<C> changed) {
        this.replica = replica;
        this.changed = changed;
        document = replica.events();
        vector = new HashMap<>(document.versionVector());
        counted = document.size();
    }

    private int count(String agent) {
        if (counted < document.size()) {
            VersionVectors.add(document.eventsFrom(counted), vector);
            counted = document.size();
        }
        return vector.getOrDefault(agent, 0);
    }

    @Override
    public JsonValue heads() {
        JsonObject.Builder heads = JsonObject.builder();
        Map<String, Integer> latest = new TreeMap<>();
        replica.document().version().forEach(id -> latest.merge(id.agent(), id.sequence(), Math::max));
        latest.forEach((agent, sequence) -> heads.put(agent, sequence));
        return heads.build();
    }

    @Override
    public boolean contains(JsonValue heads) throws ProtocolException {
        JsonObject latest = JsonCasts.object(heads, "heads");
        for (int i = 0; i < latest.size(); i++) {
            if (JsonCasts.integer(latest.value(i), "a sequence number", 0,
                    Integer.MAX_VALUE) >= count(latest.name(i))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public JsonObject request(@Nullable JsonObject previous, int received) {
        return SyncJson.pull(document.kind(), document.versionVector(), PAGE_EVENTS);
    }

    @Override
    public List<EventRun> answer(JsonObject request) throws ProtocolException {
        Map<String, Integer> known = SyncJson.readKnown(request);
        return MessageSize.take(limit -> document.eventsSince(known, limit), PAGE_EVENTS, PAGE_SIZE);
    }

    @Override
    public List<EventRun> eventsFrom(int size) {
        return document.eventsFrom(size);
    }

    @Override
    public boolean hasOwnFrom(int size) {
        for (EventRun run : document.eventsFrom(size)) {
            if (run.first().agent().equals(document.agent())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean isReady(List<EventRun> runs) {
        Map<String, Integer> added = new HashMap<>();
        for (EventRun run : runs) {
            String agent = run.first().agent();
            if (run.first().sequence() > Math.max(count(agent), added.getOrDefault(agent, 0))) {
                return false;
            }
            for (EventId parent : run.parents()) {
                if (parent.sequence() >= Math.max(count(parent.agent()), added.getOrDefault(parent.agent(), 0))) {
                    return false;
                }
            }
            VersionVectors.add(List.of(run), added);
        }
        return true;
    }

    @Override
    public void merge(List<EventRun> runs, Consumer<@Nullable String> merged) {
        replica.whenMerging(() -> {
            int before = document.size();
            String invalid = null;
            try {
                C changes = document.read(runs).merge().changes();
                if (document.size() > before) {
                    changed.accept(changes);
                }
            } catch (ProtocolException e) {
                invalid = String.valueOf(e.getMessage());
            }
            merged.accept(invalid);
        });
    }
}
