package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.internal.PrefixVector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Operations on version vectors. A version vector maps each agent to the number of its events that a replica has, which
 * are always the first ones.
 */
public final class VersionVectors {
    private VersionVectors() {}

    /** Returns the number of events in some runs, at most {@link Integer#MAX_VALUE}. */
    public static int count(List<EventRun> events) {
        int count = 0;
        for (EventRun run : events) {
            count = (int) Math.min(Integer.MAX_VALUE, (long) count + run.length());
        }
        return count;
    }

    /** Returns how many of some events are not in a version vector. */
    public static int countMissing(List<EventRun> events, Map<String, Integer> vector) {
        int count = count(events);
        for (EventRun run : events) {
            count -= Math.max(0, Math.min(run.length(),
                    vector.getOrDefault(run.first().agent(), 0) - run.first().sequence()));
        }
        return count;
    }

    /** Returns how many events of one version vector are not in another. */
    public static int countMissing(Map<String, Integer> of, Map<String, Integer> vector) {
        int count = 0;
        for (Map.Entry<String, Integer> each : of.entrySet()) {
            count += Math.max(0, each.getValue() - vector.getOrDefault(each.getKey(), 0));
        }
        return count;
    }

    /** Adds events to a version vector. */
    public static void add(List<EventRun> events, Map<String, Integer> vector) {
        for (EventRun run : events) {
            vector.merge(run.first().agent(), run.first().sequence() + run.length(), Math::max);
        }
    }

    /** Returns the number of a document's first events that a version vector is known to contain. */
    public static int prefix(Map<String, Integer> vector) {
        return vector instanceof PrefixVector prefixed ? prefixed.prefix() : 0;
    }

    /** Returns the version vector of the events that are in both of two others. */
    public static Map<String, Integer> common(Map<String, Integer> one, Map<String, Integer> other) {
        Map<String, Integer> common = new HashMap<>();
        one.forEach((agent, count) -> {
            int both = Math.min(count, other.getOrDefault(agent, 0));
            if (both > 0) {
                common.put(agent, both);
            }
        });
        return common;
    }

    /** Returns a copy of a version vector with events added. */
    public static Map<String, Integer> with(Map<String, Integer> vector, List<EventRun> events) {
        Map<String, Integer> sum = vector instanceof PrefixVector prefixed ? new PrefixVector(vector, prefixed.prefix())
                : new HashMap<>(vector);
        add(events, sum);
        return sum;
    }
}
