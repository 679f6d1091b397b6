package dev.thalweg.sync;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.internal.PrefixVector;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.sync.internal.VersionVectors;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes the digests with which two replicas find out whether they have the same events under the same ids.
 * {@code docs/specifications/sync-api.md} specifies them. They detect accidents, not forgeries.
 */
/*
 * A digest is the sum of the hashes of single events. So it depends neither on the order in which a replica received them
 * nor on how they are divided into runs and operations, and each event is added to the total only once.
 */
final class EventDigest {
    private static final int PAGE = 10_000;

    private final SyncDocument<?> document;
    private final PrefixVector hashed = new PrefixVector(Map.of(), 0);
    private int total;

    /** @param document of any kind; a signed one has no digests */
    EventDigest(SyncDocument<?> document) {
        this.document = document;
    }

    /** Returns the digest of those events of the document that a version vector contains. */
    int of(Map<String, Integer> vector) {
        if (vector.isEmpty() && VersionVectors.prefix(vector) == 0) {
            return 0;
        }
        List<EventRun> runs;
        do {
            runs = document.eventsSince(hashed, PAGE);
            total += sum(runs);
            VersionVectors.add(runs, hashed);
        } while (!runs.isEmpty());
        int digest = total;
        for (Map<String, Integer> rest = vector;; rest = VersionVectors.with(rest, runs)) {
            runs = document.eventsSince(rest, PAGE);
            digest -= sum(runs);
            // A full page may end one event early, before a surrogate pair.
            if (VersionVectors.count(runs) < PAGE - 1) {
                return digest;
            }
        }
    }

    /**
     * Returns the version vector from which events must be pulled again to compare them, or null if there is no need.
     * Signed documents detect duplicate histories by themselves.
     *
     * @param json the response to a pull with {@code known}
     * @param compared whether the events were already compared with a hub without digests
     */
    @Nullable
    Map<String, Integer> compareFrom(Map<String, Integer> known, JsonObject json, PullReply reply, boolean compared) {
        if (document.kind() == DocumentKind.SIGNED) {
            return null;
        }
        Map<String, Integer> common = VersionVectors.common(known, reply.state().versions());
        if (json.get("digest") instanceof JsonNumber expected) {
            return expected.value() == of(common) ? null : Map.of();
        }
        if (compared || common.isEmpty()) {
            return null;
        }
        // Pulling everything at each start would be too expensive.
        common.remove(document.agent());
        common.replaceAll((agent, events) -> events - 1);
        return common;
    }

    private static int sum(List<EventRun> runs) {
        int sum = 0;
        for (EventRun run : runs) {
            int agent = hash(run.first().agent());
            int sequence = run.first().sequence();
            int parents = 0;
            for (EventId parent : run.parents()) {
                parents += mix(hash(parent.agent()), parent.sequence());
            }
            for (JsonValue operation : run.operations()) {
                int count = count(operation);
                for (int i = 0; i < count; i++) {
                    int id = mix(agent, sequence++);
                    sum += mix(mix(id, parents), content(operation, i));
                    parents = id;
                }
            }
        }
        return sum;
    }

    /* Only insertions and deletions of texts and lists have a position, and only they can consist of several events. */
    private static int count(JsonValue operation) {
        if (!(operation instanceof JsonObject object) || !object.has("pos")) {
            return 1;
        }
        return object.get("text") instanceof JsonString text ? text.value().length()
                : object.get("slots") instanceof JsonArray slots ? slots.size() : number(object, "len");
    }

    private static int content(JsonValue operation, int event) {
        if (!(operation instanceof JsonObject object) || !object.has("pos")) {
            return hash(CanonicalJson.of(operation));
        }
        int position = number(object, "pos");
        if (object.get("text") instanceof JsonString text) {
            return mix(mix(1, position + event), text.value().charAt(event));
        }
        return object.get("slots") instanceof JsonArray slots
                ? mix(mix(1, position + event), hash(CanonicalJson.of(slots.values().get(event))))
                : mix(2, position);
    }

    private static int number(JsonObject object, String name) {
        return object.get(name) instanceof JsonNumber number ? (int) number.value() : 0;
    }

    private static int hash(String text) {
        int hash = 1;
        for (int i = 0; i < text.length(); i++) {
            hash = mix(hash, text.charAt(i));
        }
        return hash;
    }

    /* The constants are those of the finalizer of MurmurHash3. */
    private static int mix(int hash, int value) {
        int mixed = hash * 0x85ebca6b + value;
        mixed = (mixed ^ mixed >>> 16) * 0xc2b2ae35;
        return mixed ^ mixed >>> 13;
    }
}
